name: the-slow-captain
about: Five Raft nodes are alive, and requests fail. Why?
cluster:
  nodes: {dc1: 5}
storage: {engine: raft, n: 5, shards: 1}
raft: {start_with_leader: true}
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
        You are paged: all five Raft nodes are alive, and the load is the usual 300 req/s. But requests fail.
        Find the cause, and fix it.
      unguided: true
      goal:
        "requests succeed, now {availability(recent)}": availability(recent) > 99%
        the median latency is under 5ms: p50(recent) < 5ms
      for: 5s
      hint: Every request goes through the leader, which is saturated. How do you get another one?
      conclude: >
        The new leader serves the same load, nearly idle. So n4 itself had become slow. Raft elects a new
        leader when heartbeats stop, and a slow leader may still send them. In production, transfer leadership
        before you stop it.
      act: [{kill: n4}]
      instead:
        a follower: [{kill: n2}]
