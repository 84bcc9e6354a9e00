name: three-slots
about: A cache with room for three keys. What does it drop, and what does it keep too long?
nodes: 1
storage: {n: 1, r: 1, w: 1}
cache: {mode: cache-aside, policy: lru, capacity: 3, ttl: 24h}
workload: {rate: 0}
# The keys get their values while the cache is off, so that its table begins with the reads.
actions:
  - {at: 0s, set: cache.enabled false}
  - {at: 100ms, write: tea via n1}
  - {at: 200ms, write: milk via n1}
  - {at: 300ms, write: eggs via n1}
  - {at: 400ms, write: jam via n1}
  - {at: 500ms, set: cache.enabled true}
  - {at: 1s, read: tea}
  - {at: 2s, read: milk}
  - {at: 3s, read: eggs}
lesson:
  title: What does a cache keep?
  source: ["Memcache at Facebook: section 3.2.1, leases (Nishtala et al., 2013)"]
  topic: Cache
  review: [Cache, Consistency]
  show: cache
  ending: 2
  steps:
    - say: >
        This cache has three slots, and evicts the least recently used key (LRU). It holds tea, milk and eggs.
        Read tea again, and only then jam.
      predict:
        ask: Which key is evicted?
        choices:
          tea: not cached(tea)
          milk: not cached(milk)
          eggs: not cached(eggs)
      offer: {read tea: read tea, read jam: read jam}
      goal:
        tea is a hit before jam is read: cache.hits(step) > 0 and cached(tea) and cache.evictions <= 1
        jam is cached: cached(jam)
      expect: not cached(milk)
      hint: Press 1, then 2. If jam came first, R starts again.
      conclude: >
        tea came first, but its second read made it recent again. That leaves milk. A FIFO cache ignores
        hits, and would have evicted tea.
      act: [{read: tea}, {at: 1s, read: jam}]
      instead:
        jam first: [{read: jam}, {at: 1s, read: tea}]
    - say: >
        A miss fills the cache (c-here), and a write invalidates the key. Read price, and write it. Select and
        deliver the two held messages in an order that leaves the old price cached. Then read again.
      setup: {}
      actions: [{at: 1s, write: price as writer}]
      show: messages
      goal:
        both have arrived, and price is cached: messages.held = 0 and messages.lost = 0 and cached(price)
        a hit is stale: stale_reads.cache > 0
      for: 200ms
      hint: r, then w. ↑ and ↓ select a held message. Enter delivers the invalidation first, then the fill. Then r.
      conclude: >
        The invalidation found nothing to remove, and the late fill stored the old price. This stale set lasts
        until the next write or the TTL. Facebook's fix: a fill needs a lease, which an invalidation cancels.
      act:
        - {read: price as alice holding c-here}
        - {at: 1s, write: price as writer holding c-here}
        - {at: 2s, release: 2}
        - {at: 3s, release: 1}
        - {at: 4s, read: price as bob holding c-here}
      instead:
        no invalidation:
          - {read: price as alice holding c-here}
          - {at: 1s, write: price as writer holding c-here}
          - {at: 2s, release: 1}
          - {at: 3s, drop: 2}
          - {at: 4s, read: price as bob holding c-here}
        a read between the two:
          - {read: price as alice holding c-here}
          - {at: 1s, write: price as writer holding c-here}
          - {at: 2s, release: 1}
          - {at: 3s, read: price as bob holding c-here}
          - {at: 4s, release: 2}
        the fill first:
          - {read: price as alice holding c-here}
          - {at: 1s, write: price as writer holding c-here}
          - {at: 2s, release: 1}
          - {at: 3s, release: 2}
          - {at: 4s, read: price as bob holding c-here}
