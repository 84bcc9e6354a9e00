/// The hash of Cassandra's Murmur3Partitioner: the first half of the 128-bit MurmurHash3 for x64,
/// with the seed 0.
enum Murmur3 {
  static func token(_ text: String) -> UInt64 {
    let bytes = Array(text.utf8)
    let tail = bytes.count / 16 * 16
    var (low, high) = (UInt64(0), UInt64(0))
    for start in stride(from: 0, to: tail, by: 16) {
      low ^= scrambleLow(word(bytes[start..<start + 8]) { UInt64($0) })
      low = (rotate(low, by: 27) &+ high) &* 5 &+ 0x52dc_e729
      high ^= scrambleHigh(word(bytes[start + 8..<start + 16]) { UInt64($0) })
      high = (rotate(high, by: 31) &+ low) &* 5 &+ 0x3849_5ab5
    }
    // Unlike the reference implementation, Cassandra extends the sign of each remaining byte.
    func signed(_ byte: UInt8) -> UInt64 { UInt64(bitPattern: Int64(Int8(bitPattern: byte))) }
    low ^= scrambleLow(word(bytes[tail...].prefix(8), signed)) ^ UInt64(bytes.count)
    high ^= scrambleHigh(word(bytes[tail...].dropFirst(8), signed)) ^ UInt64(bytes.count)
    low &+= high
    high &+= low
    return avalanche(low) &+ avalanche(high)
  }

  /// Combines up to eight bytes, the least significant first.
  private static func word(_ bytes: ArraySlice<UInt8>, _ widen: (UInt8) -> UInt64) -> UInt64 {
    bytes.reversed().reduce(0) { $0 << 8 ^ widen($1) }
  }

  private static func scrambleLow(_ word: UInt64) -> UInt64 {
    rotate(word &* 0x87c3_7b91_1142_53d5, by: 31) &* 0x4cf5_ad43_2745_937f
  }

  private static func scrambleHigh(_ word: UInt64) -> UInt64 {
    rotate(word &* 0x4cf5_ad43_2745_937f, by: 33) &* 0x87c3_7b91_1142_53d5
  }

  private static func rotate(_ word: UInt64, by bits: UInt64) -> UInt64 {
    word << bits | word >> (64 - bits)
  }

  private static func avalanche(_ word: UInt64) -> UInt64 {
    var word = (word ^ word >> 33) &* 0xff51_afd7_ed55_8ccd
    word = (word ^ word >> 33) &* 0xc4ce_b9fe_1a85_ec53
    return word ^ word >> 33
  }
}
