name: a-tenth-of-the-goods
about: A cache holds a tenth of the keys. Does it help?
cluster:
  nodes: {shop: 3}
observe: {verdict: false}
cache: {capacity: 1000, ttl: 3600s}
workload: {rate: 1000, read_share: 100%, keys: 1000}
lesson:
  title: How big should a cache be?
  topic: Cache
  review: [Cache]
  show: cache
  steps:
    - say: >
        A cache is filling up, and has room for all 1,000 products of a shop. The top 100 get two thirds of
        the reads. Memory is expensive, so shrink the cache to 100.
      control: {cache capacity: cache.capacity 100 200 1000}
      predict:
        ask: What is the hit ratio then?
        choices:
          about 10%: hit_ratio(recent) < 30%
          a little over half: hit_ratio(recent) >= 30% and hit_ratio(recent) < 75%
          about 90%: hit_ratio(recent) >= 75%
      goal:
        the cache holds 100 keys: settings.cache.capacity <= 100
      for: 10s
      expect: hit_ratio(recent) > 50% and hit_ratio(recent) < 62%
      hint: "- makes the cache smaller."
      conclude: >
        A tenth of the memory still answers {hit_ratio(recent)} of reads, because the tallest bars stay cached. That
        is under two thirds: each miss evicts the least recently used key (LRU), sometimes one of the top 100.
      act: [{set: cache.capacity 100}]
    - say: >
        The top 200 products get just over three quarters of the reads. Double the cache.
      control: {cache capacity: cache.capacity 100 200 1000}
      predict:
        ask: What happens to the hit ratio?
        choices:
          it stays the same: hit_ratio(recent) <= 62%
          it rises to about 70%: hit_ratio(recent) > 62% and hit_ratio(recent) < 80%
          it rises to about 90%: hit_ratio(recent) >= 80%
      goal:
        the cache holds 200 keys: settings.cache.capacity = 200
      for: 10s
      expect: hit_ratio(recent) > 62% and hit_ratio(recent) < 80%
      hint: + makes the cache larger.
      conclude: >
        Now {hit_ratio(recent)}. Twice the memory has removed only about a third of the misses, because the
        added keys are read less often. Size a cache for the hot keys (the working set), not for all data.
      act: [{set: cache.capacity 200}]
