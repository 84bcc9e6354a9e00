# A shard moves although the directory's owner was down while the group's leader left.
seed: 1600087
for: 15.815s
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
storage: {engine: raft, shards: 2}
membership: {suspect_after: 1.5s}
workload: {rate: 60.0, read_share: 0.1, keys: 30, distribution: uniform, greedy_rate: 3.0, families: true, query_all_groups: true}
actions:
  - {at: 1.592s, do: "kill n1"}
  - {at: 3.798s, do: "remove n2"}
  - {at: 11.34s, do: "set client.routing direct"}
  - {at: 13.477s, do: "restart n1"}
  - {at: 14.815s, do: "add shard"}
