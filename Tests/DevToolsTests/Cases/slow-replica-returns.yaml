# A replica with a round trip of over a second must return to the in-sync set.
name: my-cluster
about: Kafka, 2 in east, 1 in west.
product: kafka
cluster:
  nodes: {east: 2, west: 1}
storage:
  n: 3
  shards: 1
  engine: primary-replica
  fsync: false
  sync_interval: 30s
  page_cache: true
  timeout: 30s
replication:
  decider: controllers
  fencing: false
  lease: 8s
  in_sync_timeout: 37500ms
  unclean_election: false
  rewind: true
  reads: primary
  mode: sync
  min_in_sync: 3
  voters: {east: 2, west: 1}
cache:
  enabled: false
ring:
  spread: location
network:
  between: 7ms
  between_jitter: exponential 350us
host:
  coordinators: 50000
client:
  timeout: 30s
  attempt_timeout: 30s
  retries: 10
  routing: direct
workload:
  rate: 20
  read_share: 80%
for: 300s
actions:
  - {at: 1s, delay: n3 600ms}
  - {at: 60s, kill: n3}
  - {at: 80s, restart: n3}
