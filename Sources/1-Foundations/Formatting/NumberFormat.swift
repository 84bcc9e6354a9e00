/// Formats every number that a person reads: `5,721`, `49%`, `43ms`, `3.6s`, `600 req/s`.
///
/// A value that is missing or not finite is `-`, never 0.
public enum NumberFormat {
  /// A whole number with thousands separators: `5,721`.
  public static func count(_ value: Int) -> String {
    let digits = String(value.magnitude)
    var text = value < 0 ? "-" : ""
    for (index, digit) in digits.enumerated() {
      if index > 0, (digits.count - index) % 3 == 0 { text += "," }
      text.append(digit)
    }
    return text
  }

  /// Formats a number with exactly `decimals` decimal places (0...9), such as `12.3`. Halves are
  /// rounded away from zero. There are no thousands separators, so a program can parse the result.
  public static func fixed(_ value: Double, _ decimals: Int = 1) -> String {
    let decimals = min(max(decimals, 0), 9)
    let scale = powerOfTen(decimals)
    let scaled = (value.magnitude * Double(scale)).rounded()
    guard scaled.isFinite, scaled < 9e15 else { return "-" }
    let whole = Int(scaled)
    let sign = value < 0 && whole != 0 ? "-" : ""
    if decimals == 0 { return sign + String(whole) }
    let fraction = String(whole % scale)
    return sign + String(whole / scale) + "."
      + String(repeating: "0", count: decimals - fraction.count) + fraction
  }

  /// Formats a number with at most `decimals` decimal places and no trailing zeros: `99.95`, `12`.
  public static func trimmed(_ value: Double, _ decimals: Int) -> String {
    var text = fixed(value, decimals)
    guard text.contains(".") else { return text }
    while text.last == "0" { text.removeLast() }
    if text.last == "." { text.removeLast() }
    return text
  }

  /// Formats a number in at most five columns, using an SI prefix if needed: `7`, `0.3`, `812`,
  /// `1.2k`, `45k`, `3.1M`.
  public static func compact(_ value: Double?) -> String {
    guard let value, value.isFinite else { return "-" }
    var rest = value.magnitude
    var prefixes = ["", "k", "M", "G", "T", "P", "E"][...]
    while rest >= 999.5 && prefixes.count > 1 {
      rest /= 1000
      prefixes.removeFirst()
    }
    let digits = trimmed(rest, rest < 9.95 ? 1 : 0)
    return (value < 0 && digits != "0" ? "-" : "") + digits + prefixes.first!
  }

  public static func compact(_ value: Int) -> String { compact(Double(value)) }

  /// Formats a share from 0 to 1 as a percentage, such as `49%`, `0.7%` or `99.9%`. By default,
  /// only values below 1% or above 99% get a decimal place. The result is `0%` or `100%` only if
  /// the share is exactly 0 or 1.
  public static func percent(_ share: Double?, decimals: Int? = nil) -> String {
    guard let share, share.isFinite else { return "-" }
    let isNearEnd = (share > 0 && share < 0.0095) || (share > 0.9905 && share < 1)
    return percentDigits(share, decimals: decimals ?? (isNearEnd ? 1 : 0)) + "%"
  }

  /// Formats a share as a percentage without the percent sign: `100`, `99.9`, `0.0`. Use this in a
  /// table whose column heading shows the unit.
  public static func percentDigits(_ share: Double?, decimals: Int = 1) -> String {
    guard let share, share.isFinite else { return "-" }
    // Treat a value very close to 1 as 100%, because a sum of many shares can fall slightly short
    // through rounding.
    if abs(share - 1) < 1e-9 { return "100" }
    let value = share * 100
    guard value > 0, value < 100 else { return fixed(value, decimals) }
    // Don't round to 0% or 100%. For example, showing 99.96% availability as 100.0% would hide the
    // failures.
    let step = 1 / Double(powerOfTen(decimals))
    return fixed(min(max(value, step), 100 - step), decimals)
  }

  /// Rounds a share to a whole percentage, but avoids a misleading 0 or 100. For example, 99.7%
  /// gives 99. Only a share below 0.05% gives 0, and only one above 99.95% gives 100.
  public static func wholePercent(_ share: Double) -> Int {
    guard share.isFinite else { return 0 }
    let percent = share * 100
    if percent > 99.95 || percent < 0.05 { return Int(percent.rounded()) }
    return max(1, min(99, Int(percent.rounded())))
  }

  /// Formats a duration in milliseconds or seconds, whichever suits its size: `0.4ms`, `43ms`,
  /// `3.6s`, `25s`.
  public static func duration(seconds: Double?) -> String {
    guard let seconds, seconds.isFinite else { return "-" }
    let (value, unit) = seconds.magnitude < 0.9995 ? (seconds * 1000, "ms") : (seconds, "s")
    return fixed(value, value.magnitude < 9.95 && value != 0 ? 1 : 0) + unit
  }

  public static func duration(milliseconds: Double?) -> String {
    duration(seconds: milliseconds.map { $0 / 1e3 })
  }

  public static func duration(nanoseconds: Int64?) -> String {
    duration(seconds: nanoseconds.map { Double($0) / 1e9 })
  }

  /// Formats milliseconds in about five characters, without the unit: `0.42`, `14.2`, `1234`. Use
  /// this in a table whose column heading shows the unit.
  public static func millisecondDigits(_ value: Double?) -> String {
    guard let value, value.isFinite else { return "-" }
    return fixed(value, value < 9.995 ? 2 : value < 99.95 ? 1 : 0)
  }

  public static func millisecondDigits(nanoseconds: Int64?) -> String {
    millisecondDigits(nanoseconds.map { Double($0) / 1e6 })
  }

  /// A rate per second: `600 req/s`, `1,400 ops/s`.
  public static func rate(_ perSecond: Double?, of unit: String = "req") -> String {
    guard let perSecond, perSecond.magnitude < 9e15 else { return "-" }
    let digits =
      perSecond.magnitude < 9.95 ? trimmed(perSecond, 1) : count(Int(perSecond.rounded()))
    return "\(digits) \(unit)/s"
  }

  /// A price: `$1,420`, `-$40`.
  public static func dollars(_ amount: Int) -> String {
    (amount < 0 ? "-$" : "$") + count(abs(amount))
  }

  private static func powerOfTen(_ exponent: Int) -> Int {
    (0..<exponent).reduce(1) { power, _ in power * 10 }
  }
}
