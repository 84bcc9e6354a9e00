# A distant Raft server becomes a voter although bursts of writes keep its leader probing.
seed: 2200357
for: 35.098s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: west}
    - {name: n4, location: west}
storage: {engine: raft, sharding: range}
raft: {election_min: 1s, election_max: 1.9s}
membership: {suspect_after: 1.5s}
ring: {move_rate: 20, spread: location}
workload: {rate: 10.0, read_share: 0.5, remote_share: 0.5, keys: 3, distribution: latest, families: true, users_share: 0.1, query_range: true, query_all_groups: true}
actions:
  - {at: 34.098s, do: "split products:1 6"}
