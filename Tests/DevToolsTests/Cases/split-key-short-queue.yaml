# A write to a split key needs more room than the message queue has.
seed: 1301612
for: 26.66s
cluster:
  locations: [{name: east, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: east}
    - {name: n4, location: east}
    - {name: n5, location: east}
    - {name: n6, location: east}
path: {web.servers: 2}
membership: {suspect_after: 1.5s}
workload: {rate: 10.0, read_share: 0.5, read_modify_write: true, keys: 10}
actions:
  - {at: 6.111s, do: "add consumer in east"}
  - {at: 7.541s, do: "split user:8 8"}
  - {at: 25.66s, do: "set path.queue.limit 3"}
