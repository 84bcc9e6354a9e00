name: stale-set
figure: Memcache at Facebook, 3.2.1
about: >
  The stale set. A reader misses, and gets 1 from the database. Before it fills the cache, a writer
  stores 2, and invalidates an entry that isn't there yet. The late fill then caches 1 until the TTL
  ends. The paper's fix, a lease, is not simulated.
opens: {screen: messages, at: 3500ms, paused: true}
for: 10s
nodes: 1
storage: {n: 1, r: 1, w: 1}
cache: {mode: cache-aside, ttl: 1h}
workload: {rate: 0}
actions:
  - {at: 1s, write: k as writer}
  - {at: 2s, read: k as reader holding c-here}
  - {at: 3s, write: k as writer}
  - {at: 4s, release: true}
  - {at: 5s, read: k as reader}
story:
  lesson: three-slots
  title: The stale set
  settings: "{settings.cache.mode}"
  ask: The reader missed and read 1, but its fill of the cache is late. Meanwhile, the writer stored 2. What will the next read get?
  until: 5500ms
  expect: stale_reads.cache > 0
  conclude: The stale 1. The invalidation found nothing to drop, and the late fill then cached 1 until its TTL ends.
  variant:
    with: write-through
    setup: {cache: {mode: write-through}}
    # Without the flush, the first read would be a hit, and there would be no fill to be late.
    actions: [{at: 1500ms, cold-cache: }]
    until: 5500ms
    expect: stale_reads = 0
    conclude: The write put 2 into the cache, which compares versions, and so ignored the fill of 1. The paper's own cure is a lease.
