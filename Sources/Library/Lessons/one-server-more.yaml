# Redis Cluster's slots: https://github.com/redis/redis-doc (docs/reference/cluster-spec.md)
name: one-server-more
about: Add one node. How many of 1,000 keys move?
cluster:
  nodes: {dc1: 8}
storage: {n: 1, r: 1, w: 1}
ring: {scheme: modulo, vnodes: 3, move_rate: 4000}
cache: {enabled: false}
workload: {rate: 200, keys: 1000}
lesson:
  title: Modulo or hash ring?
  source:
    - "Dynamo: section 4.2, partitioning (DeCandia et al., 2007)"
    - "DDIA 6: Strategies for Rebalancing"
  topic: Consistent hashing
  review: [Consistent Hashing, Partitioning]
  show: ring
  steps:
    - say: >
        Eight nodes hold 1,000 keys. A key's node is its hash modulo the number of nodes. Each digit
        in the grid is one key's node. Add a ninth node.
      predict:
        ask: How many keys must move?
        number: {metric: keys_moved(step), tolerance: 150, max: 1000}
      goal:
        nine nodes run: nodes.up = 9
        "rebalanced, {keys_moved(step)} keys moved": keys_moved(step) > 0 and divergent_keys = 0
      for: 3s
      expect: keys_moved(step) > 700
      hint: A adds a node.
      conclude: >
        Adding one node moved {keys_moved(step)} keys. Divide by nine instead of eight, and nearly
        every remainder changes. That happens again whenever a node joins or leaves.
      act: [{join: n9 in dc1}]
      instead:
        a node dies and returns: [{kill: n1}, {at: 6s, restart: n1}]
    - say: >
        Now keys are hashed onto a ring, and each node to three positions on it (tokens). A key belongs to
        the next token clockwise. Add a ninth node.
      setup: {ring: {scheme: ring}}
      predict:
        ask: How many keys must move now?
        number: {metric: keys_moved(step), tolerance: 60, max: 1000}
      goal:
        nine nodes run: nodes.up = 9
        "rebalanced, {keys_moved(step)} keys moved": keys_moved(step) > 0 and divergent_keys = 0
      for: 3s
      expect: keys_moved(step) < 300
      hint: A adds a node.
      conclude: >
        Only {keys_moved(step)} moved. The new node takes over its arcs, on average a ninth of the ring, and
        every other key stays: consistent hashing. Redis Cluster instead divides keys into fixed slots, and
        moves whole slots.
      act: [{join: n9 in dc1}]
