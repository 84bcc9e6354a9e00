/// Records the data types of a history's keys and values, so that the user can be warned if types
/// are mixed. The checkers treat `7` and `"7"` as equal, because many stores return every value as
/// a string. If a history uses both types, this rule could hide a real difference.
public struct WrittenTypes: Sendable {
  public enum Role: Int, CaseIterable, Sendable { case key, value }

  private enum Kind: Int, CaseIterable {
    case integer, decimal, notANumber, digitString, emptyString, colonString, otherString
    /// A keyword, a symbol or a boolean.
    case word
  }

  /// A bit set of the types seen so far, with separate bits for the types of keys and the types of
  /// values.
  private var seen: UInt32 = 0
  private var firstPositions: [Int: (line: Int, column: Int)] = [:]

  public init() {}

  /// Records the data type (such as integer or string) of the key or value at `offset` in `event`.
  /// Only the first occurrence of each type is kept.
  public mutating func record(
    _ role: Role, at offset: Int, _ event: HistoryEvent, _ forms: FormReader
  ) {
    guard let kind = Self.kind(at: offset, forms) else { return }
    let bit = Self.bit(role, kind)
    if seen & 1 << bit != 0 { return }
    seen |= 1 << bit
    firstPositions[bit] = (event.line, event.column)
  }

  private static func bit(_ role: Role, _ kind: Kind) -> Int { role.rawValue * 16 + kind.rawValue }

  /// The type of the value at `offset`. Returns nil if the value is itself nil or a collection.
  private static func kind(at offset: Int, _ forms: FormReader) -> Kind? {
    let bytes = forms.bytes
    guard offset < bytes.count else { return nil }
    func endOfInteger(_ start: Int) -> Int {
      var end =
        start < bytes.count && (bytes[start] == 0x2d || bytes[start] == 0x2b) ? start + 1 : start
      while end < bytes.count, FormReader.isDigit(bytes[end]) { end += 1 }
      return end
    }
    switch bytes[offset] {
    case UInt8(ascii: "\""):
      let end = endOfInteger(offset + 1)
      if bytes[end] == UInt8(ascii: "\"") { return end == offset + 1 ? .emptyString : .digitString }
      return bytes[offset + 1] == UInt8(ascii: ":") ? .colonString : .otherString
    case 0x30...0x39, 0x2b, 0x2d:
      let end = endOfInteger(offset)
      let hasFraction = end < bytes.count && (bytes[end] == 0x2e || bytes[end] | 0x20 == 0x65)
      return hasFraction ? .decimal : .integer
    case UInt8(ascii: "N"): return .notANumber
    case UInt8(ascii: ":"), UInt8(ascii: "t"), UInt8(ascii: "f"): return .word
    default: return nil
    }
  }

  /// Returns warnings about distinct values that the checker treats as equal, such as `7` and
  /// `"7"`, if the history contains such values.
  public func notes(ofTransactions: Bool) -> [HistoryNote] {
    var notes: [HistoryNote] = []
    for role in Role.allCases {
      func note(_ kind: Kind, and others: [Kind] = [], _ text: String) {
        let other = others.compactMap { firstPositions[Self.bit(role, $0)] }.min { $0 < $1 }
        guard let own = firstPositions[Self.bit(role, kind)], others.isEmpty || other != nil else {
          return
        }
        let (line, column) = other.map { $0 > own ? $0 : own } ?? own
        notes.append(HistoryNote(line: line, column: column, text: text))
      }
      func mixed(_ types: String, _ one: String, _ two: String) -> String {
        "the history's \(role)s mix \(types); \(one) and \(two) are treated as equal"
      }
      note(.digitString, and: [.integer, .decimal], mixed("numbers and strings", "7", "\"7\""))
      note(.decimal, and: [.integer], mixed("integers and decimals", "7", "7.0"))
      note(.notANumber, "NaN and nil are treated as equal")
      if ofTransactions {
        note(.word, and: [.otherString], mixed("keywords and strings", ":a", "\"a\""))
      } else {
        note(.word, and: [.colonString], mixed("keywords and strings", ":a", "\":a\""))
        if role == .value { note(.emptyString, "the empty string and nil are treated as equal") }
      }
    }
    return notes
  }
}
