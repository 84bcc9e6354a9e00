/// Decides which nodes store each key, by applying the placement scheme to the cluster's members.
/// If `ring.spread` asks for it, replicas are spread over failure domains.
///
/// The replicas are precomputed in a table whose rows are called slots. The `ring` scheme has one
/// row per token, and the other schemes have one per key, so a request costs one lookup in every
/// scheme.
///
/// This is a class because Swift copies a large struct even when the struct is only read.
public final class ClusterPlacement: Equatable, Sendable {
  public let scheme: PlacementScheme
  /// The cluster's members and their tokens on the hash ring.
  let ring: HashRing
  /// The key ranges, or nil unless the scheme is `range`.
  let ranges: KeyRanges?
  private let rules: Rules
  /// The precomputed replicas of each key, in preference order. Empty for the `ring` scheme, where
  /// `HashRing` holds the replicas.
  private let replicas: ContiguousArray<UInt16>
  private let slotCount: Int
  /// Computes longer preference lists than the precomputed ones. Nil for the `ring` scheme.
  private let selector: ReplicaSelector?
  /// Each member's share of the key space. Empty for the `ring` scheme.
  private let shares: [Double]
  /// The number of nodes in each precomputed preference list.
  let depth: Int

  /// The settings that determine which nodes store each key, given the cluster's members and keys.
  struct Rules: Equatable, Sendable {
    var scheme: PlacementScheme
    var spread: Spread
    /// How many replicas each location holds; empty if not configured.
    var replicasPerLocation: [Int]
    var virtualNodes: Int
    /// The length of each precomputed preference list, which is at least the replication factor N.
    var depth: Int
    /// Whether range partitioning starts with all keys in a single range.
    var oneRange: Bool

    /// - Parameter locations: the names of the locations, in order.
    init(_ settings: Settings, locations: [String]) {
      scheme = settings.ring.scheme
      spread = settings.ring.spread
      replicasPerLocation = settings.replicaCounts(in: locations)
      virtualNodes = settings.ring.vnodes
      depth = max(5, settings.storage.n)
      oneRange = settings.ring.ranges == .one
    }
  }

  /// - Parameter ranges: the key ranges to use with the `range` scheme. If nil, new ranges are
  ///   computed.
  convenience init(
    _ members: [HashRing.Member], _ rules: Rules, keys: KeyTable, ranges: KeyRanges? = nil
  ) {
    let ring = HashRing(
      members, depth: rules.depth, spread: rules.spread,
      replicasPerLocation: rules.replicasPerLocation)
    self.init(ring, rules, keys: keys, ranges: ranges)
  }

  /// Creates the placement from an existing ring of the members.
  ///
  /// - Parameter known: an earlier version of this placement that covers fewer keys. Its replica
  ///   lists are reused.
  init(
    _ ring: HashRing, _ rules: Rules, keys: KeyTable, ranges: KeyRanges? = nil,
    reusing known: ClusterPlacement? = nil
  ) {
    self.rules = rules
    self.ring = ring
    scheme = rules.scheme
    depth = min(rules.depth, ring.members.count)
    switch rules.scheme {
    case .range:
      let nodes = ring.members.map {
        (node: $0.node.rawValue, weight: $0.virtualNodes / rules.virtualNodes)
      }
      self.ranges =
        ranges
        ?? (rules.oneRange
          ? KeyRanges.one(over: nodes.map(\.node)) : KeyRanges.divided(keys.names, over: nodes))
    case .ring, .ketama, .modulo, .jump, .rendezvous, .maglev: self.ranges = nil
    }
    if scheme == .ring || ring.members.isEmpty {
      (replicas, slotCount, shares, selector) = ([], 0, [], nil)
      return
    }
    let selector = known?.selector ?? ReplicaSelector(ring: ring, rules: rules, ranges: self.ranges)
    self.selector = selector
    var replicas = known?.replicas ?? []
    for key in (known?.slotCount ?? 0)..<keys.count {
      replicas += selector.list(for: keys.names[key], count: depth)
    }
    self.replicas = replicas
    slotCount = keys.count
    shares = selector.shares(of: replicas, depth: depth)
  }

