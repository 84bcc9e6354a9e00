name: jepsen-kafka
published: Jepsen, Kafka, 2013
about: >
  The in-sync set shrinks to the leader, which is then partitioned. An unclean election discards
  what only it had. It loses a fixed number, so the share follows from the length of the run. Try --set
  replication.min_in_sync=2.
cluster:
  nodes: {here: 5}
storage:
  n: 5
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
  rewind: true
  reads: primary
  mode: sync
  min_in_sync: 1
  unclean_election: true
  voters: {here: 3}
cache:
  enabled: false
ring:
  spread: location
host:
  coordinators: 50000
client:
  timeout: 30s
  attempt_timeout: 30s
  retries: 10
  routing: direct
  discovery: ask
for: 150s
workload: {rate: 7, read_share: 0%, keys: 1}
actions:
  - {at: 10s, freeze: [n2, n3, n4, n5]}
  - {at: 85s, partition: peers n1}
  - {at: 85s, thaw: [n2, n3, n4, n5]}
  - {at: 120s, heal: true}
