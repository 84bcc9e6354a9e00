# Writes that the database can never take stay in the queue, and are not lost.
seed: 9402248
for: 23.441s
cluster:
  locations: [{name: east, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
storage: {n: 1, r: 1}
membership: {suspect_after: 1.5s}
workload: {rate: 60.0, read_share: 0.5, read_modify_write: true, keys: 100}
actions:
  - {at: 5.868s, do: "add web x2"}
  - {at: 22.441s, do: "add consumer in east"}
