# The only disk that is left missed a shard move.
for: 30s
cluster: {nodes: 3}
storage: {engine: raft, shards: 2}
cache: {enabled: false}
workload: {rate: 50, keys: 50}
actions:
  - {at: 2s, do: kill n3}
  - {at: 10s, do: move-shard 2 group 1}
  - {at: 20s, do: wipe n1}
  - {at: 20s, do: wipe n2}
  - {at: 21s, do: restart n3}
  - {at: 21.1s, do: restart n1}
  - {at: 21.2s, do: restart n2}
