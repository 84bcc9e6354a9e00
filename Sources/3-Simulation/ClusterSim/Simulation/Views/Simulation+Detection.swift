extension Settings {
  /// Whether the database acts on what gossip says about a node. Raft goes by its own heartbeats,
  /// and so do failover voters.
  public var actsOnGossip: Bool {
    storage.engine != .raft
      && (storage.engine != .primaryReplica || replication.decider == .replicas)
  }
}

// Tells when the part of the system that acts on a failure noticed it.
extension Simulation {
  /// Returns how long the cluster took to detect a fault, or nil if it hasn't yet.
  ///
  /// A fault on a storage node is detected once all nodes agree on it by gossip, once the failover
  /// voters declare the node failed, or once a Raft follower starts an election. A fault on a server
  /// of another tier is detected once traffic to that server stops.
  public func detectionTime(of fault: FaultTimeline) -> SimDuration? {
    let detected: Instant? =
      switch fault.action.host.flatMap(hostID).map({ world.hosts[$0.index].kind }) {
      case .storage, nil: world.settings.actsOnGossip ? fault.agreement : fault.declaredFailed
      case .voter: nil
      default: fault.trafficMoved
      }
    return detected.map { $0 - fault.at }
  }

  /// Whether anything is meant to detect this fault, if it began now. Nothing watches a failover
  /// voter, Raft watches only its leaders, and a failure of all nodes leaves nobody to watch.
  public func watches(_ action: Action) -> Bool {
    guard [.nodes, .network].contains(action.record.group) else { return false }
    let watchers = (storageNodes.filter(world.isMember) + world.voterHosts).map {
      world.hosts[$0.index]
    }
    if case .outage(let name) = action, let location = locationNames.firstIndex(of: name) {
      return watchers.contains { Int($0.location) != location }
    }
    guard let host = action.host.flatMap(hostID) else { return true }
    return switch world.hosts[host.index].kind {
    case .voter: false
    case .storage:
      watchers.count > 1 && (world.settings.storage.engine != .raft || leaders.contains(host))
    default: true
    }
  }
}
