# The databases that "My own cluster" knows. The first one of a kind is its default.
#
#   kind       the answer under which it is listed
#   aliases    other names that --kind accepts
#   nodes      the command that shows its nodes
#   client     the driver that the `client.` settings below stand for
#   client_timeout  the name of what `client.timeout` stands for, if that is not the driver's timeout
#   replicas   where its replication factor is shown; without it, every node stores all keys
#   racks      its `ring.spread` if the nodes have racks; by default `zone`
#   voters     how many voters on hosts of their own are assumed, then what it calls one
#   timeout    the timer that --failover-timeout sets: its name, default, most and least value, the
#              last also in round_trips, the settings that change by the same amount (shifts) or by half of it
#              (half_shifts), and those that change in proportion (scales). A fix lowers it only if it has
#              a `setting`: `NAME UNIT`, of which it proposes a whole number, and no less than `floor`.
#              A `companion` follows in the same unit: `NAME PATH [OFFSET]` is that timeout minus OFFSET.
#              `stall`, also `PATH [OFFSET]`, is the shortest stall that the product reacts to, if that is
#              not the timer. Without an offset, it is one of Raft's heartbeat intervals
#   reads      its consistency levels, the default first: `id: meaning; path=value ...`, or only the
#   writes       ids if they count replicas as in Cassandra
#   layout     the cluster that its name opens, as the options of `new`: nodes, replicas, shards, between
#   choice     what `a` switches between, each as `its name; path=value ...`, or else why it has no choice:
#                strict      rejects what may be stale. The cluster that its name opens starts with this
#                available   serves it, with a `note` on what that stands for. `one_site` replaces it unless
#                            every key has replicas in each of several data centers
#                cp          `strict`, if the real product is then linearizable and loses no write. Only that is labeled CP
#   write_choice  `strict` and `available` likewise, for a partition that takes a primary's majority away. It
#              always applies if there is no `choice`. An option's first setting says whether a cluster has it
#   sources    where its defaults and rules are documented, and which ones
#   known      how we know that it behaves like the model. The first entry whose source covers all
#              that has happened since the cluster was healthy counts; without one, a verdict is generic:
#                events      series, separated by commas. `>` leads to the next event, and `|` to another
#                            kind. An event is a kind, a role and forms, as in `ClusterEvent`
#                cluster     the shapes and levels that the entry is about, as in `ClusterScope`; `any` is
#                            every shape, with any of the product's own levels. A level that the source
#                            doesn't describe must be left out here
#                measured    the version with which a trial in Tests/RealSystems/failover agrees. It counts
#                            only for these very roles and forms, and for the settings of a new file with
#                            those in `cluster`. By default, each node is a replica of the one shard, and
#                            there are no dedicated voters and no exceptions
#                documented  a source. It counts for any role or form that is left out, and for the settings
#                            of a new file, with any choice among the levels, `timeout`, `terms` and `tunable`
#                needs       the settings below without which a verdict on these events is generic
#                differs     a clause that follows each verdict on these events, whatever else happened.
#                            Here a target counts in each of its roles, not only in the first
#   differs    how the real product differs from the model, whatever happens
#   settings   what follows from its defaults: the value, then the product's name for it
#   assumes    a sentence on some of those settings, which every report repeats. With
#              `assuming`, `otherwise`, `try` and `after`, it also follows the verdicts that it decides.
#              The key `cluster` is about no setting
#   terms      its names for the settings that a fix may change, and for its levels (write.ID). A fix
#              adds the value to the name of a PATH, and takes that of a PATH=VALUE as it is
#   tunable    further settings that its operator can choose
#
# A timeout that starts at a periodic heartbeat is given as its mean: the documented timeout, moved
# by half of the heartbeat's interval.

cassandra:
  name: Cassandra
  kind: leaderless
  nodes: nodetool status
  client: the Java driver
  replicas: describe keyspace NAME
  racks: rack
  reads: local_one local_quorum each_quorum quorum all one two three
  writes: local_one local_quorum each_quorum quorum all one two three
  layout:
    # With three replicas on each side, QUORUM would fail on both.
    nodes: east=4,west=3
    replicas: east=3,west=2
  choice:
    strict: QUORUM; storage.read_level=quorum storage.write_level=quorum
    available: LOCAL_QUORUM; storage.read_level=local_quorum storage.write_level=local_quorum
    one_site: ONE; storage.read_level=one storage.write_level=one
  sources:
    - https://github.com/apache/cassandra/blob/cassandra-5.0/conf/cassandra.yaml (commitlog_sync, timeouts)
    - https://docs.datastax.com/en/developer/java-driver/4.14/manual/core/configuration/reference (timestamps, dc-failover, heartbeat, orphans)
    - https://cassandra.apache.org/doc/latest/operating/read_repair.html (blocking read repair)
    - https://github.com/apache/cassandra-java-driver (manual/core/load_balancing and idempotence, DefaultLoadBalancingPolicy.java)
    - https://github.com/apache/cassandra (pickReplica in StorageProxy.java)
  known:
    - events: crash, outage, pause, partition, crash|outage > restart|crash|outage, pause|partition > heal
      cluster: any
      documented: https://github.com/apache/cassandra/blob/trunk/doc/modules/cassandra/pages/architecture/dynamo.adoc
      needs: membership.detector
    - events: crash|outage > long-outage, crash|outage > long-outage > restart
      cluster: any
      documented: https://docs.datastax.com/en/cassandra/3.0/cassandra/operations/opsRepairNodesHintedHandoff.html
      needs: storage.hint_window_keeps
    - events: replication-factor
      cluster: any
      documented: https://docs.datastax.com/en/cql-oss/3.1/cql/cql_using/update_ks_rf_t.html
      needs: storage.fill_new_replicas
    - events: crash, outage, pause, partition, bad-link, slow-node, gray-failure
      cluster: storage.read_targets=quorum
      differs: speculative retries, which ask a further replica when one is late, are not modeled
    - events: empty-return
      differs: a real node that lost its data must be replaced, and then streams it
  differs:
    Drivers set the timestamps, and the clocks of clients are not modeled. A read loads every replica and
    takes the fastest; Cassandra asks only as many as the level needs, as storage.read_targets quorum does.
    Random tokens make a ring less even than Cassandra's allocated ones. Logins, which need the
    keyspace system_auth, are not modeled.
  tunable:
    storage.sync_interval storage.hints storage.hint_window storage.hint_limit membership.phi_threshold
  settings:
    membership.detector: phi, phi_convict_threshold 8
    membership.gossip_interval: 1s, every node gossips once a second
    ring.vnodes: 16, num_tokens
    storage.timeout: 2s, write_request_timeout
    storage.fsync: false, commitlog_sync is periodic
    storage.sync_interval: 10s, commitlog_sync_period
    storage.page_cache: true, a crash loses nothing; a power failure loses the unsynced writes
    storage.client_timestamps: true, the driver sets the timestamp of a write
    storage.relay_writes: true, one replica forwards a write within a remote data center
    storage.read_repair: false, replicas that a read didn't need are not repaired
    storage.blocking_read_repair: true, read_repair is BLOCKING, so quorum reads are monotonic
    storage.fill_new_replicas: false, a higher replication factor needs a repair
    storage.hint_window_keeps: first, no hints are stored after max_hint_window
    storage.hint_limit: 1000000, the most that can be simulated; the product keeps its whole window
    client.discovery: monitor, the Java driver sends a request to a local replica of its key
    client.down_after: 35s, its heartbeat interval of 30s, and a timeout of 5s
    client.max_unanswered: 256, advanced.connection.max-orphan-requests
    client.timeout: 2s, basic.request.timeout of the Java driver
    client.attempt_timeout: 2s, one attempt may take the whole timeout
    client.retries: 1, the driver tries one more node
    client.idempotent: false, basic.request.default-idempotence
    client.remote_failover: false, dc-failover.max-nodes-per-remote-dc is 0
  terms:
    storage.fsync=true: commitlog_sync batch, without commitlog_sync_period
    storage.n: replication_factor

