# Without fsync, a wipe left the last voter with the shards that it had before a move.
seed: 500962
for: 17.291s
cluster:
  locations: [{name: east, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: east}
    - {name: n4, location: east}
storage: {engine: raft}
membership: {suspect_after: 1.5s}
workload: {rate: 60.0, keys: 90, value_size: 3072}
actions:
  - {at: 4.706s, do: "set storage.fsync false"}
  - {at: 10.83s, do: "remove n3"}
  - {at: 13.127s, do: "remove n2"}
  - {at: 14.302s, do: "move-shard 2 group 1"}
  - {at: 14.315s, do: "remove n4"}
  - {at: 16.291s, do: "wipe n1"}
