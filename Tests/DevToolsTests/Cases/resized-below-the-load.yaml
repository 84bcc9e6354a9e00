# A node that was resized is too small for the queries.
seed: 901218
for: 8.293s
cluster:
  locations: [{name: east, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
storage: {r: 1, read_write_back: true}
membership: {suspect_after: 1.5s}
host: {workers: 16, sync_service: constant 100ms}
workload: {rate: 120.0, read_share: 0.5, read_modify_write: true, keys: 30, distribution: uniform, families: true}
actions:
  - {at: 6.385s, do: "resize n2 medium"}
  - {at: 7.293s, do: "set workload.query_share 0.5"}
