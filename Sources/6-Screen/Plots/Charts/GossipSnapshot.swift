import ClusterSim

/// Which nodes suspect a dead node, and which have declared it dead.
public struct GossipSnapshot {
  public enum Awareness { case unaware, justHeard, suspects, declaredDead }

  /// The smallest number of nodes for which the gossip panel draws a grid of squares instead of one
  /// box per location.
  public static let minNodes = 50

  /// `subject` is the dead node that the gossip is about, and `fault` is the fault that made it
  /// fail. Both are nil if no node is dead.
  public let fault: FaultTimeline?
  public let subject: HostView?
  /// The nodes, grouped by location. Each entry has the node's index and says whether the node has
  /// heard about the failure.
  public let nodes: [[(index: Int, heard: Awareness)]]

  /// - Parameter fault: The failure to follow. By default it is the latest one.
  public init(_ simulation: Simulation, _ nodes: [HostView], about fault: FaultTimeline? = nil) {
    let fault = fault ?? Self.fault(simulation)
    let subject = nodes.first { $0.name == fault?.action.host }
    (self.fault, self.subject) = (fault, subject)
    self.nodes = simulation.locationNames.indices.map { location in
      nodes.indices.filter { nodes[$0].location == location && nodes[$0].state != .left }.map {
        guard let subject else { return ($0, .unaware) }
        guard nodes[$0].state == .up,
          let belief = simulation.belief(of: nodes[$0].id, about: subject.id),
          belief.belief != .alive
        else { return ($0, .unaware) }
        guard belief.belief == .suspect else { return ($0, .declaredDead) }
        return ($0, belief.age < .milliseconds(500) ? .justHeard : .suspects)
      }
    }
  }

  /// Returns the most recent fault that killed a storage node that is still down.
  public static func fault(_ simulation: Simulation) -> FaultTimeline? {
    simulation.activeFaultTimelines.last { fault in
      guard let name = fault.action.host, let host = simulation.hostID(named: name) else {
        return false
      }
      return simulation.host(host).state == .killed && simulation.storageNodes.contains(host)
    }
  }

  /// The number of nodes in each location that suspect the subject or have declared it dead.
  public var counts: [Int] { nodes.map { $0.count { $0.heard != .unaware } } }
  /// The number of nodes in each location that have declared the subject dead.
  public var declaredCounts: [Int] { nodes.map { $0.count { $0.heard == .declaredDead } } }
}
