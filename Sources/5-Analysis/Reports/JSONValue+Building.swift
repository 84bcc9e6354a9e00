import FileFormats

// As with numbers, a value that is missing is `null`.
extension JSONValue {
  package static func string(_ text: String?) -> JSONValue { text.map { .string($0) } ?? .null }
  package static func integer(_ value: Int?) -> JSONValue { value.map { .integer($0) } ?? .null }
  package static func strings(_ texts: [String]) -> JSONValue { .array(texts.map { .string($0) }) }
}
