# No replica is recent enough to be promoted, so no failure is tolerated.
seed: 9712356
for: 3.047s
cluster:
  locations: [{name: east, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: east}
    - {name: n4, location: east}
    - {name: n5, location: east}
  shards: [[n1], [n2], [n3], [n4], [n5]]
storage: {engine: primary-replica, shards: 5}
replication: {decider: masters}
membership: {suspect_after: 1.5s}
workload: {rate: 60.0, read_share: 0.5, keys: 10, distribution: latest}
actions:
  - {at: 818ms, do: "set replication.replica_validity 5ms"}
  - {at: 2.047s, do: "add replica"}
