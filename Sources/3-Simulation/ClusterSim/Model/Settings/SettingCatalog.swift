/// One setting: its path, allowed values and meaning. `--set`, the scenario file, the settings
/// screen and the `:` prompt all read this record.
public struct SettingDefinition: Sendable {
  public let path: String
  public let kind: SettingKind
  public let meaning: String
  /// Whether the setting can be changed while the cluster is running. For example, this is false
  /// for the key space and the ring tokens.
  public let live: Bool
  public let get: @Sendable (Settings) -> SettingValue
  let put: @Sendable (inout Settings, SettingValue) -> Void

  /// All names that are accepted for this setting. The name that the manual uses comes first.
  public var spellings: [String] { [path] + SettingCatalog.synonyms[path, default: []] }

  /// The canonical text of the setting's value in `settings`.
  public func text(in settings: Settings) -> String { get(settings).text }
}

/// All settings, in the order in which they are shown.
public enum SettingCatalog {
  public static let all: [SettingDefinition] =
    storage + shards + raft + replication + cache + path + TierCatalog.settings
    + membership + ring + network + host
    + client
    + workload
    + observe

  public static func find(_ path: String) -> SettingDefinition? {
    indexByPath[path].map { all[$0] }
  }

  private static let indexByPath = all.indices.reduce(into: [String: Int]()) { indices, index in
    for path in all[index].spellings { indices[path] = index }
  }

  private static let storage: [SettingDefinition] = [
    choice(
      "storage.engine", \.storage.engine, "how a key's replicas are kept in sync", live: false),
    replicationFactor("storage.n", "replication factor (N), in total or per location"),
    flag(
      "storage.fill_new_replicas", \.storage.fillsNewReplicas,
      "raising N copies the data to the new replicas; if off, they lack it until anti-entropy runs, "
        + "as in Cassandra"),
    integer("storage.r", \.storage.r, 1...16, "replicas a read waits for (R)"),
    integer("storage.w", \.storage.w, 1...16, "acknowledgments a write waits for (W)"),
    choice(
      "storage.quorum", \.storage.quorum,
      "strict: only a key's own replicas count toward a quorum; "
        + "sloppy: other nodes can stand in for unavailable replicas"),
    choice(
      "storage.read_targets", \.storage.readTargets,
      "all: a read goes to every replica; quorum: a read goes to R randomly chosen replicas, "
        + "except at each_quorum"),
    choice(
      "storage.write_targets", \.storage.writeTargets,
      "all: a write goes to every replica; quorum: a write goes to W randomly chosen replicas, "
        + "except at per-location levels"),
    flag(
      "storage.read_write_back", \.storage.readWriteBack,
      "a read writes its result back to W replicas before it returns; "
        + "ignored with per-location consistency levels"),
    flag(
      "storage.blocking_read_repair", \.storage.blockingReadRepair,
      "a read whose replicas disagree first writes the latest version to as many replicas as it "
        + "read, as in Cassandra"),
    flag(
      "storage.partial_quorum", \.storage.shrinksQuorums,
      "if fewer than R or W replicas are believed alive, a request succeeds with those, "
        + "as in CouchDB"),
    flag(
      "storage.shared_fallbacks", \.storage.sharesFallbacks,
      "with a sloppy quorum, one node can stand in for several replicas, as in Riak"),
    flag(
      "storage.client_timestamps", \.storage.clientTimestamps,
      "clients set the timestamps of writes, so a node's clock doesn't matter", live: false),
    flag(
      "storage.relay_writes", \.storage.relaysWrites,
      "a write goes to one replica of each other location, which passes it on to the rest"),
    choice(
      "storage.versions", \.storage.versions,
      "last-write-wins: the latest timestamp wins; vector: concurrent writes are kept as siblings",
      live: false),
    choice(
      "storage.merge", \.storage.merge,
      "how siblings are merged. client: the reader writes back one merged version; "
        + "union: reads return all siblings until the next write"),
    integer(
      "storage.vector_limit", \.storage.vectorLimit, 1...64,
      "max entries in a vector clock; beyond that, the least recently updated entry is dropped"),
    flag(
      "storage.fsync", \.storage.fsync,
      "sync each write to disk before acknowledging it; if off, a crash loses unsynced writes"),
    span(
      "storage.sync_interval", \.storage.syncInterval,
      "time between disk syncs while fsync is off"),
    flag(
      "storage.page_cache", \.storage.pageCache,
      "unsynced writes survive `kill`, and are lost only in an `outage`, which cuts the power"),
    choice(
      "storage.read_level", \.storage.readLevel,
      "read consistency level. count: any R replicas; "
        + "local_one, local_quorum: only replicas in the coordinator's location; "
        + "each_quorum: a majority in every location"),
    choice(
      "storage.write_level", \.storage.writeLevel,
      "write consistency level. count: any W replicas. "
        + "The per-location levels (local_one, local_quorum, each_quorum) "
        + "never use a sloppy quorum"),
    span("storage.timeout", \.storage.timeout, "how long a coordinator waits for replicas"),
    flag("storage.read_repair", \.storage.readRepair, "a read repairs the stale replicas it finds"),
    flag(
      "storage.hints", \.storage.hints,
      "hinted handoff: store the writes that a replica misses, and deliver them when it returns"),
    span(
      "storage.hint_window", \.storage.hintWindow,
      "the longest outage whose writes are all kept as hints",
      .zero...(.seconds(864_000))),
    choice(
      "storage.hint_window_keeps", \.storage.hintWindowKeeps,
      "which writes of a longer outage are kept. last: older hints expire; "
        + "first: no more are stored, as in Cassandra"),
    integer("storage.hint_limit", \.storage.hintLimit, 0...1_000_000, "max hints a node stores"),
    integer("storage.hint_rate", \.storage.hintRate, 1...100_000, "hints replayed per second"),
    flag(
      "storage.anti_entropy", \.storage.antiEntropy,
      "replicas compare Merkle trees of the keys they share, and exchange newer versions"),
    span(
      "storage.anti_entropy_interval", \.storage.antiEntropyInterval,
      "time between a node's anti-entropy rounds; each round compares data with the next peer"),
    integer(
      "storage.anti_entropy_rate", \.storage.antiEntropyRate, 1...100_000,
      "keys checked per second after anti-entropy finds a difference between replicas"),
    integer(
      "storage.tree_depth", \.storage.treeDepth, 1...16,
      "depth of the Merkle trees; each extra level doubles the number of hash ranges"),
  ]

