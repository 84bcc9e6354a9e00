import ClusterSim

/// Turns a replication factor into a value of `storage.n`. Where replicas are counted for each data center, it
/// divides the total among those, in the proportions with which the scenario began.
public struct ReplicaCounts: Sendable {
  private let shares: [(location: String, weight: Int, nodes: Int)]

  public init(_ simulation: Simulation) {
    let present = simulation.settings.storage.replicasPerLocation
    let first = simulation.configuration.settings.storage.replicasPerLocation
    shares = (first.isEmpty || present.isEmpty ? present : first).map { entry in
      let nodes = simulation.storageViews.count {
        $0.ringRole != .left && simulation.locationNames[$0.location] == entry.location
      }
      return (entry.location, entry.value, nodes)
    }
  }

  /// The step between two totals. Data centers that have the same count keep it so.
  var step: Int { Set(shares.map(\.weight)).count == 1 ? shares.count : 1 }

  /// Such as `5`, or `{east: 3, west: 2}`. A data center without a free node leaves its turn to the others.
  public func value(for total: Int) -> String {
    guard !shares.isEmpty else { return "\(total)" }
    var counts = shares.map { _ in 0 }
    // The method of Sainte-Laguë, under which no count falls as the total rises.
    func claim(_ index: Int) -> (Int, Double) {
      let share = shares[index]
      return (
        counts[index] < share.nodes ? 1 : 0, Double(share.weight) / Double(2 * counts[index] + 1)
      )
    }
    for _ in 0..<total { counts[shares.indices.max { claim($0) < claim($1) }!] += 1 }
    let entries = zip(shares, counts).filter { $1 > 0 }.map { "\($0.location): \($1)" }
    return "{" + entries.joined(separator: ", ") + "}"
  }
}
