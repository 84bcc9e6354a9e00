# A late attempt that misses its quorum still overwrites a newer write.
seed: 64
for: 14.785s
cluster: {nodes: {east: 2, west: 1}}
storage: {engine: leaderless, timeout: 400ms, fsync: true}
replication: {mode: sync}
cache: {enabled: false}
path: {web.servers: 2, web.timeout: 200ms}
network: {loss: 0, retransmit: 2s}
client: {timeout: 10s, retries: 0}
workload: {rate: 40, read_share: 0.5, keys: 100, distribution: uniform}
actions:
  - {at: 1s, do: add consumer x3}
  - {at: 11.785s, do: lossy n2 30%}
