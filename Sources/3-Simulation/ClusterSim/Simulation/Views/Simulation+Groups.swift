/// The actual state of one server of a Raft group, which may differ from what other servers
/// believe.
public struct RaftServerView: Sendable, Equatable {
  public enum State: String, Sendable {
    case leader
    /// The server believes that it is the leader, but another server leads a newer term.
    case staleLeader = "old-leader"
    case follower
    case candidate
    /// The server knows of no leader, so it can only reject requests.
    case leaderless = "no-leader"
    /// The server receives the log but has no vote.
    case learner
    /// The host is killed or frozen, so the other fields show what is on its disk.
    case stopped
  }
  public let host: NodeID
  public let state: State
  public let term: Int
  /// The server that this server voted for in its current term.
  public let vote: NodeID?
  /// The server that this server believes to be the leader.
  public let leader: NodeID?
  /// The last index in the server's log. `commit` is the last index that it knows to be committed.
  public let last: UInt64
  public let commit: UInt64
  /// How many of the leader's log entries this server lacks, or nil if there is no leader.
  public let lag: UInt64?
  /// The terms of the last entries, up to `last`.
  public let terms: [Int]
  static let maxTerms = 64
  /// The share of a snapshot that has arrived, or nil if the server isn't receiving one.
  public let snapshotProgress: Double?

  public var isRunning: Bool { state != .stopped }
}

public struct RaftGroupView: Sendable, Equatable {
  /// The group's number, counted from 1 as in all user-facing output.
  public let number: Int
  /// The running leader with the highest term, or nil if no leader is running.
  public let leader: NodeID?
  /// The leader's term. If no leader is running, this is the highest term of any server.
  public let term: Int
  /// The highest index that any server knows to be committed.
  public let commit: UInt64
  public let servers: [RaftServerView]
}

/// Raft metrics since the start of the run, summed over all groups.
public struct RaftMetrics: Sendable, Equatable {
  public let groups: Int
  /// The number of Raft groups that have a leader, meaning a running server that believes it leads.
  public let led: Int
  public let elections: Int
  public let forwarded: Int
  public let snapshotsSent: Int
  /// `transfers` counts the leadership transfers that were started. `memberChanges` counts the
  /// servers that were added to or removed from a group.
  public let transfers: Int
  public let memberChanges: Int
}

/// Primary-replica metrics since the start of the run, summed over all groups.
public struct ReplicationMetrics: Sendable, Equatable {
  public let groups: Int
  /// The number of groups with a primary that accepts requests.
  public let led: Int
  /// The number of groups in split brain, where several servers accept requests.
  public let split: Int
  public let promotions: Int
  /// The number of promotions that were aborted, either because a member was still in contact with
  /// the primary or because too few members responded.
  public let abortedPromotions: Int
  public let forwarded: Int
  public let snapshotsSent: Int
  public let entriesShipped: Int
  public let acknowledgements: Int
  /// The number of times that a semi-synchronous primary stopped waiting for its replicas and fell
  /// back to asynchronous replication.
  public let fallbacks: Int
  /// The number of semi-synchronous replica groups that have currently fallen back to asynchronous
  /// replication.
  public let fallenBack: Int
  /// Acknowledged writes that the current primaries lack, although another disk has them.
  public let unserved: Int
  /// The number of acknowledged writes that are no longer tracked because the tracking limit was
  /// reached. Their loss would go undetected.
  public let auditDropped: Int
  /// The number of log entries by which the slowest running replica is behind its primary.
  public let worstLagEntries: Int
  public let worstLag: SimDuration
}

/// Multi-primary metrics since the start of the run, summed over all groups.
public struct MultiPrimaryMetrics: Sendable, Equatable {
  public let groups: Int
  /// The number of primaries that are running and have data. `primaries` is the total number of
  /// primaries.
  public let serving: Int
  public let primaries: Int
  public let forwarded: Int
  public let entriesShipped: Int
  public let snapshotsSent: Int
  /// The number of writes discarded in favor of a concurrent write. A write is counted once the
  /// conflict's outcome is final. If the write was acknowledged, it also counts as a lost write.
  /// Nil with vector clocks, which keep both writes.
  public let conflicts: Int?
  /// The number of writes that could still be lost in a conflict. A write is counted as long as
  /// some primary stores it or some primary has yet to receive it.
  public let open: Int
  /// The number of writes that were dropped from the check for lost writes because the check had
  /// reached its size limit.
  public let untracked: Int
  /// Keys whose versions currently differ between the primaries.
  public let divergentKeys: Int
}

