# Turning the fallback off must end one that has begun, as it does after a restart.
seed: 9504070
for: 182.788s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: west}
  shards: [[n1], [n2]]
storage: {engine: primary-replica, shards: 2}
replication: {mode: semi-sync}
membership: {suspect_after: 1.5s}
workload: {rate: 30.0, read_share: 0.5, keys: 2000, zipf_theta: 1.01, query_range: true, query_all_groups: true}
actions:
  - {at: 74.156s, do: "set replication.semi_sync_fallback false"}
  - {at: 181.788s, do: "outage west"}
