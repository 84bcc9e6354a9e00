name: village-bank
about: No payment may be lost. How many nodes is that?
cluster:
  nodes: {bank: 5}
storage: {engine: raft, n: 5, shards: 1}
cache: {enabled: false}
workload: {rate: 200, read_share: 50%, keys: 100}
actions:
  - {at: 8s, skew: n3 1s}
  - {at: 20s, kill: n1}
  - {at: 40s, kill: n2}
lesson:
  title: "Design: lose no payment"
  topic: Design framework
  review: [System Design Framework, Consistency, ACID]
  steps:
    - say: >
        Design a bank. One node's clock will be a second off. Then two nodes die, one after the other, and
        stay dead. The leaderless and multi-primary engines order writes by their timestamps.
      design:
        budget: 50
        for: 60s
        parts:
          - {name: replicas, set: servers storage.n, values: 3 4 5 6 7 9, price: 10}
          - {name: engine, set: storage.engine, values: leaderless primary-replica multi-primary raft}
        passes:
          a majority of five: 5 raft
        fails:
          a majority of three: 3 raft
          a majority of four: 4 raft
          the latest clock wins: 5 leaderless
          one primary: 5 primary-replica
          the latest clock wins and nearly twice the money: 9 leaderless
      goal:
        "no payment is lost, so far {lost_writes}": lost_writes = 0
        "no read is stale, so far {stale_reads}": stale_reads = 0
        "98% available, so far {availability}": availability >= 98%
      hint: Two will die. How many nodes leave a majority?
      conclude: >
        Availability was {availability}, and nothing was lost. Two nodes are dead, but three of five are
        still a majority. Raft's leader orders the writes in its log, so the wrong clock did no harm.
