name: semi-sync-fallback
about: >
  A semi-sync primary waits for a replica, until none is left. Both replicas die at 10s. After a
  second the primary falls back to async: press 4, then d, to see it. At 15s it dies, too. A
  replica takes over, and writes that only the primary had are lost.
for: 40s
cluster:
  nodes: {east: 3, west: 2}
storage: {engine: primary-replica, n: 3, shards: 1}
replication: {mode: semi-sync, semi_sync_timeout: 1s, failover: manual, fencing: false}
workload: {rate: 300, read_share: 50%, keys: 200}
cache: {enabled: false}
actions:
  - {at: 10s, kill: n2}
  - {at: 10s, kill: n3}
  - {at: 15s, kill: n1}
  - {at: 18s, restart: n2}
  - {at: 19s, restart: n3}
  - {at: 22s, promote: n2}
  - {at: 30s, restart: n1}
objectives:
  - promotions = 1
  - lost_writes > 0
  - availability(recent) >= 99%
