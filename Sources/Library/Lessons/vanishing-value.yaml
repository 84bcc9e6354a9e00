name: vanishing-value
about: Make a value appear and vanish, without one stale read.
cluster:
  nodes: {east: 2, west: 1}
network: {between: 30ms, transport: udp}
storage: {n: 3, r: 2, w: 2, hints: false, read_repair: false}
# Nobody is ever declared dead, so nothing here depends on how fast you are.
membership: {suspect_after: 10m}
cache: {enabled: false}
workload: {rate: 0}
actions: [{at: 1s, write: seat via east}]
lesson:
  title: Now you see it
  topic: Break it yourself
  review: [Consistency, CAP Theorem]
  show: messages
  steps:
    - say: >
        R=2 W=2. n1 and n2 are in the east, and n3 is in the west, 30ms away. Nothing is resent or repaired.
        Make one read see a value, and a later read miss it.
      goal:
        not linearizable: not linearizable
        no read misses an acknowledged write: stale_reads = 0
      hint: A write that fails is not undone. And a read takes the first two replies.
      conclude: A write that timed out stayed on one replica, so only some quorums see it.
      puzzle:
        allow: [read, write, kill, slow, partition, heal]
        remedy: blocking read repair
        setup: {storage: {blocking_read_repair: true}}
      act:
        - {partition: data-center west}
        - {at: 1s, write: seat via n3}
        - {at: 2s, heal: }
        - {at: 3s, read: seat via west}
        - {at: 4s, read: seat via east}
