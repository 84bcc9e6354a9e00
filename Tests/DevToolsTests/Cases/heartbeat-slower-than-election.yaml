seed: 20270025
for: 1s
cluster:
  nodes: {east: 2, west: 1}
storage: {engine: raft, n: 2, shards: 1}
raft: {heartbeat: 500ms, ticks: true}
cache: {enabled: false}
membership: {suspect_after: 1.5s}
workload: {rate: 10, keys: 100, distribution: uniform}
