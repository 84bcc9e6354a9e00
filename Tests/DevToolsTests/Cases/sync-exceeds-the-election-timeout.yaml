# A slow disk adds to the round trip until no leader lasts.
seed: 920104
for: 1s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: west}
storage: {engine: raft, timeout: 1s, shards: 1}
membership: {suspect_after: 1.5s}
network: {between: 110ms}
host: {sync_service: exponential 100ms}
workload: {rate: 120.0, read_share: 0.5, keys: 10, families: true, fan_out: 4, query_all_groups: true}
