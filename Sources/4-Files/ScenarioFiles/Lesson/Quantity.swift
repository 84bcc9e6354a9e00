import Formatting

/// A number as people write it, such as `1k`, `86,400s`, `75%` or `2 TB`.
struct Quantity {
  let value: Double
  /// Whether the number has a unit of storage.
  let isBytes: Bool
  /// Whether the number has a magnitude, such as `k` or `million`.
  let isScaled: Bool
  /// The words after the number and its magnitude, in lowercase.
  let rest: String

  private static let magnitudes: [String: Double] = [
    "k": 1e3, "thousand": 1e3, "m": 1e6, "mio": 1e6, "million": 1e6, "g": 1e9, "bn": 1e9,
    "billion": 1e9, "t": 1e12, "trillion": 1e12, "p": 1e15,
  ]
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
    let text = text.lowercased().drop { $0 == " " || $0 == "~" }
    var digits = text.prefix { $0.isASCII && $0.isNumber || $0 == "," || $0 == "." }
    let tail = text[digits.endIndex...]
    if tail.first == "e", tail.dropFirst().first?.isNumber == true {
      digits = text[..<tail.dropFirst().prefix(while: \.isNumber).endIndex]
    }
    // A comma separates thousands if three digits follow it, and is a decimal point otherwise.
    let groups = digits.split(separator: ",", omittingEmptySubsequences: false)
    let isGrouped = groups.dropFirst().allSatisfy { $0.prefix(while: \.isNumber).count == 3 }
    guard let number = Double(groups.joined(separator: isGrouped ? "" : ".")) else { return nil }
    let after = text[digits.endIndex...].drop { $0 == " " }
    let word = after.first == "%" ? "%" : String(after.prefix(while: \.isLetter))
    let (bytes, magnitude) = (Self.bytes(in: word), Self.magnitudes[word])
    let scale = word == "%" ? 0.01 : bytes ?? magnitude
    (value, isBytes, isScaled) = (number * (scale ?? 1), bytes != nil, magnitude != nil)
    rest = (scale == nil ? after : after.dropFirst(word.count)).trimmed
  }

  /// Formats a size with one decimal at most, as in `5.5 TB`.
  static func text(bytes: Double) -> String {
    var (value, units) = (bytes, ["B", "kB", "MB", "GB", "TB", "PB"][...])
    while value >= 999.5, units.count > 1 { (value, units) = (value / 1000, units.dropFirst()) }
    return "\(NumberFormat.trimmed(value, value < 10 ? 1 : 0)) \(units.first!)"
  }
}