scylladb:
  name: ScyllaDB
  kind: leaderless
  aliases: scylla
  nodes: nodetool status
  client: Cassandra's Java driver
  replicas: describe keyspace NAME
  racks: rack
  reads: local_one local_quorum each_quorum quorum all one two three
  writes: local_one local_quorum each_quorum quorum all one two three
  layout:
    # With three replicas on each side, QUORUM would fail on both.
    nodes: east=4,west=3
    replicas: east=3,west=2
  choice:
    strict: QUORUM; storage.read_level=quorum storage.write_level=quorum
    available: LOCAL_QUORUM; storage.read_level=local_quorum storage.write_level=local_quorum
    one_site: ONE; storage.read_level=one storage.write_level=one
  sources:
    - https://github.com/scylladb/scylladb/blob/master/conf/scylla.yaml
    - https://github.com/scylladb/scylladb/blob/master/db/config.cc (failure_detector_timeout_in_ms)
    - https://github.com/scylladb/scylladb/issues/16872 (a crash loses unsynced writes)
  known:
    - events: crash, outage, pause, partition, crash|outage > restart|crash|outage, pause|partition > heal
      cluster: any
      documented: https://github.com/scylladb/scylladb/blob/master/docs/architecture/anti-entropy/hinted-handoff.rst
    - events: crash|outage > long-outage, crash|outage > long-outage > restart
      cluster: any
      documented: https://github.com/scylladb/scylladb/blob/master/docs/architecture/anti-entropy/hinted-handoff.rst
      needs: storage.hint_window_keeps
    - events: replication-factor
      cluster: any
      documented: https://docs.scylladb.com/manual/master/kb/rf-increase.md
      needs: storage.fill_new_replicas
      differs: with tablets, which are the default, new replicas do get the data
    - events: crash, outage, pause, partition, bad-link, slow-node, gray-failure
      cluster: storage.read_targets=quorum
      differs: speculative retries, which ask a further replica when one is late, are not modeled
    - events: empty-return
      differs: a real node that lost its data must be replaced, and then streams it
    # https://github.com/scylladb/scylladb/issues/8488
    - events: partial-partition
      differs: a real node pings each peer itself, and marks one down that only others can reach
  differs:
    Modeled as Cassandra with vnodes and its Java driver; tablets are not modeled.
    Drivers set the timestamps. The clocks of clients are not modeled, and neither are logins.
    A read loads every replica, unless
    storage.read_targets is quorum.
  tunable:
    storage.sync_interval storage.hints storage.hint_window storage.hint_limit membership.suspect_after
  settings:
    membership.gossip_interval: 1s, every node gossips once a second
    membership.suspect_after: 19s, with dead_after, the 20s of failure_detector_timeout_in_ms
    membership.dead_after: 1s, the rest of those 20s
    ring.vnodes: 256, num_tokens
    storage.timeout: 2s, as in Cassandra
    storage.fsync: false, commitlog_sync is periodic, and even a crash loses the unsynced writes
    storage.sync_interval: 10s, commitlog_sync_period_in_ms
    storage.client_timestamps: true, the driver sets the timestamp of a write
    storage.relay_writes: true, one replica forwards a write within a remote data center
    storage.read_repair: false, as in Cassandra
    storage.blocking_read_repair: true, as in Cassandra
    storage.fill_new_replicas: false, a higher replication factor needs a repair
    storage.hint_window_keeps: first, no hints are stored after max_hint_window_in_ms
    storage.hint_limit: 1000000, the most that can be simulated; the product keeps its whole window
    client.discovery: monitor, as in Cassandra's Java driver
    client.down_after: 35s, as in Cassandra's Java driver
    client.max_unanswered: 256, as in Cassandra's Java driver
    client.timeout: 2s, as in Cassandra's Java driver
    client.attempt_timeout: 2s, one attempt may take the whole timeout
    client.retries: 1, the driver tries one more node
    client.idempotent: false, as in Cassandra's Java driver
    client.remote_failover: false, as in Cassandra's Java driver
  terms:
    storage.fsync=true: commitlog_sync batch
    storage.n: replication_factor

