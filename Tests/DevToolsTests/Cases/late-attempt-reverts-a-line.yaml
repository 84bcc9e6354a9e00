# A late attempt overwrites an unacknowledged write, and so the one that it had replaced.
seed: 256
for: 22.299s
cluster: {nodes: {east: 2, west: 1}}
storage: {engine: leaderless, timeout: 10s, fsync: false}
replication: {mode: sync}
cache: {enabled: false}
path: {web.servers: 2, web.timeout: 200ms}
network: {loss: 0.01, retransmit: 2s}
client: {timeout: 10s, retries: 0}
workload: {rate: 40, read_share: 0.5, keys: 100, distribution: uniform}
actions:
  - {at: 1s, do: add consumer x3}
  - {at: 10.599s, do: kill n2}
  - {at: 13.348s, do: outage west}
  - {at: 19.299s, do: partition halves}
