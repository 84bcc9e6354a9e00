# A replica without log entries copies a primary that is back without data.
seed: 1301735
for: 14.994s
cluster:
  locations: [{name: east, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: east}
    - {name: n4, location: east}
    - {name: n5, location: east}
    - {name: n6, location: east}
storage: {engine: primary-replica}
replication: {decider: sentinels}
membership: {suspect_after: 1.5s}
workload: {rate: 60.0, keys: 100, distribution: uniform}
actions:
  - {at: 30ms, do: "gray n2"}
  - {at: 13.994s, do: "wipe n1"}
