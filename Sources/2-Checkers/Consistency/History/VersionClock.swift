/// The vector clock of a version. For each node, the clock includes that node's writes from 1 up to
/// some number, and possibly individual later writes. Version A is no newer than version B if B's
/// clock includes every write in A's clock.
///
/// The text `n1=4 n2=7 n2+9` means writes 1 to 4 of n1, writes 1 to 7 of n2, and write 9 of n2.
public struct VersionClock: Equatable, Sendable {
  public struct Entry: Equatable, Sendable {
    public var node: String
    public var number: Int64
    /// If true, the entry covers only the write with this `number`. If false, it covers all of the
    /// node's writes up to `number`.
    public var isSingle: Bool

    public init(node: String, number: Int64, isSingle: Bool) {
      self.node = node
      self.number = number
      self.isSingle = isSingle
    }
  }

  public private(set) var entries: [Entry]

  public init(_ entries: [Entry] = []) { self.entries = entries }

  /// Parses a vector clock such as `n1=4 n2=7 n2+9`. Returns nil if the text is malformed.
  public init?(text: String) {
    entries = []
    for part in text.utf8.split(separator: UInt8(ascii: " ")) {
      guard
        let sign = part.lastIndex(where: { $0 == UInt8(ascii: "=") || $0 == UInt8(ascii: "+") }),
        sign > part.startIndex,
        let node = String(part[..<sign]), !node.contains("="),
        let digits = String(part[part.index(after: sign)...]),
        let number = Int64(digits), number > 0
      else { return nil }
      entries.append(Entry(node: node, number: number, isSingle: part[sign] == UInt8(ascii: "+")))
    }
  }

  public var text: String {
    entries.map { "\($0.node)\($0.isSingle ? "+" : "=")\($0.number)" }.joined(separator: " ")
  }

  private func knows(_ node: String, _ number: Int64) -> Bool {
    entries.contains {
      $0.node == node && ($0.isSingle ? $0.number == number : $0.number >= number)
    }
  }

  /// Whether this clock includes every write that `other` includes.
  public func covers(_ other: VersionClock) -> Bool {
    other.entries.allSatisfy { known in
      knows(known.node, known.number)
        && (known.isSingle || upTo(known.node) >= known.number)
    }
  }

  /// Returns the highest n for which the clock includes all of the node's writes from 1 to n.
  private func upTo(_ node: String) -> Int64 {
    entries.reduce(0) { $1.node == node && !$1.isSingle ? max($0, $1.number) : $0 }
  }

  /// Adds all writes of `other` to this clock.
  public mutating func merge(_ other: VersionClock) {
    for known in other.entries {
      if known.isSingle {
        if !knows(known.node, known.number) { entries.append(known) }
      } else if upTo(known.node) < known.number {
        entries.removeAll { $0.node == known.node && $0.number <= known.number }
        entries.append(known)
      }
    }
  }
}
