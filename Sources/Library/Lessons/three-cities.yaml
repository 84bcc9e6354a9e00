name: three-cities
about: Three regions, a small budget, and one will fail.
cluster:
  nodes: {lisbon: 2, oslo: 2, rome: 2}
storage: {n: 3, r: 1, w: 2}
ring: {spread: location}
network: {between: 20ms}
cache: {enabled: false}
host: {workers: 1, queue: 50, read_service: exponential 4ms, write_service: exponential 4ms}
workload: {rate: 150, read_share: 80%, keys: 400}
actions:
  - {at: 15s, set: workload.rate 300}
  - {at: 30s, outage: oslo}
lesson:
  title: "Design: survive a region"
  topic: Design framework
  review: [System Design Framework, Data Centers, CAP Theorem]
  steps:
    - say: >
        Design a shop in three regions, 20ms apart each way. 80% of requests are reads. Each goes to all 3
        replicas of its key. A node serves 250 req/s. The load will double. Then Oslo goes down.
      design:
        budget: 60
        for: 60s
        parts:
          - {name: nodes per region, set: servers, values: 1 2 3 4, price: 10}
          - {name: spread replicas by, set: ring.spread, values: none location, start: none}
          - {name: read quorum R, set: storage.r, values: 1 2 3}
          - {name: write quorum W, set: storage.w, values: 1 2 3}
        passes:
          one replica per region: 2 location 1 2
        fails:
          quorum reads: 2 location 2 2
          one node per region: 1 location 1 2
          twice the money and replicas anywhere: 4 none 1 2
      goal:
        "98% available, so far {availability}": availability >= 98%
        "99% available at the end, now {availability(recent)}": availability(recent) >= 99%
        "median within 30ms, so far {p50}": p50 <= 30ms
        # The share is shown with one decimal, so a rounded value never equals this limit.
        "at most 0.25% stale, so far {stale_share}": stale_share <= 0.25%
        "no write is lost, so far {lost_writes}": lost_writes = 0
      hint: What must each region have to survive another's outage? And how many replicas can a fast read wait for?
      conclude: >
        With a replica in each region, every key keeps two when one region fails, and the other nodes had room
        for its load. R=1 reads locally, which is fast but can be stale. R=2 would wait for another region.
