name: one-way
about: A link fails in one direction. Is that half as bad?
cluster:
  nodes: {east: 3, west: 2}
storage: {engine: raft, n: 5, shards: 1}
raft: {pre_vote: false, start_with_leader: true}
cache: {enabled: false}
workload: {rate: 300}
lesson:
  title: What if a link fails one way?
  source: ["DDIA 8: Network Faults in Practice"]
  topic: Availability
  review: [Availability, Networking HTTP Web Sockets]
  show: gossip
  steps:
    - say: >
        In basic Raft, a node that hears no leader calls an election, and its call deposes any leader. The
        east has the leader and a majority. Block only the east's messages to the west.
      predict:
        ask: What happens in the east?
        choices:
          nothing at all: elections(step) < 1
          one election, then calm: elections(step) >= 1 and elections(step) < 2
          one election after another: elections(step) >= 2
      goal:
        east can't reach west: not reaches(n1, n5)
        west can reach east: reaches(n5, n1)
      for: 12s
      expect: elections(step) >= 2 and availability(east, step) < 95%
      hint: P, choose "one way", Enter.
      conclude: >
        The west hears no leader, and keeps calling elections. Each higher term deposes the east's healthy
        leader. With pre-vote, a node raises its term only if it could win. The topic Availability measures that.
      act: [{partition: one-way}]
      instead:
        a clean partition: [{partition: halves}]
