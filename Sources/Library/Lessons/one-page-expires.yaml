name: one-page-expires
about: One hot key expires, and hundreds want it at once.
cluster:
  nodes: {site: 3}
storage: {n: 3, r: 1, w: 1, read_targets: quorum, timeout: 900ms}
cache: {capacity: 1000, ttl: 2s, coalesce: true}
observe: {verdict: false}
host: {workers: 2, queue: 50, read_service: constant 300ms}
workload: {rate: 600, read_share: 100%, keys: 1}
lesson:
  title: What if a hot key expires?
  topic: Cache
  review: [Cache]
  show: cache
  steps:
    - say: >
        600 req/s read one key, which expires every 2s. One request fetches it, in 300ms, while the others
        wait: request coalescing. Turn that off. The database manages 20 fetches a second, and a fetch times
        out after 900ms.
      control: {request coalescing: cache.coalesce true false}
      predict:
        ask: What do clients see then?
        choices:
          no change: availability(recent) >= 99%
          a blip at each expiry: availability(recent) >= 50% and availability(recent) < 99%
          an outage: availability(recent) < 50%
      goal:
        every miss goes to the database: settings.cache.coalesce = false
      for: 15s
      expect: availability(recent) < 50%
      hint: + turns coalescing off.
      conclude: >
        One expiry sent 180 fetches, nine seconds of work. The first refilled the cache. At the next expiry,
        every fetch timed out behind the rest, so the cache stays empty. This is a cache stampede, or thundering
        herd.
      act: [{set: cache.coalesce false}]
    - say: >
        Restore availability, with the same three nodes. The database needs up to ten seconds to work off
        its queues, so give your fix that long.
      control: {request coalescing: cache.coalesce true false}
      goal:
        "requests succeed, now {availability(recent)}": availability(recent) > 99%
        the same three nodes: nodes.up = 3 and settings.host.workers = 2
      for: 8s
      hint: How many requests need to fetch the key?
      conclude: >
        Availability is {availability(recent)} again: one request fetches, and the others wait. In
        nginx this is proxy_cache_lock. You can also serve the stale value while refreshing it.
      act: [{set: cache.coalesce true}]
