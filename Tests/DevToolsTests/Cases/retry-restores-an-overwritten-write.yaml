# A write that an older one's retry overwrites is back once its own late retry is stored.
seed: 9604449
for: 186.682s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}, {name: north, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: west}
    - {name: n3, location: north}
storage: {engine: primary-replica, timeout: 30s, shards: 1}
replication: {mode: sync}
cache: {enabled: false}
path: {web.servers: 2, web.timeout: 2.4s, realtime.mode: websocket, feed.rate: 2}
membership: {suspect_after: 1.5s}
network: {between: 7ms, between_jitter: exponential 350us, loss: 0.01, retransmit: 2s}
host: {coordinators: 50000}
client: {timeout: 30s, retries: 10}
workload: {rate: 120.0, keys: 100, distribution: uniform, families: true}
actions:
  - {at: 45.787s, do: "add replica in west"}
  - {at: 156.682s, do: "add consumer x3"}
