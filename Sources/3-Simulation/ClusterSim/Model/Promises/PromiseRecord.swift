/// What `Promises` are derived from: the terms that a cluster runs under, and the incidents that no
/// protocol tolerates. Crashes, partitions, lost messages and changes of members are no incidents.
///
/// The record of a run has all its terms so far, and the incidents that happened. The record of what
/// is promised from now on has the present terms, and the incidents that they leave open.
struct PromiseRecord: Sendable {
  enum Incident: Sendable {
    /// A node's clock was off, or that of another host which sends requests.
    case nodeSkew, senderSkew
    case clockDrift
    /// A disk was lost. It is `covered` if the other replicas had everything that was on it.
    case coveredWipe, wipe
    case unsyncedCrash, powerFailure
    /// An operator promoted a replica, and the primary didn't hand over.
    case forcedPromotion
    /// An operator promoted a replica that had no data, or that had missed a failover.
    case outdatedPromotion
    /// A read by hand chose the replica of a primary that it asked.
    case replicaRead
    /// The replication factor changed or a node joined, and the new replicas were not given the existing data.
    case emptyReplicas
    case droppedHint, repeatedWrite, truncatedVector
  }

  /// The distinct terms so far. The last are the present ones.
  private var terms: [ReplicationTerms] = []
  var incidents: Set<Incident> = []

  init() {}

  /// - Parameter faults: The incidents that are still going on.
  init(fromNowOn terms: ReplicationTerms, faults: Set<Incident>) {
    (self.terms, incidents) = ([terms], faults)
    let storage = terms.storage
    if !storage.fsync { incidents.insert(storage.pageCache ? .powerFailure : .unsyncedCrash) }
    if terms.isSloppy(.write) { incidents.insert(.droppedHint) }
    if !terms.replication.failsOverByItself { incidents.insert(.forcedPromotion) }
    // Raft remembers which writes it has applied, and so do some primaries.
    let deduplicates = storage.engine == .primaryReplica && terms.replication.deduplicates
    if terms.retriesWrites, storage.engine != .raft, !deduplicates {
      incidents.insert(.repeatedWrite)
    }
  }

  mutating func note(_ present: ReplicationTerms) {
    guard terms.last != present else { return }
    terms.removeAll { $0 == present }
    terms.append(present)
  }

  var promises: Promises {
    let clients = Guarantees { promise($0, despite: Hazard.allCases) }
    let database = Guarantees {
      promise($0, despite: clients[$0].hazards.filter { !$0.isInFrontOfDatabase })
    }
    return Promises(present, database: database, clients: clients)
  }

  private func promise(_ guarantee: Guarantee, despite candidates: [Hazard]) -> Promise {
    let hazards = candidates.filter { voids($0, guarantee) }
    return Promise(hazards: hazards, unmodeled: unmodeledRule(guarantee, hazards))
  }

  /// The rule that the real product's answer depends on. A hazard settles the answer without it.
  private func unmodeledRule(_ guarantee: Guarantee, _ hazards: [Hazard]) -> UnmodeledRule? {
    let decider = engine == .primaryReplica ? present.replication.decider : .replicas
    let isAboutReads = guarantee != .durability
    if decider == .controllers, isAboutReads { return .consumerOffsets }
    guard hazards.isEmpty, isAboutReads else { return nil }
    if decider == .members { return .readConcerns }
    if !present.areReadsModeled { return .productReads }
    return guarantee == .linearizability && engine == .leaderless
      && present.storage.clientTimestamps ? .clientClocks : nil
  }

  // MARK: The rules

