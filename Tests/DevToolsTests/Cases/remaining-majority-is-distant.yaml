# The leader lasts, but the majority that is left is so far away that requests time out.
seed: 9403095
for: 1s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}, {name: north, weight: 1.0}]
  nodes:
    - {name: n1, location: east, zone: east-1}
    - {name: n2, location: west, zone: west-2}
    - {name: n3, location: west, zone: west-1}
    - {name: n4, location: west, zone: west-2}
    - {name: n5, location: north, zone: north-1}
    - {name: n6, location: north, zone: north-2}
storage: {engine: raft, n: 5, shards: 2}
raft: {election_max: 150ms}
membership: {suspect_after: 1.5s}
network: {between: 110ms}
workload: {rate: 30.0, read_share: 0.5, keys: 100, distribution: hot, families: true}
