/// Decides which replicas a node takes over when it joins, and who takes over its replicas when it
/// leaves. It edits only the wanted layout, and moves no data.
struct LayoutPlanner {
  /// The hosts of each replica group.
  var layout: [[NodeID]]
  /// Each host's failure domain. Empty if replicas need not be spread.
  private let domains: [Int]
  /// Whether `storage.n` says how many replicas each location has.
  private let countsPerDomain: Bool
  private let running: NodeSet

  init(_ layout: [[NodeID]], _ world: World) {
    self.layout = layout
    countsPerDomain = !world.settings.storage.replicasPerLocation.isEmpty
    domains =
      switch countsPerDomain ? .location : world.settings.ring.spread {
      case .none: []
      case .zone, .rack: world.failureDomains.map(\.zoneKey)
      case .location: world.failureDomains.map { Int($0.location) }
      }
    running = NodeSet(world.storageNodes.filter { world.hosts[$0.index].isRunning })
  }

  /// Adds a new node to the groups that have fewer than `size` replicas. The node then takes over
  /// replicas from the most loaded nodes until it has the average number, rounded down. It takes
  /// none that would leave a group less well spread.
  ///
  /// - Parameter nodes: The nodes that stay, including the new one.
  mutating func join(_ newcomer: NodeID, among nodes: [NodeID], size: Int) {
    for group in layout.groupIDs where layout[group].count < size { layout[group].append(newcomer) }
    let share = nodes.reduce(0) { $0 + load($1) } / nodes.count
    while load(newcomer) < share {
      let offers = nodes.filter { load($0) > 1 }.compactMap { donor in
        layout.groupIDs.first { canReplace(donor, with: newcomer, in: $0) }
          .map { (donor: donor, group: $0) }
      }
      guard let offer = offers.min(by: { load($0.donor) > load($1.donor) }) else { return }
      layout[offer.group].removeAll { $0 == offer.donor }
      layout[offer.group].append(newcomer)
    }
  }

  /// Takes a node out of a group, and puts the best of `candidates` in its place. Returns false if
  /// all of them are in the group already. The best candidate keeps the group spread, is running,
  /// and has the fewest replicas, in that order.
  mutating func replace(_ leaver: NodeID, in group: GroupID, from candidates: [NodeID]) -> Bool {
    layout[group].removeAll { $0 == leaver }
    func rank(_ node: NodeID) -> (Int, Int, Int) {
      (neighbors(of: node, among: layout[group]), running.contains(node) ? 0 : 1, load(node))
    }
    let free = candidates.filter { $0 != leaver && !layout[group].contains($0) }
    guard let best = free.min(by: { rank($0) < rank($1) }) else { return false }
    layout[group].append(best)
    return true
  }

  func groups(of node: NodeID) -> [GroupID] { layout.groupIDs.filter { layout[$0].contains(node) } }

  private func load(_ node: NodeID) -> Int { layout.count { $0.contains(node) } }

  private func canReplace(_ donor: NodeID, with newcomer: NodeID, in group: GroupID) -> Bool {
    guard layout[group].contains(donor), !layout[group].contains(newcomer) else { return false }
    if countsPerDomain { return domains[donor.index] == domains[newcomer.index] }
    let rest = layout[group].filter { $0 != donor }
    return neighbors(of: newcomer, among: rest) <= neighbors(of: donor, among: rest)
  }

  /// How many of `hosts` are in the node's failure domain.
  private func neighbors(of node: NodeID, among hosts: [NodeID]) -> Int {
    domains.isEmpty ? 0 : hosts.count { domains[$0.index] == domains[node.index] }
  }
}
