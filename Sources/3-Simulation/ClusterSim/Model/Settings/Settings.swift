/// All settings, with durations in virtual time. `SettingCatalog` defines each one's path, range,
/// unit and meaning.
public struct Settings: Equatable, Sendable {
  public var storage = Storage()
  public var raft = Raft()
  public var replication = Replication()
  public var cache = Cache()
  public var path = Path()
  var tiers = TierOptions()
  public var membership = Membership()
  public var ring = Ring()
  public var network = Network()
  public var host = Host()
  public var client = Client()
  public var workload = Workload()
  public var observe = Observe()

  public init() {}

  public struct Storage: Equatable, Sendable {
    public var engine = Engine.leaderless
    /// `shards` is the number of shards, and `sharding` is how keys are assigned to them. The
    /// `leaderless` engine ignores both settings.
    public var shards = 8
    public var sharding = Sharding.hash
    static let maxShards = 64
    /// How many keys per second are copied while a shard moves.
    public var shardCopyRate = 400
    /// How long a shard move may make no progress before it is canceled.
    public var shardMoveTimeout = SimDuration.seconds(5)
    /// How many keys per second are copied when a replica or a shard is added or removed.
    public var cloneRate = 2500
    /// The replication factor (N).
    public var n = 3
    /// How many of the N replicas each location holds. If this is empty, the hash ring places
    /// replicas without a fixed count per location.
    public var replicasPerLocation: [LocationValue<Int>] = []
    /// Whether the replicas that a higher replication factor adds receive the existing data.
    public var fillsNewReplicas = true
    public var r = 2
    public var w = 2
    public var quorum = Quorum.strict
    /// Selects the replicas that a request goes to: either all N, or a random subset that is just
    /// large enough for the quorum.
    public var readTargets = Targets.all
    public var writeTargets = Targets.all
    /// Whether a read writes the version that it found back to W replicas before it returns, as in
    /// the ABD algorithm (Attiya, Bar-Noy and Dolev).
    public var readWriteBack = false
    /// Whether a read first repairs as many replicas as it had to wait for, as in Cassandra.
    public var blockingReadRepair = false
    /// Whether R and W shrink to the number of replicas that are believed alive, as in CouchDB.
    var shrinksQuorums = false
    /// Whether one node can stand in for several replicas of a sloppy quorum, as in Riak.
    var sharesFallbacks = false
    /// Whether a request settles for fewer than R or W nodes, for either of those reasons.
    public var partialQuorum: Bool { shrinksQuorums || sharesFallbacks && quorum == .sloppy }
    /// Whether the sender of a write sets its timestamp, rather than its coordinator.
    public var clientTimestamps = false
    /// Whether a write crosses to another location once, where one replica passes it on to the others.
    public var relaysWrites = false
    public var versions = Versions.lastWriteWins
    public var merge = Merge.union
    /// The maximum size of a vector clock; beyond it, the least recently updated entry is dropped.
    public var vectorLimit = 10
    /// If true, a write is synced to disk before it is acknowledged. If false, disks sync
    /// periodically.
    public var fsync = true
    public var syncInterval = SimDuration.seconds(1)
    /// Whether unsynced writes are in the operating system's page cache, where they survive a crash
    /// of the process but not a power failure.
    public var pageCache = false
    public var readLevel = Level.count
    public var writeLevel = Level.count
    /// How long a coordinator waits for its replicas.
    public var timeout = SimDuration.milliseconds(400)
    public var readRepair = true
    public var hints = true
    public var hintWindow = SimDuration.seconds(10_800)
    public var hintWindowKeeps = HintWindowEnd.last
    public var hintLimit = 50_000
    /// How many hints a node replays per second.
    public var hintRate = 400
    /// Whether anti-entropy runs. It is off by default, because hinted handoff and read repair
    /// already handle the common faults. Turning it on shows what those two leave unrepaired.
    /// Cassandra also runs anti-entropy only on request.
    public var antiEntropy = false
    public var antiEntropyInterval = SimDuration.seconds(5)
    /// How many keys one anti-entropy exchange compares per second.
    public var antiEntropyRate = 400
    /// The number of levels below the root of a Merkle tree. The tree has 2^depth leaves.
    public var treeDepth = 8

