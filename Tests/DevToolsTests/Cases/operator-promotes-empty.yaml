# Promoting a replica without data voids even what synchronous replication promises.
seed: 1701284
for: 7.35s
cluster:
  locations: [{name: east, weight: 1.0}]
  nodes:
    - {name: n1, location: east, zone: east-1}
    - {name: n2, location: east, zone: east-2}
    - {name: n3, location: east, zone: east-1}
    - {name: n4, location: east, zone: east-2}
    - {name: n5, location: east, zone: east-1}
storage: {engine: primary-replica}
replication: {mode: sync}
cache: {enabled: false}
membership: {suspect_after: 1.5s}
workload: {rate: 60.0, read_share: 0.5, keys: 100, distribution: uniform}
actions:
  - {at: 4.224s, do: "cold-cache"}
  - {at: 4.27s, do: "wipe n2"}
  - {at: 5.168s, do: "heal 2"}
  - {at: 6.35s, do: "promote n2 group 2"}
