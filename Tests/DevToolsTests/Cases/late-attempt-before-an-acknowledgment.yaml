# A late attempt overwrites a write whose acknowledgment is still on its way.
seed: 28
for: 15.645s
cluster: {nodes: {east: 2, west: 1}}
storage: {engine: primary-replica, shards: 1, timeout: 10s, fsync: true}
replication: {mode: async}
cache: {enabled: false}
path: {web.servers: 2, web.timeout: 200ms}
network: {loss: 0.01, retransmit: 2s}
client: {timeout: 10s, retries: 0}
workload: {rate: 40, read_share: 0.5, keys: 10, distribution: uniform}
actions:
  - {at: 1s, do: add consumer x3}
  - {at: 11.278s, do: outage east}
  - {at: 12.645s, do: freeze n3}
