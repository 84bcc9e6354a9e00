import ClusterSim
import Products

/// How the cluster finds out that a node has failed. Panel 3 shows this mechanism under its name.
enum FailureDetection {
  case gossip
  /// Raft's leaders or the failover voters wait for heartbeats.
  case heartbeats(_ name: String, watchers: String)
  /// Only an operator notices, as with plain MySQL or PostgreSQL.
  case none

  init(_ settings: Settings) {
    self =
      switch settings.replication.decider {
      case _ where settings.actsOnGossip: .gossip
      case _ where settings.storage.engine == .raft:
        .heartbeats("Raft heartbeats", watchers: "from each leader")
      case .leaseStore: .heartbeats("Leases", watchers: "renewed in the lease store")
      case .sentinels: .heartbeats("Sentinel pings", watchers: "a majority decides")
      case .masters: .heartbeats("Cluster bus", watchers: "pings seen by the masters")
      case .members: .heartbeats("Heartbeats", watchers: "between the members")
      case .controllers: .heartbeats("Broker sessions", watchers: "heartbeats to the controllers")
      case .replicas, .nobody: .none
      }
  }

  var exists: Bool { if case .none = self { false } else { true } }

  var title: String {
    switch self {
    case .gossip: "Gossip"
    case .heartbeats(let name, _): name
    case .none: "Nodes"
    }
  }

  /// Alternative notes for the panel's title row, from longest to shortest. Gossip has none here,
  /// because its note names the observer.
  func notes(_ settings: Settings) -> [Phrase] {
    switch self {
    case .gossip: return []
    case .heartbeats(_, let watchers):
      // For Raft, the legend has the range from which each node draws its timeout.
      guard let timer = ClusterTimer(settings), settings.storage.engine != .raft else {
        return [.soft(watchers)]
      }
      let own = "\(timer.name) \(timer.value)"
      return ["\(watchers), \(own)", own, watchers].map(Phrase.soft)
    case .none:
      return [.soft("no failure detector: failover is manual"), .soft("no failure detector")]
    }
  }
}

extension Scene {
  /// The node that the observer pings in this SWIM period, as an index into `nodes`.
  var probed: Int? {
    guard settings.actsOnGossip, let observer else { return nil }
    return simulation.probeTarget(of: nodes[observer].id).flatMap(index)
  }

  /// Whether no node at all reaches a majority of the failover voters. A running node's silence then
  /// says nothing about that node.
  var votersLackMajority: Bool {
    guard case .heartbeats = detection, settings.storage.engine == .primaryReplica else {
      return false
    }
    return contacts.allSatisfy { $0?.isSilent != false }
  }
}
