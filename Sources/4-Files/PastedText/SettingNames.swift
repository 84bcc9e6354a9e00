/// Recognizes a product's settings, so that `election-timeout`, `ETCD_ELECTION_TIMEOUT` and
/// `raft.electionTimeout` are the same.
package struct SettingNames {
  private let known: [[UInt8]: String]
  private let variablePrefixes: [String]
  /// No setting has a longer name, so no more of a word's end is looked at.
  private static let maxLength = 80

  /// - Parameters:
  ///   - names: for each spelling of a setting, its first name.
  ///   - variablePrefixes: how the product's environment variables begin.
  package init(_ names: [(spelling: String, name: String)], variablePrefixes: [String]) {
    known = Dictionary(names.map { (Self.squashed($0[...].utf8), $1) }) { first, _ in first }
    self.variablePrefixes = variablePrefixes
  }

  /// The words of a line that name a setting, each with the setting's first name.
  package func find(in line: Substring) -> [(word: Substring, name: String)] {
    line.tokens(keeping: "-_.").compactMap { word in name(of: word).map { (word, $0) } }
  }

  /// An environment variable begins with its product, and a path with its sections.
  private func name(of word: Substring) -> String? {
    let isVariable = variablePrefixes.contains { word.utf8.starts(with: $0.utf8) }
    let end = word.utf8.suffix(Self.maxLength)
    for start in end.indices
    where start == word.startIndex || end[start] == UInt8(ascii: ".")
      || isVariable && end[start] == UInt8(ascii: "_")
    {
      if let name = known[Self.squashed(end[start...])] { return name }
    }
    return nil
  }

  private static func squashed(_ name: Substring.UTF8View) -> [UInt8] {
    name.compactMap { $0 == 0x2d || $0 == 0x2e || $0 == 0x5f ? nil : $0 | 0x20 }
  }
}
