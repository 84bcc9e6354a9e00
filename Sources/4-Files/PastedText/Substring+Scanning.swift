// Searches and splits lines by their bytes. The standard library compares whole characters, which is
// too slow for ten readers that each look at every line of a long paste.
extension Substring {
  package var words: [Substring] { parts { $0 != 0x20 } }

  /// The runs of letters, digits and the ASCII characters in `others`.
  package func tokens(keeping others: String) -> [Substring] {
    let others = Array(others.utf8)
    guard utf8.allSatisfy({ $0 < 0x80 }) else {
      return split { !$0.isLetter && !$0.isNumber && !others.contains($0.asciiValue ?? 0) }
    }
    return parts { $0 &- 0x30 < 10 || ($0 | 0x20) &- 0x61 < 26 || others.contains($0) }
  }

  package func has(_ text: String) -> Bool { offset(of: text) != nil }

  package func has(anyOf texts: [String]) -> Bool { texts.contains(where: has) }

  /// Whether this is a host with a port. A time such as `10:15:02` is none.
  package var hasPort: Bool {
    guard let colon = lastIndex(of: ":"), UInt16(self[colon...].dropFirst()) ?? 0 > 59 else {
      return false
    }
    return colon > startIndex
  }

  /// Whether some word is two capitals or question marks, like a node's `UN` in `nodetool status`.
  package var hasTwoLetterCode: Bool {
    withBytes {
      $0.lazy.split(separator: 0x20).contains { $0.count == 2 && $0.allSatisfy { $0 &- 0x3f < 28 } }
    }
  }

  package func range(of text: String) -> Range<Index>? {
    offset(of: text).map { range($0..<$0 + text.utf8.count) }
  }

  private func offset(of text: String) -> Int? {
    var text = text
    return text.withUTF8 { wanted in
      withBytes { bytes in
        stride(from: 0, through: bytes.count - wanted.count, by: 1).first {
          bytes[$0] == wanted[0] && bytes[$0...].starts(with: wanted)
        }
      }
    }
  }

  func parts(where isKept: (UInt8) -> Bool) -> [Substring] {
    withBytes { $0.split { !isKept($0) }.map { self[range($0.indices)] } }
  }

  private func range(_ offsets: Range<Int>) -> Range<Index> {
    let start = utf8.index(startIndex, offsetBy: offsets.lowerBound)
    return start..<utf8.index(start, offsetBy: offsets.count)
  }

  private func withBytes<Result>(_ body: (UnsafeBufferPointer<UInt8>) -> Result) -> Result {
    var text = self
    return text.withUTF8(body)
  }
}
