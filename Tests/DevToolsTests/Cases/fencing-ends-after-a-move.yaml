seed: 4261
for: 35.386s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: east}
    - {name: n4, location: west}
storage: {engine: primary-replica, n: 4, r: 4, w: 1, read_write_back: true, timeout: 200ms, shards: 3}
replication: {mode: majority}
cache: {enabled: false}
membership: {suspect_after: 1.5s, packet: 11}
workload: {rate: 60.0, read_share: 0.5, keys: 30, distribution: uniform}
actions:
  - {at: 3.642s, do: "lossy n4 100%"}
  - {at: 7.882s, do: "add shard in east"}
  - {at: 27.906s, do: "set replication.fencing false"}
