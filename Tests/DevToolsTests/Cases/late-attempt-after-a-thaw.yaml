# The first attempt of an acknowledged write is applied after later writes, and overwrites them.
seed: 9400058
for: 30s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: west}
    - {name: n4, location: west}
storage: {engine: multi-primary, fsync: false, shards: 3}
path: {realtime.mode: long-polling}
membership: {suspect_after: 1.5s}
ring: {move_rate: 20}
workload: {rate: 60.0, read_share: 0.5, keys: 100, distribution: uniform, families: true, query_all_groups: true}
actions:
  - {at: 13.822s, do: "set client.retries 1"}
  - {at: 13.837s, do: "outage east"}
  - {at: 16.708s, do: "recover n1"}
  - {at: 16.718s, do: "freeze n4"}
