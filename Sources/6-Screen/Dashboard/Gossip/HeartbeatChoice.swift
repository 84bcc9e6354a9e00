import ClusterSim
import Lessons

/// The heartbeat whose spread the gossip zoom draws: the selected node's, or the last one of a node
/// that has just stopped. Two choices differ if their heartbeats would spread in another cluster.
public struct HeartbeatChoice: Equatable {
  public let origin: NodeID
  /// When the origin stopped, if it has.
  public let stoppedAt: Instant?
  private let faults: [Int]
  private let membership: Settings.Membership

  /// A tree has a row for each node, and a larger cluster's wouldn't fit beside its table.
  private static let maxNodes = 31
  /// How long a node that has stopped takes the place of the selected one.
  private static let lingerTime = SimDuration.seconds(10)

  /// Returns nil if no zoom draws one.
  public init?(_ state: AppState, _ simulation: Simulation, lesson: LessonRunner?) {
    let nodes = simulation.storageNodes
    membership = simulation.settings.membership
    // The tree would show a learner which node is at fault.
    guard state.isInSpotlight(.nodes, lesson), lesson?.isUnguided != true,
      !FailoverZoom.isShown(simulation), membership.detector != .swim,
      (2...Self.maxNodes).contains(nodes.count)
    else { return nil }
    faults = simulation.activeFaultTimelines.map(\.number)
    let stops = simulation.faultsAndRestarts.compactMap { fault -> (node: NodeID, at: Instant)? in
      guard fault.action.stopsHost, let node = fault.action.host.flatMap(simulation.hostID),
        nodes.contains(node), [.killed, .frozen].contains(simulation.host(node).state)
      else { return nil }
      return (node, fault.at)
    }.sorted { $0.at < $1.at }
    let selected = state.target(in: simulation)?.id
    if let stop = stops.last(where: { $0.node == selected })
      ?? stops.last(where: { simulation.now - $0.at < Self.lingerTime })
    {
      (origin, stoppedAt) = stop
      return
    }
    let running = nodes.filter { simulation.host($0).state == .up }
    guard let node = running.first(where: { $0 == selected }) ?? running.first else { return nil }
    (origin, stoppedAt) = (node, nil)
  }
}
