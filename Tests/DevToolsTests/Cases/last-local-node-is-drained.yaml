# The only node of a data center has handed over its keys, and its clients must turn to another.
seed: 920832
for: 15.762s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: west}
storage: {r: 1, timeout: 60s}
membership: {suspect_after: 1.5s}
client: {remote_failover: false}
workload: {rate: 30.0, read_share: 0.5, keys: 100, distribution: uniform, families: true}
actions:
  - {at: 1.953s, do: "freeze n1"}
  - {at: 5.708s, do: "remove n1"}
  - {at: 9.766s, do: "set storage.timeout 600s"}
  - {at: 14.762s, do: "set storage.write_level local_one"}
