# A leader steps down before the other voter has the entry that removes it, and must lead again.
seed: 9710246
for: 95s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: west}
storage: {engine: raft, shards: 1}
raft: {reads: log, transfer_before_removal: false}
cache: {enabled: false}
path: {queue.consumers: 6, tickets.rate: 3}
membership: {suspect_after: 1.5s}
network: {loss: 0.1}
host: {read_service: constant 1.2ms, write_service: pareto 500us 2.0}
client: {routing: direct}
workload: {rate: 10.0, read_modify_write: true, keys: 1, distribution: uniform, value_size: 2048, query_range: true}
actions:
  - {at: 18.54s, do: "slow worker3 x5"}
  - {at: 25.888s, do: "remove n1"}
  - {at: 26.078s, do: "lossy n2 100%"}
  - {at: 26.083s, do: "heal 1"}
  - {at: 74.938s, do: "join n3 in east"}
  - {at: 76.278s, do: "remove worker2"}
  - {at: 94.252002s, do: "heal 2"}
