extension StringProtocol {
  /// The text with its first letter capitalized and the rest unchanged.
  public var capitalizedFirst: String { prefix(1).uppercased() + dropFirst() }

  public var lowercasedFirst: String { prefix(1).lowercased() + dropFirst() }

  /// The text without leading and trailing spaces.
  public var trimmed: String {
    String(drop { $0 == " " }.reversed().drop { $0 == " " }.reversed())
  }

  /// Fills lines of at most `width` columns with the words of the text, ignoring its own line
  /// breaks. A longer word, such as a path, stays whole so that it can be copied.
  public func wrapped(width: Int) -> [String] {
    var lines: [String] = []
    for word in split(whereSeparator: { $0 == " " || $0 == "\n" }) {
      if let last = lines.last, last.columns + word.columns < width {
        lines[lines.count - 1] = last + " " + word
      } else {
        lines.append(String(word))
      }
    }
    return lines
  }
}

extension [String] {
  /// The items as in a sentence: `a, b and c`.
  public var listed: String { listed(with: "and") }

  /// The items as in a sentence, with `conjunction` before the last: `a, b or c`.
  public func listed(with conjunction: String) -> String {
    count < 2 ? joined() : dropLast().joined(separator: ", ") + " \(conjunction) " + last!
  }

  /// The first `count` items, and how many are left out: `a, b and 3 more`.
  public func listed(first count: Int) -> String {
    guard self.count > count else { return listed }
    return (prefix(count) + ["\(NumberFormat.count(self.count - count)) more"] as [String]).listed
  }
}

extension Sequence {
  /// The first element with each key, in the original order.
  public func uniqued<Key: Hashable>(by key: (Element) -> Key) -> [Element] {
    var seen: Set<Key> = []
    return filter { seen.insert(key($0)).inserted }
  }
}

extension Sequence where Element: Hashable {
  /// The elements without repetitions, in the original order.
  public var uniqued: [Element] { uniqued { $0 } }
}
