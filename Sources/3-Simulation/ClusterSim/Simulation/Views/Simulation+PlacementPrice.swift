/// What one placement of the keys gains and costs. All shares are of the hash space, so they don't
/// depend on a sample of keys.
public struct PlacementPrice: Sendable {
  /// The largest share that a node owns, as a multiple of an even share.
  public let largest: Double
  /// The share that changes its owner when a node joins.
  public let moved: Double
  /// The chance that a given number of dead nodes, chosen at random, are all replicas of one key.
  /// Nil if there are too many combinations to count.
  public let sharedKeyChance: Double?
}

extension Simulation {
  /// The placement that a leaderless cluster would have under other settings of the ring, once any
  /// current rebalance has finished.
  ///
  /// - Parameter draw: Every number but 0 gives the nodes other random tokens than their own.
  func placement(with settings: Settings, draw: Int = 0) -> ClusterPlacement {
    let rules = ClusterPlacement.Rules(settings, locations: locationNames)
    let (old, new) = (self.settings.ring.vnodes, settings.ring.vnodes)
    guard draw > 0 || old != new else { return targetPlacement.under(rules, keys: world.keys) }
    var members = targetPlacement.ring.members
    for index in members.indices {
      members[index].virtualNodes = members[index].virtualNodes / old * new
      if draw > 0 { members[index].name += "~\(draw)" }
    }
    return ClusterPlacement(members, rules, keys: world.keys)
  }

  /// - Parameters:
  ///   - draw: Every number but 0 gives the nodes other random tokens than their own.
  ///   - deadNodes: How many nodes `sharedKeyChance` is about.
  ///   - inOneLocation: Whether those nodes must also be in the same data center.
  public func placementPrice(
    with settings: Settings, draw: Int, deadNodes: Int, inOneLocation: Bool
  ) -> PlacementPrice {
    let before = placement(with: settings, draw: draw)
    let members = before.ring.members
    var number = storageNodes.count + 1
    while world.hostID(named: "n\(number)") != nil { number += 1 }
    let joining = HashRing.Member(
      node: NodeID(UInt16(world.hosts.count)), name: "n\(number)" + (draw > 0 ? "~\(draw)" : ""),
      virtualNodes: settings.ring.vnodes)
    let after = before.adding(
      joining, ClusterPlacement.Rules(settings, locations: locationNames), keys: world.keys)
    let spread = ShareSpread(
      members.map { before.share(of: $0.node) },
      weights: members.map { world.hosts[$0.node.index].weight })
    var replicaSets = keySpace(before).ranges.map { $0.replicas.map(\.rawValue).sorted() }
    if inOneLocation {
      replicaSets = replicaSets.flatMap { replicas in
        world.clients.indices.map { location in
          replicas.filter { Int(world.hosts[Int($0)].location) == location }
        }
      }
    }
    return PlacementPrice(
      largest: spread.largest, moved: movedShare(from: before, to: after, joining: joining.node),
      sharedKeyChance: Self.chance(that: deadNodes, of: members.count, lieInOneOf: replicaSets))
  }

  private func movedShare(
    from before: ClusterPlacement, to after: ClusterPlacement, joining: NodeID
  )
    -> Double
  {
    if before.scheme == .ring { return after.share(of: joining) }
    if before.scheme != .range, let expected = before.expectedMove(to: after, under: before.scheme)
    {
      return expected
    }
    let keys = 0..<min(settings.workload.keys, world.keys.count)
    let moved = keys.count { before.replica(at: $0, rank: 0) != after.replica(at: $0, rank: 0) }
    return Double(moved) / Double(keys.count)
  }

  private static func chance(that count: Int, of nodes: Int, lieInOneOf sets: [[UInt16]]) -> Double?
  {
    func combinations(of size: Int) -> Double {
      (0..<count).reduce(1) { $0 * Double(max(0, size - $1)) / Double($1 + 1) }
    }
    var seen = Set<[UInt16]>()
    let distinct = sets.filter { seen.insert($0).inserted }
    guard count <= nodes, distinct.reduce(0, { $0 + combinations(of: $1.count) }) <= 200_000 else {
      return nil
    }
    var found = Set<[UInt16]>()
    func collect(_ chosen: [UInt16], from rest: ArraySlice<UInt16>) {
      guard chosen.count < count else {
        found.insert(chosen)
        return
      }
      for index in rest.indices { collect(chosen + [rest[index]], from: rest[(index + 1)...]) }
    }
    for set in distinct { collect([], from: set[...]) }
    return Double(found.count) / combinations(of: nodes).rounded()
  }
}