riak:
  name: Riak
  kind: leaderless
  nodes: riak-admin member-status
  client: the Java client
  replicas: n_val of the bucket type
  reads: quorum one all
  writes: quorum one all
  layout:
    nodes: east=2,west=1
  choice:
    strict: pr=pw=quorum; storage.quorum=strict storage.read_level=quorum storage.write_level=quorum
    available: pr=pw=0; storage.quorum=sloppy
  sources:
    - https://docs.riak.com/riak/kv/latest/learn/concepts/buckets/
    - https://github.com/OpenRiak/riak_kv (allow_mult in priv/riak_kv.schema)
    - https://github.com/OpenRiak/riak_core (nodedown in src/riak_core_node_watcher.erl)
    - https://github.com/basho/riak-java-client (RiakNode.java)
    - https://github.com/basho/bitcask (sync_strategy in ebin/bitcask.app)
  known:
    - events: crash, partition, crash|outage > restart, partition > heal
      cluster: storage.quorum=sloppy
      documented: https://docs.riak.com/riak/kv/latest/learn/concepts/eventual-consistency/
    - events: crash, partition
      cluster: storage.quorum=strict
      documented: https://docs.riak.com/riak/kv/latest/developing/app-guide/replication-properties/
    - events: crash|outage|pause|partition|partial-partition fallbacks-only
      differs: in real Riak, an empty fallback answers "not found" for a key that exists, and that counts toward r (notfound_ok)
    - events: empty-return, replication-factor
      needs: storage.fill_new_replicas
      differs: real Riak's active anti-entropy also refills keys that nobody reads
  differs:
    An untyped bucket. A strict quorum stands for pr and pw together. Not modeled are dw, active anti-entropy,
    and that a write which carries its context wins whatever the clocks say.
  settings:
    storage.quorum: sloppy, r and w count any healthy node, unless pr and pw are set
    storage.shared_fallbacks: true, quorums count virtual nodes, and one machine can stand in for several
    storage.versions: last-write-wins, allow_mult is false; with siblings, write vector
    storage.fsync: false, bitcask.sync.strategy is none
    storage.sync_interval: 30s, assumed, as on Linux by default
    storage.page_cache: true, a crash loses nothing; a power failure loses the unsynced writes
    storage.timeout: 60s, the default timeout of a request
    storage.fill_new_replicas: false, a higher n_val relies on repairs
    client.pool: true, as in Riak's Java client
    client.down_after: 600s, the Java client has no read timeout, and leaves a node only when connections fail
    client.ack_timeout: 60s, it leaves a node after two failed connections, and Netty's connect timeout is 30s
    client.timeout: 60s, the default timeout of a request
    membership.detector: heartbeat, stands in for Erlang's ticks
    membership.watch_connections: true, Erlang reports a closed connection at once
    membership.suspect_after: 60s, net_ticktime
    membership.dead_after: 5s, assumed, as measured for CouchDB on the same runtime
  terms:
    storage.versions=vector: allow_mult true
    storage.quorum=strict: pr and pw quorum
    storage.fsync=true: bitcask.sync.strategy o_sync
    storage.n: n_val

postgresql:
  name: PostgreSQL
  kind: primary
  aliases: postgres pg patroni
  nodes: patronictl list
  client: libpq with several hosts
  voters: 3, etcd member
  timeout:
    name: ttl
    default: 30s
    least: 20s
    setting: ttl 1s
    # The wait for the next loop is 5s on average. This keeps loop_wait + 2 * retry_timeout <= ttl.
    companion: retry_timeout replication.step_down 5s
    stall: replication.step_down 5s
    shifts: replication.lease
  reads:
    primary: the primary; replication.reads=primary
    any: any replica, even a stale one; replication.reads=any
  writes:
    async: the primary; replication.mode=async
    sync: one standby, if any is left; replication.mode=sync replication.max_in_sync=2
    strict: one standby, always; replication.mode=sync replication.max_in_sync=2 replication.min_in_sync=2
  layout:
    nodes: east=1,west=2
  choice:
    strict: read the primary; replication.reads=primary
    available: read any replica; replication.reads=any
    note: Clients connect with target_session_attrs=any, not primary.
  write_choice:
    strict: synchronous_mode; replication.mode=sync replication.max_in_sync=2
    available: asynchronous; replication.mode=async
  sources:
    - https://patroni.readthedocs.io/en/latest/dynamic_configuration.html
    - https://www.postgresql.org/docs/current/libpq-connect.html (multiple hosts)
  known:
    - events:
        crash leader, crash follower, outage leader no-majority, outage follower, outage voter no-majority,
        pause leader, partition leader data-center, partition leader lossy, partition leader peers
      cluster: nodes=2 voters=1+ write=async
      measured: Patroni 4.1 with PostgreSQL 18
    - events: crash leader, crash follower, partition leader data-center
      cluster: nodes=2 voters=1+ write=sync
      measured: Patroni 4.1 with PostgreSQL 18
    - events: crash follower
      cluster: nodes=2 voters=1+ write=strict
      measured: Patroni 4.1 with PostgreSQL 18
    - events:
        crash leader, crash follower, pause leader, partition leader data-center, partition leader peers,
        pause leader > heal leader, partition leader data-center > heal, partition leader peers > heal
      cluster: nodes=3 voters=1+ write=async
      measured: Patroni 4.1 with PostgreSQL 18
    - events: partition leader data-center, partition leader data-center > heal
      cluster: nodes=3 voters=1+ write=sync
      measured: Patroni 4.1 with PostgreSQL 18
    - events: crash follower
      cluster: nodes=3 voters=1+ write=strict
      measured: Patroni 4.1 with PostgreSQL 18
    - events: crash|outage voter
      cluster: any
      documented: https://etcd.io/docs/latest/op-guide/failures
    - events:
        crash|outage|pause|partition leader, crash|outage follower, lagging-failover,
        crash follower > restart, crash|outage follower > crash|outage|lagging-failover
      cluster: any
      documented: https://github.com/patroni/patroni/blob/master/docs/replication_modes.rst
    - events: crash leader > restart, crash leader > restart > crash leader
      cluster: any
      documented: https://github.com/patroni/patroni/blob/master/docs/replication_modes.rst
      needs: replication.rejoin_diverged
    - events: outage|pause|partition leader > restart|heal
      needs: replication.rejoin_diverged
    - events: partition > heal
      needs: replication.connection_timeout
    - events: crash leader
      cluster: paused=0
      differs: Patroni is killed too; otherwise it would give PostgreSQL 300s to restart
    - events: crash|outage|pause voter no-majority
      differs: with failsafe_mode, a real primary keeps serving without etcd
  differs:
    Without Patroni, choose Plain PostgreSQL. A real failover takes 20 to 30s.
    failsafe_mode is not modeled. A client that cancels a synchronous commit is told that it
    succeeded, and a failover may then lose it.
  tunable: replication.max_lag
  settings:
    storage.engine: primary-replica, with Patroni
    replication.decider: lease-store, the primary holds a lease in etcd
    replication.lease: 25s, ttl is 30s, renewed every 10s (loop_wait)
    replication.step_down: 15s, the next loop, then retry_timeout of 10s
    replication.in_sync_timeout: 5s, a dead standby is replaced in the next loop
    replication.max_lag: 1048576, maximum_lag_on_failover
    replication.rejoin_diverged: false, use_pg_rewind is off
    replication.connection_timeout: 60s, wal_receiver_timeout
    storage.timeout: 15s, assumed, since statement_timeout is off by default
    client.timeout: 15s, assumed, since libpq waits without a limit
    client.discovery: reconnect, libpq with target_session_attrs=primary tries the hosts in their order
    client.pool: true, a connection runs one statement at a time
  assumes:
    replication.rejoin_diverged:
      note: use_pg_rewind is assumed to be off, so a former primary that has diverged never rejoins.
      assuming: use_pg_rewind is off
      otherwise: with it
      try: [replication.rejoin_diverged=true]
      after: [restart|recover|thaw|heal]
  terms:
    replication.rejoin_diverged: use_pg_rewind
    write.async: synchronous_mode off
    write.sync: synchronous_mode
    write.strict: synchronous_mode_strict
    replication.min_in_sync=1: synchronous_mode_strict off
    replication.in_sync_timeout=1.5s: loop_wait 3
    replication.failover=hot: patronictl resume
    members.acknowledges=true: remove the tag nosync
    members.promotable=true: remove the tag nofailover