    /// Whether a replica needs only the newest version of each key. It needs more if it keeps
    /// concurrent versions, or if a crash can lose unsynced writes and restore an older version.
    @inline(__always)
    var keepsOnlyLatest: Bool { fsync && versions == .lastWriteWins }
  }

  /// How keys are sharded: by hash, by ranges of names, or by function. Functional sharding gives
  /// each kind of key, such as users or orders, its own replica groups.
  public enum Sharding: String, CaseIterable, Sendable { case hash, range, function }
  public enum Quorum: String, CaseIterable, Sendable { case strict, sloppy }
  public enum Versions: String, CaseIterable, Sendable {
    case lastWriteWins = "last-write-wins"
    case vector
  }
  /// Determines when siblings (concurrent versions) are merged. With `client`, a client that reads
  /// siblings immediately writes back a merged value. With `union`, the siblings remain until a
  /// client has read them all and then writes the key.
  public enum Merge: String, CaseIterable, Sendable { case client, union }
  public enum Targets: String, CaseIterable, Sendable { case all, quorum }
  /// Which writes a replica gets as hints after an outage that outlasts the hint window.
  public enum HintWindowEnd: String, CaseIterable, Sendable { case first, last }

  /// Settings of the `raft` engine. Every duration is measured on a server's own clock.
  public struct Raft: Equatable, Sendable {
    /// Each election timeout is chosen at random between `electionMin` and `electionMax`.
    public var electionMin = SimDuration.milliseconds(150)
    public var electionMax = SimDuration.milliseconds(300)
    public var heartbeat = SimDuration.milliseconds(50)
    /// How long a leader goes on without hearing from a majority. Zero stands for `electionMax`.
    public var stepDown = SimDuration.zero
    public var preVote = false
    public var ticks = false
    public var startsWithLeader = false
    public var reads = RaftReads.index
    /// The Raft log is compacted into a snapshot once it holds this many applied entries.
    public var snapshotAfter = 1000
    /// Whether a client that can't reach the leader goes through a follower that can.
    public var forwards = false
    /// Whether a server sends nothing while it waits for its disk.
    public var syncBlocks = false
    /// A node exits once its clock is 80% of this away from most others. 0 means no limit.
    public var maxOffset = SimDuration.zero
    public var rejoinsAfterWipe = true
    /// Whether a group refuses a new member unless the connected ones are a majority with it.
    public var hasStrictReconfiguration = false
    /// Whether a leader transfers its leadership before it is removed.
    public var transfersBeforeRemoval = true
  }

  public enum RaftReads: String, CaseIterable, Sendable {
    case log, index, lease, local, any

    /// The values with which a deposed leader serves no reads.
    public static let linearizable: [Self] = [.log, .index, .lease]
  }

  /// Whether reads go to any member of a replica group, which answers from its own state.
  @inline(__always)
  public var readsAnyReplica: Bool {
    storage.engine == .raft
      ? raft.reads == .any : storage.engine == .primaryReplica && replication.reads == .any
  }

  public struct Cache: Equatable, Sendable {
    public var enabled = true
    public var policy = Policy.lru
    /// The maximum number of objects in a cache server of the smallest size. Larger servers hold
    /// proportionally more.
    public var capacity = 200
    public var ttl = SimDuration.seconds(3)
    /// Which caches a client invalidates after it writes a key.
    public var invalidate = Invalidate.all
    public var service = Distribution.constant(.microseconds(50))
    public var workers = 256
    public var mode = CacheMode.readThrough
    /// The number of cache servers per location. Each location's cache servers form a separate hash
    /// ring.
    public var servers = 1
    /// The maximum number of requests in flight per cache server, as a multiple of the average in
    /// its location. Further requests go to the next server on the hash ring. 0 means no limit.
    public var bound = 0.0
    /// Each object's TTL is shortened by a random amount, up to this share of the TTL.
    public var ttlJitter = 0.0
    /// Allows only one fetch per key at a time; other misses wait for its result.
    public var coalesce = false
    /// These two settings apply to write-back caching. `flushInterval` is the time between flushes,
    /// and `dirtyLimit` is the maximum number of dirty keys per cache server.
    public var flushInterval = SimDuration.milliseconds(1000)
    public var dirtyLimit = 1000
  }

