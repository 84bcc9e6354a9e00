# A request for a snapshot, and entries that follow it, arrive after the sender has crashed and restarted.
seed: 9960130
for: 6.383s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: west}
storage: {engine: multi-primary, fsync: false}
membership: {suspect_after: 1.5s}
workload: {rate: 80.0, read_share: 0.0, keys: 5000, distribution: uniform}
actions:
  - {at: 936ms, do: "delay n1 300ms"}
  - {at: 1.702s, do: "kill n3"}
  - {at: 3.09s, do: "restart n3"}
  - {at: 3.876s, do: "partition peers n3"}
  - {at: 5.383s, do: "kill n3"}
