name: three-slots
about: A cache with room for three keys. What does it drop, and what does it keep too long?
nodes: 1
storage: {n: 1, r: 1, w: 1}
cache: {mode: cache-aside, policy: lru, capacity: 3, ttl: 24h}
workload: {rate: 0}
actions:
  - {at: 1s, read: tea}
  - {at: 2s, read: milk}
  - {at: 3s, read: eggs}
  - {at: 4s, read: tea}
lesson:
  title: What does a cache keep?
  source: ["Memcache at Facebook: section 3.2.1, leases (Nishtala et al., 2013)"]
  topic: Cache
  review: [Cache, Consistency]
  show: cache
  steps:
    - say: >
        This cache has three slots, and evicts the least recently used key (LRU). Clients have read tea,
        milk, eggs, and tea again. Read jam.
      predict:
        ask: Which key is evicted?
        choices:
          tea: not cached(tea)
          milk: not cached(milk)
          eggs: not cached(eggs)
      offer: {read jam: read jam}
      goal:
        jam is cached: cached(jam)
      expect: not cached(milk)
      hint: 1 reads jam.
      conclude: >
        tea came first, but its second read made it recent again. That leaves milk. A FIFO cache ignores
        hits, and would have evicted tea.
      act: [{read: jam}]
