name: shard-split
about: >
  A hot shard is split in two, and one half moves to other nodes. Clients read and write the whole
  time. At 20s a leader dies in the middle of another move. No write is lost. The command :shards lists the shards.
for: 45s
cluster:
  nodes: {east: 5}
storage: {engine: raft, n: 3, shards: 4, sharding: range, shard_copy_rate: 40}
cache: {enabled: false}
workload: {rate: 300, keys: 400, read_share: 70%}
actions:
  - {at: 10s, split-shard: 1}
  - {at: 12s, move-shard: 5 group 4}
  - {at: 19s, move-shard: 2 group 3}
  - {at: 20s, kill: n2}
  - {at: 30s, restart: n2}
objectives:
  - shards = 5
  - shards.moved >= 1
  - shards.moving = 0
  - lost_writes = 0
  - stale_reads = 0
  - availability >= 95%
