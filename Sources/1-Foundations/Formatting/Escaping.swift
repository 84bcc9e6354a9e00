extension Unicode.Scalar {
  /// A visible symbol to show instead of this character, or nil if the character is safe. It is
  /// unsafe if a terminal would treat it as a control code, if it changes the writing direction, or
  /// if XML or YAML forbids it.
  public var safeSubstitute: Unicode.Scalar? {
    switch value {
    case 0..<0x20: Unicode.Scalar(0x2400 + value)
    case 0x7f: "\u{2421}"
    // C1 controls, line and paragraph separators, and characters that change the writing direction.
    case 0x80..<0xa0, 0x200e, 0x200f, 0x2028...0x202e, 0x2066...0x2069, 0xfeff: "\u{fffd}"
    // XML and YAML forbid these two noncharacters.
    case 0xfffe, 0xffff: "\u{fffd}"
    default: nil
    }
  }
}

extension String {
  /// Appends `text` in double quotes, with escapes that are valid in JSON, EDN and YAML.
  public mutating func appendQuoted(_ text: String) {
    self += "\""
    for scalar in text.unicodeScalars {
      switch scalar {
      case "\"": self += "\\\""
      case "\\": self += "\\\\"
      case "\n": self += "\\n"
      case "\r": self += "\\r"
      case "\t": self += "\\t"
      case _ where scalar.safeSubstitute != nil:
        let digits = String(scalar.value, radix: 16)
        self += "\\u" + String(repeating: "0", count: 4 - digits.utf8.count) + digits
      default: unicodeScalars.append(scalar)
      }
    }
    self += "\""
  }
}

extension Collection<UInt8> {
  /// The length of the UTF-8 byte order mark with which these bytes begin, or 0 if they have none.
  public var byteOrderMarkLength: Int { starts(with: [0xef, 0xbb, 0xbf]) ? 3 : 0 }
}
