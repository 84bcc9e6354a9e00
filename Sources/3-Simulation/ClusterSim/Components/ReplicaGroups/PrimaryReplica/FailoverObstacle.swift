/// Why a replica group can't replace its primary.
public enum FailoverObstacle: Sendable {
  /// No other server that has data is running.
  case noReplica
  /// No replica can reach a majority of the hosts that vote.
  case noMajority
  /// Only an in-sync replica may be promoted, and none of those can reach the voters.
  case noneInSync
  /// The replicas that are left are too far behind, or must not be promoted.
  case noneEligible
  /// The Sentinels have found no replica, and wait before they look again.
  case awaitsRetry
}

extension FailoverObstacle {
  public var text: String {
    switch self {
    case .noReplica: "no replica is left to take over"
    case .noMajority: "no replica can get a majority of votes"
    case .noneInSync: "no in-sync replica is left to take over"
    case .noneEligible: "the remaining replicas are too far behind, or must not be promoted"
    case .awaitsRetry: "the Sentinels found no replica, and wait before they try again"
    }
  }

  /// What ends the outage other than a repair, or nil if nothing is known to.
  public var wayOut: String? {
    switch self {
    case .noneInSync: "`promote` or unclean election ends this, but loses writes"
    case .noneEligible: "`promote` ends this, but loses what the replica lacks"
    case .awaitsRetry: "`promote` ends this at once"
    case .noReplica, .noMajority: nil
    }
  }
}

extension PrimaryReplicaEngine {
  /// The hosts of which a majority decides who is the group's primary.
  func deciders(of group: GroupID, _ servers: GroupServers, _ world: World) -> [NodeID] {
    guard voterState == nil else { return voters(of: group, servers, world) }
    let abstaining = nodes[leading(group, servers)].exceptions.nonVoting
    return servers.present(group).map { servers[$0] }
      .filter { $0.counts && !abstaining.contains($0.slot) }.map(\.host)
  }

  /// - Parameter ifItDies: Whether to take the primary's host for dead, along with any vote that it has.
  func failoverObstacle(
    replacing primary: Int, ifItDies: Bool = false, _ servers: GroupServers, _ world: World
  ) -> FailoverObstacle? {
    let (group, settings) = (servers[primary].group, world.settings.replication)
    func isUp(_ host: NodeID) -> Bool {
      world.hosts[host.index].state == .up && !(ifItDies && host == servers[primary].host)
    }
    let members = servers.present(group).filter { servers[$0].counts }
    let replicas = members.filter {
      $0 != primary && isUp(servers[$0].host) && !nodes[$0].disk.isBlank
    }
    guard !replicas.isEmpty else { return .noReplica }
    let electors = members.filter {
      !nodes[primary].exceptions.nonVoting.contains(servers[$0].slot)
    }
    let voters = deciders(of: group, servers, world)
    var electable = replicas.filter { replica in
      voterState == nil && !settings.fencing
        || 2 * voters.count { isUp($0) && world.reachable($0, servers[replica].host) }
          > voters.count
    }
    guard !electable.isEmpty else { return .noMajority }
    if let inSync = voterState?.inSync[group], settings.tracksInSyncSet, !settings.uncleanElection {
      electable.removeAll { !inSync.contains(servers[$0].slot) }
      guard !electable.isEmpty else { return .noneInSync }
    }
    let isGone = !isUp(servers[primary].host) || nodes[primary].role != .primary
    func lacksWrites(_ server: Int) -> Bool {
      let node = nodes[server]
      return isGone
        && replicas.contains {
          electors.contains($0)
            && node.wouldDiscardWrites(promoting: node.logStatus, over: nodes[$0].logStatus)
        }
    }
    guard electable.contains(where: { isEligible($0, servers, world) && !lacksWrites($0) }) else {
      return .noneEligible
    }
    return voterState?.retryAt[group] == nil ? nil : .awaitsRetry
  }
}
