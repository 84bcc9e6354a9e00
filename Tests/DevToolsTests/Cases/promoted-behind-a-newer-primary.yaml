# A replica that was promoted while cut off yields to the primary, which the voters must watch again.
seed: 911368
for: 45.058s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}, {name: north, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: east}
    - {name: n4, location: west}
    - {name: n5, location: west}
    - {name: n6, location: west}
    - {name: n7, location: north}
    - {name: n8, location: north}
    - {name: n9, location: north}
storage: {engine: primary-replica, n: 9, shards: 1}
replication: {decider: members, lease: 10.75s}
membership: {suspect_after: 1.5s}
workload: {rate: 30.0, read_share: 0.5, keys: 100, distribution: uniform, query_range: true}
actions:
  - {at: 31.746s, do: "partition peers n5"}
  - {at: 31.774s, do: "promote n2 group 1"}
  - {at: 32.835s, do: "promote n8"}
  - {at: 44.058s, do: "promote n5"}
