import ClusterSim
import Plots

/// Tracks how many nodes have learned of a node failure as time passes. Future counts come from a
/// fork, which the session starts at the time of the failure and runs until every node has learned of it.
///
/// During a partition there is no prediction, because running ahead is too slow when thousands of
/// nodes suspect each other.
public struct GossipSpread {
  /// How many nodes of each location have heard of the failure, and how many of those have declared the
  /// node dead.
  public private(set) var counts: [(at: Instant, heard: [Int], declared: [Int])] = []
  /// The ID numbers of the tracked node failure and then of every active fault, as of the last
  /// `refresh`.
  private var faults: [Int] = []
  /// When to fork the simulation in order to predict how the gossip will spread. Nil if no fork is
  /// planned.
  private var due: Instant?
  /// The time of the fork's latest sample, or of its start. Nil while no fork runs.
  private var sampledAt: Instant?

  private static let step = SimDuration.milliseconds(250)
  private static let maxSamples = 160

  init() {}

  /// When another node is killed, starts a new count of the nodes that know of the failure. When
  /// the set of active faults changes, discards the predicted counts.
  private mutating func refresh(_ simulation: Simulation) {
    guard let death = GossipSnapshot.fault(simulation) else {
      if !faults.isEmpty { self = GossipSpread() }
      return
    }
    let active = simulation.activeFaultTimelines
    let faults = [death.number] + active.map(\.number)
    guard faults != self.faults else { return }
    let isNew = faults[0] != self.faults.first
    self.faults = faults
    sampledAt = nil
    due = active.contains(where: \.action.isPartition) ? nil : isNew ? death.at : simulation.now
    // Seconds can have passed since the change that made the prediction wrong.
    let changes = [active.last?.at, simulation.lastEndedFault?.endedAt].compactMap { $0 }
    let change = changes.max() ?? simulation.now
    counts.removeAll { isNew || $0.at > change }
  }

  /// Whether news of the failure has finished spreading. This is true once all live nodes have
  /// known of the failure for nine samples in a row.
  func isOver(_ nodes: [HostView]) -> Bool {
    let all = nodes.count { $0.state == .up }
    return counts.count > 8 && counts.suffix(9).allSatisfy { $0.heard.reduce(0, +) == all }
  }

  /// Records how many nodes currently know of the failure. Call this whenever the metrics are
  /// sampled.
  mutating func add(_ simulation: Simulation, _ nodes: [HostView]) {
    refresh(simulation)
    guard !faults.isEmpty, due == nil, sampledAt == nil, counts.count < Self.maxSamples,
      counts.last.map({ $0.at < simulation.now }) ?? true
    else { return }
    if !isOver(nodes) { append(GossipSnapshot(simulation, nodes), at: simulation.now) }
  }

  private mutating func append(_ snapshot: GossipSnapshot, at time: Instant) {
    counts.append((time, snapshot.counts, snapshot.declaredCounts))
  }

  /// When the fork is to be sampled next. Nil if it is no longer needed.
  ///
  /// - Parameter fork: Starts a new fork at or before a time, and returns its start, if it can.
  public mutating func nextSample(in simulation: Simulation, fork: (Instant) -> Instant?)
    -> Instant?
  {
    guard simulation.storageNodes.count >= GossipSnapshot.minNodes else { return nil }
    refresh(simulation)
    if let due = due.take() { sampledAt = fork(due) }
    return sampledAt.map { max(counts.last?.at ?? .zero, $0) + Self.step }
  }

  /// Records the fork, which has run until `nextSample`.
  public mutating func add(prediction then: Simulation) {
    sampledAt = then.now
    let nodes = then.storageViews
    // The scenario may kill another node in the fork, but the chart stays with this failure.
    if let death = then.activeFaultTimelines.first(where: { $0.number == faults[0] }) {
      append(GossipSnapshot(then, nodes, about: death), at: then.now)
    }
    if isOver(nodes) || counts.count >= Self.maxSamples { sampledAt = nil }
  }

  /// Returns the time at which `share` (0 to 1) of the nodes had heard about the failure. `all` is
  /// the total number of nodes. Returns nil if this happened before the first sample or has not
  /// happened yet.
  func time(of share: Double, of all: Int) -> Instant? {
    func isReached(_ heard: [Int]) -> Bool { Double(heard.reduce(0, +)) >= share * Double(all) }
    guard let first = counts.first, !isReached(first.heard) else { return nil }
    return counts.first { isReached($0.heard) }?.at
  }

  /// Returns how many nodes in each location had declared the node dead at `instant`, and how many
  /// others suspected it. Nil if `instant` is after the last sample.
  func beliefs(at instant: Instant) -> (declared: [Double], suspecting: Double)? {
    guard let after = counts.firstIndex(where: { $0.at >= instant }) else { return nil }
    let (next, last) = (counts[after], counts[max(0, after - 1)])
    let gap = Double((next.at - last.at).nanoseconds)
    let part = gap > 0 ? Double((instant - last.at).nanoseconds) / gap : 1
    func between(_ from: Int, _ to: Int) -> Double {
      Double(from) + Double(to - from) * max(0, part)
    }
    let declared = zip(last.declared, next.declared).map(between)
    let heard = between(last.heard.reduce(0, +), next.heard.reduce(0, +))
    return (declared, heard - declared.reduce(0, +))
  }
}
