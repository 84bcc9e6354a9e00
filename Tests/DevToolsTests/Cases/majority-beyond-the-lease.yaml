# The majority that is left is too far away for the primary to hold its lease.
seed: 9500234
for: 160.21s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east, zone: east-1}
    - {name: n2, location: east, zone: east-2}
    - {name: n3, location: east, zone: east-1}
    - {name: n4, location: west, zone: west-2}
    - {name: n5, location: west, zone: west-1}
storage: {engine: primary-replica, shards: 3}
replication: {lease: 300ms}
membership: {suspect_after: 1.5s}
network: {between: 150ms}
workload: {rate: 10.0, read_share: 0.5, keys: 100, distribution: uniform}
actions:
  - {at: 75.181s, do: "join n6"}
  - {at: 85.134s, do: "partition peers n3"}
  - {at: 106.919s, do: "partition peers n1"}
