# A shard move must not wait for a member that lags on purpose.
seed: 9402069
for: 3.958s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: east}
    - {name: n4, location: west}
    - {name: n5, location: west}
    - {name: n6, location: west}
  members: {n2: {promotable: false, acknowledges: false, lag: 20s}}
storage: {engine: primary-replica, shards: 1}
replication: {decider: lease-store}
membership: {suspect_after: 1.5s}
workload: {rate: 120.0, read_share: 0.5, keys: 30}
actions:
  - {at: 2.958s, do: "add shard x2 in east"}
