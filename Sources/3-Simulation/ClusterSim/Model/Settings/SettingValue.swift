/// The type of a setting and its range; ranges include both ends.
public enum SettingKind: Equatable, Sendable {
  case integer(ClosedRange<Int>)
  case number(ClosedRange<Double>)
  /// A share from 0 to 1, written `0.05` or `5%`.
  case share
  case span(ClosedRange<SimDuration>)
  /// Bytes, written `1024`, `1KiB`, `4MiB`.
  case bytes(ClosedRange<Int>)
  case flag
  case choice([String])
  case distribution
  /// A setting that takes either a single value or one value per location. If the values are
  /// integers, their sum is the cluster-wide total. If they are durations, an entry named `default`
  /// applies to every location that isn't listed.
  indirect case byLocation(SettingKind)

  /// The kind of value, ignoring whether it is set per location. Returns the wrapped kind for
  /// `byLocation`, and `self` otherwise.
  public var single: SettingKind { if case .byLocation(let kind) = self { kind } else { self } }

  /// The allowed range of values, as text for help and error messages.
  public var range: String {
    switch self {
    case .integer(let range): "\(range.lowerBound) to \(range.upperBound)"
    case .number(let range): "\(range.lowerBound) to \(range.upperBound)"
    case .share: "0% to 100%"
    case .span(let range): "\(range.lowerBound) to \(range.upperBound)"
    case .bytes(let range): "\(range.lowerBound) to \(range.upperBound) bytes"
    case .flag: "true or false"
    case .choice(let names): names.joined(separator: ", ")
    case .distribution:
      "constant 1ms, uniform 1ms 2ms, exponential 1ms, normal 5ms 1ms, lognormal 1ms 0.5 "
        + "or pareto 1ms 2.5"
    case .byLocation(let kind): "\(kind.range), or per location, such as \(kind.locationExample)"
    }
  }
}

/// A setting's parsed value, with one case for each type of setting.
public enum SettingValue: Equatable, Sendable {
  case integer(Int)
  case number(Double)
  case span(SimDuration)
  case flag(Bool)
  case word(String)
  case distribution(Distribution)
  case byLocation([LocationValue<SettingValue>])

  /// The value as text, in the form that the `set` command accepts and the screen shows.
  public var text: String {
    switch self {
    case .integer(let value): "\(value)"
    case .number(let value): "\(value)"
    case .span(let value): value.description
    case .flag(let value): value ? "true" : "false"
    case .word(let value): value
    case .distribution(let value): value.description
    case .byLocation(let values):
      "{" + values.map { "\($0.location): \($0.value.text)" }.joined(separator: ", ") + "}"
    }
  }
}

/// The error for text that is not a valid value for a setting. `message` says which values are
/// valid.
public struct SettingError: Error, Equatable, Sendable {
  public let message: String
  public init(_ message: String) { self.message = message }
}

extension SettingKind {
  /// Reads `text` as a value of this kind.
  public func parse(_ text: String) throws(SettingError) -> SettingValue {
    switch self {
    case .integer(let range):
      guard let value = Int(text), range.contains(value) else { throw invalidValue(text) }
      return .integer(value)
    case .number(let range):
      guard let value = Double(text), value.isFinite, range.contains(value) else {
        throw invalidValue(text)
      }
      return .number(value)
    case .share:
      let percent = text.hasSuffix("%")
      let digits = percent ? text.dropLast().split(separator: " ").joined(separator: " ") : text
      guard let read = Double(digits), read.isFinite else {
        throw invalidValue(text)
      }
      let value = percent ? read / 100 : read
      guard (0...1).contains(value) else { throw invalidValue(text) }
      return .number(value)
    case .span(let range):
      guard case .success(let value) = SimDuration.parse(text), range.contains(value) else {
        throw invalidValue(text)
      }
      return .span(value)
    case .bytes(let range):
      guard let value = Self.bytes(text), range.contains(value) else { throw invalidValue(text) }
      return .integer(value)
    case .flag:
      switch text.lowercased() {
      case "true", "on", "yes": return .flag(true)
      case "false", "off", "no": return .flag(false)
      default: throw invalidValue(text)
      }
    case .choice(let names):
      // Ignore case, because consistency levels are usually written in capitals.
      let word = text.lowercased()
      guard names.contains(word) else { throw invalidValue(text) }
      return .word(word)
    case .distribution:
      switch Distribution.parse(text) {
      case .success(let value): return .distribution(value)
      case .failure(let error): throw SettingError(error.description)
      }
    case .byLocation(let kind):
      guard text.hasPrefix("{"), text.hasSuffix("}") else {
        do { return try kind.parse(text) } catch { throw invalidValue(text) }
      }
      let values = try kind.byLocation(text)
      if case .integer(let range) = kind {
        var sum = 0
        for case .integer(let count) in values.map(\.value) { sum += count }
        guard range.contains(sum) else { throw invalidValue(text) }
      }
      return .byLocation(values)
    }
  }

  private func invalidValue(_ text: String) -> SettingError {
    // If the value has a decimal comma, such as `0,9`, suggest a decimal point. Don't accept the
    // comma, because `1,000` would be ambiguous.
    let hasComma = text.contains(",") && (try? parse(String(text.replacing(",", with: ".")))) != nil
    let advice = hasComma ? "; use a decimal point: \(text.replacing(",", with: "."))" : ""
    return SettingError("'\(text)' is not valid; expected \(range)\(advice)")
  }

  private static func bytes(_ text: String) -> Int? {
    for (suffix, factor) in [("KiB", 1024), ("MiB", 1_048_576), ("B", 1)]
    where text.hasSuffix(suffix) {
      guard let count = Int(text.dropLast(suffix.count)) else { return nil }
      let (bytes, overflow) = count.multipliedReportingOverflow(by: factor)
      return overflow ? nil : bytes
    }
    return Int(text)
  }
}
