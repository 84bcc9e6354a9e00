# A consumer stores a write again after its successors, and overwrites them.
seed: 9401175
for: 39.446s
cluster:
  locations: [{name: east, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
storage: {engine: multi-primary, fsync: false, shards: 3, sharding: function}
cache: {enabled: false}
membership: {suspect_after: 1.5s}
workload: {rate: 30.0, read_share: 0.5, read_modify_write: true, keys: 100, distribution: uniform, families: true}
actions:
  - {at: 9.81s, do: "add replica in east"}
  - {at: 11.051s, do: "outage east"}
  - {at: 11.121s, do: "add replica"}
  - {at: 14.622s, do: "restart n2"}
  - {at: 15.67s, do: "add replica in east"}
  - {at: 15.697s, do: "burst x2 30ms"}
  - {at: 15.949s, do: "delay n2 3s"}
  - {at: 25.092s, do: "add web in east"}
  - {at: 27.785s, do: "add consumer x3 in east"}
  - {at: 33.09s, do: "reorder n2 3s"}