mysql:
  name: MySQL
  kind: primary
  aliases: mariadb
  nodes: SHOW REPLICAS
  client: Connector/J
  reads:
    primary: the source; replication.reads=primary
    any: any replica, even a stale one; replication.reads=any
  writes:
    async: the source; replication.mode=async
    semi-sync: one replica, for up to 10s; replication.mode=semi-sync
  layout:
    nodes: east=2,west=1
  choice:
    strict: read the source; replication.reads=primary
    available: read any replica; replication.reads=any
  sources:
    - https://dev.mysql.com/doc/refman/8.4/en/replication.html
  known:
    - events: crash leader, crash follower
      cluster: nodes=2 write=async
      measured: MySQL 9.6
    - events: crash follower
      cluster: nodes=2 write=semi-sync
      measured: MySQL 9.6
    - events: crash, outage, crash|outage follower > crash|outage
      cluster: any
      documented: https://dev.mysql.com/doc/refman/8.4/en/replication.html
  differs: A source and its replicas only. Group Replication, Galera and Orchestrator do fail over.
  tunable: replication.semi_sync_timeout
  settings:
    storage.engine: primary-replica, a source and its replicas
    replication.decider: nobody, MySQL alone promotes no replica
    replication.failover: manual, only the action `promote` does
    replication.fencing: false, the source needs no majority
    storage.timeout: 15s, assumed, since statements have no timeout by default
    client.timeout: 15s, assumed, since statements have no timeout by default
    client.discovery: reconnect, assumed, as with several hosts in Connector/J's URL
    client.pool: true, a connection runs one statement at a time
  terms:
    replication.min_replicas: rpl_semi_sync_source_wait_for_replica_count
    write.async: rpl_semi_sync_source_enabled off
    write.semi-sync: rpl_semi_sync_source_enabled and rpl_semi_sync_replica_enabled

mongodb:
  name: MongoDB
  kind: primary
  aliases: mongo
  nodes: rs.status()
  client: PyMongo
  voters: 0, arbiter
  timeout:
    name: electionTimeoutMillis
    default: 10s
    setting: electionTimeoutMillis 1ms
    floor: 3s
    stall: replication.step_down 2s
    scales: replication.lease replication.step_down
    half_shifts: replication.fetch_timeout
  reads:
    primary: the primary; replication.reads=primary
    nearest: any member, even a stale one; replication.reads=any
  writes:
    majority: a majority of members; replication.mode=majority
    1: the primary; replication.mode=async
  layout:
    nodes: east=1,west=2
  choice:
    strict: read primary; replication.reads=primary
    available: read nearest; replication.reads=any
  write_choice:
    strict: w:majority; replication.mode=majority
    available: w:1; replication.mode=async
  sources:
    - https://www.mongodb.com/docs/manual/core/replica-set-elections/
    - https://mongodb.com/docs/manual/reference/mongodb-defaults/
    - https://github.com/mongodb/mongo/blob/master/src/mongo/db/repl/oplog_fetcher.cpp (fetch timeouts)
    - https://github.com/mongodb/docs (footnote-two-primaries-edge-cases.rst)
    - https://github.com/mongodb/specifications (server discovery and monitoring)
    - https://github.com/mongodb/mongo (the timeout in repl/sync_source_feedback.cpp)
  known:
    - events:
        crash leader, crash follower, pause leader, partition leader data-center, partition leader lossy,
        partition leader data-center > heal
      cluster: nodes=3 write=majority
      measured: MongoDB 8.3
    - events: pause leader, partition leader data-center, partition leader peers, partition leader data-center > heal
      cluster: nodes=3 write=1
      measured: MongoDB 8.3
    - events: crash leader, crash follower
      cluster: nodes=2 voters=1 write=1
      measured: MongoDB 8.3
    - events: crash follower
      cluster: nodes=2 voters=1 write=majority
      measured: MongoDB 8.3
    - events: crash follower no-majority
      cluster: nodes=2 write=majority
      measured: MongoDB 8.3
    - events: crash follower no-majority
      cluster: nodes=2 write=1
      measured: MongoDB 8.3
    - events: partition leader data-center no-majority
      cluster: nodes=4 write=majority
      measured: MongoDB 8.3
    - events: crash, outage, partition follower, crash|outage follower > crash|outage
      cluster: any
      documented: https://github.com/mongodb/docs/blob/master/content/manual/manual/source/core/replica-set-elections.txt
    # A secondary reports the members that it takes for alive: prepareReplSetUpdatePositionCommand.
    - events: partition leader data-center
      cluster: nodes=5+
      differs: a real primary that kept a secondary accepted writes for 19s, not 10s
    - events: partition leader
      cluster: nodes=2
      documented: https://github.com/mongodb/docs/blob/master/content/manual/manual/source/core/replica-set-elections.txt
    - events: partition leader
      cluster: nodes=3
      documented: https://github.com/mongodb/docs/blob/master/content/manual/manual/source/core/replica-set-elections.txt
    - events: crash|outage|pause|partition leader, crash|outage|pause|partition follower
      cluster: voters=1+ write=1
      differs: beside an arbiter, real flow control throttles writes while too few data nodes are left for w:majority
  differs:
    One replica set with equal priorities and journaled writes. No read concerns. A real deposed
    primary may briefly serve stale reads, and if it is silent, its successor may wait 10s more.
  settings:
    storage.engine: primary-replica, a replica set
    replication.decider: members, a majority of members and arbiters elects the primary
    replication.lease: 10750ms, electionTimeoutMillis is 10s, plus up to 15% at random
    replication.step_down: 10s, electionTimeoutMillis
    replication.fetch_timeout: 17s, half of electionTimeoutMillis, one retry of 2s, and 5s more for each
    replication.report_timeout: 32500ms, replSetUpdatePosition is sent every 5s, and times out after 30s
    replication.rewind: true, a former primary rolls back to the last common entry
    storage.timeout: 30s, assumed, since wtimeout is off by default
    client.discovery: monitor, PyMongo follows every member, as all official drivers do
    client.down_after: 25s, half of heartbeatFrequencyMS of 10s, and then connectTimeoutMS of 20s
    client.pool: true, a connection runs one command at a time
    client.timeout: 30s, serverSelectionTimeoutMS
    client.attempt_timeout: 30s, serverSelectionTimeoutMS
    client.retries: 1, the driver selects a server again, and retries once
    host.queue: 100000, requests wait for one of the pool's connections, and are not rejected
  terms:
    write.majority: w:majority
    write.1: w:1
    members.votes=true: votes 1 in rs.reconfig()
    members.votes=false: votes 0 and priority 0 in rs.reconfig()
    members.promotable=true: priority 1 in rs.reconfig()

