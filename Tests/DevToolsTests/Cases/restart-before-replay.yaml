# A restarted Raft server keeps a shard's keys, although it has not replayed the move yet.
seed: 1301002
for: 30s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: east}
    - {name: n4, location: west}
    - {name: n5, location: west}
storage: {engine: raft, shards: 5}
raft: {election_max: 6s, start_with_leader: true}
membership: {suspect_after: 1.5s}
ring: {spread: location}
client: {timeout: 15s}
workload: {rate: 60.0, read_share: 0.5, keys: 100, distribution: uniform}
actions:
  - {at: 1.906s, do: "remove n5"}
  - {at: 2.09s, do: "remove n1"}
  - {at: 2.093s, do: "remove shard"}
  - {at: 3.576s, do: "remove n3"}
  - {at: 11.85s, do: "add shard in west"}
  - {at: 12.61s, do: "kill n4"}
  - {at: 12.871s, do: "kill n2"}
  - {at: 14.202s, do: "restart n4"}
  - {at: 14.246s, do: "restart n2"}
  - {at: 15.246s, do: "kill n1"}
