seed: 4115
for: 34.17s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: west}
    - {name: n3, location: west}
storage: {engine: primary-replica, r: 3, w: 1, shards: 2, shard_copy_rate: 20, shard_move_timeout: 2.5s, clone_rate: 20}
replication: {semi_sync_timeout: 30s, fail_back: true}
cache: {enabled: false, capacity: 1}
membership: {suspect_after: 1.5s, dead_after: 750ms}
ring: {move_rate: 20, ranges: one}
host: {queue: 1024}
workload: {rate: 10.0, keys: 100, distribution: uniform}
actions:
  - {at: 41ms, do: "set replication.election_timeout 60ms"}
  - {at: 953ms, do: "remove n2"}
  - {at: 5.981s, do: "partition one-way"}
  - {at: 26.182s, do: "set network.between 80ms"}
