name: ticket-sale
about: The load doubles twice, and the budget is small.
cluster:
  nodes: {shop: 3}
storage: {n: 3, r: 1, w: 2, read_targets: quorum}
cache: {capacity: 300, ttl: 60s}
host: {workers: 1, queue: 20, read_service: exponential 10ms, write_service: exponential 4ms}
workload: {rate: 150, read_share: 95%, keys: 1000}
actions:
  - {at: 15s, set: workload.rate 300}
  - {at: 30s, set: workload.rate 600}
  - {at: 45s, kill: n2}
  - {at: 60s, cold-cache: }
lesson:
  title: "Design: a flash sale"
  topic: Design framework
  review: [System Design Framework, Cache, Vertical vs Horizontal Scaling]
  show: cache
  steps:
    - say: >
        Design a ticket shop: 150 req/s, 95% reads. Caching 200 of the 1,000 keys answers about two thirds. A
        miss reads one node, which serves 100 reads/s. The load doubles twice, a node dies, and the cache is
        briefly cold.
      design:
        budget: 60
        for: 90s
        parts:
          - {name: nodes, set: servers, values: 3 4 5 6 8 12, price: 10}
          - {name: cache capacity, set: cache.capacity, values: 100 200 300 400 600 1000, price: 0.05}
        passes:
          4 nodes and 400 entries: 4 400
          5 nodes and 200 entries: 5 200
        fails:
          all money for servers: 6 1
          twice the money and hardly a cache: 12 1
          all money for the cache: 3 600
      goal:
        "99% available, so far {availability}": availability >= 99%
        "p99 within 110ms, so far {p99}": p99 <= 110ms
        "at most 2% stale, so far {stale_share}": stale_share <= 2%
        "no sale is lost, so far {lost_writes}": lost_writes = 0
      hint: Even with a good cache, the surviving nodes get a third of 570 reads/s, and every write. Leave them room.
      conclude: >
        Availability was {availability}, with a p99 of {p99}. The cache now answers {hit_ratio(recent)} of the reads,
        so the {nodes.up} nodes that are left can serve the misses and the writes.