  /// The caching strategy. It determines who reads the database on a miss (the client or the cache
  /// server), who writes to the database, and when that write happens.
  public enum CacheMode: String, CaseIterable, Sendable {
    case readThrough = "read-through"
    case cacheAside = "cache-aside"
    case writeThrough = "write-through"
    case writeBack = "write-back"
  }

  /// Which locations' caches a write invalidates: none, the writer's own, or all.
  public enum Invalidate: String, CaseIterable, Sendable { case none, own, all }

  public enum Policy: String, CaseIterable, Sendable {
    case lru, fifo, lfu, clock, sieve, s3fifo
    case s3fifoLib = "s3fifo-lib"
    case arc
  }

  public struct Membership: Equatable, Sendable {
    public var detector = Detector.heartbeat
    public var gossipInterval = SimDuration.milliseconds(250)
    public var fanout = 3
    public var suspectAfter = SimDuration.milliseconds(1500)
    public var confirmers = 2
    /// How long a suspected node has to send a new heartbeat before it is declared dead.
    public var deadAfter = SimDuration.milliseconds(1500)
    /// Whether nodes take a peer for dead as soon as its process closes their connections.
    public var watchesConnections = false
    /// The maximum number of table entries in one gossip message.
    public var packet = 1024

    /// The length of SWIM's protocol period. All SWIM defaults match the LAN configuration of
    /// HashiCorp's memberlist.
    public var swimPeriod = SimDuration.milliseconds(1000)
    public var pingTimeout = SimDuration.milliseconds(500)
    /// How many other nodes are asked to ping an unresponsive one (k).
    public var indirect = 3
    public var swimOrder = ProbeOrder.roundRobin
    /// SWIM sends each membership update (rumor) `rumorMult * ceil(log10(n + 1))` times in a
    /// cluster of n members.
    public var rumorMult = 4
    /// A SWIM suspicion lasts `suspicionMult * max(1, log10 n)` protocol periods in a cluster of n
    /// members.
    public var suspicionMult = 4
    /// The longest suspicion timeout under SWIM's Lifeguard extension, as a multiple of the
    /// shortest timeout.
    public var suspicionMaxMult = 6
    /// The maximum number of rumors in one message.
    public var piggyback = 12
    public var lifeguard = false

    public var phiModel = PhiModel.exponential
    public var phiSuspect = 5.0
    public var phiThreshold = 8.0
    /// How many of a peer's heartbeat intervals the phi accrual detector's statistics are based on.
    /// See `ArrivalColumns`.
    public var phiWindow = 1000
    /// The heartbeat interval that the phi accrual failure detector assumes until it has heard from
    /// a peer. The detector's statistics ignore any interval longer than this.
    public var phiFirst = SimDuration.seconds(2)
    /// The minimum standard deviation of heartbeat intervals in the phi accrual detector's `normal`
    /// model.
    public var phiMinDeviation = SimDuration.milliseconds(100)
    /// The grace period that the phi accrual detector adds to the expected interval between
    /// heartbeats. Only the `normal` model uses it.
    public var phiPause = SimDuration.seconds(3)
    /// If a node itself is paused for longer than this, its heartbeat timings are unreliable. Its
    /// phi detector then stops declaring failures for the same length of time.
    public var phiLocalPause = SimDuration.seconds(5)
  }

  public enum Detector: String, CaseIterable, Sendable { case heartbeat, swim, phi }
  public enum ProbeOrder: String, CaseIterable, Sendable {
    case roundRobin = "round-robin"
    case random
  }
  public enum PhiModel: String, CaseIterable, Sendable { case exponential, normal }

