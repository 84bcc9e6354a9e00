import Formatting

/// A JSON value whose keys keep their order, so that identical runs produce byte-for-byte identical
/// output.
public indirect enum JSONValue: Equatable, Sendable {
  case null
  case bool(Bool)
  case integer(Int)
  case unsigned(UInt64)
  /// Infinity and NaN print as `null`.
  case number(Double)
  case string(String)
  case array([JSONValue])
  case object([Field])

  public struct Field: Equatable, Sendable {
    public let key: String
    public let value: JSONValue
  }

  /// Creates an object from key-value pairs, such as `[("a", 1)]`.
  public static func object(_ fields: [(String, JSONValue)]) -> JSONValue {
    .object(fields.map { Field(key: $0.0, value: $0.1) })
  }

  /// Returns a number, or `null` if `value` is nil.
  package static func number(_ value: Double?) -> JSONValue { value.map { .number($0) } ?? .null }

  /// The value serialized as one line of JSON.
  public var text: String {
    switch self {
    case .null: "null"
    case .bool(let value): "\(value)"
    case .integer(let value): "\(value)"
    case .unsigned(let value): "\(value)"
    case .number(let value): Self.digits(value)
    case .string(let value): Self.quoted(value)
    case .array(let items): "[\(items.map(\.text).joined(separator: ", "))]"
    case .object(let fields):
      "{\(fields.map { "\(Self.quoted($0.key)): \($0.value.text)" }.joined(separator: ", "))}"
    }
  }

  /// Returns the shortest decimal text that parses back to the same number. Whole numbers have no
  /// decimal point.
  package static func digits(_ value: Double) -> String {
    guard value.isFinite else { return "null" }
    if value == value.rounded(), abs(value) < 0x1p53 { return "\(Int(value))" }
    return "\(value)"
  }

  private static func quoted(_ value: String) -> String {
    var text = ""
    text.appendQuoted(value)
    return text
  }
}
