# A queue accepts the writes of a group that waits for a manual failover.
seed: 1701449
for: 25.164s
cluster:
  locations: [{name: east, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: east}
    - {name: n4, location: east}
storage: {engine: primary-replica, fsync: false}
replication: {failover: manual, decider: controllers}
path: {web.servers: 2}
membership: {suspect_after: 1.5s}
workload: {rate: 10.0, read_share: 0.5, read_modify_write: true, keys: 15, distribution: uniform}
actions:
  - {at: 20.132s, do: "outage east"}
  - {at: 24.112s, do: "add replica in east"}
  - {at: 24.164s, do: "add consumer"}
