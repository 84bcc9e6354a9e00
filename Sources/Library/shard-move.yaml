name: shard-move
about: >
  Shards move between nodes, and a primary dies in the middle of a move. Shard 3 moves at 8s,
  shard 2 at 18s. A second later its primary n2 dies. A replica takes over, and the move
  continues. No write is lost. The command :shards shows the moves.
for: 60s
cluster:
  nodes: {east: 5}
storage: {engine: primary-replica, n: 3, shards: 4, sharding: range, shard_copy_rate: 40}
replication: {mode: semi-sync}
cache: {enabled: false}
workload: {rate: 300, keys: 400, read_share: 70%}
actions:
  - {at: 8s, move-shard: 3 group 1}
  - {at: 18s, move-shard: 2 group 4}
  - {at: 19s, kill: n2}
  - {at: 30s, restart: n2}
  - {at: 40s, move-shard: 2 group 2}
objectives:
  - shards.moved = 3
  - shards.moving = 0
  - promotions >= 1
  - lost_writes = 0
  - availability >= 95%
