name: lying-cache
about: Every write invalidates every cache. Get a stale hit anyway.
cluster:
  nodes: {east: 2, west: 1}
storage: {n: 3, r: 2, w: 2}
cache: {ttl: 10m, invalidate: all}
workload: {rate: 0}
actions: [{at: 1s, write: price via east}]
lesson:
  title: Make the cache lie
  topic: Break it yourself
  review: [Cache, Consistency]
  show: messages
  steps:
    - say: >
        Each region has a cache, whose entries live for 10 minutes (the TTL). Every write invalidates both
        caches. The database uses quorums, R=2 W=2.
      goal:
        a cache returns a stale value: stale_reads.cache > 0
      hint: An invalidation is only a message. And a cache must have a value before it can lie about it.
      conclude: >
        An invalidation that doesn't arrive leaves the stale entry until its TTL ends. A short TTL limits
        how long a cache lies, but doesn't prevent it.
      puzzle:
        allow: [read, write, kill, slow, partition, heal]
        remedy: a TTL of 500ms
        setup: {cache: {ttl: 500ms}}
      act:
        - {read: price via west}
        - {at: 1s, partition: data-center west}
        - {at: 2s, write: price via east}
        - {at: 3s, read: price via west}
