name: the-wrong-neighbour
about: Eight equal nodes, and one dies. Is an eighth gone?
# n7 comes first, so that it is selected and the ring describes it.
nodes: [{name: n7}, {name: n1}, {name: n2}, {name: n3}, {name: n4}, {name: n5}, {name: n6}, {name: n8}]
ring: {vnodes: 1}
storage: {n: 1, r: 1, w: 1}
cache: {enabled: false}
workload: {rate: 300, distribution: uniform}
lesson:
  title: Is a hash ring even?
  source: ["Dynamo: section 4.2, partitioning (DeCandia et al., 2007)"]
  topic: Consistent hashing
  review: [Consistent Hashing, Partitioning]
  show: ring
  steps:
    - say: >
        Eight equal nodes each have one random token on the ring, and own the arc before it. Each name
        stands beside its arc. A key has only one replica. Kill n7.
      predict:
        ask: What share of requests still succeeds?
        number: {metric: availability(recent), tolerance: 10%, start: 100%}
      goal:
        n7 is dead: nodes.up(n7) = 0 and nodes.up = 7
      for: 8s
      expect: availability(recent) < 70%
      hint: n7 is selected. K kills it.
      conclude: >
        Only about half succeed, not seven eighths. Random tokens make uneven arcs, and n7 happened to own
        nearly half of the ring. No other node has those keys.
      act: [{kill: n7}]
      instead:
        another node: [{kill: n8}]
    - say: >
        The same eight nodes, with 64 tokens each. The largest now owns {ring.largest}. Kill n7
        again.
      setup: {ring: {vnodes: 64}}
      predict:
        ask: What share succeeds now?
        number: {metric: availability(recent), tolerance: 7%}
      goal:
        n7 is dead: nodes.up(n7) = 0 and nodes.up = 7
      for: 8s
      expect: availability(recent) > 80%
      hint: n7 is selected. K kills it.
      conclude: >
        Now {availability(recent)} succeed. Over many small arcs, chance evens out, and each node owns about an
        eighth. These virtual nodes only even out the shares. To keep a dead node's keys available, you need
        replicas.
      act: [{kill: n7}]
