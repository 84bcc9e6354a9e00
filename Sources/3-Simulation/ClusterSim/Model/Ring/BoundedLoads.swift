/// Consistent hashing with bounded loads (Mirrokni, Thorup, Zadimoghaddam, arXiv 1608.01350). With
/// m keys and a load factor c, a node owns at most `ceil(c * m * share)` keys, where `share` is its
/// fraction of the total weight. If a key's node is full, the key goes to the next node clockwise
/// that has room.
///
/// Keys are assigned in arrival order. Assign each key only once: if it occurs again, reuse its
/// owner.
public struct BoundedLoads {
  public let capacities: [Int]
  public private(set) var loads: [Int]
  private let ring: HashRing

  /// - Parameters:
  ///   - placement: must use the `ring` scheme. Each node's share is proportional to its weight.
  ///   - factor: c, at least 1.
  ///   - keys: m, how many distinct keys will be placed.
  public init?(_ placement: Placement, factor: Double, keys: Int) {
    guard let table = placement.table as? RingPlacement, factor >= 1 else { return nil }
    ring = table.ring
    let total = placement.nodes.reduce(0) { $0 + $1.weight }
    capacities = placement.nodes.map {
      // Don't let floating-point error push the ceiling up by one: 1.1 * 10 must give 11, not
      // 11.000000000000002.
      let exact = factor * Double(keys * $0.weight) / Double(total)
      return Int((exact * (1 - 1e-12)).rounded(.up))
    }
    loads = Array(repeating: 0, count: capacities.count)
  }

  /// Assigns a key to a node that is within its load bound. On entry, `owners` is the key's
  /// preference list, ignoring load bounds. The assigned node is moved to the front of that list,
  /// and the other nodes keep their order.
  public mutating func assign(_ key: KeyBytes, _ owners: inout [Int]) {
    var owner = owners[0]
    if loads[owner] >= capacities[owner] {
      ring.walk(from: ring.index(of: RingToken.token(of: key))) { node in
        owner = node.index
        return loads[owner] >= capacities[owner]
      }
      Self.moveToFront(owner, &owners)
    }
    loads[owner] += 1
  }

  /// Moves `owner`, the node that a key was assigned to, to the front of the key's preference list.
  public static func moveToFront(_ owner: Int, _ owners: inout [Int]) {
    let last = owners.firstIndex(of: owner) ?? owners.count - 1
    owners.remove(at: last)
    owners.insert(owner, at: 0)
  }
}
