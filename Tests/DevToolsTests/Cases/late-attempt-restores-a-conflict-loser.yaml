# A write that lost a conflict is back once its late attempt has a quorum.
seed: 172
for: 17.846s
cluster: {nodes: {east: 2, west: 1}}
storage: {engine: leaderless, r: 1, w: 1, timeout: 10s, fsync: true}
replication: {mode: majority}
cache: {enabled: false}
path: {web.servers: 2, web.timeout: 200ms}
network: {loss: 0.01, retransmit: 2s}
client: {timeout: 10s, retries: 3}
workload: {rate: 40, read_share: 0.5, keys: 10, distribution: uniform}
actions:
  - {at: 1s, do: add consumer x3}
  - {at: 9.292s, do: kill n2}
  - {at: 14.846s, do: lossy n2 30%}
