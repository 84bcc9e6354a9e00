# A data center joins a ring whose replica counts don't name it.
seed: 820443
for: 9.103s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: west}
storage: {n: {east: 1, west: 1}}
membership: {suspect_after: 1.5s}
ring: {spread: location}
workload: {rate: 30.0, keys: 10}
actions:
  - {at: 8.103s, do: "add data-center"}
