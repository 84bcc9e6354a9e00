# After N is lowered, the remaining replica lacks a write that a former one has.
seed: 9403426
for: 5.087s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: east}
    - {name: n4, location: west}
storage: {read_level: one, write_level: one}
membership: {suspect_after: 1.5s}
client: {routing: direct}
workload: {rate: 60.0, keys: 100, distribution: uniform}
actions:
  - {at: 1.244s, do: "set storage.hints false"}
  - {at: 3.05s, do: "kill n4"}
  - {at: 4.087s, do: "set storage.n 1"}
