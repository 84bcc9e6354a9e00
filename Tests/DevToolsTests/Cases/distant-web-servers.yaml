# Reads from a data center without nodes take one round trip more than the web servers wait.
seed: 901185
for: 166.477s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}, {name: north, weight: 1.0}]
  nodes:
    - {name: n1, location: east, zone: east-1}
    - {name: n2, location: east, zone: east-2}
    - {name: n3, location: west, zone: west-1}
    - {name: n4, location: west, zone: west-2}
    - {name: n5, location: north, zone: north-1}
    - {name: n6, location: north, zone: north-2}
storage: {engine: raft, timeout: 1s, shards: 1}
path: {web.servers: 1}
membership: {suspect_after: 1.5s}
network: {between: 110ms}
workload: {rate: 10.0, read_share: 0.5, keys: 30, distribution: uniform, families: true}
actions:
  - {at: 56.034s, do: "kill n2"}
  - {at: 79.219s, do: "kill n1"}
  - {at: 103.796s, do: "decommission n6"}
  - {at: 136.474s, do: "restart n1"}
  - {at: 136.477s, do: "decommission n5"}
