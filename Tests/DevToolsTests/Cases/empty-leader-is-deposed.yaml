# Two wiped servers elect one of themselves, and a server with the keys then takes over.
seed: 2501726
for: 32.085s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: west}
    - {name: n4, location: west}
storage: {engine: raft}
membership: {suspect_after: 1.5s}
ring: {spread: location}
workload: {rate: 10.0, read_share: 0.5, keys: 10, distribution: uniform, query_share: 1.0, fan_out: 3}
actions:
  - {at: 5ms, do: "read user:9 via n2"}
  - {at: 4.68s, do: "wipe n2"}
  - {at: 5.283s, do: "outage east"}
  - {at: 25.728s, do: "wipe n4"}
