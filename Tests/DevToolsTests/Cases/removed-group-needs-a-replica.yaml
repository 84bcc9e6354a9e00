# A group that is being removed can commit only with a replica that is added later.
seed: 9603020
for: 211s
cluster:
  locations: [{name: east, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: east}
    - {name: n4, location: east}
    - {name: n5, location: east}
  shards: [[n1], [n2], [n3], [n4], [n5]]
storage: {engine: primary-replica, shards: 5}
replication: {mode: semi-sync}
membership: {suspect_after: 1.5s}
workload: {rate: 60.0, read_share: 0.5, read_modify_write: true, keys: 10, zipf_theta: 2.01, greedy_rate: 2.0, query_range: true}
actions:
  - {at: 1.117s, do: "remove n5"}
  - {at: 2.286s, do: "remove n2"}
  - {at: 8.468s, do: "add shard in east"}
  - {at: 9.548s, do: "add replica in east"}
  - {at: 10.297s, do: "set replication.semi_sync_fallback false"}
  - {at: 11.297s, do: "set workload.rate 10"}
  - {at: 11.297s, do: "set workload.distribution uniform"}
  - {at: 11.297s, do: "set workload.read_share 50%"}
