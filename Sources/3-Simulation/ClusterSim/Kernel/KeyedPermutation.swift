/// A pseudo-random permutation of 0..<count, determined by `key`. Elements are computed on demand,
/// so unlike a shuffled list it needs no storage.
///
/// An index is written as two digits in base ceil(sqrt(count)) and passed through a Feistel
/// network. This is repeated until the result is in range (cycle walking; Black and Rogaway,
/// "Ciphers with Arbitrary Finite Domains", CT-RSA 2002, sections 4 and 5). The mapping is a
/// bijection for every key. A 64-bit key allows at most 2^64 different orders, which is enough in
/// practice.
struct KeyedPermutation {
  let count: Int
  private let radix: UInt64
  private let key: UInt64
  private static let rounds: UInt64 = 8

  /// - Parameter count: 1...2^31.
  init(count: Int, key: UInt64) {
    precondition(count > 0 && count <= 1 << 31)
    self.count = count
    self.key = key
    var radix = UInt64(Double(count).squareRoot())
    while radix * radix < UInt64(count) { radix += 1 }
    self.radix = radix
  }

  /// The element at `index`. Each number in 0..<count appears exactly once.
  subscript(index: Int) -> Int {
    precondition(index >= 0 && index < count)
    var element = UInt64(index)
    repeat { element = encipher(element) } while element >= UInt64(count)
    return Int(element)
  }

  private func encipher(_ element: UInt64) -> UInt64 {
    var (high, low) = element.quotientAndRemainder(dividingBy: radix)
    for round in 0..<Self.rounds {
      var mixed = SplitMix64(seed: key ^ (round << 32 | low))
      var sum = high + mixed.next().multipliedFullWidth(by: radix).high
      if sum >= radix { sum -= radix }
      (high, low) = (low, sum)
    }
    return high * radix + low
  }
}
