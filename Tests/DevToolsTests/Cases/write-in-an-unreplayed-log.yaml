# The last copy of a write is in a log, after the step that gave the group its shard.
seed: 9401654
for: 87.386s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}, {name: north, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: west}
    - {name: n4, location: west}
    - {name: n5, location: west}
    - {name: n6, location: north}
    - {name: n7, location: north}
storage: {engine: raft, fsync: false, timeout: 15s, shards: 7, clone_rate: 20}
raft: {election_min: 4s, election_max: 6s}
cache: {enabled: false}
membership: {suspect_after: 1.5s}
ring: {spread: location}
network: {between: 150ms}
client: {routing: direct, timeout: 15s}
workload: {rate: 120.0, read_share: 0.5, keys: 100, families: true, fan_out: 30}
actions:
  - {at: 32ms, do: "remove shard"}
  - {at: 21.773s, do: "kill n6"}
  - {at: 22.045s, do: "kill n3"}
  - {at: 57.386s, do: "wipe n1"}
