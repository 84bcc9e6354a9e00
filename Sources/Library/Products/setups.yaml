# The clusters that `setup: NAME` starts. Don't edit: they are generated from products.yaml by
# CLUSTERTOP_RECORD=1 check --filter DatabaseSetupTests
cassandra:
  names: [cassandra]
  setup:
    cluster:
      nodes: {east: 4, west: 3}
    storage:
      engine: leaderless
      n: {east: 3, west: 2}
      timeout: 2s
      fsync: false
      sync_interval: 10s
      page_cache: true
      client_timestamps: true
      relay_writes: true
      read_repair: false
      blocking_read_repair: true
      fill_new_replicas: false
      hint_window_keeps: first
      hint_limit: 1000000
      read_level: quorum
      write_level: quorum
    cache:
      enabled: false
    membership:
      detector: phi
      gossip_interval: 1s
    ring:
      vnodes: 16
    network:
      between: 7ms
      between_jitter: exponential 350us
    host:
      coordinators: 50000
    client:
      routing: direct
      discovery: monitor
      down_after: 35s
      max_unanswered: 256
      timeout: 2s
      attempt_timeout: 2s
      retries: 1
      idempotent: false
      remote_failover: false
    workload:
      rate: 600
      read_share: 80%
scylladb:
  names: [scylladb, scylla]
  setup:
    cluster:
      nodes: {east: 4, west: 3}
    storage:
      engine: leaderless
      n: {east: 3, west: 2}
      timeout: 2s
      fsync: false
      sync_interval: 10s
      client_timestamps: true
      relay_writes: true
      read_repair: false
      blocking_read_repair: true
      fill_new_replicas: false
      hint_window_keeps: first
      hint_limit: 1000000
      read_level: quorum
      write_level: quorum
    cache:
      enabled: false
    membership:
      gossip_interval: 1s
      suspect_after: 19s
      dead_after: 1s
    ring:
      vnodes: 256
    network:
      between: 7ms
      between_jitter: exponential 350us
    host:
      coordinators: 50000
    client:
      routing: direct
      discovery: monitor
      down_after: 35s
      max_unanswered: 256
      timeout: 2s
      attempt_timeout: 2s
      retries: 1
      idempotent: false
      remote_failover: false
    workload:
      rate: 600
      read_share: 80%
riak:
  names: [riak]
  setup:
    cluster:
      nodes: {east: 2, west: 1}
    storage:
      engine: leaderless
      n: 3
      shared_fallbacks: true
      versions: last-write-wins
      fsync: false
      sync_interval: 30s
      page_cache: true
      timeout: 60s
      fill_new_replicas: false
      quorum: strict
      read_level: quorum
      write_level: quorum
    cache:
      enabled: false
    membership:
      detector: heartbeat
      watch_connections: true
      suspect_after: 60s
      dead_after: 5s
    network:
      between: 7ms
      between_jitter: exponential 350us
    host:
      coordinators: 50000
    client:
      routing: direct
      pool: true
      down_after: 600s
      ack_timeout: 60s
      timeout: 60s
    workload:
      rate: 600
      read_share: 80%
postgresql:
  names: [postgresql, postgres, pg, patroni]
  setup:
    cluster:
      nodes: {east: 1, west: 2}
    storage:
      n: 3
      shards: 1
      engine: primary-replica
      timeout: 15s
    replication:
      decider: lease-store
      lease: 25s
      step_down: 15s
      in_sync_timeout: 5s
      max_lag: 1048576
      rejoin_diverged: false
      connection_timeout: 60s
      mode: async
      ship_delay: 20ms
      reads: primary
      voters: {east: 1, west: 2}
    cache:
      enabled: false
    network:
      between: 7ms
      between_jitter: exponential 350us
    host:
      coordinators: 50000
    client:
      routing: direct
      timeout: 15s
      discovery: reconnect
      pool: true
    workload:
      rate: 600
      read_share: 80%
