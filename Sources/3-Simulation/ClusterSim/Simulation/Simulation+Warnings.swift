// Warns of actions that the cluster carries out, although they keep it from serving.
extension Simulation.State {
  /// What keeps the cluster from serving with its present settings. Members that are joining or
  /// leaving count too, because a group that can't keep a leader can't finish the change.
  private var obstacles: [String] {
    let fewest =
      groups.servers.layout.map(\.count).min()
      ?? min(world.settings.storage.n, world.stayingNodes.count)
    let members = groups.servers.groups.groupIDs.map { group in
      Set(groups.servers.present(group).map { groups.servers[$0].host })
        .union(groups.servers.wantedHosts[group])
    }
    let most = (members.map(\.count) + groups.servers.layout.map(\.count)).reduce(fewest, max)
    let nodes = Set(world.stayingNodes + members.joined()).map {
      world.locationNames[Int(world.hosts[$0.index].location)]
    }
    func ofSettings(replicas: ClosedRange<Int>) -> [String] {
      world.settings.obstacles(replicas: replicas, nodes: nodes, dataCenters: world.locationNames)
        .map(\.text)
    }
    var found = ofSettings(replicas: fewest...most)
    // A group that is being removed may be smaller than the others, and must commit to hand over its shards.
    for (group, hosts) in members.byGroup.dropFirst(groups.servers.layout.count)
    where !hosts.isEmpty && hosts.count < fewest {
      let own = ofSettings(replicas: hosts.count...most).filter { !found.contains($0) }
      found += own.map { "in group \(group.number), which is being removed, \($0)" }
    }
    return found
  }

  /// Runs an action. Unless it has given its own warning, warns of each obstacle that it created.
  mutating func warningOfObstacles(
    _ action: (inout Self) throws(ActionError) -> Void
  ) throws(ActionError) {
    let (known, warnings) = (obstacles, injected.actionWarnings.count)
    try action(&self)
    guard injected.actionWarnings.count == warnings else { return }
    for obstacle in obstacles where !known.contains(obstacle) { warn(obstacle) }
  }

  mutating func warn(_ text: String) {
    world.note(.ring, "warning: \(text)")
    if injected.actionWarnings.count < RefusedAction.maxCount {
      injected.actionWarnings.append("at \(world.now): \(text)")
    }
  }
}
