name: failover-async
about: >
  The primary dies before its last writes have reached a replica. n1 dies at 10s. When it is
  back, panel 1 shows how many acknowledged writes were lost.
for: 30s
cluster:
  nodes: {east: 3, west: 2}
storage: {engine: primary-replica, n: 3, shards: 1}
replication: {mode: async, ship_delay: 100ms}
workload: {rate: 300, read_share: 50%, keys: 200}
cache: {enabled: false}
actions:
  - {at: 10s, kill: n1}
  - {at: 20s, restart: n1}
objectives:
  - promotions = 1
  - lost_writes > 0
  - availability(recent) >= 99%