  private static let raft: [SettingDefinition] = [
    span("raft.election_min", \.raft.electionMin, "shortest election timeout"),
    span("raft.election_max", \.raft.electionMax, "longest election timeout"),
    span("raft.heartbeat", \.raft.heartbeat, "time between a leader's heartbeats"),
    span(
      "raft.step_down", \.raft.stepDown,
      "a leader that hasn't heard from a majority for this long steps down at its next heartbeat "
        + "(0s means raft.election_max)",
      .zero...timer.upperBound),
    flag(
      "raft.pre_vote", \.raft.preVote,
      "a server checks that it could win an election before it increments its term"),
    flag(
      "raft.ticks", \.raft.ticks,
      "as in etcd, measure timeouts in ticks of one heartbeat interval",
      live: false),
    flag(
      "raft.start_with_leader", \.raft.startsWithLeader,
      "each group starts with its first server as leader, without holding an election",
      live: false),
    choice(
      "raft.reads", \.raft.reads,
      "how a leader avoids stale reads. log: commits each read to the log; "
        + "index: confirms its leadership with a majority (ReadIndex); "
        + "lease: skips that check while its lease is valid; "
        + "local: never checks, so a deposed leader serves stale reads until it sees a newer term; "
        + "any: no leader is asked, and any member answers from its own state, which may be stale"
    ),
    integer(
      "raft.snapshot_after", \.raft.snapshotAfter, 1...1_000_000,
      "number of applied log entries kept before a snapshot replaces them"),
    flag(
      "raft.forwarding", \.raft.forwards,
      "a client that can't reach the leader goes through a follower that can"),
    flag(
      "raft.sync_blocks", \.raft.syncBlocks,
      "a server sends nothing while it waits for its disk, so a stalled leader is replaced"),
    span(
      "raft.max_offset", \.raft.maxOffset,
      "a node exits when its clock is 80% of this away from most others (0s means no limit)",
      anySpan),
    flag(
      "raft.rejoin_after_wipe", \.raft.rejoinsAfterWipe,
      "a wiped member restarts as itself; if off, it stays down until it is replaced, as in etcd"),
    flag(
      "raft.strict_reconfig", \.raft.hasStrictReconfiguration,
      "a member is added only if those that are connected are a majority of the enlarged group, "
        + "as in etcd"),
    flag(
      "raft.transfer_before_removal", \.raft.transfersBeforeRemoval,
      "a leader hands over before it is removed; if off, the others hold an election, as in etcd"),
  ]