mysql:
  names: [mysql, mariadb]
  setup:
    cluster:
      nodes: {east: 2, west: 1}
    storage:
      n: 3
      shards: 1
      engine: primary-replica
      timeout: 15s
    replication:
      decider: nobody
      failover: manual
      fencing: false
      mode: async
      ship_delay: 20ms
      reads: primary
    cache:
      enabled: false
    network:
      between: 7ms
      between_jitter: exponential 350us
    host:
      coordinators: 50000
    client:
      routing: direct
      timeout: 15s
      discovery: reconnect
      pool: true
    workload:
      rate: 600
      read_share: 80%
mongodb:
  names: [mongodb, mongo]
  setup:
    cluster:
      nodes: {east: 1, west: 2}
    storage:
      n: 3
      shards: 1
      engine: primary-replica
      timeout: 30s
    replication:
      decider: members
      lease: 10750ms
      step_down: 10s
      fetch_timeout: 17s
      report_timeout: 32500ms
      rewind: true
      mode: majority
      reads: primary
      voters: 0
    cache:
      enabled: false
    network:
      between: 7ms
      between_jitter: exponential 350us
    host:
      queue: 100000
      coordinators: 50000
    client:
      routing: direct
      discovery: monitor
      down_after: 25s
      pool: true
      timeout: 30s
      attempt_timeout: 30s
      retries: 1
    workload:
      rate: 600
      read_share: 80%
kafka:
  names: [kafka]
  setup:
    cluster:
      nodes: {east: 1, west: 2}
      shards:
        - [n1, n2, n3]
    storage:
      n: 3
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
      min_in_sync: 1
      unclean_election: false
      rewind: true
      reads: primary
      mode: sync
      voters: {east: 1, west: 2}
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
      routing: direct
      discovery: ask
      timeout: 120s
      attempt_timeout: 30s
      retries: 200
      retry_backoff: 100ms
      max_backoff: 1s
      retry_jitter: 20%
    workload:
      rate: 600
      read_share: 80%
redis:
  names: [redis, valkey, sentinel, redis-sentinel]
  setup:
    cluster:
      nodes: {east: 1, west: 2}
    storage:
      n: 3
      shards: 1
      engine: primary-replica
      fsync: false
      page_cache: false
      sync_interval: 60s
      timeout: 5s
    replication:
      decider: sentinels
      fencing: false
      lease: 30500ms
      redirect: 1s
      connection_timeout: 60s
      mode: async
      ship_delay: 20ms
      reads: primary
      voters: 0
    cache:
      enabled: false
    network:
      between: 7ms
      between_jitter: exponential 350us
    host:
      coordinators: 50000
    client:
      routing: direct
      timeout: 5s
      discovery: ask
      pool: true
    workload:
      rate: 600
      read_share: 80%
redis-cluster:
  names: [redis-cluster, valkey-cluster]
  setup:
    cluster:
      nodes: {zone-a: 2, zone-b: 2, zone-c: 2}
      shards:
        - [n1, n4]
        - [n3, n6]
        - [n5, n2]
    storage:
      n: 2
      engine: primary-replica
      fsync: false
      page_cache: false
      sync_interval: 60s
      timeout: 5s
    replication:
      decider: masters
      full_coverage: true
      lease: 18750ms
      step_down: 18750ms
      election_timeout: 750ms
      trust_empty_primary: true
      connection_timeout: 60s
      reads: primary
      mode: async
      ship_delay: 20ms
    cache:
      enabled: false
    network:
      between: 1ms
      between_jitter: exponential 50us
    host:
      coordinators: 50000
    client:
      routing: direct
      discovery: ask
      pool: true
      attempt_timeout: 5s
      retries: 10
      retry_backoff: 5ms
      timeout: 60s
    workload:
      rate: 600
      read_share: 80%
postgresql-plain:
  names: [postgresql-plain, postgres-plain]
  setup:
    cluster:
      nodes: {east: 2, west: 1}
    storage:
      n: 3
      shards: 1
      engine: primary-replica
      timeout: 15s
    replication:
      decider: nobody
      failover: manual
      fencing: false
      connection_timeout: 60s
      mode: async
      ship_delay: 20ms
      reads: primary
    cache:
      enabled: false
    network:
      between: 7ms
      between_jitter: exponential 350us
    host:
      coordinators: 50000
    client:
      routing: direct
      timeout: 15s
      discovery: reconnect
      pool: true
    workload:
      rate: 600
      read_share: 80%
