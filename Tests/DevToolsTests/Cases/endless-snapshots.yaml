# Followers that keep missing a log of one entry get snapshots forever, and the check must still end.
seed: 2301509
for: 30s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}, {name: north, weight: 1.0}]
  nodes:
    - {name: n1, location: east, zone: east-1}
    - {name: n2, location: east, zone: east-2}
    - {name: n3, location: east, zone: east-1}
    - {name: n4, location: west, zone: west-2}
    - {name: n5, location: west, zone: west-1}
    - {name: n6, location: west, zone: west-2}
    - {name: n7, location: north, zone: north-1}
    - {name: n8, location: north, zone: north-2}
    - {name: n9, location: north, zone: north-1}
storage: {engine: raft, shards: 2, shard_copy_rate: 20, clone_rate: 20}
raft: {ticks: true, snapshot_after: 1}
replication: {mode: majority}
cache: {enabled: false}
path: {web.servers: 2, web.workers: 96, web.service: constant 0s, web.timeout: 8s, health.checks: false, realtime.mode: polling, realtime.rate: 3.0}
membership: {detector: phi, suspect_after: 1.5s, packet: 102}
ring: {move_rate: 20}
network: {between_jitter: exponential 2ms, loss: 0.1}
workload: {rate: 10.0, read_share: 0.5, keys: 30, distribution: uniform, families: true, query_range: true, query_all_groups: true}
actions:
  - {at: 610ms, do: "wipe n3"}
  - {at: 1.609s, do: "wipe lb3"}
  - {at: 1.637s, do: "hot-key 60% 10s"}
  - {at: 1.673s, do: "join n10 in north-1"}
  - {at: 1.675s, do: "outage west"}
  - {at: 2.175s, do: "restart n5"}
  - {at: 3.338s, do: "wipe n9"}
  - {at: 4.154s, do: "hot-key 30% 3s"}
  - {at: 4.175s, do: "partition data-center west"}
