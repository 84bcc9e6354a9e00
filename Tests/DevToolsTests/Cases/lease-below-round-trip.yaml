# The voters' replies take longer than the lease.
seed: 1401681
for: 43.973s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}, {name: north, weight: 1.0}]
  nodes:
    - {name: n1, location: east, zone: east-1}
    - {name: n2, location: east, zone: east-2}
    - {name: n3, location: west, zone: west-1}
    - {name: n4, location: west, zone: west-2}
    - {name: n5, location: north, zone: north-1}
    - {name: n6, location: north, zone: north-2}
storage: {engine: primary-replica}
replication: {decider: members, lease: 150ms}
membership: {suspect_after: 1.5s}
network: {between: 150ms}
workload: {rate: 30.0, keys: 30, zipf_theta: 2.9699999999999998}
actions:
  - {at: 37.213s, do: "remove n6"}
  - {at: 42.973s, do: "remove n5"}
