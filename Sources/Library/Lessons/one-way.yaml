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
        In Raft, a node that hears no leader calls an election, in a higher term. The east has the leader
        and a majority. Block only the east's messages to the west.
      predict:
        ask: What happens in the east?
        choices:
          its leader stays: elections(step) < 1
          one election, then calm: elections(step) >= 1 and elections(step) < 2
          one election after another: elections(step) >= 2
      goal:
        east can't reach west: not reaches(n1, n5)
        west can reach east: reaches(n5, n1)
      for: 6s
      expect: elections(step) < 1 and availability(east, step) > 99%
      hint: P, choose "one way", Enter.
      conclude: >
        The west keeps calling elections, and its term keeps rising. The east ignores the calls, because it
        still hears its leader.
      act: [{partition: one-way}]
      instead:
        a clean partition: [{partition: halves}]
    - say: >
        The west is now in a far higher term than the leader. Heal the link.
      predict:
        ask: What happens when the west hears the leader again?
        choices:
          it follows that leader: elections(step) < 1
          the leader steps down: elections(step) >= 1
      goal:
        east reaches west: reaches(n1, n5)
      for: 4s
      expect: elections(step) >= 1
      hint: U heals everything.
      conclude: >
        The west answers the leader with its higher term, and the leader steps down. With pre-vote, a node
        raises its term only if it could win, so it returns calmly. The topic Availability measures that.
      act: [{heal: }]
