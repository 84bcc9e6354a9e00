/// The acknowledged writes of a replica group that are not yet lost, and that no node on the majority's
/// side of a partition has. It is a count, not a forecast: a heal before the failover saves them all.
public struct WritesAtRisk: Equatable, Sendable {
  public let count: Int
  /// When the latest was acknowledged.
  public let latest: Instant
  /// The node that took them, if it is still in the group.
  public let holder: NodeID?
  /// Whether a replica on its side has some of them too.
  public let isShared: Bool
}

extension [WritesAtRisk] {
  public var total: Int { reduce(0) { $0 + $1.count } }
}

extension Simulation {
  /// One entry for each group that has writes at risk. Without automatic failover, none has.
  public var writesAtRisk: [WritesAtRisk] { state.writesAtRisk }

  /// One of the writes at risk that were sent in the last two seconds, to this key if there is one.
  public func writeAtRisk(preferring key: String) -> OperationTrace? {
    let values = valuesAtRisk
    var found: [OperationTrace] = []
    traces.visit(since: (now - .seconds(2)).nanoseconds) {
      if !$0.isRead, $0.outcome == .ok, values.contains($0.value) { found.append($0) }
    }
    // The oldest has had the most time to be replicated.
    return found.last { keyName($0.key) == key } ?? found.last
  }

  /// Nil if the partition is not among the latest.
  public func writes(sentDuring partition: FaultTimeline) -> WriteTotals? {
    let (lost, atRisk) = (lostWrites, valuesAtRisk)
    return metrics.partitionWrites.totals(
      of: partition.number, lost: lost.count, atRisk: atRisk.count
    ) {
      atRisk.contains($0) || lost.isStranded($0) || lost.isPermanent($0)
    }
  }

  private var valuesAtRisk: Set<UInt64> {
    Set(groups.servers.groups.groupIDs.flatMap(state.writesAtRisk(inGroup:)).map(\.value))
  }

  /// Whether a deposed primary that still serves has acknowledged writes since another took over.
  public var hasSplitBrain: Bool {
    let deposed = lostWrites.stranded.last { $0.cause == .splitBrain }
    return deposed?.group.map { replicaGroups[$0].count { $0.isServing } > 1 } ?? false
  }
}

extension Simulation.State {
  var writesAtRisk: [WritesAtRisk] {
    guard let engine = groups.primaryReplica else { return [] }
    return groups.servers.groups.groupIDs.compactMap { group in
      let writes = writesAtRisk(inGroup: group)
      guard let oldest = writes.first, let newest = writes.last else { return nil }
      let majority = serversWithMajority(inGroup: group)
      let apart = groups.servers.present(group).filter { !majority.contains($0) }
      let holders = apart.filter { server in
        [oldest, newest].contains { world.ledger.has($0, engine.nodes[server].disk.log) }
      }
      let holder = holders.first { engine.nodes[$0].disk.wasPrimary } ?? holders.first
      return WritesAtRisk(
        count: writes.count, latest: Instant(nanoseconds: newest.at),
        holder: holder.map { groups.servers[$0].host }, isShared: holders.count > 1)
    }
  }

  func writesAtRisk(inGroup group: GroupID) -> [LoggedWrite] {
    guard let engine = groups.primaryReplica, world.settings.replication.failsOverByItself,
      !world.network.rules.isEmpty
    else { return [] }
    let majority = serversWithMajority(inGroup: group)
    guard !majority.isEmpty, !groups.servers.present(group).allSatisfy(majority.contains) else {
      return []
    }
    return world.ledger.writes(beyond: majority.map { engine.nodes[$0].disk.log }, inGroup: group)
  }

  /// The servers that are the running primary of their group, on the majority's side.
  var primariesWithMajority: [Int] {
    guard let engine = groups.primaryReplica else { return [] }
    return groups.servers.groups.groupIDs.flatMap(serversWithMajority).filter {
      engine.nodes[$0].role == .primary && world.hosts[groups.servers[$0].host.index].isRunning
    }
  }

  /// A group's servers whose links reach a majority of those who choose its primary, dead or alive.
  func serversWithMajority(inGroup group: GroupID) -> [Int] {
    guard let engine = groups.primaryReplica else { return [] }
    let deciders = engine.deciders(of: group, groups.servers, world)
    return groups.servers.present(group).filter { server in
      2 * deciders.count { world.reachable($0, groups.servers[server].host) } > deciders.count
    }
  }
}
