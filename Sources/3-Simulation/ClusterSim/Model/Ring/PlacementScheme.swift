/// How keys are placed on nodes. To add a scheme, implement `PlacementTable` in a new file and add
/// a case here and in `Placement.init`.
public enum PlacementScheme: String, CaseIterable, Sendable {
  case ring, ketama, modulo, range, jump, rendezvous, maglev

  /// A one-line description for the screen.
  public var meaning: String {
    switch self {
    case .ring: "consistent hashing with virtual nodes and SHA-1 (Karger et al. 1997, Dynamo)"
    case .ketama: "libketama's consistent hashing: MD5, 160 points per node at equal weights"
    case .modulo: "the key's hash modulo the number of nodes"
    case .range: "splits the sorted keys (if none are given, the key space) into equal ranges"
    case .jump: "jump consistent hash (Lamping and Veach 2014)"
    case .rendezvous: "highest random weight hashing (Thaler and Ravishankar 1998)"
    case .maglev: "a 65,537-entry lookup table that nodes fill in turn (Eisenbud et al. 2016)"
    }
  }
}

/// A node that keys are placed on.
public struct PlacementNode: Equatable, Sendable {
  public let name: String
  /// The node's relative share of the keys. The range is 1...64, except that `ketama` allows larger
  /// weights.
  public let weight: Int

  public init(_ name: String, weight: Int = 1) {
    self.name = name
    self.weight = weight
  }
}

/// A key's bytes, usually UTF-8.
public typealias KeyBytes = UnsafeRawBufferPointer

/// The lookup structure that a placement scheme builds from a list of nodes. A node is identified
/// by its index in that list.
protocol PlacementTable: Sendable {
  /// The share of all keys, 0 to 1, that each node should own.
  var shares: [Double] { get }

  /// Appends the key's first `count` distinct nodes to `list`, starting with the key's owner.
  /// `list` must be empty, and `count` must not exceed the number of nodes.
  func appendOwners(of key: KeyBytes, _ count: Int, to list: inout [Int])
}

/// Decides which nodes store a key, for one scheme and one list of nodes.
public struct Placement: Sendable {
  public let scheme: PlacementScheme
  public let nodes: [PlacementNode]
  /// The hash function for keys, or nil to use the scheme's own hash.
  public let hash: KeyHash?
  /// Each node's expected share of the keys, from 0 to 1. If the scheme divides up a fixed space,
  /// such as a hash ring, this is the exact fraction of that space that the node owns.
  public let shares: [Double]
  let table: any PlacementTable

  public static let nodeLimit = 10_000
  public static let virtualNodeLimit = 4_000_000

  /// - Parameters:
  ///   - nodes: 1 to 10000, in the order in which `modulo`, `range` and `jump` number them.
  ///   - virtualNodes: tokens per unit of weight on the ring, 1...4096; other schemes have none.
  ///   - keys: the keys that `range` divides evenly. If nil, it divides the space of all possible
  ///     names.
  ///   - hash: with `ketama` and `modulo`, places keys as twemproxy does. With `range`, divides
  ///     hash slots instead of names, as Redis Cluster does.
  ///   - previous: the placement before a change of nodes. Only hash slots depend on it, because
  ///     they are rebalanced instead of being divided anew.
  /// - Throws: `ParseError` for no nodes, too many, the same name twice, or a weight out of range.
  public init(
    _ scheme: PlacementScheme, nodes: [PlacementNode], virtualNodes: Int = 64,
    keys: KeyInterner? = nil, hash: KeyHash? = nil, previous: Placement? = nil
  ) throws(ParseError) {
    try Self.check(nodes, weights: scheme == .ketama ? 1...1_000_000 : 1...64)
    self.scheme = scheme
    self.nodes = nodes
    self.hash = hash
    switch scheme {
    case .ring:
      let total = nodes.reduce(0) { $0 + $1.weight } * virtualNodes
      guard total <= Self.virtualNodeLimit else {
        throw ParseError(
          "too many virtual nodes (\(total))", expected: "no more than \(Self.virtualNodeLimit)")
      }
      table = RingPlacement(nodes, virtualNodes: virtualNodes)
    case .ketama: table = KetamaPlacement(nodes, hash: hash)
    case .modulo: table = ModuloPlacement(nodes, hash: hash)
    case .range:
      if let previous, let slots = previous.table as? HashSlotPlacement {
        table = HashSlotPlacement(nodes, rebalancing: slots, of: previous.nodes)
      } else if let hash {
        table = HashSlotPlacement(nodes, hash: hash)
      } else if let keys, keys.count > 0 {
        table = RangePlacement(nodes, keys: keys)
      } else {
        table = RangePlacement(nodes)
      }
    case .jump: table = JumpPlacement(nodes)
    case .rendezvous: table = RendezvousPlacement(nodes)
    case .maglev:
      guard nodes.count <= 5000 else {
        throw ParseError(
          "too many nodes for maglev (\(nodes.count))", expected: "no more than 5,000")
      }
      table = MaglevPlacement(nodes)
    }
    shares = table.shares
  }

  /// Fills `list` with the first `count` distinct nodes for a key, starting with its owner. If
  /// there are fewer than `count` nodes, lists them all.
  @inline(__always)
  public func owners(of key: KeyBytes, count: Int, into list: inout [Int]) {
    list.removeAll(keepingCapacity: true)
    table.appendOwners(of: key, min(count, nodes.count), to: &list)
  }

  /// The first `count` distinct nodes for a string key, the owner first.
  public func owners(of key: String, count: Int) -> [Int] {
    var key = key
    var list: [Int] = []
    key.withUTF8 { owners(of: KeyBytes($0), count: count, into: &list) }
    return list
  }

  /// The exact share of the key space of which each node stores one of `count` replicas. Nil for
  /// any scheme but `ring`.
  public func replicaShares(count: Int) -> [Double]? {
    (table as? RingPlacement)?.replicaShares(count: count)
  }

  private static func check(
    _ nodes: [PlacementNode], weights: ClosedRange<Int>
  ) throws(ParseError) {
    guard !nodes.isEmpty else { throw ParseError("no nodes given", expected: "at least one") }
    guard nodes.count <= nodeLimit else {
      throw ParseError("too many nodes (\(nodes.count))", expected: "no more than \(nodeLimit)")
    }
    for node in nodes where !weights.contains(node.weight) {
      throw ParseError(
        "node \(node.name) has weight \(node.weight)",
        expected: "a whole number from 1 to \(weights.upperBound)")
    }
    let names = nodes.map(\.name).sorted()
    for index in names.indices.dropFirst() where names[index] == names[index - 1] {
      throw ParseError("node \(names[index]) is given twice", expected: "unique node names")
    }
  }
}

/// A list of buckets in which each node appears once per unit of weight, in node order. The
/// `modulo` and `jump` schemes use it to support weights.
struct WeightedSlots: Sendable {
  let nodes: [Int]
  let nodeCount: Int

  init(_ nodes: [PlacementNode]) {
    self.nodes = nodes.indices.flatMap { Array(repeating: $0, count: nodes[$0].weight) }
    nodeCount = nodes.count
  }

  var shares: [Double] {
    var shares = Array(repeating: 0.0, count: nodeCount)
    for node in nodes { shares[node] += 1 }
    return shares.map { $0 / Double(nodes.count) }
  }
}
