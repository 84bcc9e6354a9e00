/// The SplitMix64 generator (Steele, Lea, Flood, OOPSLA 2014, with the constants of Vigna's
/// `splitmix64.c`). It expands a 64-bit seed into the state of a `RandomStream`.
struct SplitMix64 {
  private var state: UInt64

  init(seed: UInt64) {
    state = seed
  }

  mutating func next() -> UInt64 {
    state &+= 0x9e37_79b9_7f4a_7c15
    var z = state
    z = (z ^ (z >> 30)) &* 0xbf58_476d_1ce4_e5b9
    z = (z ^ (z >> 27)) &* 0x94d0_49bb_1331_11eb
    return z ^ (z >> 31)
  }
}

/// One independent stream of random numbers: xoshiro256** 1.0 (Blackman and Vigna 2018).
///
/// Each purpose (network, workload, each node) draws from its own stream, so an extra draw from one
/// stream does not change the numbers of the others. The sampling functions are implemented here
/// because the standard library's versions may change between releases, which would break
/// determinism.
public struct RandomStream: Hashable, Sendable {
  private var s0: UInt64
  private var s1: UInt64
  private var s2: UInt64
  private var s3: UInt64

  /// Creates the random stream for one purpose. Use `index` to get several independent streams for
  /// the same purpose. Two indexes never give the same initial state for one seed and purpose,
  /// because every seeding step is a bijection.
  public init(seed: UInt64, purpose: UInt64, index: UInt64 = 0) {
    var bySeed = SplitMix64(seed: seed)
    var byPurpose = SplitMix64(seed: bySeed.next() ^ purpose)
    var byIndex = SplitMix64(seed: byPurpose.next() ^ index)
    self.init(state: (byIndex.next(), byIndex.next(), byIndex.next(), byIndex.next()))
  }

  /// Creates a generator with the given state, which must not be all zeros.
  init(state: (UInt64, UInt64, UInt64, UInt64)) {
    precondition(state.0 | state.1 | state.2 | state.3 != 0, "xoshiro256** needs a state")
    (s0, s1, s2, s3) = state
  }

  /// The next 64 random bits.
  @inline(__always)
  public mutating func next() -> UInt64 {
    let product = s1 &* 5
    let result = ((product << 7) | (product >> 57)) &* 9
    let t = s1 << 17
    s2 ^= s0
    s3 ^= s1
    s1 ^= s2
    s0 ^= s3
    s2 ^= t
    s3 = (s3 << 45) | (s3 >> 19)
    return result
  }

  /// Uniform in 0..<n without bias (Lemire 2019); `n` must be positive.
  @inline(__always)
  public mutating func below(_ n: UInt32) -> UInt32 {
    precondition(n > 0)
    var product = UInt64(UInt32(truncatingIfNeeded: next() >> 32)) &* UInt64(n)
    if UInt32(truncatingIfNeeded: product) < n {
      let threshold = (0 &- n) % n
      while UInt32(truncatingIfNeeded: product) < threshold {
        product = UInt64(UInt32(truncatingIfNeeded: next() >> 32)) &* UInt64(n)
      }
    }
    return UInt32(truncatingIfNeeded: product >> 32)
  }

  /// Uniform in 0..<n without bias (Lemire 2019); `n` must be positive.
  @inline(__always)
  public mutating func below(_ n: Int) -> Int {
    precondition(n > 0)
    let bound = UInt64(n)
    var product = next().multipliedFullWidth(by: bound)
    if product.low < bound {
      let threshold = (0 &- bound) % bound
      while product.low < threshold {
        product = next().multipliedFullWidth(by: bound)
      }
    }
    return Int(truncatingIfNeeded: product.high)
  }

  /// Uniform in [0, 1), a multiple of 2^-53.
  @inline(__always)
  public mutating func unit() -> Double {
    Double(Int64(bitPattern: next() >> 11)) * 0x1p-53
  }

  /// True with probability numerator / denominator, exactly. The ratio must be within 0...1.
  @inline(__always)
  public mutating func chance(_ numerator: Int, _ denominator: Int) -> Bool {
    precondition(numerator >= 0 && numerator <= denominator)
    return below(denominator) < numerator
  }

  /// Picks an element uniformly at random. The collection must not be empty.
  @inline(__always)
  public mutating func pick<C: RandomAccessCollection>(_ elements: C) -> C.Element {
    elements[elements.index(elements.startIndex, offsetBy: below(elements.count))]
  }

  /// Shuffles in place; every order is equally likely (Fisher and Yates, from the end).
  @inline(__always)
  public mutating func shuffle<C: RandomAccessCollection & MutableCollection>(_ elements: inout C) {
    var end = elements.count
    while end > 1 {
      let chosen = below(end)
      end -= 1
      elements.swapAt(
        elements.index(elements.startIndex, offsetBy: chosen),
        elements.index(elements.startIndex, offsetBy: end))
    }
  }

  /// Draws from the exponential distribution with mean 1, by inverse transform sampling. It
  /// consumes one random number, and the result is at most 36.8.
  @inline(__always)
  public mutating func exponential() -> Double {
    UnitLogarithm.negative(Int64(bitPattern: next() >> 11) &+ 1)
  }

  /// Draws from the standard normal distribution, using Marsaglia's polar method. The method yields
  /// two values, but the second is discarded so that the stream needs no extra state.
  public mutating func gaussian() -> Double {
    while true {
      let x = 2 * unit() - 1
      let y = 2 * unit() - 1
      let square = x * x + y * y
      if square < 1 && square > 0 {
        return x * (-2 * PortableMath.log(square) / square).squareRoot()
      }
    }
  }
}
