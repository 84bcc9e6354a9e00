# Nodes are added while a primary is handing over, and must still find its successor.
seed: 912685
for: 24.096s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: west}
    - {name: n4, location: west}
  shards: [[n1], [n3], [n2], [n4]]
storage: {engine: primary-replica, shards: 4}
membership: {suspect_after: 1.5s}
workload: {rate: 30.0, read_share: 0.5, keys: 10, zipf_theta: 2.97}
actions:
  - {at: 526ms, do: "delay n2 30ms"}
  - {at: 1.782s, do: "remove data-center"}
  - {at: 2.085s, do: "add replica in west"}
