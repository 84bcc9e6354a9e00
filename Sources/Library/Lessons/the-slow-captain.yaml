name: the-slow-captain
about: Five Raft nodes are alive, and requests fail. Why?
cluster:
  nodes: {dc1: 5}
storage: {engine: raft, n: 5, shards: 1}
cache: {enabled: false}
workload: {rate: 300, read_share: 50%, keys: 100}
actions: [{at: 500ms, transfer: n4}, {at: 1s, slow: n4 x100}]
lesson:
  title: "Incident: all up, no responses"
  topic: Availability
  review: [Consistency, Availability]
  show: cluster
  steps:
    - say: >
        You are paged: all five Raft nodes are alive, but requests fail. Find the cause, and fix it.
      unguided: true
      goal:
        "requests succeed, now {availability(recent)}": availability(recent) > 99%
        the median latency is under 5ms: p50(recent) < 5ms
      for: 5s
      hint: Every request goes through the leader, which is saturated. How do you get another one?
      conclude: >
        Availability is {availability(recent)} under the new leader. n4 had become slow, and so saturated, but
        it still sent heartbeats. Raft replaces a dead leader, not a fail-slow one. In production, transfer
        leadership, then stop it.
      act: [{kill: n4}]
      instead:
        a follower: [{kill: n2}]