  /// Returns this placement extended with the replicas of any keys that were added since it was
  /// built.
  func extended(_ keys: KeyTable) -> ClusterPlacement {
    scheme == .ring || slotCount == keys.count
      ? self : ClusterPlacement(ring, rules, keys: keys, ranges: ranges, reusing: self)
  }

  /// Two placements are equal only if they are the same object. Comparing their replica lists would
  /// take too long.
  public static func == (one: ClusterPlacement, other: ClusterPlacement) -> Bool { one === other }

  var memberCount: Int { ring.members.count }

  func contains(_ node: NodeID) -> Bool { ring.members.contains { $0.node == node } }

  /// Returns the index of the key's precomputed preference list. The index is valid until the
  /// placement changes.
  @inline(__always)
  func slot(of key: UInt32, token: UInt64) -> Int {
    scheme == .ring ? ring.index(of: token) : Int(key)
  }

  /// Returns one replica from a precomputed preference list. `slot` selects the list, and `rank` is
  /// the zero-based position in it. `rank` must be less than `depth`.
  @inline(__always)
  func replica(at slot: Int, rank: Int) -> NodeID {
    if scheme == .ring { return ring.replica(at: slot, rank: rank) }
    precondition(rank < depth)
    return NodeID(replicas[slot * depth + rank])
  }

  /// Returns the first `count` nodes in the preference list for a key name, whether or not such a
  /// key exists.
  func list(for name: String, token: UInt64, count: Int) -> [NodeID] {
    if scheme == .ring { return ring.preferenceList(token, count: count) }
    return selector?.list(for: name, count: count).map { NodeID($0) } ?? []
  }

  /// Returns the share of the key space that a node owns, from 0 to 1. The key space is the hash
  /// ring for the `ring` scheme, the set of existing keys for `range`, and the scheme's own hash
  /// space for all others.
  func share(of node: NodeID) -> Double {
    switch scheme {
    case .ring: return ring.share(of: node)
    case .range, .ketama, .modulo, .jump, .rendezvous, .maglev:
      guard let index = ring.members.firstIndex(where: { $0.node == node }) else { return 0 }
      return shares[index]
    }
  }
}

// MARK: Changes
extension ClusterPlacement {
  func adding(_ member: HashRing.Member, _ rules: Rules, keys: KeyTable) -> ClusterPlacement {
    changed(rules, keys: keys, ring: ring.adding(member)) { $0.adding(member.node.rawValue) }
  }

  func removing(_ node: NodeID, _ rules: Rules, keys: KeyTable) -> ClusterPlacement {
    changed(rules, keys: keys, ring: ring.removing(node)) { $0.removing(node.rawValue) }
  }

  /// Returns a placement with the same nodes, but under different rules.
  func under(_ rules: Rules, keys: KeyTable) -> ClusterPlacement {
    changed(rules, keys: keys, ring: ring) { $0 }
  }

  /// Returns a placement in which each key's precomputed preference list has at least `depth`
  /// nodes.
  func deepened(to depth: Int, keys: KeyTable) -> ClusterPlacement {
    guard depth > rules.depth else { return self }
    var rules = rules
    rules.depth = depth
    return ClusterPlacement(ring.members, rules, keys: keys, ranges: ranges)
  }

  /// Returns a placement with the same members but with these key ranges.
  func with(_ ranges: KeyRanges, keys: KeyTable) -> ClusterPlacement {
    ClusterPlacement(ring, rules, keys: keys, ranges: ranges)
  }

