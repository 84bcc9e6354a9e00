# A group that is being removed can commit only after a change of members that was under way.
seed: 9504722
for: 161s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: west}
    - {name: n3, location: west}
  members: {n1: {lag: 2s}}
storage: {engine: primary-replica, shards: 3}
replication: {mode: majority}
membership: {detector: swim, suspect_after: 1.5s}
workload: {rate: 60.0, read_share: 0.5, keys: 100, distribution: uniform}
actions:
  - {at: 6.849s, do: "remove n3"}
  - {at: 7.313s, do: "partition data-center east"}
  - {at: 7.358s, do: "remove n1"}
  - {at: 7.594s, do: "join n4 in east"}
  - {at: 10.212s, do: "remove n4"}
  - {at: 11.212s, do: "heal"}
  - {at: 11.212s, do: "set workload.rate 10"}
  - {at: 11.212s, do: "set workload.distribution uniform"}
  - {at: 11.212s, do: "set workload.read_share 50%"}
