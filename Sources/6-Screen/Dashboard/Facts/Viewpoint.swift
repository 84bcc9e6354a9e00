import ClusterSim

/// The nodes as the failure detector sees them: with gossip, as one observer does. A node is an index into the
/// scene's `nodes`.
struct Viewpoint {
  let scene: Scene
  /// Nil if no node is running. The nodes then have their true states.
  let observer: Int?

  var observerID: NodeID? { observer.map { scene.nodes[$0].id } }

  /// Nil if the detector has no information about the node.
  func belief(_ index: Int) -> Belief? { scene.belief(about: scene.nodes[index], of: observerID) }

  func status(_ index: Int) -> NodeFacts.Status {
    scene.facts(of: scene.nodes[index]).status(seenBy: observerID)
  }

  func silence(_ index: Int) -> Silence? {
    scene.silences(seenBy: observerID)[scene.nodes[index].id.index]
  }
}

extension Scene {
  /// That of a picture of the whole cluster.
  var viewpoint: Viewpoint { Viewpoint(scene: self, observer: observer) }

  /// That of a data center's frame.
  func viewpoint(in location: Int) -> Viewpoint {
    let own = nodes.indices.filter { nodes[$0].location == location }
    return Viewpoint(scene: self, observer: settings.actsOnGossip ? observer(among: own) : nil)
  }

  /// The running node that the user chose last, or else the first of the largest connected group. One that has
  /// just restarted comes last, because it has missed heartbeats.
  func observer(among indices: [Int]) -> Int? {
    var rest = indices.filter { nodes[$0].state == .up }
    let chosen = state.observers.compactMap { id in rest.first { nodes[$0].id == id } }
    guard chosen.isEmpty else { return chosen.last }
    let isPartitioned = simulation.activeFaultTimelines.contains(where: \.action.isPartition)
    var largest: [Int] = []
    while rest.count > largest.count {
      let first = nodes[rest[0]].id
      func isConnected(_ index: Int) -> Bool {
        nodes[index].id == first || simulation.reachable(first, nodes[index].id)
      }
      let group = isPartitioned ? rest.filter(isConnected) : rest
      if group.count > largest.count { largest = group }
      rest = group.count == rest.count ? [] : rest.filter { !isConnected($0) }
    }
    let restarted = simulation.faults.compactMap { fault -> String? in
      if case .fault = fault.action { return nil }
      return fault.endedAt.map { now - $0 < .seconds(16) } == true ? fault.action.host : nil
    }
    return largest.first { !restarted.contains(nodes[$0].name) } ?? largest.first
  }
}
