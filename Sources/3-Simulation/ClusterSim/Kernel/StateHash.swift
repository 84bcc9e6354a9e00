/// A running 64-bit hash of a run's events. Two runs with the same inputs have the same hash.
///
/// Mixing in a word is a bijection on the state, so runs that diverge keep different hashes unless
/// a later word happens to cancel the difference (probability 2^-64). The hash detects accidental
/// differences; it is not cryptographic.
///
/// Only the build, the scenario, the seed and the actions may decide it. So random numbers come
/// from streams, one for each purpose, and the simulation never iterates over a `Dictionary` or a
/// `Set`. Outcomes and causes stay out of it.
public struct StateHash: Hashable, Sendable {
  private var state: UInt64 = 0x243f_6a88_85a3_08d3

  public init() {}

  /// Adds one word; the order of words matters.
  @inline(__always)
  public mutating func mix(_ word: UInt64) {
    state = (((state << 26) | (state >> 38)) ^ word) &* 0x9e37_79b9_7f4a_7c15
  }

  /// The hash of everything mixed in so far.
  public var value: UInt64 {
    var z = state
    z = (z ^ (z >> 30)) &* 0xbf58_476d_1ce4_e5b9
    z = (z ^ (z >> 27)) &* 0x94d0_49bb_1331_11eb
    return z ^ (z >> 31)
  }

  /// `value` as 16 lower-case hexadecimal digits.
  public var hex: String {
    let digits = String(value, radix: 16)
    return String(repeating: "0", count: 16 - digits.utf8.count) + digits
  }
}
