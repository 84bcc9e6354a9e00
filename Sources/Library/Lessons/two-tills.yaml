name: two-tills
about: Two leaders accept writes to the same key. Which one stays?
cluster:
  nodes: [{name: west-1, location: west}, {name: east-1, location: east}]
storage: {engine: multi-primary, n: 2, shards: 1}
network: {between: 40ms}
replication: {ship_delay: 1ms}
cache: {enabled: false}
workload: {rate: 0}
lesson:
  title: What do two leaders cost?
  source: ["DDIA 5: Handling Write Conflicts"]
  topic: Replication
  review: [Master-Master Replication, Consistency]
  show: messages
  ending: 1
  steps:
    - say: >
        Each region has a leader, which acknowledges a write alone and then sends its log to the other. You are
        the network. Write in the west and in the east, then select and deliver both logs.
      predict:
        ask: Both write the same key. What is left?
        choices:
          both writes: lost_writes.conflict(step) = 0
          only one of them: lost_writes.conflict(step) > 0
      goal:
        one in the west: writes.p50(west, step) > 0ms
        one in the east: writes.p50(east, step) > 0ms
        the logs have crossed: messages.held = 0 and lost_writes.conflict(step) > 0
      for: 200ms
      expect: lost_writes.conflict(step) > 0
      hint: w writes in the west. ← goes to the east, and w writes there. G selects the last held log, and Enter delivers it.
      conclude: >
        Neither leader knew of the other's write: a write conflict, which the later timestamp won. In the replay below,
        the key has one leader, which puts the writes in order. The other region pays a round trip.
      replay:
        one leader for the key: {storage: {engine: primary-replica}}
      act:
        - {write: title as writer via west holding replicas}
        - {at: 1s, write: title as writer via east holding replicas}
        - {at: 2s, release: true}
      instead:
        one after the other:
          - {write: title as writer via west holding replicas}
          - {at: 1s, release: true}
          - {at: 2s, write: title as writer via east holding replicas}
          - {at: 3s, release: true}
    - say: >
        Now under load: each leader writes each key about once a second. They stand side by side. Move them 40ms
        apart.
      setup:
        network: {between: 0ms, between_jitter: constant 100us}
        workload: {rate: 200, read_share: 50%, keys: 50, distribution: uniform}
      show: cluster
      control: {one-way delay: network.between 0ms 40ms}
      predict:
        ask: Nothing is broken. How many acknowledged writes are lost?
        choices:
          none: lost_writes.conflict(step) = 0
          about 1 in 25: lost_writes.conflict(step) > 0 and lost_writes.conflict(step) < 200
          about half: lost_writes.conflict(step) >= 200
      goal:
        the leaders are 40ms apart: settings.network.between >= 40ms
      for: 10s
      expect: lost_writes.conflict(step) > 15 and lost_writes.conflict(step) < 80
      hint: + moves the leaders apart.
      conclude: >
        Of about 1,000 writes, {lost_writes.conflict(step)} were overwritten by a write that hadn't seen them. So
        conflicts grow with the distance, and with the writes per key.
      diagram: lost-write
      act: [{set: network.between 40ms}]
