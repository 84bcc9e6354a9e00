# A query sends more reads at once than a node has room for.
seed: 1201490
for: 3.355s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}, {name: north, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: east}
    - {name: n4, location: west}
    - {name: n5, location: west}
    - {name: n6, location: north}
storage: {r: 1, w: 3, read_write_back: true}
membership: {suspect_after: 1.5s}
workload: {rate: 10.0, keys: 30, distribution: uniform}
actions:
  - {at: 616ms, do: "set workload.query_share 1.0"}
  - {at: 1.934s, do: "set host.queue 0"}
  - {at: 2.355s, do: "write user:23 via n3"}
