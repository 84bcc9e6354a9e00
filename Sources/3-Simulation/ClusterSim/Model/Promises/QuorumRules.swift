/// Who elects a key's leader, whom its writes wait for, and how many failures that tolerates.
public struct QuorumRules: Equatable, Sendable {
  /// Whom a write waits for before it is acknowledged.
  public enum WriteWait: Equatable, Sendable {
    /// The server that accepts the write acknowledges it by itself.
    case nobody
    /// W replicas of a ring. The number is nil if it differs between keys or data centers.
    case quorum(Int?)
    /// This many of the voting members, including the leader.
    case majority(Int)
    /// This many replicas besides the primary. If it `fallsBack`, the primary stops waiting for them
    /// after a timeout.
    case replicas(Int, fallsBack: Bool)
    /// Every member that acknowledges, even one that is down.
    case allReplicas
    /// The in-sync replicas. Writes are rejected while they are fewer than this, with the primary.
    case inSyncSet(atLeast: Int)
  }

  /// The number of nodes that hold the key.
  public let replicas: Int
  /// The number of hosts that elect a leader, including those without data, such as arbiters. It is
  /// 0 if nobody does.
  public private(set) var voters = 0
  /// The members of a replica group that vote. The list is empty on a ring.
  public private(set) var votingMembers: [NodeID] = []
  public private(set) var write = WriteWait.nobody
  /// How many replicas, whichever they are, may stay dead while reads or writes succeed again
  /// without an operator. Nil if no number can be promised, as with R above N.
  public private(set) var readTolerance: Int?
  public private(set) var writeTolerance: Int?

  public var votesNeeded: Int { voters == 0 ? 0 : voters / 2 + 1 }
  /// How many replicas may stay dead while both reads and writes succeed.
  public var tolerance: Int? {
    readTolerance.flatMap { reads in writeTolerance.map { min(reads, $0) } }
  }

  private mutating func tolerate(reads: Int?, writes: Int?) {
    readTolerance = reads.flatMap { $0 < 0 ? nil : $0 }
    writeTolerance = writes.flatMap { $0 < 0 ? nil : $0 }
  }
}

extension QuorumRules {
  init(ofRing terms: ReplicationTerms) {
    replicas = terms.n
    write = .quorum(terms.size(of: .write)?.exact)
    let (reads, writes) = (terms.spareReplicas(for: .read), terms.spareReplicas(for: .write))
    // A read that writes its result back needs a write quorum too.
    let writeBack = terms.storage.writeBackQuorum.map { terms.n - $0 } ?? .max
    tolerate(reads: reads.map { min($0, writeBack) }, writes: writes)
  }

  init(of members: [ReplicationTerms.Member], _ terms: ReplicationTerms) {
    replicas = members.count
    switch terms.storage.engine {
    case .primaryReplica: setPrimaryRules(members, terms)
    case .raft:
      votingMembers = members.map(\.host)
      (voters, write) = (replicas, .majority(replicas / 2 + 1))
      let readers = terms.raftReads == .any ? 1 : votesNeeded
      tolerate(reads: replicas - readers, writes: replicas - votesNeeded)
    default: tolerate(reads: replicas - 1, writes: replicas - 1)
    }
  }

