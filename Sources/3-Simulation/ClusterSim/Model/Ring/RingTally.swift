/// Counts how many keys each node holds, both before and after nodes are added or removed.
package struct RingTally {
  package let before: Placement
  package let after: Placement?
  package let replicas: Int
  package private(set) var bounded: BoundedLoads?
  private var boundedAfter: BoundedLoads?
  /// `placed` holds each key's owner before nodes are added or removed, and `placedAfter` holds its
  /// owner afterward. Both are indexed by key number, and are used only for consistent hashing with
  /// bounded loads.
  private var placed: ContiguousArray<UInt32> = []
  private var placedAfter: ContiguousArray<UInt32> = []
  /// The number of keys in the tally. With bounded loads, a key that appears several times in the
  /// input is counted once. Otherwise it is counted every time.
  package private(set) var count = 0
  /// The number of keys read from the input, including duplicates.
  package private(set) var lines = 0
  /// The number of keys that each node owns in the original placement, before any nodes are added
  /// or removed.
  package private(set) var owned: [Int]
  /// The number of keys that each node of `after` owns.
  package private(set) var ownedAfter: [Int]
  /// The number of replicas that each node holds in the original placement, before any nodes are
  /// added or removed.
  package private(set) var replicaCounts: [Int]
  /// The number of replicas that each node of `after` holds.
  package private(set) var replicaCountsAfter: [Int]
  package private(set) var moves: PlacementMoves?
  /// The owners of the last key assigned, as indices into `names`.
  package private(set) var owners: [Int] = []
  package private(set) var ownersAfter: [Int] = []
  package let names: [[UInt8]]
  package let namesAfter: [[UInt8]]

  /// - Parameters:
  ///   - bound: the load factor for consistent hashing with bounded loads, or nil for no bound.
  ///   - keys: the number of distinct keys, which only `bound` needs.
  package init(_ before: Placement, _ after: Placement?, replicas: Int, bound: Double?, keys: Int) {
    self.before = before
    self.after = after
    self.replicas = replicas
    owned = Array(repeating: 0, count: before.nodes.count)
    ownedAfter = Array(repeating: 0, count: after?.nodes.count ?? 0)
    (replicaCounts, replicaCountsAfter) = (owned, ownedAfter)
    names = before.nodes.map { Array($0.name.utf8) }
    namesAfter = after?.nodes.map { Array($0.name.utf8) } ?? []
    if let after { moves = PlacementMoves(from: before, to: after) }
    if let bound {
      bounded = BoundedLoads(before, factor: bound, keys: keys)
      boundedAfter = after.flatMap { BoundedLoads($0, factor: bound, keys: keys) }
    }
  }

  package mutating func assign(_ key: KeyBytes) {
    lines += 1
    count += 1
    before.owners(of: key, count: replicas, into: &owners)
    after?.owners(of: key, count: replicas, into: &ownersAfter)
    tally()
  }

  /// Assigns a key by consistent hashing with bounded loads. A repeated key keeps its owner and is
  /// not counted again.
  ///
  /// - Parameter number: the key's index among the distinct ones, in order of first appearance.
  package mutating func assignWithinBounds(_ key: KeyBytes, number: Int) {
    lines += 1
    before.owners(of: key, count: replicas, into: &owners)
    after?.owners(of: key, count: replicas, into: &ownersAfter)
    if number < placed.count {
      BoundedLoads.moveToFront(Int(placed[number]), &owners)
      if after != nil { BoundedLoads.moveToFront(Int(placedAfter[number]), &ownersAfter) }
      return
    }
    count += 1
    bounded?.assign(key, &owners)
    placed.append(UInt32(owners[0]))
    if after != nil {
      boundedAfter?.assign(key, &ownersAfter)
      placedAfter.append(UInt32(ownersAfter[0]))
    }
    tally()
  }

  private mutating func tally() {
    owned[owners[0]] += 1
    if let owner = ownersAfter.first { ownedAfter[owner] += 1 }
    for node in owners { replicaCounts[node] += 1 }
    for node in ownersAfter { replicaCountsAfter[node] += 1 }
    moves?.record(owners, ownersAfter)
  }

  /// Whether the most recently assigned key has different owners after the nodes are added or
  /// removed.
  package var hasMoved: Bool {
    after != nil && owners.map { names[$0] } != ownersAfter.map { namesAfter[$0] }
  }
}
