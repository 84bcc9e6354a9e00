/// A fast natural logarithm for drawing exponential delays. It replaces division with a table of
/// 128 reciprocals, and takes half the time of `PortableMath.log`.
///
/// Write x as 2^k * m, and let c be the midpoint of the table interval that contains m. Then ln x =
/// k ln 2 + ln c + ln(1 + r), where r = m / c - 1. Since |r| < 1/255, six terms of the series for
/// ln(1 + r) leave an error below 10^-17. The method is Tang's (ACM TOMS 16, 1990). It uses only
/// additions and multiplications, so the result is the same on every CPU.
enum UnitLogarithm {
  /// The lookup table splits the range between consecutive powers of two into 2^7 intervals.
  static var intervalBits: UInt64 { 7 }
  static var width: UInt64 { 1 << (52 - intervalBits) }
  /// The bit pattern of the lower bound of the table's first interval. The bound is 0.6875 plus
  /// half an interval, so that one interval has the midpoint c = 1. In that interval, `r = m / c -
  /// 1` has no rounding error. This keeps results near zero from turning negative.
  static var first: UInt64 { 0.6875.bitPattern + width / 2 }

  /// Returns -ln(n / 2^53) for n in 1...2^53. The error is within 2 x 10^-15 plus one unit in the
  /// last place.
  @inline(__always)
  static func negative(_ n: Int64) -> Double {
    let bits = Double(n).bitPattern
    let offset = bits &- first
    let exponent = Int64(bitPattern: offset) >> 52
    let m = Double(bitPattern: bits &- UInt64(bitPattern: exponent) << 52)
    let index = Int(truncatingIfNeeded: offset >> (52 - intervalBits) & 127) &* 2
    let r = m * intervals[index] - 1
    let square = r * r
    let tail = r * (1.0 / 5) - 1.0 / 4 - square * (1.0 / 6)
    let series = r + square * (r * (1.0 / 3) - 1.0 / 2 + square * tail)
    return Double(53 &- exponent) * 6.93147180559945309417e-01 - intervals[index &+ 1] - series
  }
}
