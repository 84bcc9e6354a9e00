name: jepsen-mongodb
published: Jepsen, MongoDB, 2013
about: >
  A partitioned primary acknowledges writes with w=1 until it steps down, and they are rolled back.
  It steps down after 10s, as today's does. Jepsen's went on for longer. Try --set
  replication.mode=majority.
cluster:
  nodes: {a: 2, b: 3}
storage:
  n: 5
  shards: 1
  engine: primary-replica
  timeout: 30s
replication:
  decider: members
  lease: 10750ms
  step_down: 10s
  fetch_timeout: 17s
  rewind: true
  reads: primary
  mode: async
  ship_delay: 20ms
  voters: 0
cache:
  enabled: false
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
  discovery: monitor
for: 100s
workload: {rate: 60, read_share: 0%, keys: 1}
actions:
  - {at: 8s, partition: data-center a}
  - {at: 52s, heal: true}
