# The cleanup of a dropped replica must not fill the new replicas.
for: 30s
cluster:
  locations: [{name: east}, {name: west}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: east}
    - {name: n4, location: west}
    - {name: n5, location: west}
    - {name: n6, location: west}
storage: {n: {east: 3, west: 1}, read_level: local_one, write_level: local_quorum, fill_new_replicas: false, read_repair: false}
cache: {enabled: false}
workload: {rate: 100, keys: 1000, read_share: 100%, distribution: uniform}
actions:
  - {at: 2s, do: "set storage.n {east: 2, west: 3}"}
