import ClusterSim

/// Which nodes are leaders or primaries.
public struct Leaders {
  public struct Lead: Equatable {
    /// The number of replica groups that the node really leads. `claims` counts the groups in which
    /// the node wrongly believes that it is still the leader.
    public fileprivate(set) var groups = 0
    public fileprivate(set) var claims = 0
    /// The shards in `groups`.
    public fileprivate(set) var shards = 0

    mutating func addGroup(shards count: Int) {
      groups += 1
      shards += count
    }
  }

  /// For each node, how many replica groups it leads. Empty for the leaderless engine.
  public private(set) var leads: [NodeID: Lead] = [:]
  /// What the storage engine calls its leader: "leader", "primary" or "master".
  public let word: String
  public let shardWord: String
  public let groups: Int
  public private(set) var groupLeaders: [NodeID?] = []

  /// The groups that have keys. All shards of the others have moved away.
  public private(set) var groupsWithKeys: [GroupID] = []

  public init(_ simulation: Simulation) {
    shardWord = simulation.settings.shardWord
    guard simulation.settings.storage.engine.record != nil else {
      (word, groups) = ("", 0)
      return
    }
    let (raft, counts) = (simulation.raftGroups, simulation.shardCounts)
    let count = raft.isEmpty ? simulation.replicaGroups.count : raft.count
    groupsWithKeys = GroupID.all(count).filter { count == 1 || counts[$0] != nil }
    guard raft.isEmpty else {
      (word, groups) = ("leader", raft.count)
      groupLeaders = raft.map(\.leader)
      for group in raft.groupIDs {
        for server in raft[group].servers {
          if server.state == .leader {
            leads[server.host, default: Lead()].addGroup(shards: counts[group] ?? 0)
          }
          if server.state == .staleLeader { leads[server.host, default: Lead()].claims += 1 }
        }
      }
      return
    }
    let all = simulation.replicaGroups
    (word, groups) = (simulation.settings.leaderWord, all.count)
    let hasOnePrimary = simulation.settings.storage.engine == .primaryReplica
    let leaderships = simulation.leaderships
    for (group, servers) in all.byGroup {
      let serving = servers.filter { $0.role == .primary && $0.isServing }
      // Both sides of a partition can promote a replica, and give its timeline the same number.
      func rank(_ server: ReplicaServerView) -> (Int, Int) {
        let promotion = leaderships.lastIndex { $0.group == group && $0.host == server.host }
        return (server.timeline, promotion ?? -1)
      }
      // A promotion deposes the old primary, even before the new one is ready.
      let promoted = servers.filter { $0.role == .primary && $0.isRunning && !$0.isReady }
      let newest = hasOnePrimary ? (serving + promoted).max { rank($0) < rank($1) } : nil
      let latest = newest.flatMap { $0.isServing ? $0.host : nil }
      groupLeaders.append(latest)
      for server in serving {
        if hasOnePrimary, server.host != latest {
          leads[server.host, default: Lead()].claims += 1
        } else {
          leads[server.host, default: Lead()].addGroup(shards: counts[group] ?? 0)
        }
      }
    }
  }

  /// The leader of a key's group. Nil if the group has no leader or has several primaries.
  public func leader(ofKey key: String, _ simulation: Simulation) -> NodeID? {
    simulation.group(ofKey: key).flatMap {
      groupLeaders.groupIDs.contains($0) ? groupLeaders[$0] : nil
    }
  }

  /// Whether some node believes that it is the leader while a majority follows a different node.
  public var isSplit: Bool { leads.contains { $0.value.claims > 0 } }

  /// Returns the nodes that are real leaders. If `claims` is true, returns instead the nodes that
  /// wrongly believe they are still leaders.
  public func nodes(claims: Bool) -> [NodeID] {
    leads.filter { claims ? $0.value.claims > 0 : $0.value.groups > 0 }.keys.sorted()
  }
}
