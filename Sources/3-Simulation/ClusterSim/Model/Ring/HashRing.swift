/// Consistent hashing (Karger et al. 1997) with virtual nodes, as in Dynamo. A key is hashed to a
/// position on the ring, and belongs to the node with the first token at or after that position.
/// The key's other replicas are the next distinct nodes clockwise.
///
/// Changes return a new ring, so that the old and new rings can be compared (`DataMovement`).
public struct HashRing: Equatable, Sendable {
  /// A node on the ring. Its number of virtual nodes is its weight times the ring's `vnodes`.
  public struct Member: Equatable, Sendable {
    var node: NodeID
    /// The node's name, which is hashed to produce its tokens.
    var name: String
    var virtualNodes: Int
    /// The node's failure domain.
    var domain = FailureDomain()
    /// The tokens that replace the hashes of the node's name, if there are any.
    var givenTokens: [UInt64] = []

    fileprivate var points: [(token: UInt64, node: UInt16)] {
      guard givenTokens.isEmpty else { return givenTokens.map { ($0, node.rawValue) } }
      return (0..<max(0, virtualNodes)).map {
        (RingToken.token(node: name, virtual: $0), node.rawValue)
      }
    }
  }

  /// The members, in the order in which they were given.
  private(set) var members: [Member]
  /// All tokens in ascending order, with ties ordered by node.
  public private(set) var tokens: ContiguousArray<UInt64>
  /// The node that owns each token in `tokens`.
  public private(set) var owners: ContiguousArray<UInt16>
  /// The length of each token's precomputed preference list. It is `wantedDepth` or the number of
  /// nodes, whichever is smaller.
  let depth: Int

  private let wantedDepth: Int
  /// Which failure domains the replicas are spread over.
  private let spread: Spread
  /// The number of replicas in each location, or an empty array if those numbers are not
  /// configured.
  private let replicasPerLocation: [Int]
  /// Each node's failure domain, indexed by node number.
  let domains: ContiguousArray<FailureDomain>
  /// The first `depth` distinct nodes clockwise from each token, flattened into one array.
  private var replicas: ContiguousArray<UInt16>
  /// Speeds up token lookups. The table is indexed by the top bits of a hash, and gives the index
  /// of the first token whose top bits are the same or greater.
  private var guide: ContiguousArray<UInt32>
  private let guideShift: UInt64
  /// How many of the circle's 2^64 points each node owns, indexed by node number.
  private var points: ContiguousArray<UInt128>

  /// - Parameters:
  ///   - members: distinct nodes; those without virtual nodes own nothing.
  ///   - depth: how many replicas to precompute for each key. Longer lists are computed on demand.
  ///   - spread: which failure domains the replicas are spread over.
  ///   - replicasPerLocation: how many replicas each location holds; empty if not configured.
  init(_ members: [Member], depth: Int = 5, spread: Spread = .none, replicasPerLocation: [Int] = [])
  {
    let points = members.flatMap(\.points).sorted { $0 < $1 }
    self.init(members, depth, spread, replicasPerLocation, sorted: points)
  }

  /// Creates a ring with the given tokens, which must be sorted.
  init(
    _ members: [Member], _ wantedDepth: Int, _ spread: Spread, _ replicasPerLocation: [Int],
    sorted points: [(token: UInt64, node: UInt16)]
  ) {
    self.members = members
    self.wantedDepth = wantedDepth
    self.spread = spread
    self.replicasPerLocation = replicasPerLocation
    var domains = ContiguousArray(
      repeating: FailureDomain(), count: 1 + members.reduce(-1) { max($0, $1.node.index) })
    for member in members { domains[member.node.index] = member.domain }
    self.domains = domains
    tokens = ContiguousArray(points.map(\.token))
    owners = ContiguousArray(points.map(\.node))
    depth = min(wantedDepth, members.count { $0.virtualNodes > 0 })
    var bits: UInt64 = 1
    while 1 << bits < points.count { bits += 1 }
    guideShift = 64 - bits
    guide = []
    replicas = []
    self.points = ContiguousArray(repeating: 0, count: domains.count)
    buildGuide()
    buildReplicas()
    countPoints()
  }

  /// Whether the ring has no tokens, in which case no key has an owner.
  var isEmpty: Bool { tokens.isEmpty }

  /// Returns the index of the first ring token at or after `token`, going clockwise. The ring must
  /// not be empty.
  @inline(__always)
  func index(of token: UInt64) -> Int {
    var index = Int(guide[Int(truncatingIfNeeded: token >> guideShift)])
    while index < tokens.count && tokens[index] < token { index += 1 }
    return index == tokens.count ? 0 : index
  }

  /// Returns the node at position `rank` in the preference list of the ring token at `index`.
  /// `rank` counts from 0 and must be below `depth`.
  @inline(__always)
  func replica(at index: Int, rank: Int) -> NodeID {
    precondition(rank < depth)
    return NodeID(replicas[index * depth + rank])
  }

  /// The first `count` distinct nodes clockwise from a key's token; fewer if the ring has fewer.
  func preferenceList(_ token: UInt64, count: Int) -> [NodeID] {
    guard !isEmpty, count > 0 else { return [] }
    let index = index(of: token)
    if count <= depth { return (0..<count).map { replica(at: index, rank: $0) } }
    var list: [NodeID] = []
    walk(from: index) { node in
      list.append(node)
      return list.count < count
    }
    return list
  }

