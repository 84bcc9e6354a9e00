# Followers time out between two heartbeats.
seed: 810490
for: 143.564s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}, {name: north, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: west}
    - {name: n4, location: west}
    - {name: n5, location: north}
storage: {engine: raft, timeout: 15s, shards: 5}
raft: {election_max: 6s, heartbeat: 1s, ticks: true, start_with_leader: true, reads: log, snapshot_after: 10}
cache: {enabled: false}
path: {web.servers: 2}
membership: {suspect_after: 1.5s}
network: {between: 7ms}
client: {timeout: 15s, retries: 3, attempt_timeout: 15s}
workload: {rate: 30.0, read_share: 0.5, read_modify_write: true, keys: 4, value_size: 1, query_range: true}
