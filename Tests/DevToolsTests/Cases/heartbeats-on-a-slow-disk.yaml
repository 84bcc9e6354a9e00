seed: 21080
for: 30s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: west}
storage: {engine: primary-replica, r: 3, w: 1, timeout: 15s, shards: 1, shard_copy_rate: 2, clone_rate: 20}
replication: {mode: majority, nearby_reads: false, decider: lease-store, voters: {east: 2, west: 1}, step_down: 15s, min_in_sync: 2, max_in_sync: 2, in_sync_timeout: 5s, lease: 25s, rewind: true, replay_on_workers: true}
cache: {enabled: false}
path: {feed.rate: 2, posts.rate: 2}
membership: {suspect_after: 1.5s, confirmers: 3}
ring: {move_rate: 20, scheme: maglev, spread: zone}
network: {between: 7ms, between_jitter: exponential 350us, replica_delays: ymmr}
host: {coordinators: 50000}
client: {routing: direct, timeout: 15s, retries: 3}
workload: {rate: 120.0, read_share: 0.5, keys: 100, families: true}
observe: {traces: 2048}
actions:
  - {at: 6.523s, do: "remove n3"}
  - {at: 11.116s, do: "set host.sync_service exponential 100ms"}
