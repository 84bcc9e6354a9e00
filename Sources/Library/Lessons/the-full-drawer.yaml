name: the-full-drawer
about: Six healthy nodes, and requests fail. Why?
cluster:
  nodes: {dc1: 6}
storage: {engine: raft, n: 3, shards: 4, shard_copy_rate: 2000}
raft: {start_with_leader: true}
cache: {enabled: false}
observe: {verdict: false}
host: {workers: 1, queue: 50, read_service: exponential 3ms, write_service: exponential 1ms}
workload: {rate: 400, read_share: 95%, keys: 400, distribution: uniform}
actions:
  - {at: 500ms, move-shard: 2 group 1}
  - {at: 1s, move-shard: 3 group 1}
  - {at: 1500ms, move-shard: 4 group 1}
lesson:
  title: "Incident: one busy node"
  topic: Sharding
  review: [Sharding, Partitioning]
  show: ring
  steps:
    - say: >
        You are paged: this cluster has four shards and six healthy nodes, but many requests fail. A shard's
        leader (★) serves all its requests. Find the cause, and fix it. K kills or restarts a node, and E
        moves a shard.
      unguided: true
      goal:
        "requests succeed, now {availability(recent)}": availability(recent) > 99%
        all six nodes run: nodes.up = 6
      for: 5s
      hint: Which node leads the shards? E moves one of them to other nodes. One may not be enough.
      conclude: >
        Availability is back at {availability(recent)}. n1 led all four shards, and was overloaded. Each shard
        that you moved took its requests to another leader: rebalancing. Sharding helps only as far as the
        shards are spread out.
      act: [{move-shard: }, {at: 1500ms, move-shard: }]
      instead:
        a restart: [{kill: n1}, {at: 500ms, restart: n1}]
