# The voters don't promote a replica that has missed a new member and its majority.
seed: 1700069
for: 66.567s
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
    - {name: n8, location: north}
  shards: [[n1, n4], [n3, n7], [n6, n5], [n2, n8]]
storage: {engine: primary-replica, shards: 4}
replication: {mode: majority, decider: masters, step_down: 18.75s, lease: 18.75s}
membership: {suspect_after: 1.5s}
workload: {rate: 10.0, read_share: 0.5, keys: 10}
actions:
  - {at: 34.183s, do: "add data-center"}
  - {at: 36.567s, do: "partition nodes n1 n9"}
