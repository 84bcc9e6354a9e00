import CellUI
import ClusterSim
import Formatting

extension PartitionShape {
  /// Names the two sides, such as `east ╱ west` or `n1…n3 ╱ n4 n5`.
  func label(_ simulation: Simulation) -> Phrase {
    let locations = simulation.locationNames
    let sides = sideNames(simulation).map { side in
      locations.firstIndex(of: side).map { .bold(simulation.shortLocationNames[$0], .location($0)) }
        ?? Phrase.strong(side)
    }
    let apart = sides[0] + .bold(" ╱ ", .failed) + sides[1]
    switch self {
    case .oneWay:
      return .strong("one way, blocking ") + sides[0] + .bold(" → ", .failed) + sides[1]
    case .bridge(let node):
      // The bridge can be down, and another partition can keep it from either side.
      let state = simulation.host(named: node)?.state
      guard state != .left else { return apart }
      let isBridge =
        state == .up
        && simulation.activeFaultTimelines.count(where: \.action.isPartition) <= 1
      return apart + .strong(isBridge ? ", \(node) reaches both" : ", except \(node)")
    case .majoritiesRing: return .strong("partial, overlapping majorities")
    default: return apart
    }
  }

  /// Whether the two sides are the cluster's two data centers.
  func separatesLocations(of simulation: Simulation) -> Bool {
    Set(sideNames(simulation)) == Set(simulation.locationNames)
  }

  /// Names the sides that all active partitions together leave, such as `n1 ╱ n2 n3 ╱ n4 n5`. Nil
  /// if some messages still pass between them, or if there are too many nodes to name.
  static func sides(of simulation: Simulation) -> Phrase? {
    let nodes = simulation.storageNodes.filter { simulation.host($0).state != .left }
    guard nodes.count <= 16 else { return nil }
    let sides = nodes.map { node in nodes.filter { $0 == node || simulation.reachable(node, $0) } }
      .uniqued
    guard sides.count > 1, sides.joined().count == nodes.count else { return nil }
    return sides.map { .strong(name(of: $0, simulation)) }.joined(.bold(" ╱ ", .failed))
  }

  private func sideNames(_ simulation: Simulation) -> [String] {
    let general = labels(simulation.storageNodes.count, simulation.locationNames).sides
    switch self {
    case .isolate, .peers, .dataCenter, .nodes, .majoritiesRing: return general
    case .halves, .majorityMinority, .bridge, .oneWay: break
    }
    // The sides are those of the nodes that there were at the time.
    let recorded = simulation.faults.filter { $0.action == .partition(self) }.map(\.sides).uniqued
    guard recorded.count <= 1, let sides = recorded.first ?? presentSides(simulation) else {
      return [.halves, .oneWay].contains(self) ? ["half", "half"] : general
    }
    let byLocation = sides.indices.allSatisfy { side in
      sides[side].allSatisfy { simulation.host($0).location == side }
    }
    if self == .halves, byLocation { return simulation.locationNames }
    return sides.map { Self.name(of: $0, simulation) }
  }

  private func presentSides(_ simulation: Simulation) -> [[NodeID]]? {
    guard let links = try? simulation.blockedLinks(of: self).first else { return nil }
    let nodes = simulation.storageNodes.filter { simulation.host($0).state != .left }
    return [links.from, links.to].map { nodes.filter($0.contains) }
  }

  private static func name(of side: [NodeID], _ simulation: Simulation) -> String {
    let names = { (nodes: [NodeID]) in nodes.map { simulation.host($0).name } }
    guard side.count > 2 else { return names(side).joined(separator: " ") }
    let isRange =
      simulation.storageNodes.count { (side[0]...side.last!).contains($0) } == side.count
    if isRange { return names([side[0], side.last!]).joined(separator: "…") }
    return side.count == 3 ? names(side).joined(separator: " ") : counted(side.count, "node")
  }
}
