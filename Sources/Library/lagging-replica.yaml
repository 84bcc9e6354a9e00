name: lagging-replica
about: >
  A slow replica falls behind, and clients read stale data from it. From 8s to 20s n3 is twenty
  times slower. It receives every write, but can't apply them fast enough. Press 4, then d, to
  see its replication lag. Then it catches up.
for: 40s
cluster:
  nodes: {east: 3}
storage: {engine: primary-replica, n: 3, shards: 1}
replication: {mode: semi-sync, reads: any, log_limit: 10000}
workload: {rate: 400, read_share: 30%, keys: 200}
cache: {enabled: false}
actions:
  - {at: 8s, slow: n3 x20}
  - {at: 20s, recover: n3}
objectives:
  - stale_reads > 100
  - replica_lag > 2s for 1s
  - replica_lag < 200ms
  - lost_writes = 0