kafka:
  name: Kafka
  kind: primary
  nodes: kafka-topics --describe
  client: the Java producer
  replicas: ReplicationFactor of the topic
  voters: 3, controller
  timeout:
    {name: broker.session.timeout.ms, default: 9s, setting: broker.session.timeout.ms 1ms, floor: 4s,
     stall: replication.lease 1s, shifts: replication.lease}
  reads:
    leader: the leader; replication.reads=primary
  writes:
    all: all in-sync replicas; replication.mode=sync
    1: the leader; replication.mode=async replication.high_watermark=true
    0: nobody (runs as 1); replication.mode=async replication.high_watermark=true
  layout:
    nodes: east=1,west=2
    shards: n1+n2+n3
  write_choice:
    strict: acks=all; replication.mode=sync
    available: acks=1; replication.mode=async replication.high_watermark=true
  sources:
    - https://github.com/apache/kafka (ReplicationConfigs, KRaftConfigs, ProducerConfig)
    - https://github.com/apache/kafka/blob/trunk/docs/design/design.md (what consumers see)
    - https://kafka.apache.org/documentation#appvsosflush (no fsync)
    - https://github.com/apache/kafka (PartitionChangeBuilder for elections, ReplicaManager for lag)
    - https://github.com/apache/kafka (effectiveMinIsr in Partition.scala)
    - https://github.com/apache/kafka/pull/5436 (followers truncate their logs)
  known:
    - events:
        crash, outage, pause, partition, lagging-failover, crash|outage > restart|crash|outage,
        crash follower > empty-return
      cluster: any
      documented: https://github.com/apache/kafka/blob/trunk/docs/design/design.md
    - events: member-change, member-change-while-down
      differs: a real broker gets or gives up partitions only when you reassign them
  differs:
    One topic, with broker.rack set. acks=0 loses more than
    shown. A restarted broker waits up to 9s for its old session, and leads again within 300s.
    Consumer offsets, eligible leader replicas and controlled shutdown are not modeled.
  settings:
    storage.engine: primary-replica, a leader and its followers for each partition
    ring.spread: location, broker.rack
    replication.decider: controllers, a majority of controllers picks an in-sync replica
    replication.fencing: false, a partitioned leader keeps accepting writes with acks=1
    replication.lease: 8s, broker.session.timeout.ms is 9s, with a heartbeat every 2s
    replication.in_sync_timeout: 37500ms, replica.lag.time.max.ms is 30s, checked every 15s
    replication.min_in_sync: 1, min.insync.replicas
    replication.unclean_election: false, unclean.leader.election.enable
    replication.rewind: true, a follower truncates its log to where it diverged
    storage.fsync: false, Kafka leaves syncing to the operating system
    storage.sync_interval: 30s, assumed, as on Linux by default
    storage.page_cache: true, a crash loses nothing; a power failure loses the unsynced writes
    storage.timeout: 30s, request.timeout.ms
    client.discovery: ask, the Java producer asks any broker for metadata after an error
    client.timeout: 120s, delivery.timeout.ms
    client.attempt_timeout: 30s, request.timeout.ms
    client.retries: 200, producers retry until delivery.timeout.ms
    client.retry_backoff: 100ms, retry.backoff.ms
    client.max_backoff: 1s, retry.backoff.max.ms
    client.retry_jitter: 20%, as in the Java producer
  terms:
    write.all: acks=all
    write.1: acks=1
    replication.min_in_sync: min.insync.replicas
    replication.in_sync_timeout=12.5s: replica.lag.time.max.ms 10000
    replication.unclean_election: unclean.leader.election.enable
    storage.fsync=true: flush.messages=1

redis:
  name: Redis
  kind: primary
  aliases: valkey sentinel redis-sentinel
  nodes: redis-cli info replication
  client: redis-py
  voters: 0, Sentinel
  timeout:
    {name: down-after-milliseconds, default: 30s, setting: down-after-milliseconds 1ms,
     shifts: replication.lease}
  reads:
    primary: the master; replication.reads=primary
    any: any replica, even a stale one; replication.reads=any
  writes:
    async: the master; replication.mode=async
  layout:
    nodes: east=1,west=2
  choice:
    strict: read the master; replication.reads=primary
    available: read any replica; replication.reads=any
  write_choice:
    strict: min-replicas-to-write 1; replication.min_replicas=1 replication.in_sync_timeout=10s
    available: the default; replication.min_replicas=0
  sources:
    - https://github.com/redis/redis/blob/unstable/sentinel.conf
    - https://github.com/redis/redis/blob/unstable/redis.conf (appendonly, save, repl-timeout)
    - https://github.com/redis/redis-py (sentinel.py, cluster.py)
  known:
    - events:
        crash leader, crash follower, outage leader no-majority, outage follower, outage follower no-majority,
        pause leader, partition leader data-center, partition leader data-center no-majority,
        partition leader lossy, partition leader peers, crash leader > empty-return leader
      cluster: nodes=3
      measured: Redis 8.8
    - events:
        crash leader > restart leader, pause leader > heal leader, partition leader data-center > heal,
        partition leader peers > heal
      cluster: nodes=3
      measured: Redis 8.8
    - events: crash leader no-majority
      cluster: nodes=2
      measured: Redis 8.8
    - events: outage leader
      cluster: nodes=2 voters=1+
      measured: Redis 8.8
    - events: crash follower
      cluster: nodes=2 voters=1+ replication.min_replicas=1 replication.in_sync_timeout=10s
      measured: Redis 8.8
    - events: crash follower, partition leader data-center, partition leader data-center > heal
      cluster: nodes=3 replication.min_replicas=1 replication.in_sync_timeout=10s
      measured: Redis 8.8
    - events: lagging-failover leader
      cluster: nodes=2 voters=1+ exceptions=1 replication.lease=3500ms
      measured: Redis 7.0
    - events: crash, outage, partition, pause leader, lagging-failover, crash|outage follower > crash|outage
      cluster: any
      documented: https://github.com/redis/docs/blob/main/content/operate/oss_and_stack/management/sentinel.md
    - events: crash > empty-return, crash follower > restart
      cluster: any
      documented: https://github.com/redis/docs/blob/main/content/operate/oss_and_stack/management/replication.md
    - events: partition > heal
      needs: replication.connection_timeout
    # https://github.com/redis/redis/issues/6062
    - events: switchover
      differs: after SENTINEL FAILOVER, the real former master accepts writes for some seconds, and then loses them
  differs:
    With Sentinel, whose quorum is taken to be a majority. WAIT is not modeled.
  tunable: replication.serve_stale replication.retry_after storage.page_cache storage.sync_interval replication.in_sync_timeout
  settings:
    storage.engine: primary-replica, with Sentinel
    replication.decider: sentinels, a failover needs a majority of all Sentinels
    replication.fencing: false, a partitioned master keeps accepting writes
    replication.lease: 30500ms, down-after-milliseconds is 30s, with a ping every second
    replication.redirect: 1s, Sentinel checks once a second whether the new master is ready
    replication.connection_timeout: 60s, repl-timeout
    storage.fsync: false, appendonly is no
    storage.page_cache: false, without appendonly a restart has only the last snapshot
    storage.sync_interval: 60s, the shortest default of save
    storage.timeout: 5s, socket_timeout of redis-py
    client.timeout: 5s, socket_timeout of redis-py
    client.discovery: ask, redis-py asks a Sentinel for the master when it needs a new connection
    client.pool: true, a connection runs one command at a time
  terms:
    replication.min_replicas: min-replicas-to-write
    storage.fsync=true: appendonly yes with appendfsync always
    storage.page_cache=true: appendonly yes
    members.promotable=true: replica-priority 100

