# With 100 positions, a node's share of the ring is the number of positions that it owns.
name: who-has-the-key
about: Five nodes on a ring of 100 positions. Find a key, lose it, and move it.
nodes:
  - {name: A, tokens: [0]}
  - {name: B, tokens: [20]}
  - {name: C, tokens: [40]}
  - {name: D, tokens: [60]}
  - {name: E, tokens: [80]}
ring: {size: 100}
storage: {n: 3, r: 2, w: 2}
cache: {enabled: false}
workload: {rate: 0, keys: 100}
lesson:
  title: Where does a key live?
  source: ["Dynamo: section 4.3, replication (DeCandia et al., 2007)"]
  topic: Consistent hashing
  review: [Consistent Hashing, Partitioning]
  show: ring
  steps:
    - say: >
        A hash gives each key a position on the ring. Its three replicas are the next three nodes
        clockwise, as for user:1. Write the key at position 85.
      predict:
        ask: Which nodes store it?
        choices:
          A, B and C: nodes.writes(A, step) > 0 and nodes.writes(B, step) > 0 and nodes.writes(C, step) > 0
          E, D and C: nodes.writes(E, step) > 0 and nodes.writes(D, step) > 0 and nodes.writes(C, step) > 0
          E, A and B: nodes.writes(E, step) > 0 and nodes.writes(A, step) > 0 and nodes.writes(B, step) > 0
      offer: {write key 85: write 85}
      goal:
        three replicas have it: nodes.writes(step) >= 3
      expect: nodes.writes(A, step) > 0 and nodes.writes(B, step) > 0 and nodes.writes(C, step) > 0
      hint: 1 writes the key.
      conclude: >
        No node lies after 85, so the walk wraps around to A, the key's owner, and then to B and C.
        Any node can work this out, so no directory is needed.
      act: [{write: 85}]
    - say: >
        A read needs two of a key's three replicas (R=2). Make key 85 unreadable, with as few kills
        as you can. Then try to read it through E.
      offer: {read key 85 through E: read 85 via E}
      puzzle: {allow: [kill, read], remedy: R=1, setup: {storage: {r: 1}}}
      goal:
        a read of key 85 finds no quorum: failures.not-enough-replicas(step) > 0 or failures.timeout(step) > 0
      hint: The arrow keys select a node, K kills it, and 1 reads.
      conclude: >
        The key is on A, B and C, so losing any two of them is enough. R=1 survives that, but its one
        replica may be stale.
      act: [{kill: A}, {at: 1s, kill: B}, {at: 2s, read: 85 via E}]
      instead:
        one replica: [{kill: A}, {at: 1s, kill: D}, {at: 2s, read: 85 via E}]
    - say: >
        All five nodes run again. A sixth, F, joins at position 45.
      setup: {}
      actions: [{at: 1s, write: 25}]
      predict:
        ask: Which positions get a new owner?
        choices:
          41 to 45, from C: nodes.ring_share(F) < 6% and nodes.ring_share(C) < 19%
          41 to 45, from D: nodes.ring_share(F) < 6% and nodes.ring_share(D) < 19%
          45 to 59, from C: nodes.ring_share(F) > 14% and nodes.ring_share(C) < 6%
          some of every node's: ring.largest < 19%
      offer: {add F at 45: join F at 45}
      goal:
        F owns its range: nodes.ring_share(F) > 0%
      for: 2s
      expect: nodes.ring_share(F) < 6% and nodes.ring_share(D) < 19% and ring.largest > 19%
      hint: 1 adds the node.
      conclude: >
        A node owns the range that ends at its position. So F takes {nodes.ring_share(F)} of the ring,
        all from D. It also becomes a replica of the two ranges before its own, as for key 25.
      act: [{join: F at 45}]
