# The only voter is wiped, and elects itself although a member without a vote has the data.
seed: 9402475
for: 2.472s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}, {name: north, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: west}
    - {name: n4, location: west}
    - {name: n5, location: north}
    - {name: n6, location: north}
    - {name: n7, location: north}
  members: {n5: {votes: false, promotable: false}}
storage: {engine: primary-replica, n: 2, shards: 3}
replication: {mode: sync}
membership: {suspect_after: 1.5s}
workload: {rate: 10.0, read_share: 0.5, keys: 10}
actions:
  - {at: 1.472s, do: "wipe n1"}