etcd:
  names: [etcd]
  setup:
    cluster:
      nodes: {east: 1, west: 2}
    storage:
      n: 3
      shards: 1
      engine: raft
      timeout: 7s
    raft:
      start_with_leader: true
      heartbeat: 100ms
      election_min: 1s
      election_max: 1900ms
      pre_vote: true
      ticks: true
      forwarding: true
      sync_blocks: true
      rejoin_after_wipe: false
      strict_reconfig: true
      transfer_before_removal: false
      reads: index
    cache:
      enabled: false
    network:
      between: 7ms
      between_jitter: exponential 350us
    host:
      coordinators: 50000
    client:
      routing: direct
      timeout: 7s
      attempt_timeout: 7s
      retries: 10
      idempotent: false
      discovery: any
      down_after: 40s
      ack_timeout: 10s
    workload:
      rate: 600
      read_share: 80%
consul:
  names: [consul]
  setup:
    cluster:
      nodes: {zone-a: 1, zone-b: 1, zone-c: 1}
    storage:
      n: 3
      shards: 1
      engine: raft
      timeout: 7s
    raft:
      start_with_leader: true
      heartbeat: 500ms
      election_min: 6s
      election_max: 17s
      step_down: 2500ms
      pre_vote: true
      forwarding: true
      reads: lease
    cache:
      enabled: false
    network:
      between: 1ms
      between_jitter: exponential 50us
    host:
      coordinators: 50000
    client:
      routing: direct
      timeout: 7s
      attempt_timeout: 7s
      retries: 10
      discovery: any
      down_after: 7s
      pool: true
    workload:
      rate: 600
      read_share: 80%
    observe:
      reads_modeled: false
cockroachdb:
  names: [cockroachdb, cockroach, crdb]
  setup:
    cluster:
      nodes: {zone-a: 1, zone-b: 1, zone-c: 1}
      shards:
        - [n1, n2, n3]
    storage:
      n: 3
      engine: raft
      timeout: 15s
    raft:
      start_with_leader: true
      heartbeat: 1s
      election_min: 4s
      election_max: 6s
      pre_vote: true
      forwarding: true
      max_offset: 500ms
      rejoin_after_wipe: false
      reads: lease
    cache:
      enabled: false
    ring:
      spread: location
    network:
      between: 1ms
      between_jitter: exponential 50us
    host:
      coordinators: 50000
    client:
      routing: direct
      timeout: 15s
      attempt_timeout: 15s
      retries: 10
      discovery: any
      down_after: 11s
      pool: true
    workload:
      rate: 600
      read_share: 80%
couchdb:
  names: [couchdb, couch]
  setup:
    cluster:
      nodes: {east: 2, west: 1}
    storage:
      engine: leaderless
      n: 3
      partial_quorum: true
      versions: vector
      timeout: 60s
      anti_entropy: true
      read_level: quorum
      write_level: quorum
    cache:
      enabled: false
    membership:
      detector: heartbeat
      watch_connections: true
      suspect_after: 60s
      dead_after: 5s
    network:
      between: 7ms
      between_jitter: exponential 350us
    host:
      coordinators: 50000
    client:
      routing: direct
      timeout: 60s
      pool: true
      down_after: 26s
      ack_timeout: 500ms
    workload:
      rate: 600
      read_share: 80%
multi-primary:
  names: [multi-primary]
  setup:
    cluster:
      nodes: {east: 2, west: 1}
    storage:
      n: 3
      shards: 3
      engine: multi-primary
      timeout: 5s
    cache:
      enabled: false
    network:
      between: 7ms
      between_jitter: exponential 350us
    host:
      coordinators: 50000
    client:
      routing: direct
      timeout: 5s
    workload:
      rate: 600
      read_share: 80%
