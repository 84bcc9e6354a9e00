/// A node that takes a key's requests in a sloppy quorum, in place of one of the key's replicas.
public struct StandIn: Equatable, Sendable {
  public let node: NodeID
  public let replica: NodeID
}

extension Simulation {
  /// The stand-ins that a coordinator would choose now, from what it believes about the other nodes.
  public func standIns(ofKey key: String, chosenBy coordinator: NodeID) -> [StandIn] {
    guard !world.hasGroups, settings.storage.quorum == .sloppy,
      let number = world.keys.number(of: key), let table = world.members[coordinator.index]?.table
    else { return [] }
    let replicas = replicas(ofKey: key)
    let missing = replicas.filter { !table.isAlive($0) }
    var others: [NodeID] = []
    world.walk(key: number) { node in
      if !replicas.contains(node), table.isAlive(node) { others.append(node) }
      return others.count < missing.count
    }
    return zip(others, missing).map(StandIn.init)
  }
}