  private mutating func setPrimaryRules(
    _ members: [ReplicationTerms.Member], _ terms: ReplicationTerms
  ) {
    let (settings, options) = (terms.replication, terms.replication.options)
    let electors = members.contains(where: \.votes) ? members.filter(\.votes) : members
    switch settings.decider {
    case .nobody: break
    case .replicas, .members:
      (votingMembers, voters) = (electors.map(\.host), electors.count + options.arbiters)
    case .masters: voters = terms.groups.count
    case .leaseStore, .sentinels, .controllers:
      voters = settings.voterCount > 0 ? settings.voterCount : terms.votingNodeCount
    }
    let failover = failuresBeforeFailoverEnds(members, terms)
    let prompt = members.filter { $0.acknowledges && !$0.lags }
    // At worst, the primary is one of the members that could otherwise acknowledge for it.
    let helpers = prompt.count - (prompt.contains(where: \.isPromotable) ? 1 : 0)
    let minInSync =
      settings.decider == .controllers ? min(options.minInSync, terms.storage.n) : options.minInSync
    var spare = replicas
    switch settings.mode {
    case .async: if settings.minReplicas > 0 { spare = helpers - settings.minReplicas }
    case .semiSync:
      write = .replicas(max(1, settings.minReplicas), fallsBack: settings.semiSyncFallback)
      if !settings.semiSyncFallback { spare = helpers - max(1, settings.minReplicas) }
    case .majority:
      let size = min(electors.count, (electors.count + options.arbiters) / 2 + 1)
      write = .majority(size)
      spare = electors.count { $0.acknowledges && !$0.lags } - size
    case .sync:
      write = settings.tracksInSyncSet ? .inSyncSet(atLeast: minInSync) : .allReplicas
      spare = settings.tracksInSyncSet ? helpers + 1 - minInSync : 0
      if members.contains(where: { $0.acknowledges && $0.lags }) || minInSync > settings.maxInSync {
        spare = -1
      }
    }
    // A new semi-synchronous primary serves no read until replicas have acknowledged its promotion.
    var reads = settings.mode == .semiSync ? min(failover, max(0, spare)) : failover
    if settings.reads == .any, settings.failover != .cold { reads = replicas - 1 }
    tolerate(reads: reads, writes: min(failover, spare))
  }

  /// How many members, with the primary among them, may fail while another still takes over.
  private func failuresBeforeFailoverEnds(
    _ members: [ReplicationTerms.Member], _ terms: ReplicationTerms
  ) -> Int {
    let settings = terms.replication
    guard settings.failsOverByItself else { return 0 }
    var successors = members.count { $0.isPromotable && !$0.lags }
    if settings.tracksInSyncSet, !settings.uncleanElection {
      let awaited = members.filter(\.acknowledges)
      let barred = awaited.count { !$0.isPromotable || $0.lags }
      successors = min(awaited.count, settings.maxInSync) - barred
    }
    var spare = successors - 1
    switch settings.decider {
    case .replicas, .nobody: if settings.fencing { spare = min(spare, voters - votesNeeded) }
    case .members: spare = min(spare, voters - votesNeeded)
    case .masters:
      // A node that is the primary of several shards takes all their votes with it.
      let hosts = terms.groups.joined().map(\.host)
      if voters < 3 || Set(hosts).count < hosts.count { spare = 0 }
      // The voters poll, so the promotion can come up to two polls after it is due.
      let promotion = settings.lease + settings.electionTimeout + .seconds(1)
      if settings.replicaValidity > .zero, settings.replicaValidity < promotion { spare = 0 }
    case .leaseStore, .sentinels, .controllers:
      if settings.voterCount == 0 { spare = min(spare, voters - votesNeeded) }
    }
    if settings.mode == .majority, settings.fencing {
      // The failover must see one of the logs that have each acknowledged write.
      spare = min(spare, max(1, members.count(where: \.votes)) / 2)
    }
    return max(0, spare)
  }
}

extension ReplicationTerms {
  /// How many of a key's replicas on a ring a request can do without, or nil if that depends on the
  /// key. It is negative if they are too few.
  fileprivate func spareReplicas(for kind: Coordination.Kind) -> Int? {
    if let needed = storage.requiredResponses(kind) {
      if storage.partialQuorum { return n - 1 }
      return isSloppy(kind) && needed <= n ? min(n, nodeCount - needed) : n - needed
    }
    guard case .fixed(let counts) = locations else { return nil }
    return counts.map { storage.level(kind) == .localOne ? $0 - 1 : ($0 - 1) / 2 }.min()
  }
}