  public struct Ring: Equatable, Sendable {
    public var vnodes = 64
    /// The number of positions on the ring, or 0 for the whole range of 64-bit tokens.
    public var size = 0
    public var hash = RingScale.Hash.sha1
    /// The rate at which keys are transferred while a node joins or leaves, in keys per second.
    /// Each replica of a key counts separately.
    public var moveRate = 400
    /// Whether a node copies its keys before it joins the ring.
    public var bootstraps = true
    public var scheme = PlacementScheme.ring
    public var spread = Spread.none
    /// How the `range` placement scheme initially divides the keys into ranges.
    public var ranges = Ranges.even
    /// A range with more keys than this may be split.
    public var rangeLimit = 100
  }

  /// The initial ranges: the keys are either divided evenly among the nodes, or all placed in one
  /// range on the first node.
  public enum Ranges: String, CaseIterable, Sendable { case even, one }

  public struct Network: Equatable, Sendable {
    /// One-way base latency inside a location.
    public var local = SimDuration.microseconds(300)
    /// One-way base latency inside a zone.
    public var zone = SimDuration.microseconds(300)
    /// One-way base latency between locations.
    public var between = SimDuration.milliseconds(8)
    /// Latencies for specific pairs of locations, such as `east/west`. They override `between`.
    public var pairs: [LocationValue<SimDuration>] = []
    /// The random delay that is added to each message's base latency. `localJitter` applies within
    /// a location, and `betweenJitter` applies between locations.
    public var localJitter = Distribution.exponential(.microseconds(150))
    public var betweenJitter = Distribution.exponential(.milliseconds(1))
    /// Share of all messages lost, 0 to 1.
    public var loss = 0.0
    /// The transport for requests and replication; gossip and pings are always datagrams.
    public var transport = Transport.tcp
    /// Selects a published latency distribution for messages between coordinators and replicas. If
    /// one is selected, it replaces the simulated link latency, and messages may arrive out of
    /// order.
    public var replicaDelays = ReplicaDelays.links
    /// The delay before a lost message is first retransmitted. The delay doubles with each
    /// retransmission.
    public var retransmit = SimDuration.milliseconds(200)
    /// A connection breaks if a message cannot be delivered within this time.
    public var streamTimeout = SimDuration.seconds(10)
  }

  public enum Transport: String, CaseIterable, Sendable { case tcp, udp }

  public struct Host: Equatable, Sendable {
    /// The number of workers that a node uses to serve reads and writes as a replica.
    public var workers = 8
    /// The maximum number of requests that a node coordinates at once.
    public var coordinators = 128
    /// The maximum number of requests that may wait for a worker. Further requests are rejected
    /// because the node is overloaded.
    public var queue = 512
    public var readService = Distribution.exponential(.microseconds(400))
    public var writeService = Distribution.exponential(.microseconds(500))
    /// The extra service time of a write when `storage.fsync` is on.
    public var syncService = Distribution.constant(.zero)
  }

