# The voters promote a replica 14s before the old primary steps down.
seed: 800742
for: 30s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}, {name: north, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: east}
    - {name: n4, location: west}
    - {name: n5, location: north}
    - {name: n6, location: north}
    - {name: n7, location: north}
storage: {engine: primary-replica, n: 7}
replication: {mode: sync, decider: lease-store, step_down: 15s}
cache: {enabled: false}
membership: {suspect_after: 1.5s}
workload: {rate: 120.0, keys: 100, query_range: true}
actions:
  - {at: 2.209s, do: "partition data-center north"}
