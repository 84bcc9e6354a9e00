import FileFormats

extension KeyReader {
  /// Throws `ReadError` if a key of the present batch is not valid UTF-8.
  package mutating func checkUTF8(_ variety: inout KeyVariety) throws(ReadError) {
    try visitKeys { key, line throws(ReadError) in
      variety.note(key)
      if key.allSatisfy({ $0 < 0x80 }) || String(validating: key, as: UTF8.self) != nil { return }
      var decoder = UTF8()
      var bytes = key.makeIterator()
      var (column, offset) = (1, 0)
      while case .scalarValue(let scalar) = decoder.decode(&bytes) {
        column += 1
        offset += UTF8.width(scalar)
      }
      let digits = String(key[offset], radix: 16, uppercase: true)
      throw ReadError(
        "the byte 0x\(digits) is not valid UTF-8; keys must be UTF-8 so that they can be printed",
        line: line, column: column)
    }
  }
}