  public struct Client: Equatable, Sendable {
    public var routing = ClientRouting.roundRobin
    public var discovery = Discovery.reconnect
    /// Whether each request has a connection to itself, so that a lost packet delays no other.
    public var hasPool = false
    /// Whether clients turn to another location's nodes when all of their own are down.
    public var remoteFailover = true
    /// Whether a write may be retried although it may already have been applied.
    public var idempotent = true
    /// The interval at which a location's clients ping their cache server and every node.
    public var pingInterval = SimDuration.milliseconds(500)
    /// Clients stop using a server that has not responded for this long, until it responds again.
    public var downAfter = SimDuration.milliseconds(1200)
    /// `downAfter`, or nil at its upper limit, which stands for never.
    var patience: SimDuration? { downAfter < Self.never ? downAfter : nil }
    private static let never = SettingCatalog.timer.upperBound
    /// Like `downAfter`, for a server whose host doesn't even acknowledge packets. Zero turns it off.
    public var ackTimeout = SimDuration.zero
    /// Clients also stop using a server once this many requests in a row have timed out there.
    public var maxUnanswered = 0
    /// How long a client waits for a response before it abandons the operation.
    public var timeout = SimDuration.milliseconds(1000)
    /// The maximum number of retries of a failed operation. No retry starts after `timeout` has
    /// passed.
    public var retries = 0
    /// How long a client waits for a response to one attempt before it retries. The last attempt is
    /// limited only by `timeout`.
    public var attemptTimeout = SimDuration.milliseconds(400)
    /// The backoff before the first retry; it doubles with each retry.
    public var retryBackoff = SimDuration.milliseconds(50)
    /// The backoff doubles only up to this. Zero means no limit.
    public var maxBackoff = SimDuration.zero
    /// Each backoff before a retry is shortened by a random amount, up to this share of its length.
    public var retryJitter = 0.5
    /// The retry credit that each new request earns; a retry costs 1. The clients in a location
    /// share one budget of credit. If this value is 10, or at least `retries`, the budget never runs out.
    public var retryBudget = 10.0
    /// The maximum number of unused retries that a location's retry budget can hold.
    public var retryBurst = 50
  }

  public struct Workload: Equatable, Sendable {
    /// Operations started per second, across all clients.
    public var rate = 600.0
    /// The extra operations per second that misbehaving ("greedy") clients send on top of `rate`.
    /// Each location has one such client.
    public var greedyRate = 0.0
    /// Whether clients send anything but the requests made by hand.
    public var hasTraffic: Bool { rate > 0 || greedyRate > 0 }
    /// The share of `rate` that comes from remote locations. A scenario marks a location as remote
    /// by giving it a weight of 0.
    public var remoteShare = 0.0
    /// The share of a key's requests that come from its home location. Zero if keys have no home.
    public var homeShare = 0.0
    public var readShare = 0.9
    public var readModifyWrite = false
    public var keys = 1000
    public var distribution = KeyChoice.zipf
    public var zipfTheta = 0.99
    /// Share of operations that go to the hot key if the distribution is `hot`.
    public var hotShare = 0.5
    public var valueSize = 1024
    /// Whether the keys are divided into three families, with the prefixes `users:`, `orders:` and
    /// `products:`. Keys are assigned to the families round-robin. `usersShare` and `ordersShare`
    /// are the shares of requests for the first two families, and products get the rest.
    public var families = false
    public var usersShare = 0.3
    public var ordersShare = 0.3
    /// The share of requests that are multi-key queries.
    public var queryShare = 0.0
    /// The number of keys that each multi-key query reads.
    public var fanOut = 10
    /// Whether a query reads one key from every group, instead of a fixed number of keys.
    public var queryAllGroups = false
    /// Whether a query reads keys that are adjacent in sorted order, instead of unrelated ones.
    public var queryRange = false
  }

  /// Settings for what is recorded about operations. They don't affect the cluster's behavior.
  public struct Observe: Equatable, Sendable {
    /// Whether to check the history's consistency during the run.
    public var verdict = true
    /// False if the real product's reads are weaker than the simulated ones, so that a verdict on
    /// them would mislead.
    public var areReadsModeled = true
    /// The number of most recent operations whose traces are kept.
    public var traces = 4096
    /// The maximum number of extra traces kept for failed, slow or stale operations. These are kept
    /// even after they fall outside the `traces` most recent operations.
    public var notable = 512
    /// A request that takes longer than this counts as slow.
    public var slow = SimDuration.milliseconds(100)
  }
}

extension Settings {
  /// The consistency level: which replies a request waits for. The names are Cassandra's.
  public enum Level: String, CaseIterable, Sendable {
    /// Waits for any R replicas on a read, or any W replicas on a write.
    case count
    case one, two, three, quorum, all
    /// Waits for one replica in the coordinator's location.
    case localOne = "local_one"
    /// A majority of the replicas in the coordinator's location.
    case localQuorum = "local_quorum"
    /// A majority of the replicas in every location that has any.
    case eachQuorum = "each_quorum"

