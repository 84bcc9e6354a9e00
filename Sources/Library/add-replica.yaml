name: add-replica
about: >
  A node joins a running database and copies all of it while clients write. n3 joins at 5s,
  and n4 at 15s as a spare. At 25s the primary n1 leaves: n4 loads a snapshot, and n2 becomes the
  primary. Press 4, then d, to see each step. No acknowledged write is lost.
for: 45s
cluster:
  nodes: {east: 2}
storage: {engine: primary-replica, n: 3, shards: 1}
replication: {mode: async, ship_delay: 50ms}
ring: {move_rate: 100}
workload: {rate: 300, read_share: 50%, keys: 400}
cache: {enabled: false}
actions:
  - {at: 5s, join: n3 in east}
  - {at: 15s, join: n4 in east}
  - {at: 25s, decommission: n1}
objectives:
  - lost_writes = 0
  - stale_reads = 0
  - availability >= 98%
  - availability(recent) >= 99%
