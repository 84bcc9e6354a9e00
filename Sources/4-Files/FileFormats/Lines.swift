extension ArraySlice<UInt8> {
  package var lineFeeds: Int { count { $0 == UInt8(ascii: "\n") } }
}

extension String {
  package var lineFeeds: Int { utf8.count { $0 == UInt8(ascii: "\n") } }

  /// The lines that aren't blank, without their LF or CRLF.
  package var filledLines: [String] {
    utf8.split(separator: UInt8(ascii: "\n"))
      .map { String(Substring($0.last == UInt8(ascii: "\r") ? $0.dropLast() : $0)) }
      .filter { !$0.allSatisfy(\.isWhitespace) }
  }
}
