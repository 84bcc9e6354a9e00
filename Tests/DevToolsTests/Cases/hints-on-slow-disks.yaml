# Hints that are sent again and again must not keep slow disks overloaded.
seed: 2200808
for: 30s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: east}
    - {name: n4, location: west}
    - {name: n5, location: west}
    - {name: n6, location: west}
storage: {n: 5}
membership: {suspect_after: 1.5s}
host: {sync_service: constant 100ms}
workload: {rate: 30.0, read_share: 0.5, keys: 100}
actions:
  - {at: 6.037s, do: "ramp 200 10s"}
