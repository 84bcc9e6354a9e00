// Measures how much an outage on a leaderless ring depends on which nodes fail.
extension Simulation {
  /// The least and the greatest share of requests that have no quorum if other nodes fail instead of
  /// these, as many in each location. In a large cluster, the choices are a sample.
  public func unavailableShares(losingNodesLike nodes: [NodeID]) -> ClosedRange<Double> {
    var world = world
    let (reach, workload, sampler) = (world.reach, world.settings.workload, clients.sampler)
    let running = world.stayingNodes.filter { world.hosts[$0.index].isRunning }
    let weights = world.clients.map(\.weight)
    var stream = RandomStream(seed: 0, purpose: 0)
    var (least, most) = (Double.infinity, 0.0)
    var (choice, tried) = (nodes, [NodeSet]())
    for _ in 0..<min(400, max(8, 400_000 / workload.keys)) {
      let lost = NodeSet(choice)
      if !tried.contains(lost) {
        tried.append(lost)
        var share = 0.0
        for location in weights.indices {
          world.reach[location] = reach[location].subtracting(lost)
          for key in 0..<UInt32(workload.keys) {
            let reads = world.isAvailableOnRing(.read, key: key, location: location)
            let writes = world.isAvailableOnRing(.write, key: key, location: location)
            share +=
              weights[location] * sampler.probability(of: Int(key))
              * ((reads ? 0 : workload.readShare) + (writes ? 0 : 1 - workload.readShare))
          }
        }
        share /= weights.reduce(0, +)
        (least, most) = (min(least, share), max(most, share))
      }
      choice = []
      for node in nodes {
        let location = world.hosts[node.index].location
        let others = running.filter {
          world.hosts[$0.index].location == location && !choice.contains($0)
        }
        choice.append(others.isEmpty ? node : others[stream.below(others.count)])
      }
    }
    return min(least, most)...most
  }
}
