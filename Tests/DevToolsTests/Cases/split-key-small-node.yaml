# A write to a split key needs more room than its coordinator has.
seed: 2000391
for: 152.822s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}, {name: north, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: west}
    - {name: n3, location: west}
    - {name: n4, location: west}
    - {name: n5, location: north}
    - {name: n6, location: north}
    - {name: n7, location: north}
membership: {suspect_after: 1.5s}
host: {coordinators: 3, queue: 0}
workload: {rate: 30.0, read_share: 0.5, keys: 30, distribution: uniform, value_size: 0, families: true}
actions:
  - {at: 1.68s, do: "split users:8 8"}
  - {at: 2.097s, do: "split products:9 5"}
  - {at: 2.109s, do: "split users:1 8"}
  - {at: 50.73s, do: "split orders:6 4"}