// Provides the state of the replica groups to the dashboard and to reports.
extension Simulation {
  // MARK: Raft

  /// The Raft groups, each with its servers in the order in which they joined. Empty unless the
  /// engine is `raft`.
  public var raftGroups: [RaftGroupView] {
    guard let raft = groups.raft else { return [] }
    return groups.servers.groups.groupIDs.map { raftGroup($0, raft.nodes) }
  }

  private func raftGroup(_ group: GroupID, _ nodes: ContiguousArray<RaftNode>) -> RaftGroupView {
    let present = groups.servers.present(group)
    let leader = present.filter { isRunning($0) && nodes[$0].role == .leader }
      .max { nodes[$0].term < nodes[$1].term }
    let views = present.map { server -> RaftServerView in
      let node = nodes[server]
      return RaftServerView(
        host: groups.servers[server].host,
        state: state(of: server, node, leader.map { nodes[$0].term }),
        term: Int(node.term), vote: node.disk.vote.map { groups.servers.host(at: $0, of: group) },
        leader: node.leader.map { groups.servers.host(at: $0, of: group) },
        last: node.disk.log.lastIndex,
        commit: node.commit,
        lag: leader.map {
          node.disk.log.missingEntries(of: nodes[$0].disk.log, commit: node.commit)
        },
        terms: node.disk.log.lastTerms(RaftServerView.maxTerms),
        snapshotProgress: groups.servers.snapshotProgress(group, to: groups.servers[server].host))
    }
    return RaftGroupView(
      number: group.number, leader: leader.map { groups.servers[$0].host },
      term: leader.map { Int(nodes[$0].term) } ?? views.map(\.term).max() ?? 0,
      commit: views.map(\.commit).max() ?? 0, servers: views)
  }

  /// Whether the host that runs this server is up.
  func isRunning(_ server: Int) -> Bool {
    world.hosts[groups.servers[server].host.index].state == .up
  }

  private func state(
    of server: Int, _ node: RaftNode, _ latestTerm: UInt32?
  ) -> RaftServerView.State {
    guard isRunning(server) else { return .stopped }
    switch node.role {
    case .leader: return node.term == latestTerm ? .leader : .staleLeader
    case .candidate, .preCandidate: return .candidate
    case .follower:
      if !node.isVoter { return .learner }
      return node.leader == nil ? .leaderless : .follower
    }
  }

  /// The Raft metrics, or nil unless the engine is `raft`.
  public var raftMetrics: RaftMetrics? {
    guard let raft = groups.raft else { return nil }
    return RaftMetrics(
      groups: raft.groups, led: raftGroups.count { $0.leader != nil },
      elections: raft.elections, forwarded: groups.servers.forwarded,
      snapshotsSent: raft.snapshotsSent,
      transfers: raft.transfers, memberChanges: groups.servers.memberChanges)
  }

  // MARK: Primary and replicas

  /// Each replica group's servers, in the order in which they joined. For Raft, use `raftGroups`
  /// instead.
  public var replicaGroups: [[ReplicaServerView]] {
    groups.servers.groups.groupIDs.map { groups.engine!.views(of: $0, groups.servers, world) }
  }

  /// The replication metrics, or nil unless the engine is `primary-replica`.
  public var replicationMetrics: ReplicationMetrics? {
    guard let replication = self.groups.primaryReplica else { return nil }
    let groups = replicaGroups
    let serving = groups.map { $0.count(where: \.isServing) }
    let running = groups.joined().filter { $0.isRunning && $0.role == .replica }
    return ReplicationMetrics(
      groups: groups.count, led: serving.count { $0 > 0 }, split: serving.count { $0 > 1 },
      promotions: replication.promotions, abortedPromotions: replication.canceledElections,
      forwarded: self.groups.servers.forwarded, snapshotsSent: replication.snapshotsSent,
      entriesShipped: replication.entriesShipped,
      acknowledgements: replication.acknowledgements, fallbacks: replication.fallbacks,
      fallenBack: replication.nodes.indices.count {
        replication.nodes[$0].role == .primary && !replication.nodes[$0].waitsForReplicas
          && isRunning($0) && !self.groups.servers[$0].isRetired
      },
      unserved: unservedWrites, auditDropped: world.ledger.unauditedWrites,
      worstLagEntries: running.map(\.lagEntries).max() ?? 0,
      worstLag: running.compactMap(\.lag).max() ?? .zero)
  }

