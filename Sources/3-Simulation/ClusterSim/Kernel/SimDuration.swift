/// A duration of virtual time in signed nanoseconds.
public struct SimDuration: Comparable, Hashable, Sendable {
  /// The length in nanoseconds.
  public var nanoseconds: Int64

  public init(nanoseconds: Int64) {
    self.nanoseconds = nanoseconds
  }

  public static let zero = SimDuration(nanoseconds: 0)

  public static func nanoseconds(_ count: Int64) -> SimDuration { SimDuration(nanoseconds: count) }
  public static func microseconds(_ count: Int64) -> SimDuration {
    SimDuration(nanoseconds: count * 1_000)
  }
  public static func milliseconds(_ count: Int64) -> SimDuration {
    SimDuration(nanoseconds: count * 1_000_000)
  }

  /// A length in seconds, rounded to the nearest nanosecond (halves away from zero). Traps if the
  /// length is not a number or does not fit into 64 bits of nanoseconds.
  public static func seconds(_ seconds: Double) -> SimDuration {
    SimDuration(nanoseconds: Int64((seconds * 1e9).rounded()))
  }

  /// The length in seconds, rounded to a `Double`.
  public var seconds: Double { Double(nanoseconds) / 1e9 }

  /// The length in milliseconds, rounded to a `Double`.
  public var milliseconds: Double { Double(nanoseconds) / 1e6 }

  public static func < (left: SimDuration, right: SimDuration) -> Bool {
    left.nanoseconds < right.nanoseconds
  }

  public static func + (left: SimDuration, right: SimDuration) -> SimDuration {
    SimDuration(nanoseconds: left.nanoseconds + right.nanoseconds)
  }

  public static func - (left: SimDuration, right: SimDuration) -> SimDuration {
    SimDuration(nanoseconds: left.nanoseconds - right.nanoseconds)
  }

  public static func += (left: inout SimDuration, right: SimDuration) {
    left.nanoseconds += right.nanoseconds
  }

  public static func * (span: SimDuration, factor: Int) -> SimDuration {
    SimDuration(nanoseconds: span.nanoseconds * Int64(factor))
  }

  /// Divides, rounding toward zero.
  public static func / (span: SimDuration, divisor: Int) -> SimDuration {
    SimDuration(nanoseconds: span.nanoseconds / Int64(divisor))
  }

  public static prefix func - (span: SimDuration) -> SimDuration {
    SimDuration(nanoseconds: -span.nanoseconds)
  }
}

extension SimDuration {
  /// The accepted format of a duration, for error messages.
  public static let grammar = "a number and a unit (ns, us, ms, s, m or h), such as 250ms or 1m30s"

  /// The duration units, each with its length in nanoseconds.
  public static let units: [(names: [String], scale: Int64)] = [
    (["ns"], 1), (["us"], 1_000), (["ms"], 1_000_000),
    (["s", "sec", "second", "seconds"], 1_000_000_000),
    (["m", "min", "minute", "minutes"], 60_000_000_000),
    (["h", "hour", "hours"], 3_600_000_000_000),
  ]

  /// Parses a duration such as `250ms`, `1.5s`, `2 m` or `1m30s`. Each part is an unsigned decimal
  /// number followed by a unit, and the units must be in decreasing order. The result is exact:
  /// values that are finer than a nanosecond or that overflow are rejected.
  public static func parse(_ text: some StringProtocol) -> Result<SimDuration, ParseError> {
    let text = String(text)
    var rest = text[...]
    var total: Int64 = 0
    var lastScale = Int64.max
    repeat {
      if lastScale != .max { rest = rest.drop { $0 == " " } }
      let number = rest.prefix { ("0"..."9").contains($0) || $0 == "." }
      let unit = rest[number.endIndex...].drop { $0 == " " }.prefix(while: \.isLetter)
      guard let scale = units.first(where: { $0.names.contains(String(unit)) })?.scale,
        scale < lastScale
      else { return .failure(ParseError("`\(text)` is not a duration", expected: grammar)) }
      let part = parse(number, scale: scale, in: text)
      guard case .success(let length) = part else { return part }
      guard length.nanoseconds <= .max - total else { return .failure(tooLong(text)) }
      total += length.nanoseconds
      lastScale = scale
      rest = rest[unit.endIndex...]
    } while !rest.isEmpty
    return .success(SimDuration(nanoseconds: total))
  }

  /// Parses the number in one part of a duration, such as the `30` in `1m30s`. `text` is the whole
  /// duration, for error messages.
  private static func parse(
    _ number: Substring, scale: Int64, in text: String
  ) -> Result<SimDuration, ParseError> {
    let parts = number.split(separator: ".", omittingEmptySubsequences: false)
    let tooFine = ParseError(
      "`\(text)` has sub-nanosecond precision", expected: "a whole number of nanoseconds")
    guard parts.count <= 2, parts.allSatisfy({ !$0.isEmpty }) else {
      return .failure(ParseError("`\(text)` is not a duration", expected: grammar))
    }
    // The text contains only digits, so the conversion fails only if the number is too large.
    guard let whole = Int64(parts[0]) else { return .failure(tooLong(text)) }
    let (base, overflow) = whole.multipliedReportingOverflow(by: scale)
    var total = base
    if parts.count == 2 {
      var rest = scale
      for digit in parts[1].utf8 {
        let value = Int64(digit - UInt8(ascii: "0"))
        // Reject a digit whose decimal place is not worth a whole number of nanoseconds. For
        // example, a minute is 6 x 10^10 ns, so a duration in minutes may have up to ten decimal
        // places.
        guard rest % 10 == 0 || value == 0 else { return .failure(tooFine) }
        rest /= 10
        let (sum, full) = total.addingReportingOverflow(value * rest)
        if full { return .failure(tooLong(text)) }
        total = sum
      }
    }
    return overflow ? .failure(tooLong(text)) : .success(SimDuration(nanoseconds: total))
  }

  private static func tooLong(_ text: some StringProtocol) -> ParseError {
    ParseError("`\(text)` exceeds the maximum duration", expected: "a duration under 292 years")
  }

}

extension SimDuration: CustomStringConvertible {
  /// The exact duration, such as `1.5ms` or `90s`. It uses the largest unit (ns, us, ms or s) in
  /// which the value is at least 1.
  public var description: String {
    let size = nanoseconds.magnitude
    let (unit, scale, digits): (String, UInt64, Int) =
      switch size {
      case 0: ("s", 1, 0)
      case ..<1_000: ("ns", 1, 0)
      case ..<1_000_000: ("us", 1_000, 3)
      case ..<1_000_000_000: ("ms", 1_000_000, 6)
      default: ("s", 1_000_000_000, 9)
      }
    let sign = nanoseconds < 0 ? "-" : ""
    let rest = String(size % scale)
    var fraction = String(repeating: "0", count: max(0, digits - rest.utf8.count)) + rest
    while fraction.hasSuffix("0") { fraction.removeLast() }
    return sign + String(size / scale) + (fraction.isEmpty ? "" : "." + fraction) + unit
  }
}

extension SimDuration {
  /// The duration in seconds with one decimal: `12.3s`.
  var inSeconds: String {
    let tenths = (nanoseconds + 50_000_000) / 100_000_000
    return "\(tenths / 10).\(tenths % 10)s"
  }
}
