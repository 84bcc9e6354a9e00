seed: 21631
for: 30s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: west}
    - {name: n3, location: west}
    - {name: n4, location: west}
storage: {engine: raft, n: 2, r: 1, read_write_back: true, shards: 1, sharding: range, shard_copy_rate: 20, clone_rate: 20}
raft: {pre_vote: true, ticks: true, reads: log, snapshot_after: 2000}
replication: {mode: majority}
cache: {enabled: false}
path: {realtime.mode: long-polling, realtime.interval: 15s}
membership: {suspect_after: 1.5s, dead_after: 3s}
ring: {move_rate: 20, scheme: modulo}
host: {coordinators: 1, write_service: constant 0s}
client: {retries: 3}
workload: {rate: 120.0, read_share: 0.1, keys: 100, distribution: latest, families: true}
actions:
  - {at: 2.312s, do: "join n5 weight 4"}
  - {at: 2.572s, do: "partition majority-minority"}
  - {at: 3.934s, do: "partition nodes n2 n3"}
