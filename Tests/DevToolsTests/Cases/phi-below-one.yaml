# A phi this low suspects a node between two heartbeats.
seed: 801835
for: 18.084s
cluster:
  locations: [{name: east, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: east}
    - {name: n4, location: east}
    - {name: n5, location: east}
    - {name: n6, location: east}
storage: {engine: primary-replica, n: 6, shards: 1}
membership: {detector: phi, suspect_after: 1.5s, phi_suspect: 0.11}
workload: {rate: 10.0, read_modify_write: true, keys: 30, distribution: hot, value_size: 307, families: true, query_all_groups: true}
actions:
  - {at: 12.066s, do: "remove replica"}
  - {at: 14.323s, do: "remove n1"}
  - {at: 17.084s, do: "remove n2"}