  /// The longest time by which any running server lags in replication. Nil while a Raft follower is
  /// behind: Raft's log entries have no timestamps, so that lag can't be expressed as a time.
  var replicaLag: SimDuration? {
    if raftGroups.contains(where: { $0.servers.contains { $0.lag ?? 0 > 0 } }) { return nil }
    return replicaGroups.joined().filter(\.isRunning).compactMap(\.lag).max() ?? .zero
  }

  /// A counter that increases whenever a server starts or stops accepting requests as a primary.
  public var primaryChanges: Int { groups.primaryReplica?.primaryChanges ?? 0 }

  /// The last 64 failovers, oldest first.
  public var failovers: [Failover] { groups.primaryReplica?.failovers ?? [] }

  /// Acknowledged writes that the current primaries lack, although another disk has them.
  public var unservedWrites: Int { state.unservedWrites }
}

extension Simulation {
  /// The periods during which servers led their groups, oldest first. Once the list has 64 periods,
  /// each new period replaces the oldest one that has ended.
  public var leaderships: [Leadership] { groups.servers.leaderships }

  /// The leadership with the newest term in a group. It may have ended. A
  /// deposed leader that still believes that it leads is never the latest.
  public func latestLeadership(ofGroup group: GroupID) -> Leadership? {
    leaderships.filter { $0.group == group }.max { ($0.term, $0.from) < ($1.term, $1.from) }
  }

  /// Whether a node that joins would get no data, because the only group has all its replicas.
  public var joinsAsSpare: Bool {
    groups.servers.layout.count == 1 && groups.servers.layout[0].count >= settings.storage.n
  }

  /// Whether some primary acknowledges writes that nobody can read, because too few replicas are in
  /// sync to advance its high watermark.
  public var hidesNewWrites: Bool {
    guard let engine = groups.primaryReplica,
      settings.replication.hidesUnreplicatedWrites
    else { return false }
    return groups.servers.groups.groupIDs.contains {
      engine.lacksReplicas($0, groups.servers, world)
    }
  }

  /// What keeps a primary's group from replacing it, or nil if a failover is only a matter of time.
  public func failoverObstacle(of leadership: Leadership, ifItDies: Bool = false)
    -> FailoverObstacle?
  {
    guard let engine = groups.primaryReplica,
      groups.servers.groups.groupIDs.contains(leadership.group),
      let server = groups.servers.server(of: leadership.group, on: leadership.host)
    else { return nil }
    return engine.failoverObstacle(replacing: server, ifItDies: ifItDies, groups.servers, world)
  }
}

// Provides the multi-primary metrics to the dashboard and to reports.
extension Simulation {
  /// The multi-primary metrics, or nil unless the engine is `multi-primary`.
  public var multiPrimaryMetrics: MultiPrimaryMetrics? {
    guard let multiPrimary = groups.multiPrimary else { return nil }
    let present = groups.servers.groups.groupIDs.flatMap { groups.servers.present($0) }
    return MultiPrimaryMetrics(
      groups: groups.servers.groups.count,
      serving: present.count { isRunning($0) && !multiPrimary.nodes[$0].disk.isBlank },
      primaries: present.count, forwarded: groups.servers.forwarded,
      entriesShipped: multiPrimary.entriesShipped, snapshotsSent: multiPrimary.snapshotsSent,
      conflicts: multiPrimary.keepsSiblings(world)
        ? nil : world.ledger.conflictCounts.lost + writesLostToClocks,
      open: world.ledger.conflictCounts.open,
      untracked: world.ledger.untrackedWrites, divergentKeys: divergentKeys())
  }
}

extension Simulation {
  /// The nodes that currently consider themselves the leader of a replica group.
  public var leaders: [NodeID] { leaderships.filter { $0.until == nil }.map(\.host) }
}

extension Simulation.State {
  var unservedWrites: Int {
    groups.servers.groups.groupIDs.reduce(0) { $0 + unservedWrites(ofGroup: $1) }
  }

  func unservedWrites(ofGroup group: GroupID) -> Int {
    guard let engine = groups.primaryReplica else { return 0 }
    let server = engine.continuation(of: group, groups.servers, world).server
    return world.ledger.countMissing(from: engine.nodes[server].disk.log, inGroup: group)
  }
}
