# A split key is wider than the queue of a node that was resized.
seed: 2800449
for: 30s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: west}
storage: {engine: primary-replica, shards: 1}
membership: {suspect_after: 1.5s}
host: {queue: 1}
workload: {rate: 60.0, keys: 10, fan_out: 5, query_range: true}
actions:
  - {at: 2.175s, do: "split user:8 8"}
  - {at: 4.242s, do: "partition peers n1"}
  - {at: 10.129s, do: "resize n2 small"}