redis-cluster:
  name: Redis Cluster
  kind: primary
  aliases: valkey-cluster
  nodes: redis-cli cluster nodes
  client: redis-py
  replicas: a master and its replicas
  timeout:
    {name: cluster-node-timeout, default: 15s, setting: cluster-node-timeout 1ms,
     scales: replication.lease replication.step_down}
  reads:
    primary: the master; replication.reads=primary
    any: any replica, even a stale one; replication.reads=any
  writes:
    async: the master; replication.mode=async
  layout:
    nodes: zone-a=2,zone-b=2,zone-c=2
    shards: n1+n4,n3+n6,n5+n2
    between: 2ms
  write_choice:
    strict: min-replicas-to-write 1; replication.min_replicas=1 replication.in_sync_timeout=10s
    available: the default; replication.min_replicas=0
  sources:
    - https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/
    - https://github.com/redis/redis/blob/unstable/redis.conf (appendonly, save, repl-timeout)
    - https://github.com/redis/redis-py (sentinel.py, cluster.py)
  known:
    - events:
        crash leader, crash follower, outage leader, outage leader no-majority,
        outage leader whole-shard, outage follower, partition leader data-center, partition leader peers,
        pause leader, partition leader data-center > heal
      cluster: nodes=6 replicas=2 shards=3
      measured: Redis 8.8
    - events: crash leader whole-shard
      cluster: nodes=3 replicas=1 shards=3
      measured: Redis 8.8
    - events: crash leader > empty-return leader
      cluster: nodes=6 replicas=2 shards=3
      measured: Redis 7.0
    - events: crash, outage, partition, crash|outage follower > crash|outage
      cluster: any
      documented: https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/
    - events: partition > heal
      needs: replication.connection_timeout
    - events: crash leader > empty-return leader
      needs: replication.trust_empty_primary
    - events: member-change, member-change-while-down
      differs: a real master gets or gives up slots only when you reshard
  differs: Replica migration and WAIT are not modeled.
  tunable:
    storage.page_cache storage.sync_interval replication.in_sync_timeout replication.replica_validity
    replication.serve_stale replication.reads_when_down
  settings:
    storage.engine: primary-replica, a master and its replicas for each shard
    replication.decider: masters, a failover needs a majority of all masters
    replication.full_coverage: true, cluster-require-full-coverage
    replication.lease: 18750ms, cluster-node-timeout is 15s, with a ping every 7.5s
    replication.step_down: 18750ms, a master without a majority stops after the node timeout
    replication.election_timeout: 750ms, a replica waits 0.5 to 1s before it asks for votes
    replication.trust_empty_primary: true, a master that keeps nodes.conf keeps its slots
    replication.connection_timeout: 60s, repl-timeout
    storage.fsync: false, appendonly is no
    storage.page_cache: false, without appendonly a restart has only the last snapshot
    storage.sync_interval: 60s, the shortest default of save
    storage.timeout: 5s, socket_timeout of redis-py
    client.discovery: ask, redis-py asks any node for the slots after an error
    client.pool: true, a connection runs one command at a time
    client.attempt_timeout: 5s, socket_timeout of redis-py
    client.retries: 10, as in redis-py
    client.retry_backoff: 5ms, so that the ten backoffs take about 4s, as in redis-py
    client.timeout: 60s, time for all attempts
  terms:
    replication.min_replicas: min-replicas-to-write
    storage.fsync=true: appendonly yes with appendfsync always
    storage.page_cache=true: appendonly yes
    replication.full_coverage=false: cluster-require-full-coverage no
    members.promotable=true: cluster-replica-no-failover no

postgresql-plain:
  name: Plain PostgreSQL
  kind: primary
  aliases: postgres-plain
  nodes: pg_stat_replication
  client: libpq with several hosts
  reads:
    primary: the primary; replication.reads=primary
    any: any replica, even a stale one; replication.reads=any
  writes:
    async: the primary; replication.mode=async
    sync: one standby, always; replication.mode=semi-sync replication.semi_sync_fallback=false
    all: every standby; replication.mode=sync
  layout:
    nodes: east=2,west=1
  choice:
    strict: read the primary; replication.reads=primary
    available: read any replica; replication.reads=any
    note: Clients connect with target_session_attrs=any, not primary.
  sources:
    - https://postgresql.org/docs/13/warm-standby.html
    - https://postgresql.org/docs/15/runtime-config-replication.html (synchronous_standby_names)
    - https://www.postgresql.org/docs/current/libpq-connect.html (multiple hosts)
  known:
    - events: crash, outage, crash|outage follower > crash|outage
      cluster: any
      documented: https://github.com/postgres/postgres/blob/master/doc/src/sgml/high-availability.sgml
    - events: partition > heal
      needs: replication.connection_timeout
    - events: empty-return
      differs: a real server that lost its data needs a new base backup
  differs:
    Streaming replication without a failover manager. sync is ANY 1; with a plain list or FIRST 1,
    a standby that hangs also blocks writes until wal_sender_timeout. A client that cancels a
    synchronous commit is told that it succeeded.
  settings:
    storage.engine: primary-replica, streaming replication
    replication.decider: nobody, PostgreSQL alone promotes no standby
    replication.failover: manual, only the action `promote` does
    replication.fencing: false, the primary needs no majority
    replication.connection_timeout: 60s, wal_receiver_timeout
    storage.timeout: 15s, assumed, since statement_timeout is off by default
    client.timeout: 15s, assumed, since libpq waits without a limit
    client.discovery: reconnect, libpq with target_session_attrs=primary tries the hosts in their order
    client.pool: true, a connection runs one statement at a time
  terms:
    replication.min_replicas: the number in synchronous_standby_names
    write.async: empty synchronous_standby_names
    write.sync: synchronous_standby_names ANY 1
    write.all: synchronous_standby_names
    members.acknowledges=true: add to synchronous_standby_names