    public var isLocationAware: Bool { requiredReplies(n: 1, count: 1) == nil }

    /// Returns how many of `n` replicas must reply, or nil if that depends on their locations.
    /// `count` is the configured R or W, which only the `.count` level uses.
    public func requiredReplies(n: Int, count: Int) -> Int? {
      switch self {
      case .count: count
      case .one: 1
      case .two: 2
      case .three: 3
      case .quorum: n / 2 + 1
      case .all: n
      case .localOne, .localQuorum, .eachQuorum: nil
      }
    }

    /// Whether this consistency level counts only the responses of replicas in the coordinator's
    /// location.
    public var isLocal: Bool { self == .localOne || self == .localQuorum }
  }
}

extension Settings {
  /// Settings of the `primary-replica` engine. Every duration is measured on a server's own clock.
  public struct Replication: Equatable, Sendable {
    public var mode = ReplicationMode.async
    public var reads = ReplicationReads.primary
    /// With asynchronous replication, the delay between writing a log entry and sending it to the
    /// replicas.
    public var shipDelay = SimDuration.milliseconds(20)
    /// How long a semi-sync write waits for a replica. The value is MySQL's default.
    public var semiSyncTimeout = SimDuration.milliseconds(10_000)
    public var semiSyncFallback = true
    public var highWatermark = false
    public var failover = FailoverMode.hot
    /// How long a cold standby takes to start before it serves.
    public var startUp = SimDuration.milliseconds(5000)
    public var decider = FailoverDecider.replicas
    /// The number of dedicated hosts that vote on failovers. They are assigned to the cluster's
    /// locations round-robin, unless `votersPerLocation` places them.
    public var voterCount = 0
    public var votersPerLocation: [LocationValue<Int>] = []
    /// With `fencing` on, how long a primary keeps serving after it loses contact with a majority
    /// of the hosts that vote on failovers.
    public var stepDown = SimDuration.milliseconds(900)
    /// Whether all groups stop serving while any group has no primary, as in Redis Cluster.
    public var fullCoverage = false
    /// With synchronous replication, writes are rejected while fewer replicas than this are in
    /// sync, counting the primary.
    public var minInSync = 1
    /// With synchronous replication, the maximum number of replicas that a write waits for,
    /// counting the primary.
    public var maxInSync = 16
    /// How long a replica may be silent before it leaves the in-sync set.
    public var inSyncTimeout = SimDuration.seconds(30)
    public var uncleanElection = false
    /// With the decider `masters`, whether a primary that returns without data keeps its role.
    public var trustsEmptyPrimary = false
    /// Whether a replica that has lost its link to the primary serves reads.
    public var servesStale = true
    /// With the decider `masters`, whether a node that considers the cluster down serves reads.
    public var readsWhenDown = false
    /// With Sentinels, the time from a failover that found no replica until the next attempt.
    public var retryAfter = SimDuration.seconds(360)
    /// How many replicas a write needs besides the primary. A semi-synchronous write waits for that
    /// many, and for at least one. An asynchronous write is rejected while fewer are responding.
    public var minReplicas = 0
    /// A replica that lacks more bytes of the log than this is not promoted. 0 means no limit.
    public var maxLag = 1 << 20
    /// A replica that has been without its primary for longer is not promoted. 0 stands for
    /// Redis Cluster's default, which follows from `lease`.
    public var replicaValidity = SimDuration.zero
    public var fencing = true
    public var lease = SimDuration.milliseconds(1000)
    public var failBack = false
    public var heartbeat = SimDuration.milliseconds(100)
    /// How long a failover waits for the group's members to report their last log index before it
    /// promotes one of them.
    public var electionTimeout = SimDuration.milliseconds(200)
    /// The delay between a node learning of a new primary and starting to use it.
    public var redirect = SimDuration.milliseconds(500)
    /// Log entries kept for lagging replicas. A replica that needs older ones gets a full snapshot.
    public var logLimit = 1000
    /// Whether a replica that has data gets only the keys that differ, instead of a full snapshot.
    public var rewind = false
    /// With a lease store, whether a server gives up the log entries that the primary lacks, so that
    /// it can follow that primary.
    public var rejoinsDiverged = true
    /// With failover voters, how long a replica waits for a silent primary before it fetches the log
    /// from that primary's successor. A crash closes the connection, and so ends the wait.
    public var fetchTimeout = SimDuration.zero
    /// How long after that primary fell silent the replica's report to it times out. Until then, the
    /// successor learns of the replica's progress only from heartbeats.
    public var reportTimeout = SimDuration.zero
    /// How long a replica keeps a silent connection to its primary, which meanwhile backs off as TCP
    /// does. With zero, it reconnects as soon as a partition heals.
    public var connectionTimeout = SimDuration.zero
    /// Whether replaying a write on a replica occupies one of the host's workers.
    public var replayOnWorkers = false
    /// Whether a read that may go to any replica prefers those in the same location.
    public var nearbyReads = true

