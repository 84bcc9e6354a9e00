/// The value of a register, which is an integer or a string. An empty register is represented by
/// `nil`.
public enum HistoryValue: Hashable, Sendable, ExpressibleByIntegerLiteral,
  ExpressibleByStringLiteral
{
  case integer(Int64)
  case text(String)

  public init(integerLiteral value: Int64) { self = .integer(value) }

  public init(stringLiteral value: String) { self = .text(value) }

  /// A number that is too large for `Int64` is stored as a string of its digits.
  public init(_ value: UInt64) {
    self = Int64(exactly: value).map { .integer($0) } ?? .text("\(value)")
  }
}

/// Interns values, so that a search can compare and store integers. ID 0 stands for both nil and
/// the empty string, which key-value stores return for a missing key. `7` and `"7"` get the same
/// ID, because many stores return every value as a string.
struct ValueTable: Sendable {
  typealias ID = Int32
  static let none: ID = 0

  private(set) var values: [HistoryValue?] = [nil]
  private var integers: [Int64: ID] = [:]
  private var texts: [String: ID] = [:]
  private(set) var textBytes = 0

  mutating func id(_ value: HistoryValue?) -> ID {
    switch value {
    case nil: return Self.none
    case .integer(let number):
      if let known = integers[number] { return known }
      integers[number] = ID(values.count)
    case .text(""): return Self.none
    case .text(let text):
      if let number = Int64(text), "\(number)" == text { return id(.integer(number)) }
      if let known = texts[text] { return known }
      texts[text] = ID(values.count)
      textBytes += text.utf8.count
    }
    values.append(value)
    return ID(values.count - 1)
  }

  subscript(id: ID) -> HistoryValue? { values[Int(id)] }
}

extension HistoryValue {
  /// The value converted to a key name. The number `7` and the string `"7"` name the same key.
  public var text: String {
    switch self {
    case .integer(let number): "\(number)"
    case .text(let text): text
    }
  }
}