  private static let cache: [SettingDefinition] = [
    flag("cache.enabled", \.cache.enabled, "reads go through a cache in the client's location"),
    choice("cache.policy", \.cache.policy, "which object a full cache evicts"),
    integer("cache.capacity", \.cache.capacity, 1...1_000_000, "max objects per cache server"),
    span("cache.ttl", \.cache.ttl, "age at which a cached object expires", longSpan),
    choice(
      "cache.invalidate", \.cache.invalidate,
      "the locations in which a write invalidates the cached key"),
    distribution("cache.service", \.cache.service, "service time of a cache request"),
    integer(
      "cache.workers", \.cache.workers, 1...10_000,
      "max requests that a cache server handles at once"),
    choice(
      "cache.mode", \.cache.mode,
      "the caching pattern: whether the client or the cache reads the database on a miss, "
        + "and when writes reach the database"),
    integer(
      "cache.servers", \.cache.servers, 1...16,
      "cache servers per location; consistent hashing divides the keys among them",
      live: false
    ),
    number(
      "cache.bound", \.cache.bound, 0...16,
      "max requests in flight per cache server, "
        + "as a multiple of the average per server in the same location (0 means no limit). "
        + "Ignored by write-back caches"),
    share(
      "cache.ttl_jitter", \.cache.ttlJitter,
      "max fraction by which each TTL is randomly shortened"),
    flag(
      "cache.coalesce", \.cache.coalesce,
      "concurrent misses for a key share one database read; ignored with cache-aside"),
    span(
      "cache.flush_interval", \.cache.flushInterval,
      "how often a write-back cache flushes dirty keys to the database"),
    integer(
      "cache.dirty_limit", \.cache.dirtyLimit, 0...1_000_000,
      "max dirty keys per write-back cache server; beyond that, writes go through to the database"),
  ]