  private func voids(_ hazard: Hazard, _ guarantee: Guarantee) -> Bool {
    let isAboutReads = guarantee != .durability
    switch hazard {
    case .writeQueue: return ever(\.queuesWrites)
    case .writeBackCache: return ever(\.hasWriteBackCache)
    case .cache: return isAboutReads && ever(\.hasCache)
    case .disjointQuorums:
      return isAboutReads && ever(on: .leaderless) { !$0.quorums(.read, overlap: .write, of: $0) }
    case .partialQuorum: return isAboutReads && ever(on: .leaderless, \.storage.partialQuorum)
    case .sloppyQuorum: return isAboutReads && ever { $0.isSloppy(.read) || $0.isSloppy(.write) }
    case .conflicts: return !isAboutReads && usesTimestamps && !writesKnowEachOther
    case .multiPrimary: return isAboutReads && ever(on: .multiPrimary, \.isReplicated)
    case .replicaReads:
      // Even a lone member can answer for a shard that has moved to another group.
      let readsAnyMember = ever(on: .raft) {
        $0.raftReads == .any && ($0.isReplicated || $0.groups.count > 1)
      }
      return isAboutReads
        && (readsAnyMember
          || everWithReplicas { $0.reads == .any || incidents.contains(.replicaRead) })
    case .highWatermark: return isAboutReads && everWithReplicas(\.hidesUnreplicatedWrites)
    case .skewedClock:
      return usesTimestamps
        && ever {
          let isSender = engine == .leaderless && $0.storage.clientTimestamps
          return incidents.contains(isSender ? .senderSkew : .nodeSkew)
        }
    case .wipedDisk:
      // An empty replica answers reads, so a read must hear from another one too.
      return incidents.contains(.wipe)
        || isAboutReads && incidents.contains(.coveredWipe)
          && ever { $0.size(of: .read)?.least == 1 }
    case .failover:
      return everWithReplicas { $0.mode != .sync && ($0.mode != .majority || $0.tracksInSyncSet) }
    case .unacknowledgedVoter:
      // The majorities of two elections may have only that member in common.
      return everWithReplicas { $0.mode == .sync && !$0.tracksInSyncSet }
        && everHasMember { $0.votes && !$0.acknowledges }
    case .uncleanElection: return everWithReplicas { $0.tracksInSyncSet && $0.uncleanElection }
    case .splitBrain:
      // The voters keep the in-sync set, so a deposed primary can't shrink it to acknowledge writes.
      return everWithReplicas { !$0.fencing && (isAboutReads || !$0.tracksInSyncSet) }
    case .lateFencing:
      return everWithReplicas {
        $0.fencing && !$0.fencesInTime && (isAboutReads || !$0.tracksInSyncSet)
      }
    case .localReads:
      return isAboutReads && ever(on: .raft) { $0.raftReads == .local && $0.isReplicated }
    case .forcedPromotion:
      if incidents.contains(.outdatedPromotion) { return true }
      return incidents.contains(.forcedPromotion)
        && (everWithReplicas { $0.mode != .sync || $0.decider != .replicas }
          || everHasMember { !$0.acknowledges || !$0.votes })
    case .driftingClock:
      return isAboutReads && incidents.contains(.clockDrift)
        && (everWithReplicas(\.fencing) || ever(on: .raft) { $0.raftReads == .lease })
    case .crash: return incidents.contains(.unsyncedCrash)
    case .powerFailure: return incidents.contains(.powerFailure)
    case .droppedHints:
      return incidents.contains(.droppedHint)
        && ever(on: .leaderless) { $0.isSloppy(.write) || $0.storage.partialQuorum }
    case .retriedWrite: return incidents.contains(.repeatedWrite)
    case .truncatedVector: return incidents.contains(.truncatedVector)
    case .changedSetting:
      if incidents.contains(.emptyReplicas), isAboutReads { return true }
      if engine == .primaryReplica {
        return ever { $0.replication.mode != present.replication.mode }
      }
      return isAboutReads && engine == .leaderless && !alwaysOverlap(.read, .write)
        && terms.count > 1
    case .siblings: return guarantee == .linearizability && hasVersions && !usesTimestamps
    case .noWriteBack:
      // Cassandra's blocking read repair writes back to a read quorum. The order of the writes is
      // then up to the clients' clocks.
      let repairsQuorum =
        alwaysOverlap(.read, .read)
        && terms.allSatisfy { $0.storage.blockingReadRepair && $0.storage.clientTimestamps }
      let hasOneReplica = terms.allSatisfy { $0.storage.n == 1 && !$0.isReplicated }
      return guarantee == .linearizability && !repairsQuorum && !hasOneReplica
        && ever(on: .leaderless) { $0.storage.writeBackQuorum == nil }
    }
  }

  private var present: ReplicationTerms { terms[terms.count - 1] }
  private var engine: Settings.Engine { present.storage.engine }
  private var hasVersions: Bool { engine == .leaderless || engine == .multiPrimary }
  private var usesTimestamps: Bool { hasVersions && present.storage.versions == .lastWriteWins }

  /// Whether of any two acknowledged writes of a key, one waited for a replica that had the other.
  private var writesKnowEachOther: Bool {
    guard engine == .leaderless else { return !ever(\.isReplicated) }
    return alwaysOverlap(.write, .write) && !incidents.contains(.emptyReplicas)
      && !ever { $0.isSloppy(.write) || $0.storage.partialQuorum }
  }

  /// Whether these quorums overlap even if they were formed at different times.
  private func alwaysOverlap(_ kind: Coordination.Kind, _ otherKind: Coordination.Kind) -> Bool {
    terms.allSatisfy { one in
      terms.allSatisfy {
        one.storage.n == $0.storage.n && one.quorums(kind, overlap: otherKind, of: $0)
      }
    }
  }

  private func ever(on engine: Settings.Engine? = nil, _ applies: (ReplicationTerms) -> Bool)
    -> Bool
  {
    (engine == nil || engine == self.engine) && terms.contains(where: applies)
  }

  private func everHasMember(_ applies: (ReplicationTerms.Member) -> Bool) -> Bool {
    ever { $0.groups.contains { $0.count > 1 && $0.contains(where: applies) } }
  }

  /// Whether a primary ever ran under such settings, in a run in which it had replicas.
  private func everWithReplicas(_ applies: (Settings.Replication) -> Bool) -> Bool {
    ever(on: .primaryReplica, \.isReplicated) && ever { applies($0.replication) }
  }
}
