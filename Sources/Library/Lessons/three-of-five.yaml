name: three-of-five
about: Two of five nodes die, then a third. Who decides?
cluster:
  nodes: {dc1: 5}
storage: {engine: raft, n: 5, shards: 1}
cache: {enabled: false}
workload: {rate: 300, read_share: 50%, keys: 100}
lesson:
  title: "Raft: how many may die?"
  source: ["DDIA 9: Fault-Tolerant Consensus"]
  topic: Availability
  review: [Consistency, Availability]
  steps:
    - say: >
        Five nodes run Raft: they elect a leader, and a write commits once a majority has it. Kill the leader,
        n1, and then select another node and kill it, too.
      predict:
        ask: What share of requests succeeds a few seconds later?
        number: {metric: availability(recent), tolerance: 10%}
      goal:
        two are dead: nodes.up = 3
      for: 8s
      expect: availability(recent) > 99%
      show: gossip
      hint: K kills the selected node, and the arrow keys select another.
      conclude: >
        Three of five are a majority, so they elected a new leader, and {availability(recent)} of requests
        succeed again. Four nodes would need three votes as well, and survive only one crash. Hence clusters
        of three or five.
      diagram: election
      act: [{kill: n1}, {kill: n2}]
    - say: >
        Two of the five nodes are dead, and the cluster still serves everybody. Select a live node, and kill
        it.
      predict:
        ask: What share succeeds now?
        number: {metric: availability(recent), tolerance: 10%}
      goal:
        three are dead: nodes.up = 2
      for: 8s
      expect: availability(recent) < 1%
      show: gossip
      hint: Select a live node, and press K.
      conclude: >
        Availability is {availability(recent)}. Two of five can neither keep a leader nor elect one, however
        often they try. For all they know, the other three are alive behind a partition, committing other
        writes.
      diagram: election
      act: [{kill: n3}]
