seed: 30462
for: 30s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: east}
    - {name: n4, location: west}
storage: {engine: multi-primary, n: 1, r: 1, w: 1, shards: 3}
cache: {mode: write-through, coalesce: true}
path: {realtime.mode: polling}
membership: {detector: phi, suspect_after: 1.5s}
client: {remote_failover: false}
workload: {rate: 30.0, keys: 100, distribution: uniform, query_share: 1.0}
actions:
  - {at: 9.475s, do: "wipe n3"}