  private static let membership: [SettingDefinition] = [
    choice(
      "membership.detector", \.membership.detector,
      "the failure detection algorithm; nodes keep their membership lists if you change it"),
    span("membership.gossip_interval", \.membership.gossipInterval, "time between gossip rounds"),
    integer(
      "membership.fanout", \.membership.fanout, 1...16,
      "number of peers that a node gossips to in each round"),
    span(
      "membership.suspect_after", \.membership.suspectAfter,
      "time without a heartbeat before a node is suspected; the default grows with cluster size"),
    integer(
      "membership.confirmers", \.membership.confirmers, 0...16,
      "number of peers that are asked to confirm a suspected failure"),
    span(
      "membership.dead_after", \.membership.deadAfter,
      "how long a node stays suspected before it is declared dead"),
    flag(
      "membership.watch_connections", \.membership.watchesConnections,
      "a killed node is declared dead at once, because its connections close"),
    integer(
      "membership.packet", \.membership.packet, 8...20_000,
      "max membership entries in one gossip message"),
    span(
      "membership.swim_period", \.membership.swimPeriod,
      "swim: the protocol period; each node pings one peer per period"),
    span(
      "membership.ping_timeout", \.membership.pingTimeout,
      "swim: how long a node waits for an ack before it tries indirect pings"),
    integer(
      "membership.indirect", \.membership.indirect, 0...16,
      "swim: number of peers that are asked to ping an unresponsive node indirectly (k)"),
    choice(
      "membership.swim_order", \.membership.swimOrder,
      "swim: the order in which a node pings its peers, either shuffled round robin or random"),
    integer(
      "membership.rumor_mult", \.membership.rumorMult, 1...32,
      "swim: retransmission multiplier (m). In a cluster of n nodes, "
        + "each membership update is sent `m * ceil(log10(n + 1))` times"),
    integer(
      "membership.suspicion_mult", \.membership.suspicionMult, 1...64,
      "swim: suspicion timeout multiplier (m). "
        + "In a cluster of n nodes, the timeout is `m * max(1, log10(n))` protocol periods"),
    integer(
      "membership.suspicion_max_mult", \.membership.suspicionMaxMult, 1...64,
      "with Lifeguard: the longest suspicion timeout, as a multiple of the shortest"),
    integer(
      "membership.piggyback", \.membership.piggyback, 1...256,
      "swim: max membership updates piggybacked on one message"),
    flag(
      "membership.lifeguard", \.membership.lifeguard,
      "swim: use the Lifeguard extensions, which reduce false suspicions"),
    choice(
      "membership.phi_model", \.membership.phiModel,
      "phi accrual: assumed distribution of heartbeat intervals"),
    number(
      "membership.phi_suspect", \.membership.phiSuspect, 0.1...100,
      "phi accrual: suspicion level (phi) above which a node is suspected"),
    number(
      "membership.phi_threshold", \.membership.phiThreshold, 0.1...100,
      "phi accrual: suspicion level (phi) above which a node is declared dead"),
    integer(
      "membership.phi_window", \.membership.phiWindow, 1...10_000,
      "phi accrual: number of recent heartbeat intervals in the detector's sliding window"),
    span(
      "membership.phi_first", \.membership.phiFirst,
      "phi accrual: initial estimate of the heartbeat interval, at least twice the gossip interval. "
        + "The detector also ignores any measured interval that is longer than this"),
    span(
      "membership.phi_min_deviation", \.membership.phiMinDeviation,
      "phi accrual with a normal distribution: minimum standard deviation of heartbeat intervals"),
    span(
      "membership.phi_pause", \.membership.phiPause,
      "phi accrual with a normal distribution: acceptable extra delay of a heartbeat",
      anySpan),
    span(
      "membership.phi_local_pause", \.membership.phiLocalPause,
      "phi accrual: after a local pause longer than this duration, "
        + "a node suspends failure detection for this duration"),
  ]

  private static let ring: [SettingDefinition] = [
    integer(
      "ring.vnodes", \.ring.vnodes, 1...4096,
      "virtual nodes for a node of weight 1; other nodes get a proportional number", live: false),
    integer(
      "ring.size", \.ring.size, 0...4_294_967_296,
      "positions on the ring, where a key that is a number lies at that position; 0 for 64-bit tokens",
      live: false),
    choice(
      "ring.hash", \.ring.hash, "how a key is hashed to its token; murmur3 is Cassandra's",
      live: false),
    integer(
      "ring.move_rate", \.ring.moveRate, 1...1_000_000,
      "keys copied per second when a node joins or leaves, N is raised, or a replica needs a snapshot"
    ),
    flag(
      "ring.bootstrap", \.ring.bootstraps,
      "a new node copies its keys before it joins; if off, it joins at once and empty, "
        + "as with Cassandra's auto_bootstrap off",
      live: false),
    choice(
      "ring.scheme", \.ring.scheme, "how keys are placed on nodes; changing it moves the data"),
    choice(
      "ring.spread", \.ring.spread,
      "spread a key's replicas evenly over zones or locations; rack: one in each zone, and the "
        + "rest on the next nodes, as in Cassandra"),
    choice(
      "ring.ranges", \.ring.ranges,
      "with range placement: whether the keys start evenly divided, or all in one range",
      live: false),
    integer(
      "ring.range_limit", \.ring.rangeLimit, 1...1_000_000,
      "with range placement: the `reshard` action splits only ranges with more keys than this"),
  ]

