import Formatting
import Platform

/// A number as people write it, such as `1k`, `86,400s`, `75%` or `2 TB`.
struct Quantity {
  let value: Double
  /// The value for a reader who takes the point or the comma the other way, as in `2.700`. Nil if
  /// the number is unambiguous.
  let otherReading: Double?
  /// Whether spaces separate the thousands.
  let hasSpacedDigits: Bool
  /// The unit of storage in lowercase, if the number has one.
  let unit: String?
  /// Whether the number has a magnitude, such as `k` or `million`.
  let isScaled: Bool
  /// The words after the number and its magnitude, in lowercase.
  let rest: String

  private static let magnitudes: [String: Double] = [
    "hundred": 100, "k": 1e3, "thousand": 1e3, "m": 1e6, "mio": 1e6, "million": 1e6, "g": 1e9,
    "bn": 1e9, "billion": 1e9, "t": 1e12, "trillion": 1e12, "p": 1e15,
  ]
  /// The rates that may directly follow `k` or `M`, as in `1kRPS`.
  private static let rates: Set<Substring> = ["rps", "qps", "tps", "req", "reqs", "ops"]
  private static let prefixes = ["", "kilo", "mega", "giga", "tera", "peta"]

  /// The number of bytes in a unit such as `tb`, `gib` or `megabytes`.
  private static func bytes(in unit: String) -> Double? {
    var (decimal, binary) = (1.0, 1.0)
    for prefix in prefixes {
      if ["\(prefix.prefix(1))b", prefix + "byte", prefix + "bytes"].contains(unit) {
        return decimal
      }
      if !prefix.isEmpty, unit == "\(prefix.prefix(1))ib" { return binary }
      (decimal, binary) = (decimal * 1000, binary * 1024)
    }
    return nil
  }

  /// Reads the number at the start of `text`. Returns nil if there is none.
  init?(_ text: String) {
    var rest = text.lowercased().drop { $0 == " " || $0 == "~" }
    guard let numeral = Numeral(&rest) else { return nil }
    var scale = 1.0
    var unit: String?
    var isScaled = false
    // Magnitudes and a unit multiply, as in `2 hundred thousand GB`.
    while unit == nil {
      let after = rest.drop { $0 == " " }
      var word = after.prefix(while: \.isLetter)
      if Self.rates.contains(word.dropFirst()) { word = word.prefix(1) }
      if let bytes = Self.bytes(in: String(word)) {
        scale *= bytes
        unit = String(word)
      } else if let magnitude = Self.magnitudes[String(word)], !isScaled || word.count > 1 {
        scale *= magnitude
        isScaled = true
      } else {
        break
      }
      rest = after.dropFirst(word.count)
    }
    if scale == 1, rest.trimmed.hasPrefix("%") {
      scale = 0.01
      rest = rest.drop { $0 == " " }.dropFirst()
    }
    value = numeral.value * scale
    // A calculator gives `2.738 TB`, but nobody would add the zeros of `2.700 GB`.
    let isDecimal = scale != 1 && !numeral.endsInZero
    otherReading = isDecimal ? nil : numeral.otherReading.map { $0 * scale }
    hasSpacedDigits = numeral.hasSpaces
    self.unit = unit
    self.isScaled = isScaled
    self.rest = rest.trimmed
  }

  /// Formats a number in full, as in `1,000,000` or `0.75`.
  static func text(number: Double) -> String {
    number == number.rounded() && number < Estimate.limit
      ? NumberFormat.count(Int(number)) : NumberFormat.trimmed(number, 4)
  }

  /// Formats a size with one decimal at most, as in `5.5 TB`.
  static func text(bytes: Double) -> String {
    var (value, units) = (bytes, ["B", "kB", "MB", "GB", "TB", "PB"][...])
    while value >= 999.5, units.count > 1 { (value, units) = (value / 1000, units.dropFirst()) }
    return "\(NumberFormat.trimmed(value, value < 10 ? 1 : 0)) \(units.first!)"
  }
}

/// The digits of a number with their separators and their exponent, such as `1,500.5`, `1 000`,
/// `1e+3` or `2x10^6`.
private struct Numeral {
  private(set) var value: Double
  private(set) var otherReading: Double?
  private(set) var hasSpaces = false
  let endsInZero: Bool

  /// Takes a numeral from the start of `text`. Returns nil if there is none.
  init?(_ text: inout Substring) {
    var digits = String(text.prefix { $0.isDigit || $0 == "," || $0 == "." })
    text = text.dropFirst(digits.count)
    while !digits.isEmpty, digits.allSatisfy(\.isDigit), let separator = text.first,
      separator.isWhitespace || "_'’".contains(separator),
      text.dropFirst().prefix(while: \.isDigit).count == 3
    {
      hasSpaces = hasSpaces || separator.isWhitespace
      digits += text.dropFirst().prefix(3)
      text = text.dropFirst(4)
    }
    guard let (number, other) = Self.readings(of: digits) else { return nil }
    value = number
    endsInZero = digits.last == "0"
    if let exponent = Self.exponent(after: ["^", "**"], &text) {
      value = pow(number, exponent)
    } else if let exponent = Self.exponent(after: Self.timesTenToThe, &text) {
      value = Double("\(number)e\(Int(exponent))") ?? number * pow(10, exponent)
    } else {
      otherReading = other
    }
  }

  private static let timesTenToThe =
    ["e"] + ["x", "×", "*"].flatMap { ["\($0)10^", " \($0) 10^"] }

  /// A comma separates thousands if three digits follow it and more than a zero precedes it, and is
  /// a decimal point otherwise. A point separates thousands only if there are several.
  private static func readings(of digits: String) -> (likely: Double, other: Double?)? {
    let separator: Character = digits.contains(",") ? "," : "."
    let groups = digits.split(separator: separator, omittingEmptySubsequences: false)
    let decimal = Double(groups.joined(separator: "."))
    guard groups.count > 1, groups[0].contains(where: { $0 != "0" }),
      groups.dropFirst().allSatisfy({ $0.prefix(while: \.isDigit).count == 3 }),
      let grouped = Double(groups.joined())
    else { return decimal.map { ($0, nil) } }
    guard let decimal else { return (grouped, nil) }
    let isLongGroup = groups[0].count > 3
    if separator == "," { return (grouped, isLongGroup ? decimal : nil) }
    return (decimal, isLongGroup ? nil : grouped)
  }

  private static func exponent(after signs: [String], _ text: inout Substring) -> Double? {
    guard let sign = signs.first(where: text.hasPrefix) else { return nil }
    let rest = text.dropFirst(sign.count)
    let digits = rest.dropFirst(rest.first == "+" || rest.first == "-" ? 1 : 0)
      .prefix(while: \.isDigit)
    guard let exponent = Int16(rest[..<digits.endIndex]) else { return nil }
    text = rest[digits.endIndex...]
    return Double(exponent)
  }
}

extension Character {
  fileprivate var isDigit: Bool { ("0"..."9").contains(self) && isASCII }
}
