name: jepsen-redis
published: Jepsen, Redis Sentinel, 2013
about: >
  A partition leaves the master with the smaller side, where it keeps acknowledging writes. The
  other side elects a new master, and the heal discards what the old one took. The share follows
  from the length of the partition, which is ours.
cluster:
  nodes: {a: 2, b: 3}
storage:
  n: 5
  shards: 1
  engine: primary-replica
  fsync: false
  sync_interval: 1s
  page_cache: true
  timeout: 5s
replication:
  decider: sentinels
  fencing: false
  redirect: 1s
  reads: primary
  mode: async
  ship_delay: 20ms
  lease: 5.5s
  voters: 0
cache:
  enabled: false
network:
  between: 7ms
  between_jitter: exponential 350us
host:
  coordinators: 50000
client:
  timeout: 5s
  routing: direct
  discovery: ask
  pool: true
for: 100s
workload: {rate: 20, read_share: 0%, keys: 1}
actions:
  - {at: 2500ms, partition: data-center a}
  - {at: 84s, heal: true}
