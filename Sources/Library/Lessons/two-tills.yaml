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
        Each region's leader acknowledges writes alone, then sends its log. Of two values, the later timestamp
        wins. Move ▸ to west-1, and write. Then write through east-1. Deliver each log with G and Enter.
      predict:
        ask: What becomes of the first write?
        choices:
          it is rejected with an error: lost_writes.conflict(step) = 0
          it is acknowledged, then lost: lost_writes.conflict(step) > 0
      goal:
        a write in the west: writes.p50(west, step) > 0ms
        one in the east: writes.p50(east, step) > 0ms
        both logs are delivered: messages.held = 0 and lost_writes.conflict(step) > 0
      for: 200ms
      expect: lost_writes.conflict(step) > 0
      hint: → moves ▸ to a leader, and w writes there. G selects the last held log, and Enter delivers it.
      conclude: >
        Neither leader knew of the other's write: a write conflict, which the later timestamp won. s replays
        this with one leader for the key, which puts the writes in order. The other region pays a round trip.
      replay:
        two leaders (your run): {}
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
        Now under load: each leader writes each of 50 keys about once a second. Both are in one data center.
        Move one to another region, 40ms away.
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
        Of about 1,000 writes, {lost_writes.conflict(step)} are lost, without any error: the other leader wrote
        the same key before the log arrived. Reads in that gap are stale. Conflicts grow with the distance, and
        with the writes per key.
      act: [{set: network.between 40ms}]
