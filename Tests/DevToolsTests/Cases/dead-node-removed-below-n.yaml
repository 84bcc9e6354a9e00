# A dead node is removed, and leaves fewer nodes than a quorum.
seed: 9403500
for: 6.075s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: west}
membership: {suspect_after: 1.5s}
workload: {rate: 120.0, read_share: 0.5, keys: 10}
actions:
  - {at: 2.715s, do: "kill n2"}
  - {at: 5.075s, do: "remove replica"}
