# With one replica, local_one is a majority, so a write after a move conflicts with none before it.
seed: 701010
for: 213.381s
cluster:
  locations: [{name: east, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
storage: {n: 1, write_level: local_one, timeout: 2s}
membership: {suspect_after: 1.5s}
workload: {rate: 60.0, read_share: 0.5, keys: 100}
actions:
  - {at: 117.567s, do: "add shard in east"}
  - {at: 132.202s, do: "add shard x2 in east"}
  - {at: 133.251s, do: "gray n4"}
  - {at: 183.353s, do: "burst x10 30ms"}