  private static let network: [SettingDefinition] = [
    span("network.local", \.network.local, "one-way base latency inside a location", anySpan),
    span("network.zone", \.network.zone, "one-way base latency inside a zone", anySpan),
    latencies(
      "network.between",
      "one-way base latency between locations: one value for all, or one per pair"),
    distribution(
      "network.local_jitter", \.network.localJitter, "random extra latency inside a location"),
    distribution(
      "network.between_jitter", \.network.betweenJitter, "random extra latency between locations"),
    share("network.loss", \.network.loss, "share of all messages that are lost"),
    choice(
      "network.transport", \.network.transport,
      "tcp: messages arrive in order, and lost ones are retransmitted; "
        + "udp: messages may be lost, duplicated or reordered"),
    choice(
      "network.replica_delays", \.network.replicaDelays,
      "latency between coordinators and replicas. links: use the network settings; "
        + "the other choices use production latencies published by Bailis et al. (2012)"
    ),
    span(
      "network.retransmit", \.network.retransmit,
      "tcp: retransmission timeout; it doubles with each retransmission"),
    span(
      "network.stream_timeout", \.network.streamTimeout,
      "tcp: a connection is dropped if it can't deliver a message for this long"),
  ]

  private static let host: [SettingDefinition] = [
    integer(
      "host.workers", \.host.workers, 1...10_000,
      "max reads and writes that a node serves at once as a replica"),
    integer(
      "host.coordinators", \.host.coordinators, 1...100_000,
      "max requests that a node handles at once as a coordinator"),
    integer(
      "host.queue", \.host.queue, 0...1_000_000,
      "max requests queued at a node; additional requests are rejected"),
    distribution("host.read_service", \.host.readService, "service time of a read on a replica"),
    distribution("host.write_service", \.host.writeService, "service time of a write on a replica"),
    distribution(
      "host.sync_service", \.host.syncService,
      "extra service time of a write while storage.fsync is on"),
  ]

  private static let observe: [SettingDefinition] = [
    flag(
      "observe.verdict", \.observe.verdict,
      "check clients' reads for consistency while the cluster runs",
      live: false),
    flag(
      "observe.reads_modeled", \.observe.areReadsModeled,
      "false if the real product's reads are weaker; verdicts on reads then say \"not modeled\"",
      live: false),
    integer(
      "observe.traces", \.observe.traces, 64...1_000_000,
      "number of recent operations whose traces are kept",
      live: false),
    integer(
      "observe.notable", \.observe.notable, 16...100_000,
      "number of older failed, slow or stale operations whose traces are also kept",
      live: false),
    span("observe.slow", \.observe.slow, "a request that takes longer than this counts as slow"),
  ]
}

extension Settings {
  /// Sets the setting at `path` to the value written in `text`.
  ///
  /// Throws `SettingError` for an unknown path (suggesting the closest match) or a value out of
  /// range, and leaves the settings unchanged.
  public mutating func set(_ path: String, to text: String) throws(SettingError) {
    guard let definition = SettingCatalog.find(path, for: text) else {
      throw SettingError(SettingCatalog.message(forUnknown: path))
    }
    let value: SettingValue
    do { value = try definition.kind.parse(text) } catch {
      throw SettingError(definition.message(for: error, path: path))
    }
    definition.put(&self, value)
  }
}

