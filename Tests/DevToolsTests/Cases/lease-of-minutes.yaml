# A failover takes as long as the lease.
seed: 2401912
for: 15.947s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: west}
    - {name: n3, location: west}
storage: {engine: primary-replica}
membership: {suspect_after: 1.5s}
workload: {rate: 120.0, read_share: 0.5, keys: 100, distribution: uniform}
actions:
  - {at: 14.947s, do: "set replication.lease 305s"}
