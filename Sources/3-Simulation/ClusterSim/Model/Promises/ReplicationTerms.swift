/// The settings and the replica counts that decide what a cluster promises at one time.
struct ReplicationTerms: Equatable, Sendable {
  /// Where a key's replicas are, as far as a consistency level such as `local_quorum` cares.
  enum Locations: Equatable, Sendable {
    /// Every key has this many replicas in each of the locations that have any.
    case fixed([Int])
    /// The counts differ between keys, and stay the same only within one revision of the placement.
    case byRing(revision: Int)
  }

  /// A member of a replica group, with the properties that its storage engine obeys.
  struct Member: Equatable, Sendable {
    let host: NodeID
    let votes: Bool
    let acknowledges: Bool
    let isPromotable: Bool
    let lags: Bool

    init(_ host: NodeID, _ properties: MemberProperties, _ settings: Settings) {
      let own = settings.storage.engine == .primaryReplica ? properties : MemberProperties()
      self.host = host
      // With any other decider, a vote belongs to a process beside the database, such as a Sentinel.
      votes = own.votes || ![.replicas, .members].contains(settings.replication.decider)
      (acknowledges, isPromotable) = (own.acknowledges, own.isPromotable && votes)
      lags = own.lag > .zero
    }
  }

  let storage: Settings.Storage
  let replication: Settings.Replication
  let raftReads: Settings.RaftReads
  /// The actual number of replicas of a key.
  let n: Int
  let nodeCount: Int
  /// The nodes that run a failover voter, such as a Sentinel, if those have no hosts of their own.
  let votingNodeCount: Int
  /// The members of each replica group. It is empty on a ring.
  let groups: [[Member]]
  let locations: Locations
  /// Whether any key is on more than one node, if only while it moves.
  let isReplicated: Bool
  let hasCache: Bool
  let hasWriteBackCache: Bool
  let queuesWrites: Bool
  /// Whether clients retry a write that may have been applied.
  let retriesWrites: Bool
  let areReadsModeled: Bool

  /// - Parameters:
  ///   - nodes: The number of database nodes in each of `locationNames`.
  ///   - groups: The hosts of each replica group, whose properties `configuration` has.
  ///   - largestGroup: The most servers that any replica group has at the moment.
  ///   - movesKeys: Whether keys are on their way to other nodes of a ring.
  init(
    _ settings: Settings, nodes: [Int], locationNames: [String], groups: [[NodeID]],
    of configuration: ClusterConfiguration, placementRevision: Int = 0, largestGroup: Int = 0,
    movesKeys: Bool = false
  ) {
    let (storage, tiers) = (settings.storage, settings.tiers)
    (self.storage, replication, raftReads) = (storage, settings.replication, settings.raft.reads)
    nodeCount = nodes.reduce(0, +)
    let abstaining = configuration.nodes.indices.count { !configuration.votes(NodeID(UInt16($0))) }
    votingNodeCount = max(1, nodeCount - abstaining)
    n = min(storage.n, nodeCount)
    self.groups = (storage.engine == .leaderless ? [] : groups).byGroup.map { group, hosts in
      hosts.map { Member($0, configuration.properties(of: $0, inGroup: group), settings) }
    }
    isReplicated = max(n, largestGroup) > 1 || movesKeys
    let wanted = settings.replicaCounts(in: locationNames)
    if nodes.count(where: { $0 > 0 }) <= 1
      || !storage.readLevel.isLocationAware && !storage.writeLevel.isLocationAware
    {
      locations = .fixed([n])
    } else if !wanted.isEmpty, zip(wanted, nodes).allSatisfy({ $0 <= $1 }) {
      locations = .fixed(wanted.filter { $0 > 0 })
    } else {
      locations =
        storage.n >= nodeCount
        ? .fixed(nodes.filter { $0 > 0 }) : .byRing(revision: placementRevision)
    }
    hasCache = settings.cache.enabled || tiers.cdn.edges > 0 || tiers.proxy.cache > .zero
    hasWriteBackCache = settings.cache.enabled && settings.cache.mode == .writeBack
    queuesWrites = tiers.queue.writes
    retriesWrites = settings.client.retries > 0 && settings.client.idempotent
    areReadsModeled = settings.observe.areReadsModeled
  }

  init(_ configuration: ClusterConfiguration) {
    let names = configuration.locations.map(\.name)
    self.init(
      configuration.settings,
      nodes: names.map { name in configuration.nodes.count { $0.location == name } },
      locationNames: names, groups: configuration.initialLayout, of: configuration)
  }

  /// The rules of each replica group, or those of the ring.
  var rules: [QuorumRules] {
    guard storage.engine != .leaderless else { return [QuorumRules(ofRing: self)] }
    // The settings may name an engine that the cluster doesn't run.
    let ordinary = (0..<n).map { Member(NodeID(UInt16($0)), MemberProperties(), Settings()) }
    return (groups.isEmpty ? [ordinary] : groups).map { QuorumRules(of: $0, self) }
  }

  /// The fewest replies that a request waits for, and that number again if it is the same for every
  /// request. Nil if the engine has replica groups.
  func size(of kind: Coordination.Kind) -> (least: Int, exact: Int?)? {
    guard storage.engine == .leaderless else { return nil }
    if let size = storage.requiredResponses(kind) { return (size, size) }
    let level = storage.level(kind)
    guard level != .localOne else { return (1, 1) }
    guard case .fixed(let counts) = locations else {
      return (level == .eachQuorum ? n / 2 + 1 : 1, nil)
    }
    let majorities = counts.map { $0 / 2 + 1 }
    let least = level == .eachQuorum ? majorities.reduce(0, +) : majorities.min() ?? 1
    return (least, level == .eachQuorum || majorities.max() == least ? least : nil)
  }

  /// Whether each quorum of one kind under these terms has a replica in common with each quorum of
  /// another kind under `other`.
  func quorums(
    _ kind: Coordination.Kind, overlap otherKind: Coordination.Kind, of other: ReplicationTerms
  ) -> Bool {
    guard let own = size(of: kind), let others = other.size(of: otherKind) else { return false }
    if own.least + others.least > max(n, other.n) { return true }
    // A majority in every location meets the majority of any one location.
    let levels = [storage.level(kind), other.storage.level(otherKind)]
    return locations == other.locations && levels.contains(.eachQuorum)
      && levels.allSatisfy { $0 == .eachQuorum || $0 == .localQuorum }
  }

  /// Whether other nodes may stand in for replicas. Levels that count by location never let them.
  func isSloppy(_ kind: Coordination.Kind) -> Bool {
    storage.engine == .leaderless && storage.quorum == .sloppy
      && !storage.level(kind).isLocationAware
  }
}
