# A subkey has no replica in the data center whose quorum a write waits for.
seed: 1600333
for: 102.375s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: east}
    - {name: n4, location: west}
    - {name: n5, location: west}
storage: {write_level: local_quorum}
membership: {suspect_after: 1.5s}
workload: {rate: 60.0, keys: 10}
actions:
  - {at: 101.375s, do: "split user:4 8"}