etcd:
  name: etcd
  kind: raft
  nodes: etcdctl endpoint status -w table
  client: clientv3 with Kubernetes' keepalive
  timeout:
    name: election-timeout
    default: 1s
    most: 50s
    setting: election-timeout 1ms
    companion: heartbeat-interval raft.heartbeat
    stall: raft.election_min
    round_trips: 10
    scales: raft.heartbeat raft.election_min raft.election_max
  reads:
    linearizable: the leader and a majority; raft.reads=index
    serializable: any member, even a stale one; raft.reads=any
  layout:
    nodes: east=1,west=2
  choice:
    strict: linearizable reads; raft.reads=index
    available: serializable reads; raft.reads=any
    cp: strict
  sources:
    - https://etcd.io/docs/latest/tuning/
    - https://etcd.io/docs/latest/learning/design-client/
    - https://github.com/kubernetes/apiserver (keepalive, in storagebackend/factory/etcd3.go)
    - https://github.com/grpc/proposal/blob/master/A18-tcp-user-timeout.md
  known:
    - events:
        crash follower, outage leader no-majority, member-change leader remove,
        member-change follower remove, crash follower > empty-return follower,
        crash follower > member-change-while-down add
      cluster: nodes=3
      measured: etcd 3.4
    - events: outage leader no-majority, outage follower > crash leader no-majority
      cluster: nodes=5
      measured: etcd 3.4
    - events: partition follower peers, pause follower
      cluster: nodes=3
      measured: etcd 3.4
    - events: crash, outage, partition, crash|outage > crash|outage|restart, partition > heal
      cluster: read=linearizable
      documented: https://etcd.io/docs/latest/op-guide/failures
    - events: pause, pause > heal
      cluster: read=linearizable
      documented: https://etcd.io/docs/latest/learning/design-client/
    - events: member-change, crash > member-change remove, crash > member-change remove > member-change add
      cluster: replicas=2+ read=linearizable
      documented: https://etcd.io/docs/latest/op-guide/runtime-configuration
    - events: member-change add
      cluster: replicas=1
      differs: a second real member makes the quorum two at once, so nothing works until it runs, unless it is a learner
    - events:
        partition|partial-partition|pause > member-change-while-down remove,
        partition|partial-partition > member-change remove
      differs: real etcd refuses a removal that would leave no majority of connected members
    - events: member-change leader remove
      needs: raft.transfer_before_removal
    - events: partial-partition
      needs: raft.forwarding
    - events: empty-return
      needs: raft.rejoin_after_wipe
    - events: crash leader > empty-return
      differs: a wiped leader was not tried; it stays down here, as a wiped follower does
    - events: member-change-while-down add, partition > member-change add
      needs: raft.strict_reconfig
      differs: before 3.5.30 and 3.6.11, etcd adds no member while any is down or unreachable
  differs: The slowest real elections take longer than here, and in 3.4 some reads then wait for up to 7s.
  tunable: raft.pre_vote
  settings:
    storage.engine: raft, a majority decides
    raft.heartbeat: 100ms, heartbeat-interval
    raft.election_min: 1s, election-timeout
    raft.election_max: 1900ms, drawn from one to two times that
    raft.pre_vote: true, pre-vote, since version 3.5
    raft.ticks: true, time is counted in heartbeats
    raft.forwarding: true, any member passes a request on to the leader
    raft.sync_blocks: true, its loop waits for each sync of the log
    raft.rejoin_after_wipe: false, a wiped member exits until it is removed and added again
    raft.strict_reconfig: true, strict-reconfig-check, as since 3.5.30
    raft.transfer_before_removal: false, the others elect a leader once it is removed
    storage.timeout: 7s, 5s plus two election timeouts
    client.timeout: 7s, 5s plus two election timeouts
    client.attempt_timeout: 7s, one attempt may take the whole timeout
    client.retries: 10, a request waits for a leader
    client.idempotent: false, clientv3 repeats a read, but no write that may have happened
    client.discovery: any, clientv3 uses all endpoints in turn
    client.down_after: 40s, Kubernetes' keepalive of 30s, and its timeout of 10s
    client.ack_timeout: 10s, gRPC sets TCP_USER_TIMEOUT to the keepalive's timeout
  terms:
    members.votes=true: etcdctl member promote
    members.votes=false: etcdctl member remove

consul:
  name: Consul
  kind: raft
  nodes: consul operator raft list-peers
  client: an agent
  client_timeout: rpc_hold_timeout
  timeout:
    {name: the base election timeout, default: 5s, least: 1s, most: 10s, setting: raft_multiplier 1s,
     stall: raft.step_down 100ms,
     scales: raft.heartbeat raft.election_min raft.election_max raft.step_down}
  reads:
    default: the leader, while it holds its lease; raft.reads=lease
    consistent: the leader and a majority; raft.reads=index
    stale: any server, even a stale one; raft.reads=any
  layout:
    nodes: zone-a=1,zone-b=1,zone-c=1
    between: 2ms
  choice:
    strict: default mode; raft.reads=lease
    available: stale mode; raft.reads=any
  sources:
    - https://developer.hashicorp.com/consul/docs/reference/architecture/server
    - https://github.com/hashicorp/consul/blob/main/agent/config/default.go (pre-vote)
  known:
    - events: crash, outage leader, outage no-majority, partition, crash > crash|outage
      cluster: read=default|consistent
      documented: https://developer.hashicorp.com/consul/docs/concept/consensus
    - events: crash, outage leader, outage no-majority, partition, crash > crash|outage
      cluster: read=stale
      documented: https://developer.hashicorp.com/consul/api-docs/features/consistency
    - events: crash|outage > crash, partition > heal
      differs: Autopilot removes a dead or unreachable server, which shrinks the quorum and delays its return
    - events: partial-partition
      needs: raft.forwarding
  differs:
    The servers of one Consul datacenter. max_stale and Autopilot are not modeled. Old versions
    without pre-vote take about 16s to elect a leader.
  settings:
    storage.engine: raft, a majority decides
    raft.heartbeat: 500ms, a tenth of the heartbeat timeout
    raft.election_min: 6s, raft_multiplier 5 gives 5 to 10s, and a follower votes only after its own timeout
    raft.election_max: 17s, so that the first of two followers is ready after about 10s, as the second is in Consul
    raft.step_down: 2500ms, the leader's lease of 500ms, times raft_multiplier
    raft.pre_vote: true, raft_prevote_disabled is false
    raft.forwarding: true, any server passes a request on to the leader
    observe.reads_modeled: false, a read in the default mode can be stale after an election
    storage.timeout: 7s, rpc_hold_timeout
    client.timeout: 7s, rpc_hold_timeout
    client.attempt_timeout: 7s, rpc_hold_timeout
    client.retries: 10, a request waits for a leader
    client.discovery: any, each agent picks a server at random, and leaves one that gossip reports failed
    client.down_after: 7s, for gossip to report it, as in a trial with Consul 1.7
    client.pool: true, an agent leaves a server without ending the calls that wait there
  terms:
    members.votes=false: consul leave

