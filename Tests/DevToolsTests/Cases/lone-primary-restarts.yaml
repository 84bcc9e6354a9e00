seed: 25768
for: 33.641s
cluster:
  locations: [{name: east, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
storage: {engine: primary-replica, n: 1, timeout: 15s, shards: 1, shard_copy_rate: 20, clone_rate: 20}
replication: {mode: semi-sync, semi_sync_fallback: false, failover: manual, decider: nobody, fencing: false}
cache: {enabled: false}
membership: {fanout: 6, suspect_after: 1.5s}
ring: {move_rate: 20}
host: {coordinators: 50000}
client: {routing: direct, timeout: 15s}
workload: {rate: 30.0, read_share: 0.5, keys: 15}
actions:
  - {at: 2.795s, do: "kill n1"}
  - {at: 16.843s, do: "add replica in east"}
  - {at: 20.1s, do: "join n3"}
