import CellUI
import ClusterSim

/// How the cluster finds out that a node has failed. Panel 3 shows this mechanism under its name.
enum FailureDetection {
  case gossip
  /// Raft's leaders or the failover voters wait for heartbeats.
  case heartbeats(name: String, watchers: String, timeout: SimDuration)
  /// Only an operator notices, as with plain MySQL or PostgreSQL.
  case none

  init(_ settings: Settings) {
    let replication = settings.replication
    func voters(_ name: String, _ watchers: String) -> Self {
      .heartbeats(name: name, watchers: watchers, timeout: replication.lease)
    }
    if settings.actsOnGossip {
      self = .gossip
    } else if settings.storage.engine == .raft {
      self = .heartbeats(
        name: "Raft heartbeats", watchers: "from each leader", timeout: settings.raft.electionMax)
    } else {
      self =
        switch replication.decider {
        case .leaseStore: voters("Leases", "renewed in the lease store")
        case .sentinels: voters("Sentinel pings", "seen by a majority")
        case .masters: voters("Cluster bus", "pings seen by the masters")
        case .members: voters("Heartbeats", "between the members")
        case .controllers: voters("Broker sessions", "heartbeats to the controllers")
        case .replicas, .nobody: .none
        }
    }
  }

  var exists: Bool { if case .none = self { false } else { true } }

  var title: String {
    switch self {
    case .gossip: "Gossip"
    case .heartbeats(let name, _, _): name
    case .none: "Nodes"
    }
  }

  /// Alternative notes for the panel's title row, from longest to shortest. Gossip has none here,
  /// because its note names the observer.
  var notes: [Phrase] {
    switch self {
    case .gossip: []
    case .heartbeats(_, let watchers, let timeout):
      [.soft("\(watchers), timeout \(timeout)"), .soft("timeout \(timeout)")]
    case .none: [.soft("no failure detector: failover is manual"), .soft("no failure detector")]
    }
  }
}

extension Scene {
  /// Whether no node at all reaches a majority of the failover voters. A running node's silence then
  /// says nothing about that node.
  var votersLackMajority: Bool {
    guard case .heartbeats = detection, settings.storage.engine == .primaryReplica else {
      return false
    }
    return contacts.allSatisfy { $0?.isSilent != false }
  }
}
