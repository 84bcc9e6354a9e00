seed: 32144
for: 30s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: west}
    - {name: n4, location: west}
    - {name: n5, location: west}
storage: {engine: primary-replica, n: 5, r: 1, w: 5, timeout: 15s, shards: 1, sharding: range, shard_copy_rate: 20, shard_move_timeout: 500ms, clone_rate: 20}
replication: {mode: sync, decider: sentinels, voters: {east: 2, west: 1}, step_down: 45s, min_in_sync: 2, max_in_sync: 2, in_sync_timeout: 5s, lease: 25s}
cache: {enabled: false}
membership: {suspect_after: 1.5s}
ring: {move_rate: 20}
network: {between: 3.5ms, between_jitter: exponential 350us, replica_delays: lnkd-ssd}
host: {coordinators: 50000}
client: {routing: direct, timeout: 15s}
workload: {rate: 10.0, read_share: 0.5, remote_share: 0.1, keys: 100, families: true, query_all_groups: true}
actions:
  - {at: 1.018s, do: "remove n5"}
  - {at: 2.519s, do: "remove n1"}
  - {at: 3.97s, do: "remove n4"}
  - {at: 5.655s, do: "add shard in west"}
  - {at: 6.891s, do: "remove n7"}
