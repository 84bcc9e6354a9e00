name: old-prices
about: The hit ratio is excellent. How many hits are stale?
cluster:
  nodes: {shop: 3}
cache: {capacity: 1000, ttl: 100ms, invalidate: none}
workload: {rate: 600, read_share: 95%, keys: 60}
lesson:
  title: TTL or invalidation?
  topic: Cache
  review: [Cache, Consistency]
  show: cache
  steps:
    - say: >
        An auction has 60 items, and gets 30 new bids a second. The cache keeps a price for 100ms, even if
        it changes. Raise that time to live (TTL) to a minute.
      control: {TTL: cache.ttl 100ms 10s 60s}
      predict:
        ask: Once it settles, what share of reads is stale?
        number: {metric: stale_share(recent), tolerance: 10%}
      goal:
        the TTL is a minute: settings.cache.ttl >= 60s
      for: 10s
      expect: stale_share(recent) > 50% and hit_ratio(recent) > 90%
      hint: + raises the TTL.
      conclude: >
        Now {stale_share(recent)} of reads are stale, while the dashboard shows a hit ratio of
        {hit_ratio(recent)}. Each key is stale from its next bid on. A hit means that a value was there, not that
        it was fresh.
      act: [{set: cache.ttl 60s}]
    - say: >
        Now every write removes its key from the cache (invalidation). Of 600 req/s, 30 are writes. Raise the
        TTL to a minute again.
      setup: {cache: {invalidate: all}}
      control: {TTL: cache.ttl 100ms 10s 60s}
      predict:
        ask: What is the hit ratio then?
        number: {metric: hit_ratio(recent), tolerance: 10%}
      goal:
        the TTL is a minute: settings.cache.ttl >= 60s
      for: 8s
      expect: hit_ratio(recent) > 80% and stale_share(recent) < 1%
      hint: + raises the TTL.
      conclude: >
        Each write costs about one miss, and {stale_share(recent)} of reads are stale. Invalidation beats
        guessing a TTL. Keep a TTL anyway: now and then, a slow read that races with a write puts the
        stale value back.
      act: [{set: cache.ttl 60s}]