  private func changed(
    _ rules: Rules, keys: KeyTable, ring: HashRing, _ change: (KeyRanges) -> KeyRanges
  ) -> ClusterPlacement {
    // If the key ranges are still the initial even split, discard them so that they are computed
    // afresh. Otherwise apply `change` to the existing ranges.
    let kept = ranges.flatMap { $0.isDivided ? nil : change($0) }
    if rules.depth == self.rules.depth && rules.spread == self.rules.spread
      && rules.replicasPerLocation == self.rules.replicasPerLocation
    {
      return ClusterPlacement(ring, rules, keys: keys, ranges: kept)
    }
    return ClusterPlacement(ring.members, rules, keys: keys, ranges: kept)
  }
}

// MARK: Other placements of the same members
extension ClusterPlacement {
  private var nodes: [PlacementNode] {
    ring.members.map { PlacementNode($0.name, weight: $0.virtualNodes / rules.virtualNodes) }
  }

  /// The hash ring that the `ketama` scheme would build for these members. Ketama calls it the
  /// continuum.
  var ketamaRing: HashRing {
    let points = KetamaPlacement(nodes).points.map {
      (token: UInt64($0.point) << 32, node: ring.members[Int($0.node)].node.rawValue)
    }
    return HashRing(ring.members, depth, rules.spread, rules.replicasPerLocation, sorted: points)
  }

  /// Returns the expected share of keys that `scheme` would move if the cluster changed from the
  /// current nodes to those of `target`. Returns nil unless `scheme` supports both sets of nodes.
  public func expectedMove(to target: ClusterPlacement, under scheme: PlacementScheme) -> Double? {
    guard let before = try? Placement(scheme, nodes: nodes, virtualNodes: 1),
      let after = try? Placement(scheme, nodes: target.nodes, virtualNodes: 1)
    else { return nil }
    return PlacementMoves.expectedShare(from: before, to: after)
  }
}

/// Selects a key's replicas for schemes other than `ring`.
private struct ReplicaSelector {
  let ring: HashRing
  let rules: ClusterPlacement.Rules
  let ranges: KeyRanges?
  /// The placement scheme's lookup table for the current members, or nil if the scheme needs no
  /// table.
  private let table: Placement?

  init(ring: HashRing, rules: ClusterPlacement.Rules, ranges: KeyRanges?) {
    (self.ring, self.rules, self.ranges) = (ring, rules, ranges)
    switch rules.scheme {
    case .ring, .range: table = nil
    case .ketama, .modulo, .jump, .rendezvous, .maglev:
      let nodes = ring.members.map {
        PlacementNode($0.name, weight: $0.virtualNodes / rules.virtualNodes)
      }
      do { table = try Placement(rules.scheme, nodes: nodes) } catch {
        preconditionFailure("\(rules.scheme) over \(nodes.count) members: \(error)")
      }
    }
  }

  func list(for name: String, count: Int) -> [UInt16] {
    // To spread replicas over failure domains, any number of nodes may have to be skipped. So if
    // spreading is on, ask the placement scheme for all nodes in preference order, not just the
    // first `count`.
    let isSpread = rules.spread != .none || !rules.replicasPerLocation.isEmpty
    let members = ring.members.count
    let wanted = min(isSpread ? members : count, members)
    let nodes =
      ranges?.list(for: name, count: wanted)
      ?? table!.owners(of: name, count: wanted).map { ring.members[$0].node.rawValue }
    return rules.spread.order(
      nodes, ring.domains, replicasPerLocation: rules.replicasPerLocation, count: count)
  }

  /// Returns each member's share of the hash space. If the placement scheme doesn't hash keys,
  /// returns each member's share of the keys.
  func shares(of replicas: ContiguousArray<UInt16>, depth: Int) -> [Double] {
    if let table { return table.shares }
    var owned = [Double](repeating: 0, count: ring.domains.count)
    for offset in stride(from: 0, to: replicas.count, by: depth) {
      owned[Int(replicas[offset])] += 1
    }
    let keys = Double(replicas.count / depth)
    return ring.members.map { owned[$0.node.index] / keys }
  }
}