cockroachdb:
  name: CockroachDB
  kind: raft
  aliases: cockroach crdb
  nodes: cockroach node status
  client: a driver behind HAProxy
  replicas: num_replicas of the zone
  timeout:
    {name: the range lease, default: 6s, scales: raft.heartbeat raft.election_min raft.election_max}
  reads:
    strong: the leaseholder; raft.reads=lease
    stale: any replica, even a stale one; raft.reads=any
  layout:
    nodes: zone-a=1,zone-b=1,zone-c=1
    shards: n1+n2+n3
    between: 2ms
  choice: CockroachDB has no such switch. A write always needs a majority of its range.
  sources:
    - https://github.com/cockroachdb/cockroach/blob/master/pkg/base/config.go
    - https://github.com/cockroachdb/cockroach/pull/104042 (pre-vote)
    - https://cockroachlabs.com/docs/stable/follower-reads (bounded staleness)
    - https://cockroachlabs.com/docs/stable/operational-faqs (clocks)
  known:
    - events: crash, outage, crash|outage > restart
      cluster: read=strong
      documented: https://cockroachlabs.com/docs/stable/architecture/replication-layer
    - events: crash|outage|pause|partition|partial-partition
      cluster: read=stale
      differs: real reads are of single rows, and stop once the bound of with_max_staleness passes
    - events: empty-return
      needs: raft.rejoin_after_wipe
      differs: a real wiped node joins as a new one, and gets replicas if their ranges have a quorum
    - events: long-outage
      differs: a real cluster replaces the replicas of a node that stays dead
  differs:
    Range leases are approximated by Raft elections. System ranges, transactions, the bound of
    a stale read and re-replication after a node stays dead are not modeled.
  settings:
    storage.engine: raft, a majority of each range decides
    ring.spread: location, replicas are spread over localities
    raft.heartbeat: 1s, a leader's heartbeat
    raft.election_min: 4s, a range's lease lasts 6s, so 4.5s on average without its holder
    raft.election_max: 6s, the whole lease
    raft.pre_vote: true, a node that returns doesn't depose the leader
    raft.forwarding: true, any node passes a request on to the leaseholder
    raft.max_offset: 500ms, --max-offset
    raft.rejoin_after_wipe: false, a wiped node has a new identity, and no vote
    storage.timeout: 15s, assumed, since statement_timeout is off by default
    client.timeout: 15s, assumed, since libpq waits without a limit
    client.attempt_timeout: 15s, one attempt may take the whole timeout
    client.retries: 10, a request waits for a leaseholder
    client.discovery: any, assumed, as behind the HAProxy of cockroach gen haproxy
    client.down_after: 11s, three of HAProxy's checks, each with a timeout of 2s and 2s after the last
    client.pool: true, a connection runs one statement at a time
  terms:
    storage.n: num_replicas

couchdb:
  name: CouchDB
  kind: multi-primary
  aliases: couch
  nodes: GET /_membership
  client: HTTP behind HAProxy
  replicas: n in the [cluster] section
  reads: quorum one all
  writes: quorum one all
  layout:
    nodes: east=2,west=1
  choice: CouchDB has no such switch. Once its peers are declared dead, a minority serves requests, whatever r and w are.
  sources:
    - https://docs.couchdb.org/en/3.5.1/cluster/theory.html (serves with any two of three nodes down)
  known:
    - events: crash, crash > restart, crash > empty-return
      cluster: nodes=3 read=quorum write=quorum
      measured: CouchDB 3.3
    - events: pause
      differs: the proxy is assumed to have no connection limit; with the maxconn 512 of rel/haproxy.cfg, the waiting requests stop all others
    - events: crash
      cluster: read=quorum|one write=quorum|one
      documented: https://docs.couchdb.org/en/3.5.1/cluster/theory.html
    - events: empty-return
      needs: storage.anti_entropy
      differs: a real empty node answers 404 for about 10s, even at r=2
    - events: partition
      differs: after the heal, a plain read hides one side's write
    - events: replication-factor
      differs: a real database keeps the n that it was created with
  differs:
    Without a quorum, CouchDB accepts a write with status 202 instead of 201. Both count as
    acknowledged here. Reads return all conflicting revisions, as with conflicts=true; a plain read
    shows only one. No update is refused with 409.
  settings:
    storage.partial_quorum: true, one replica is enough if the others are down
    storage.versions: vector, conflicting revisions are kept
    storage.timeout: 60s, request_timeout in the [fabric] section
    storage.anti_entropy: true, internal replication refills a node by itself
    client.timeout: 60s, request_timeout in the [fabric] section
    client.pool: true, a connection has one HTTP request at a time
    client.down_after: 26s, three checks of the HAProxy in rel/haproxy.cfg, each with a timeout of 5s and 5s after the last
    client.ack_timeout: 500ms, that HAProxy goes elsewhere after its connect timeout
    membership.detector: heartbeat, stands in for Erlang's ticks
    membership.watch_connections: true, Erlang reports a closed connection at once
    membership.suspect_after: 60s, net_ticktime
    membership.dead_after: 5s, a silent peer was given up after 62 to 70s in trials

multi-primary:
  name: Other
  kind: multi-primary
  nodes: your inventory
  replicas: primaries for each key
  layout:
    nodes: east=2,west=1
  choice: Every primary accepts writes, so there is no stricter setting.
  sources: []
  differs: Not a product, but asynchronous multi-primary replication where the last write wins.
  settings:
    storage.engine: multi-primary, every replica accepts writes
    storage.timeout: 5s, assumed
    client.timeout: 5s, assumed
