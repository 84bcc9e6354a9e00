/// The kind of failure domain across which a key's replicas are spread.
public enum Spread: String, CaseIterable, Sendable {
  /// Ignores failure domains and takes the nodes in the order that the placement scheme gives.
  case none
  /// Places a key's replicas in different zones where possible.
  case zone
  /// Places a key's replicas in different locations where possible, and in different zones within
  /// each location.
  case location
  /// Places one replica in each zone, and the spare ones on the next nodes in any zone, as Cassandra's
  /// NetworkTopologyStrategy does. Five replicas in three racks can thus be split 3+1+1.
  case rack
}

/// A node's location and zone. Nodes in the same failure domain can fail together.
struct FailureDomain: Equatable, Sendable {
  var location: UInt16 = 0
  /// The zone's number. Zones are numbered from 1 across the whole cluster. 0 means that the node
  /// has no zone, and all such nodes in a location count as one zone.
  var zone: UInt16 = 0

  var zoneKey: Int { zone == 0 ? Int(location) * 2 : Int(zone) * 2 + 1 }
}

extension Spread {
  /// The first `count` nodes, in the order in which they become replicas.
  ///
  /// Each step takes the first remaining node from the failure domains that have the fewest
  /// replicas so far. Every domain therefore gets one replica before any gets a second, as Dynamo
  /// (section 4.6) skips positions until the list spans data centers.
  ///
  /// With `replicasPerLocation`, a node is skipped once its location has enough replicas, and zones
  /// are spread within each location, as in NetworkTopologyStrategy. If a location has too few
  /// nodes, the other locations hold its replicas.
  ///
  /// - Parameters:
  ///   - nodes: distinct, in the scheme's order.
  ///   - domains: the failure domains, indexed by node number.
  ///   - replicasPerLocation: how many replicas each location holds; empty if not configured. A
  ///     location that was added later, and so lies beyond the list's end, holds none.
  func order(
    _ nodes: [UInt16], _ domains: ContiguousArray<FailureDomain>, replicasPerLocation: [Int] = [],
    count: Int
  ) -> [UInt16] {
    if self == .none, replicasPerLocation.isEmpty { return Array(nodes.prefix(count)) }
    var remaining = nodes
    var chosen: [UInt16] = []
    var last = (location: 0, zone: 0)
    for node in nodes {
      let domain = domains[Int(node)]
      last = (max(last.location, Int(domain.location)), max(last.zone, domain.zoneKey))
    }
    var locations = [Int](repeating: 0, count: last.location + 1)
    let unnamed = max(0, locations.count - replicasPerLocation.count)
    let wanted = replicasPerLocation + repeatElement(0, count: unnamed)
    var zones = [Int](repeating: 0, count: last.zone + 1)
    while chosen.count < count, !remaining.isEmpty {
      var best = (index: 0, use: Int.max)
      for index in remaining.indices {
        let domain = domains[Int(remaining[index])]
        let inZone = self == .rack ? min(1, zones[domain.zoneKey]) : zones[domain.zoneKey]
        let here = locations[Int(domain.location)]
        let use =
          if !replicasPerLocation.isEmpty {
            (here < wanted[Int(domain.location)] ? 0 : 1 << 32) + inZone
          } else {
            self == .location ? here << 32 + inZone : inZone
          }
        if use < best.use { best = (index, use) }
        if use == 0 { break }
      }
      let node = remaining.remove(at: best.index)
      locations[Int(domains[Int(node)].location)] += 1
      zones[domains[Int(node)].zoneKey] += 1
      chosen.append(node)
    }
    return chosen
  }
}