    /// Whether only in-sync replicas can be promoted. If so, the hosts that vote on failovers keep
    /// track of which replicas are in sync.
    public var tracksInSyncSet: Bool {
      decider == .controllers || decider.hasVoters && mode == .sync
    }

    /// Whether a primary recognizes a write that it is sent again, as MongoDB and Kafka do by default.
    var deduplicates: Bool { decider == .members || decider == .controllers }

    /// Whether a replica can take over without an operator.
    public var failsOverByItself: Bool { failover != .manual && decider != .nobody }

    /// Whether a primary stops serving before a failover replaces it.
    var fencesInTime: Bool {
      fencing && (!decider.hasVoters || !failsOverByItself || stepDown <= lease + electionTimeout)
    }

    /// Whether a write is acknowledged at once, but can be read only when the in-sync replicas have
    /// it, as with Kafka's `acks=1`.
    public var hidesUnreplicatedWrites: Bool { highWatermark && mode == .async && tracksInSyncSet }
  }

  /// Who decides that a primary has failed and promotes a replica.
  public enum FailoverDecider: String, CaseIterable, Sendable {
    /// The group's own replicas start a failover when their failure detector reports the primary
    /// dead.
    case replicas
    /// Nobody promotes a replica automatically, as in plain MySQL and PostgreSQL.
    case nobody
    /// Failovers are decided by a lease store such as etcd, as in Patroni. The primary must keep
    /// renewing its lease there.
    case leaseStore = "lease-store"
    case sentinels
    /// The primaries of all replica groups vote on each failover, as in Redis Cluster.
    case masters
    /// The group's replicas decide on failovers together with arbiters (MongoDB).
    case members
    /// Dedicated controllers decide on failovers (Kafka).
    case controllers

    public var hasVoters: Bool { self != .replicas && self != .nobody }
  }

  public enum ClientRouting: String, CaseIterable, Sendable {
    case roundRobin = "round-robin"
    case direct
  }

  /// How a directly routed client's driver finds the node for a request.
  public enum Discovery: String, CaseIterable, Sendable {
    /// Stays with its first address, whatever happens.
    case fixed
    /// After a failure, tries the members in their order until one is the leader.
    case reconnect
    /// After a failure, asks nodes or Sentinels until one names a leader, and believes it.
    case ask
    /// Follows every node by heartbeats. Requests wait while no node says that it leads. On a ring,
    /// they go to a replica of their key.
    case monitor
    /// Uses all nodes in turn, wherever they are, and skips those that refuse or stay silent.
    case any
  }

  public enum ReplicationMode: String, CaseIterable, Sendable {
    case async
    case semiSync = "semi-sync"
    case sync, majority
  }
  public enum ReplicationReads: String, CaseIterable, Sendable { case primary, any }
  public enum FailoverMode: String, CaseIterable, Sendable { case manual, hot, cold }
}
