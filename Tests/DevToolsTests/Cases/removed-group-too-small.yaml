# A group that is being removed stays too small to commit, although the others grow.
seed: 3001163
for: 33.631s
cluster:
  locations: [{name: east, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: east}
    - {name: n4, location: east}
  shards: [[n1], [n2], [n3], [n4]]
storage: {engine: primary-replica, shards: 4}
replication: {mode: sync, decider: masters, min_in_sync: 3}
membership: {suspect_after: 1.5s}
workload: {rate: 30.0, read_share: 0.5, keys: 10, families: true}
actions:
  - {at: 4.048s, do: "remove n2"}
  - {at: 32.631s, do: "add replica x3"}
