# A primary loses a write while its answer and a copy of the write are under way.
seed: 9712130
for: 17.639011s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}, {name: north, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: west}
    - {name: n4, location: north}
    - {name: n5, location: north}
storage: {engine: primary-replica, n: 5, fsync: false, shards: 2}
membership: {suspect_after: 1.5s}
host: {write_service: exponential 1.5ms}
workload: {rate: 30.0, read_share: 0.5, keys: 4000, distribution: uniform}
actions:
  - {at: 1.937s, do: "join n6 in east"}
  - {at: 3.82s, do: "add web in west"}
  - {at: 5.803s, do: "add shard x3"}
  - {at: 7.292s, do: "add service in east"}
  - {at: 8.134s, do: "delay n7 30ms"}
  - {at: 12.639s, do: "kill n7"}
  - {at: 12.63901s, do: "heal 1"}
  - {at: 12.639011s, do: "heal 2"}