// The `client` and `workload` settings.
extension SettingCatalog {
  static let client: [SettingDefinition] = [
    span("client.ping_interval", \.client.pingInterval, "time between a client's health pings"),
    span(
      "client.down_after", \.client.downAfter,
      "clients stop using a server that hasn't responded for this long; 600s: never"),
    span(
      "client.ack_timeout", \.client.ackTimeout,
      "like client.down_after, for a server that is unreachable or has no power, and so "
        + "acknowledges no packet; 0s: off", .zero...timer.upperBound),
    integer(
      "client.max_unanswered", \.client.maxUnanswered, 0...100_000,
      "the driver stops using a server once this many requests have timed out since it last "
        + "responded; 0: off"),
    choice(
      "client.routing", \.client.routing,
      "round-robin: clients use each node in turn as coordinator; "
        + "direct: clients connect to the key's leader, if the engine has leaders"),
    choice(
      "client.discovery", \.client.discovery,
      "how the driver finds the leader; fixed: it never looks again; reconnect: after a failure, it tries "
        + "each member; ask: it asks any node; monitor: by heartbeats; any: it uses all nodes in turn"
    ),
    flag(
      "client.pool", \.client.hasPool,
      "each request has a connection of its own, so a lost packet delays no other"),
    flag(
      "client.remote_failover", \.client.remoteFailover,
      "when all nodes of their location are down, clients use the nodes of another", live: false),
    flag(
      "client.idempotent", \.client.idempotent,
      "with retries: also retry a write that may already have been applied"),
    span("client.timeout", \.client.timeout, "how long a client waits for a response"),
    integer(
      "client.retries", \.client.retries, 0...200,
      "how many times a client retries a failed operation, within client.timeout"),
    span(
      "client.attempt_timeout", \.client.attemptTimeout,
      "with retries: how long one attempt waits for a response"),
    span(
      "client.retry_backoff", \.client.retryBackoff,
      "backoff before the first retry; it doubles with each retry", anySpan),
    span(
      "client.max_backoff", \.client.maxBackoff, "the longest backoff before a retry; 0s: no limit",
      anySpan),
    share(
      "client.retry_jitter", \.client.retryJitter,
      "max fraction by which each retry backoff is randomly shortened"),
    number(
      "client.retry_budget", \.client.retryBudget, 0...10,
      "max ratio of retries to original requests; unlimited at 10, or from client.retries on"),
    integer(
      "client.retry_burst", \.client.retryBurst, 0...100_000,
      "max retries that can accumulate in each location's retry budget"),
  ]

  static let workload: [SettingDefinition] = [
    number("workload.rate", \.workload.rate, 0...1_000_000, "operations started per second"),
    share("workload.read_share", \.workload.readShare, "share of operations that are reads"),
    flag(
      "workload.read_modify_write", \.workload.readModifyWrite,
      "each write first reads its key, and then writes back what it read plus an item of its own"),
    share(
      "workload.remote_share", \.workload.remoteShare,
      "share of operations that come from remote locations, "
        + "which a scenario marks with a weight of 0"),
    share(
      "workload.home_share", \.workload.homeShare,
      "share of a key's reads and writes that come from its home data center; 0%: keys have no home"
    ),
    integer(
      "workload.keys", \.workload.keys, 1...1_000_000, "number of distinct keys", live: false),
    choice(
      "workload.distribution", \.workload.distribution,
      "how clients choose a key; latest: one of the newest 5%, which have the highest numbers"),
    number(
      "workload.zipf_theta", \.workload.zipfTheta, 0.01...5, "skew of the Zipf key distribution"),
    number(
      "workload.greedy_rate", \.workload.greedyRate, 0...1_000_000,
      "total extra operations per second from misbehaving clients; "
        + "each location has one such client"),
    share("workload.hot_share", \.workload.hotShare, "share of operations on the hot key"),
    bytes("workload.value_size", \.workload.valueSize, 0...1_048_576, "size of a value"),
    flag(
      "workload.families", \.workload.families,
      "divide the keys equally into three families: users:…, orders:… and products:…", live: false),
    share(
      "workload.users_share", \.workload.usersShare,
      "with workload.families: share of requests for user keys"),
    share(
      "workload.orders_share", \.workload.ordersShare,
      "with workload.families: share of requests for order keys; product keys get the rest"),
    share(
      "workload.query_share", \.workload.queryShare,
      "share of requests that are multi-key queries, which read their keys in parallel"),
    integer(
      "workload.fan_out", \.workload.fanOut, 1...128,
      "number of keys that a multi-key query reads; with workload.families, one is a user key, "
        + "one is an order key, and the rest are product keys"),
    flag(
      "workload.query_range", \.workload.queryRange,
      "range query: a multi-key query reads adjacent keys, with one request to each shard that has any",
      live: false),
    flag(
      "workload.query_all_groups", \.workload.queryAllGroups,
      "scatter-gather: a query reads one key per replica group and ignores workload.fan_out"),
  ]
}

