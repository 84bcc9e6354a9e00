import CCompression

/// Describes how a client or a proxy hashes a key to find the key's server. Except for `murmur2`,
/// it corresponds to twemproxy's `hash` and `hash_tag` options.
public struct KeyHash: Equatable, Sendable {
  public enum Function: String, CaseIterable, Sendable {
    case md5, crc16, crc32, crc32a
    case fnv32 = "fnv1_32"
    case fnv32a = "fnv1a_32"
    case fnv64 = "fnv1_64"
    case fnv64a = "fnv1a_64"
    case murmur
    /// The hash of Kafka's Java producer: MurmurHash2 with Kafka's seed, without its sign bit.
    case murmur2
    case oneAtATime = "one_at_a_time"
  }

  public let function: Function
  /// An opening and a closing delimiter, such as `{` and `}`. If a key has text between the two,
  /// only that text is hashed.
  public let tag: [UInt8]?

  public init(_ function: Function, tag: [UInt8]? = nil) {
    self.function = function
    self.tag = tag
  }

  /// The number of possible hash values. twemproxy's `crc32`, inherited from libmemcached, has only
  /// 2^15. These cover a tiny part of a 32-bit hash ring, so nearly all keys go to the same server.
  public var valueCount: UInt64 {
    switch function {
    case .crc32: 1 << 15
    case .murmur2: 1 << 31
    default: 1 << 32
    }
  }

  func value(of key: KeyBytes) -> UInt32 {
    let key = tagged(key)
    switch function {
    case .md5: return UInt32(truncatingIfNeeded: KetamaPlacement.md5(key).0)
    case .crc16: return Self.crc16(key)
    case .crc32: return Self.crc32(key) >> 16 & 0x7fff
    case .crc32a: return Self.crc32(key)
    case .fnv32: return Self.fnv(key, 0x811c_9dc5, 0x0100_0193, isA: false)
    case .fnv32a: return Self.fnv(key, 0x811c_9dc5, 0x0100_0193, isA: true)
    // Computing FNV in 32 bits is enough here, because the low 32 bits of the 64-bit hash depend
    // only on the low 32 bits of the hash state.
    case .fnv64: return Self.fnv(key, 0x8422_2325, 0x1b3, isA: false)
    case .fnv64a: return Self.fnv(key, 0x8422_2325, 0x1b3, isA: true)
    case .murmur:
      return Self.murmur(key, seed: 0xdead_beef &* UInt32(truncatingIfNeeded: key.count))
    case .murmur2: return Self.murmur(key, seed: 0x9747_b28c) & 0x7fff_ffff
    case .oneAtATime: return Self.oneAtATime(key)
    }
  }

  private func tagged(_ key: KeyBytes) -> KeyBytes {
    guard let tag, let start = key.firstIndex(of: tag[0]),
      let end = key[(start + 1)...].firstIndex(of: tag[1]), end > start + 1
    else { return key }
    return KeyBytes(rebasing: key[(start + 1)..<end])
  }

  /// Sign-extends a byte, to match C code on machines where `char` is signed, as it usually is.
  private static func signed(_ byte: UInt8) -> UInt32 {
    UInt32(bitPattern: Int32(Int8(bitPattern: byte)))
  }

  private static func crc32(_ key: KeyBytes) -> UInt32 {
    UInt32(crc32_z(0, key.baseAddress, key.count))
  }

  /// Computes the XMODEM CRC-16 in 32 bits, as twemproxy does. The low 16 bits of the result are
  /// the standard CRC. The high 16 bits hold bits that the standard algorithm shifts out and
  /// discards.
  private static func crc16(_ key: KeyBytes) -> UInt32 {
    key.reduce(0) { value, byte in
      var entry = (value >> 8 ^ UInt32(byte)) << 8 & 0xff00
      for _ in 0..<8 {
        let carry: UInt32 = entry & 0x8000 != 0 ? 0x1021 : 0
        entry = (entry << 1 ^ carry) & 0xffff
      }
      return value << 8 ^ entry
    }
  }

  private static func fnv(
    _ key: KeyBytes, _ start: UInt32, _ prime: UInt32, isA: Bool
  ) -> UInt32 {
    key.reduce(start) { value, byte in
      isA ? (value ^ signed(byte)) &* prime : value &* prime ^ signed(byte)
    }
  }

  /// MurmurHash2.
  private static func murmur(_ key: KeyBytes, seed: UInt32) -> UInt32 {
    let factor: UInt32 = 0x5bd1_e995
    var value = seed ^ UInt32(truncatingIfNeeded: key.count)
    for start in stride(from: 0, to: key.count, by: 4) {
      let bytes = key[start..<min(start + 4, key.count)]
      var word = bytes.reversed().reduce(0 as UInt32) { $0 << 8 | UInt32($1) }
      if bytes.count == 4 {
        word = word &* factor
        word = (word ^ word >> 24) &* factor
        value = value &* factor ^ word
      } else {
        value = (value ^ word) &* factor
      }
    }
    value = (value ^ value >> 13) &* factor
    return value ^ value >> 15
  }

  /// Bob Jenkins's one-at-a-time hash.
  private static func oneAtATime(_ key: KeyBytes) -> UInt32 {
    var value = key.reduce(0 as UInt32) { value, byte in
      var value = value &+ signed(byte)
      value = value &+ value << 10
      return value ^ value >> 6
    }
    value = value &+ value << 3
    value ^= value >> 11
    return value &+ value << 15
  }
}
