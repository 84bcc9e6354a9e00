name: empty-shelf
about: Someone flushes the cache at peak. Who is served?
cluster:
  nodes: {shop: 3}
storage: {n: 3, r: 1, w: 1, read_targets: quorum}
cache: {capacity: 1000, ttl: 3600s}
observe: {verdict: false}
host: {workers: 1, queue: 100, read_service: exponential 25ms}
workload: {rate: 100, read_share: 100%, keys: 400, zipf_theta: 0.8}
lesson:
  title: What does a cold cache cost?
  source: ["Metastable Failures: look-aside caches (Bronson et al., 2021)"]
  topic: Cache
  review: [Cache, Availability]
  show: cache
  steps:
    - say: >
        A database that can serve 120 req/s sits behind a cache, which has room for every key and is still
        filling up. Peak hour begins: raise the load to 500 req/s.
      control: {req/s: workload.rate 100 500}
      predict:
        ask: What share of requests succeeds?
        number: {metric: availability(recent), tolerance: 10%}
      goal:
        the load is 500 req/s: settings.workload.rate >= 500
      for: 8s
      expect: availability(recent) > 90% and hit_ratio(recent) > 75%
      hint: + raises the load.
      conclude: >
        Availability is {availability(recent)}. The cache is warm now, and with a hit ratio of
        {hit_ratio(recent)}, the database hardly notices. It could serve only a quarter of this load, and
        nobody knows.
      act: [{set: workload.rate 500}]
    - say: >
        The cache holds 400 keys. Misses go to the database, which serves 120 req/s and queues up to 2.5s of
        work. A response refills the cache only if it comes within 400ms. Flush the cache.
      predict:
        ask: What do clients see 15 seconds later?
        choices:
          many requests still fail: availability(recent) < 90%
          all is well again: availability(recent) >= 90%
      goal:
        the cache was flushed: faults(step) >= 1
        the load is still 500 req/s: settings.workload.rate >= 500
      for: 15s
      expect: availability(recent) < 70%
      hint: C flushes the cache. Then watch.
      conclude: >
        Availability is only {availability(recent)}. The misses still exceed the database's 120 req/s, so
        its responses come too late to refill the cache. The outage sustains itself: a metastable failure
        (Bronson et al., 2021).
      published:
        by: The paper
        figure: "the database gets ten times its usual load, and the cache stays empty"
        yours: "{availability(recent)} succeed after 15 seconds"
      act: [{cold-cache: }]
    - say: >
        Serve all 500 req/s again, with the same three nodes. You can turn clients away for a while, by
        admitting fewer requests: load shedding. The charts count only those that you admit.
      control: {admitted req/s: workload.rate 100 300 500}
      # The load is no goal of its own, since shedding it would then count as a setback.
      goal:
        over 99% succeed at 500 req/s: availability(recent) > 99% and settings.workload.rate >= 500
        the same three nodes: nodes.up = 3 and settings.host.workers = 1
        some reads go to the database: cache.misses(step) >= 100
      for: 5s
      hint: Admit no more than the database can serve, until the hit ratio is over 80%. Then admit all.
      conclude: >
        Availability is {availability(recent)} again: under a light load, the database responded in time,
        and the cache warmed up. The price: for those whom you turned away, the shop was down. Admit them
        once the cache is warm.
      act: [{set: workload.rate 100}, {at: 12s, set: workload.rate 500}]
      instead:
        flushed again: [{cold-cache: }]
        less load for good: [{set: workload.rate 100}]
