name: split-brain
about: >
  The network is partitioned, and each side has its own primary. From 10s to 20s both accept
  writes. When the partition heals, one side's writes are discarded. Panel 1 shows how many.
for: 35s
cluster:
  nodes: {east: 3, west: 2}
storage: {engine: primary-replica, n: 3, shards: 4}
replication: {mode: async, fencing: false}
workload: {rate: 300, read_share: 50%, keys: 200}
cache: {enabled: false}
actions:
  - {at: 10s, partition: halves}
  - {at: 20s, heal: }
objectives:
  - promotions >= 1
  - lost_writes.split_brain > 0
  - availability(recent) >= 99%