  /// Whether replicas are spread over failure domains instead of being the next nodes clockwise.
  private var isSpread: Bool { spread != .none || !replicasPerLocation.isEmpty }

  /// Calls `visit` once for each node, starting at ring position `index`, until `visit` returns
  /// false. The order is clockwise, unless replicas must be spread over failure domains.
  func walk(from index: Int, into visit: (NodeID) -> Bool) {
    if !isSpread {
      walkClockwise(from: index, into: visit)
      return
    }
    for rank in 0..<depth where !visit(replica(at: index, rank: rank)) { return }
    var clockwise: [UInt16] = []
    walkClockwise(from: index) { node in
      clockwise.append(node.rawValue)
      return true
    }
    for node in spreadOrder(clockwise, count: members.count).dropFirst(depth) {
      if !visit(NodeID(node)) { return }
    }
  }

  private func spreadOrder(_ clockwise: [UInt16], count: Int) -> [UInt16] {
    spread.order(clockwise, domains, replicasPerLocation: replicasPerLocation, count: count)
  }

  private func walkClockwise(from index: Int, into visit: (NodeID) -> Bool) {
    var seen = NodeSet()
    var position = index
    for _ in 0..<tokens.count {
      let node = NodeID(owners[position])
      if seen.insert(node) {
        if !visit(node) || seen.count == members.count { return }
      }
      position = position + 1 == tokens.count ? 0 : position + 1
    }
  }

  private mutating func buildGuide() {
    let size = 1 << Int(64 - guideShift)
    guide.reserveCapacity(size)
    var position = 0
    for bucket in 0..<size {
      let start = UInt64(bucket) << guideShift
      while position < tokens.count && tokens[position] < start { position += 1 }
      guide.append(UInt32(position))
    }
  }

  /// Only the first `depth` nodes of each failure domain can become replicas. Going counterclockwise
  /// changes that list by one node per token, so no token needs a walk around the ring. The first
  /// lap only fills the list.
  private mutating func buildSpreadReplicas() {
    replicas = ContiguousArray(repeating: 0, count: tokens.count * depth)
    var candidates: [UInt16] = []
    for step in (0..<2 * tokens.count).reversed() {
      let node = owners[step % tokens.count]
      let peers = candidates.indices.filter { domains[Int(candidates[$0])] == domains[Int(node)] }
      if let index = candidates.firstIndex(of: node) ?? (peers.count < depth ? nil : peers.last) {
        candidates.remove(at: index)
      }
      candidates.insert(node, at: 0)
      guard step < tokens.count else { continue }
      replicas.replaceSubrange(
        step * depth..<(step + 1) * depth, with: spreadOrder(candidates, count: depth))
    }
  }

  private mutating func buildReplicas() {
    replicas.reserveCapacity(tokens.count * depth)
    if isSpread {
      buildSpreadReplicas()
      return
    }
    for start in tokens.indices {
      let base = replicas.count
      var position = start
      while replicas.count < base + depth {
        let node = owners[position]
        if !replicas[base...].contains(node) { replicas.append(node) }
        position = position + 1 == tokens.count ? 0 : position + 1
      }
    }
  }
}

// MARK: Changes
extension HashRing {
  /// Returns the ring with a node added. The existing nodes' tokens do not move.
  func adding(_ member: Member) -> HashRing {
    precondition(!members.contains { $0.node == member.node }, "the node is on the ring already")
    let added = member.points.sorted { $0 < $1 }
    var points: [(token: UInt64, node: UInt16)] = []
    points.reserveCapacity(tokens.count + added.count)
    var next = 0
    for index in tokens.indices {
      let point = (token: tokens[index], node: owners[index])
      while next < added.count && added[next] < point {
        points.append(added[next])
        next += 1
      }
      points.append(point)
    }
    points.append(contentsOf: added[next...])
    return HashRing(members + [member], wantedDepth, spread, replicasPerLocation, sorted: points)
  }

  /// Returns the ring without this node, or an unchanged ring if the node is not on it.
  func removing(_ node: NodeID) -> HashRing {
    let points = tokens.indices.filter { owners[$0] != node.rawValue }.map {
      (token: tokens[$0], node: owners[$0])
    }
    return HashRing(
      members.filter { $0.node != node }, wantedDepth, spread, replicasPerLocation, sorted: points)
  }
}

// MARK: Shares of the circle
extension HashRing {
  /// How many of the 2^64 points of the circle belong to a node.
  func points(of node: NodeID) -> UInt128 {
    node.index < points.count ? points[node.index] : 0
  }

  /// Computes how many of the ring's 2^64 positions each node owns.
  private mutating func countPoints() {
    if tokens.count == 1 {
      points[Int(owners[0])] = 1 << 64
      return
    }
    for index in tokens.indices { points[Int(owners[index])] += UInt128(arc(at: index)) }
  }

  /// Returns the share of the hash ring that belongs to a node, from 0 to 1. It is exact except for
  /// the final rounding.
  func share(of node: NodeID) -> Double {
    // Converting a 128-bit integer to `Double` is slow, so try 64 bits first. The count overflows
    // 64 bits only if one node owns the whole ring.
    UInt64(exactly: points(of: node)).map { Double($0) * 0x1p-64 } ?? 1
  }

  /// Returns the length of the arc from the previous token (exclusive) to this token. The ring must
  /// have at least two tokens.
  func arc(at index: Int) -> UInt64 {
    tokens[index] &- tokens[index == 0 ? tokens.count - 1 : index - 1]
  }
}
