import CDigest

/// The consistent hash ring ("continuum") of libketama (`ketama.c` of RJ/ketama).
///
/// Each node gets `floor(pct * 40 * n)` MD5 digests, where `pct` is its share of the total weight
/// and `n` is the number of nodes. They are the digests of `name-0`, `name-1` and so on, and each
/// yields four little-endian 32-bit points on the ring. A key's hash is the first four bytes of its
/// MD5, also little-endian. The key belongs to the first point at or above its hash, wrapping
/// around at the end.
///
/// Rounding matches the C code: `pct` is a float, and the product is computed as a double and then
/// rounded to a float. Equal weights normally give 160 points per node, but only 156 in a cluster
/// of 61, 122, 237 or 244 nodes.
///
/// If `hash` is set, twemproxy's variant (`nc_ketama.c`) is used. It hashes keys with `hash`, omits
/// the default port 11211 from node names, and does all the arithmetic in floats. For example, a
/// cluster of 25 nodes then gets 156 points per node.
struct KetamaPlacement: PlacementTable {
  private let hash: KeyHash?
  let points: ContiguousArray<(point: UInt32, node: UInt16)>
  let nodeCount: Int
  /// The number of nodes that have at least one point on the ring. A node with a very low weight
  /// may have none.
  private let present: Int

  init(_ nodes: [PlacementNode], hash: KeyHash? = nil) {
    let total = nodes.reduce(0) { $0 + $1.weight }
    var points: ContiguousArray<(point: UInt32, node: UInt16)> = []
    var present = 0
    for (index, node) in nodes.enumerated() {
      let groups =
        hash == nil
        ? Self.groups(weight: node.weight, total: total, count: nodes.count)
        : Int(Float(node.weight) / Float(total) * 160 / 4 * Float(nodes.count))
      if groups > 0 { present += 1 }
      let isUsualPort = hash != nil && node.name.hasSuffix(":11211")
      let name = isUsualPort ? String(node.name.dropLast(6)) : node.name
      for group in 0..<groups {
        var text = "\(name)-\(group)"
        let digest = text.withUTF8 { Self.md5(KeyBytes($0)) }
        for start in stride(from: 0, to: 16, by: 4) {
          points.append((Self.word(digest, start), UInt16(index)))
        }
      }
    }
    // libketama doesn't define the order of equal points on the ring. Here, ties go to the node
    // that is listed first.
    points.sort { ($0.point, $0.node) < ($1.point, $1.node) }
    self.points = points
    self.present = present
    self.hash = hash
    nodeCount = nodes.count
  }

  /// Returns the number of MD5 digests for a node. Each digest gives the node four points on the
  /// ketama ring.
  static func groups(weight: Int, total: Int, count: Int) -> Int {
    let part = Float(weight) / Float(total)
    return Int(Float(Double(part) * 40.0 * Double(Float(count))).rounded(.down))
  }

  /// Returns a key's position on libketama's 32-bit hash ring, scaled to 64 bits like other ring
  /// tokens.
  static func token(of key: String) -> UInt64 {
    var key = key
    return UInt64(key.withUTF8 { word(md5(KeyBytes($0)), 0) }) << 32
  }

  /// The number of points on the ketama hash ring.
  var pointCount: Int { points.count }

  var shares: [Double] {
    let values = hash?.valueCount ?? 1 << 32
    // Compute how many hash values lie at or below each point. Values above the last point wrap
    // around to the first point.
    let ends = points.map { min(UInt64($0.point) + 1, values) }
    var owned = Array(repeating: 0 as UInt64, count: nodeCount)
    owned[Int(points[0].node)] = values - ends.last!
    var before: UInt64 = 0
    for (point, end) in zip(points, ends) {
      owned[Int(point.node)] += end - before
      before = end
    }
    return owned.map { Double($0) / Double(values) }
  }

  @inline(__always)
  func appendOwners(of key: KeyBytes, _ count: Int, to list: inout [Int]) {
    let wanted = hash?.value(of: key) ?? Self.word(Self.md5(key), 0)
    var index = points.partitioningIndex { $0.point >= wanted }
    if index == points.count { index = 0 }
    list.append(Int(points[index].node))
    var seen = NodeSet()
    if count > 4 { seen.insert(NodeID(points[index].node)) }
    while list.count < min(count, present) {
      index = index + 1 == points.count ? 0 : index + 1
      let node = points[index].node
      let isNew = count > 4 ? seen.insert(NodeID(node)) : !list.contains(Int(node))
      if isNew { list.append(Int(node)) }
    }
    // Nodes that have no point on the ketama ring come last, in their listed order.
    for node in 0..<nodeCount where list.count < count && !list.contains(node) {
      list.append(node)
    }
  }

  private static func word(_ digest: (UInt64, UInt64), _ start: Int) -> UInt32 {
    let half = start < 8 ? digest.0 : digest.1
    return UInt32(truncatingIfNeeded: half >> UInt64(start % 8 * 8))
  }

  /// Returns the MD5 digest (RFC 1321) as two little-endian 64-bit words. It uses libmd.
  static func md5(_ bytes: KeyBytes) -> (UInt64, UInt64) {
    var context = MD5_CTX()
    MD5Init(&context)
    if let base = bytes.baseAddress {
      MD5Update(&context, base.assumingMemoryBound(to: UInt8.self), bytes.count)
    }
    return withUnsafeTemporaryAllocation(byteCount: 16, alignment: 8) { digest in
      MD5Final(digest.baseAddress!.assumingMemoryBound(to: UInt8.self), &context)
      return (
        UInt64(littleEndian: digest.load(as: UInt64.self)),
        UInt64(littleEndian: digest.load(fromByteOffset: 8, as: UInt64.self))
      )
    }
  }
}
