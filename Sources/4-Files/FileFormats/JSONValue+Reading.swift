import Consistency
import HistoryFiles

extension JSONValue {
  private static let depthLimit = 32

  /// Parses `text` as a single JSON value. Throws if the text is invalid or is nested too deeply.
  package init(reading text: String) throws(SyntaxError) {
    var text = text
    let result = text.withUTF8 { bytes in
      Result { () throws(SyntaxError) in
        var forms = FormReader(bytes, isJSON: true)
        let value = try Self.value(&forms, depth: 0)
        try forms.skipSpace()
        guard forms.isAtEnd else { throw forms.unexpected("the end of the line") }
        return value
      }
    }
    self = try result.get()
  }

  private static func value(
    _ forms: inout FormReader, depth: Int
  ) throws(SyntaxError) -> JSONValue {
    guard depth < depthLimit else { throw forms.unexpected("at most \(depthLimit) nesting levels") }
    try forms.skipSpace()
    let start = forms.at
    guard let atom = try forms.atom() else { return try collection(&forms, depth) }
    switch atom {
    case .null: return .null
    case .flag(let flag): return .bool(flag)
    case .text(let text): return .string(text)
    case .integer(let number): return .integer(Int(number))
    case .decimal(let number):
      let digits = String(decoding: forms.bytes[start..<forms.at], as: UTF8.self)
      return UInt64(digits).map { .unsigned($0) } ?? .number(number)
    case .keyword, .other: throw forms.unexpected(start, "a value")
    }
  }

  private static func collection(
    _ forms: inout FormReader, _ depth: Int
  ) throws(SyntaxError) -> JSONValue {
    let isObject = forms.next == UInt8(ascii: "{")
    var items = try forms.open()!
    var fields: [Field] = []
    var values: [JSONValue] = []
    while try forms.advance(&items) {
      if isObject {
        let key = try forms.key()
        fields.append(Field(key: key, value: try value(&forms, depth: depth + 1)))
      } else {
        values.append(try value(&forms, depth: depth + 1))
      }
    }
    return isObject ? .object(fields) : .array(values)
  }
}