// Settings of the log-shipping engines.
extension SettingCatalog {
  static let replication: [SettingDefinition] = [
    choice(
      "replication.mode", \.replication.mode,
      "how many replicas a write waits for. async: none; semi-sync: one, with a timeout; "
        + "sync: all in-sync replicas; majority: more than half"
    ),
    choice(
      "replication.reads", \.replication.reads,
      "where reads go. primary: to the primary; any: to any replica, which may be stale"),
    flag(
      "replication.nearby_reads", \.replication.nearbyReads,
      "with reads from any replica: prefer the replicas in the same location"),
    span(
      "replication.ship_delay", \.replication.shipDelay,
      "with asynchronous replication: delay before a log entry is sent to replicas", anySpan),
    span(
      "replication.semi_sync_timeout", \.replication.semiSyncTimeout,
      "semi-sync: how long a write waits for a replica; "
        + "after a timeout, replication is asynchronous until a replica catches up"
    ),
    flag(
      "replication.semi_sync_fallback", \.replication.semiSyncFallback,
      "semi-sync: if off, a write waits for a replica without a timeout, as in PostgreSQL"),
    flag(
      "replication.high_watermark", \.replication.highWatermark,
      "an asynchronous write can be read only once all in-sync replicas, and at least "
        + "min_in_sync, have it, as in Kafka"),
    choice(
      "replication.failover", \.replication.failover,
      "how a failed primary is replaced. manual: with the `promote` action; "
        + "hot: a standby takes over at once; cold: a standby must start up first"),
    span(
      "replication.start_up", \.replication.startUp, "how long a cold standby takes to start"),
    choice(
      "replication.decider", \.replication.decider,
      "who decides on a failover: the group's replicas, nobody, or a majority of separate voters "
        + "such as Redis Sentinels",
      live: false),
    voters(
      "replication.voters",
      "number of dedicated hosts that vote on failovers, in total or per location. If it is 0, "
        + "the database nodes vote"
    ),
    span(
      "replication.step_down", \.replication.stepDown,
      "with fencing: how long a primary keeps serving "
        + "after it loses contact with a majority of the failover voters"),
    flag(
      "replication.full_coverage", \.replication.fullCoverage,
      "if any shard has no primary, all shards stop serving requests, as in Redis Cluster"),
    integer(
      "replication.min_in_sync", \.replication.minInSync, 1...16,
      "with sync replication: min in-sync replicas needed to accept a write, "
        + "like Kafka's min.insync.replicas"),
    integer(
      "replication.max_in_sync", \.replication.maxInSync, 1...16,
      "with sync replication: max replicas that a write waits for, including the primary"),
    span(
      "replication.in_sync_timeout", \.replication.inSyncTimeout,
      "a replica that doesn't respond for this long is removed from the in-sync set"),
    integer(
      "replication.min_replicas", \.replication.minReplicas, 0...15,
      "replicas that a write needs besides the primary. semi-sync waits for that many; "
        + "async rejects writes while fewer have responded within in_sync_timeout"),
    bytes(
      "replication.max_lag", \.replication.maxLag, 0...(1 << 40),
      "a replica that lacks more of the log is not promoted, like Patroni's "
        + "maximum_lag_on_failover; 0: no limit"),
    span(
      "replication.replica_validity", \.replication.replicaValidity,
      "a replica that has been without its primary for longer is not promoted, as in Redis "
        + "Cluster; 0s: its default of 11 node timeouts plus 10s", .zero...(.seconds(86_400))),
    flag(
      "replication.trust_empty_primary", \.replication.trustsEmptyPrimary,
      "a primary that restarts without data before a failover stays the primary, and its replicas "
        + "copy it, as in Redis Cluster", live: false),
    flag(
      "replication.serve_stale", \.replication.servesStale,
      "a replica serves reads even while it has no link to its primary"),
    flag(
      "replication.reads_when_down", \.replication.readsWhenDown,
      "a node serves reads even while it considers the cluster down"),
    span(
      "replication.retry_after", \.replication.retryAfter,
      "how long Sentinels wait after a failover that found no replica",
      .zero...longSpan.upperBound),
    flag(
      "replication.unclean_election", \.replication.uncleanElection,
      "if no in-sync replica is left, promote an out-of-sync one, which can lose writes"),
    flag(
      "replication.fencing", \.replication.fencing,
      "prevent split brain: a promotion needs a majority, "
        + "and a primary that can't reach a majority stops serving when its lease expires"),
    span(
      "replication.lease", \.replication.lease,
      "how long a primary can go without reaching a majority before it may be replaced"),
    flag(
      "replication.fail_back", \.replication.failBack,
      "after a failover, the original primary takes over again once it has caught up"),
    span(
      "replication.heartbeat", \.replication.heartbeat, "time between a primary's heartbeats"),
    span(
      "replication.election_timeout", \.replication.electionTimeout,
      "how long a failover waits for replicas to report their log positions; doubles while they are late"
    ),
    span(
      "replication.redirect", \.replication.redirect,
      "how long a node takes to route requests to a new primary after learning of it",
      anySpan),
    integer(
      "replication.log_limit", \.replication.logLimit, 10...1_000_000,
      "number of log entries kept for lagging replicas; "
        + "a replica that falls further behind needs a full snapshot"),
    flag(
      "replication.rewind", \.replication.rewind,
      "a replica whose log has diverged or fallen behind gets only the keys that differ, "
        + "as in Kafka and MongoDB"),
    flag(
      "replication.rejoin_diverged", \.replication.rejoinsDiverged,
      "a server drops the writes that the new primary lacks, and follows it; if off, it stays behind "
        + "until it is wiped, as in Patroni without use_pg_rewind"),
    span(
      "replication.fetch_timeout", \.replication.fetchTimeout,
      "with failover voters: how long a replica waits for a silent primary before it follows "
        + "the new one, as in MongoDB",
      .zero...timer.upperBound),
    span(
      "replication.report_timeout", \.replication.reportTimeout,
      "with replication.fetch_timeout: until this long after a primary fell silent, a replica "
        + "acknowledges its successor's writes only every 2s, as in MongoDB",
      .zero...timer.upperBound),
    span(
      "replication.connection_timeout", \.replication.connectionTimeout,
      "how long a replica keeps a silent connection to its primary, and so waits for TCP's "
        + "backoff after a partition; with 0s, it reconnects at once",
      .zero...timer.upperBound),
    flag(
      "replication.replay_on_workers", \.replication.replayOnWorkers,
      "a replica uses one of its workers to apply each replicated write, and receives the log "
        + "ahead of queued requests. `add shard` turns this setting on, and so does `add replica` "
        + "if replicas serve reads"
    ),
  ]
}

