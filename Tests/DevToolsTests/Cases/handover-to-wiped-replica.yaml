# A leaving primary waits for its wiped successor, which once had the whole log.
seed: 1601358
for: 7.408s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: east}
    - {name: n4, location: west}
storage: {engine: primary-replica, shards: 1}
replication: {mode: sync}
cache: {enabled: false}
path: {web.servers: 1}
membership: {suspect_after: 1.5s}
ring: {move_rate: 20}
network: {between: 110ms}
workload: {rate: 60.0, read_share: 0.5, keys: 30, distribution: uniform}
actions:
  - {at: 1.126s, do: "remove n2"}
  - {at: 1.95s, do: "kill web1"}
  - {at: 3.633s, do: "wipe n3"}
  - {at: 3.652s, do: "partition majority-minority"}
  - {at: 5.203s, do: "restart n3"}
  - {at: 6.408s, do: "remove n1"}
