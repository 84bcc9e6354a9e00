extension Sequence where Element: BinaryInteger {
  /// The 64-bit FNV-1a hash, which is the same in every process. No element may be negative.
  @inlinable public var fnv1a: UInt64 {
    reduce(0xcbf2_9ce4_8422_2325) { ($0 ^ UInt64($1)) &* 0x100_0000_01b3 }
  }
}