// The settings for replica groups and the shards that they hold.
extension SettingCatalog {
  static let shards: [SettingDefinition] = [
    integer(
      "storage.shards", \.storage.shards, 1...Settings.Storage.maxShards,
      "number of shards, each stored by a replica group", live: false),
    choice(
      "storage.sharding", \.storage.sharding,
      "how keys are sharded: by hash, by key range, or by function "
        + "(users, orders and products in separate replica groups)",
      live: false),
    integer(
      "storage.shard_copy_rate", \.storage.shardCopyRate, 1...1_000_000,
      "keys copied per second while a shard moves"),
    span(
      "storage.shard_move_timeout", \.storage.shardMoveTimeout,
      "a shard move that stalls for this long is canceled, unless it is too late to roll it back"),
    integer(
      "storage.clone_rate", \.storage.cloneRate, 1...1_000_000,
      "keys copied per second when a replica or a shard is added or removed"),
  ]
}

extension Settings {
  /// An error message if there are too few keys or shards for each key family to have one, or nil
  /// if there are enough.
  var shardContradiction: String? {
    if workload.families, workload.keys < KeyFamily.allCases.count {
      return
        "workload.keys must be at least \(KeyFamily.allCases.count) when workload.families is on"
    }
    return storage.engine != .leaderless && storage.sharding == .function
      && storage.shards < KeyFamily.allCases.count
      ? "storage.shards must be at least \(KeyFamily.allCases.count) when storage.sharding "
        + "is 'function'"
      : nil
  }
}
