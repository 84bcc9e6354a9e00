/// Converts between the positions that people write and the ring's 64-bit tokens.
///
/// A ring with a `size` has the positions 0 to `size` - 1, evenly spaced. Without one, a position is
/// a token written as a signed number, as Cassandra writes it.
public struct RingScale: Equatable, Sendable {
  public enum Hash: String, CaseIterable, Sendable { case sha1, murmur3 }

  /// The number of positions, or nil if every token is one.
  public let size: Int64?
  private let hash: Hash

  /// - Parameter size: The value of `ring.size`, in which 0 stands for the whole range of tokens.
  public init(size: Int = 0, hash: Hash = .sha1) {
    self.size = size > 0 ? Int64(size) : nil
    self.hash = hash
  }

  /// Why `position` is not on the ring, or nil if it is.
  public func problem(with position: Int64) -> String? {
    guard let size, !(0..<size).contains(position) else { return nil }
    return
      "position \(position) is outside the ring; with ring.size \(size), write 0 to \(size - 1)"
  }

  /// The first token of a position.
  func token(at position: Int64) -> UInt64 {
    guard let size else { return UInt64(bitPattern: position) }
    return UInt64((UInt128(position) << 64 + UInt128(size - 1)) / UInt128(size))
  }

  func position(of token: UInt64) -> Int64 {
    guard let size else { return Int64(bitPattern: token) }
    return Int64(token.multipliedFullWidth(by: UInt64(size)).high)
  }

  /// The position at a point of a `KeySpace`, on a ring with a size.
  public func position(atTurns turns: Double) -> Int64? {
    // The point has lost the token's last bits, so it may lie just before its position.
    size.map { (Int64(((turns + 0x1p-50) * Double($0)).rounded(.down)) % $0 + $0) % $0 }
  }

  /// A key's token. On a ring with a size, a key that is one of the positions lies there, and any
  /// other key is hashed to a position.
  func token(ofKey key: String) -> UInt64 {
    let hashed = hash == .sha1 ? RingToken.token(key) : Murmur3.token(key)
    guard let size else { return hashed }
    let number = key.utf8.allSatisfy { (0x30...0x39).contains($0) } ? Int64(key) : nil
    if let number, number < size { return token(at: number) }
    return token(at: position(of: hashed))
  }

  /// The share of the positions that a node owns, or nil if every token is a position. A hashed
  /// token lies between two positions, so its arc may hold none: with 4 positions, the arc from 1.2
  /// to 1.9 is 18% of the circle, and gets no key.
  func share(of node: NodeID, in ring: HashRing) -> Double? {
    guard let size, let last = ring.tokens.last else { return nil }
    var previous = position(of: last) - size
    var count: Int64 = 0
    for (token, owner) in zip(ring.tokens, ring.owners) {
      if owner == node.rawValue { count += position(of: token) - previous }
      previous = position(of: token)
    }
    return Double(count) / Double(size)
  }

  /// The token in the middle of the largest range between `tokens`, of which there must be at least
  /// one. Of equal ranges, that with the lowest end wins. Nil if every position is taken.
  func middleOfLargestRange(between tokens: [UInt64]) -> UInt64? {
    let count = size.map { Int128($0) } ?? Int128(1) << 64
    let ends = tokens.map { Int128(position(of: $0)) }.sorted()
    var largest = (start: ends[0], length: Int128(0))
    for (start, end) in zip([ends[ends.count - 1] - count] + ends, ends)
    where end - start > largest.length {
      largest = (start, end - start)
    }
    guard largest.length > 1 else { return nil }
    let middle = (largest.start + largest.length / 2 + count) % count
    return token(at: Int64(truncatingIfNeeded: middle))
  }
}
