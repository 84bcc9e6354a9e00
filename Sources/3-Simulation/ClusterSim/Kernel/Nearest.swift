/// Suggests the known name that the user most likely meant by a misspelled word.
///
/// A wrong suggestion is worse than none, because a user who follows it gets a valid file with the
/// wrong meaning. So suggestions are made only for typos: `kind` does not suggest `ring`, and `n9`
/// does not suggest `n1`.
public enum Nearest {
  /// Returns the name in `names` that the misspelled `word` was meant to be. Returns nil unless
  /// exactly one name is close enough, or has replaced `word` since an earlier release.
  public static func name(to word: String, among names: [String]) -> String? {
    if let current = Renames.replacements(of: word).first(where: names.contains) { return current }
    let typos = names.compactMap { name in edits(from: word, to: name).map { (name, $0) } }
    let fewest = typos.map(\.1).min()
    let best = Set(typos.filter { $0.1 == fewest }.map(\.0))
    return best.count == 1 ? best.first : nil
  }

  /// A one-line error message that names the unknown word and suggests valid ones.
  ///
  /// - Parameter otherwise: the advice if no name is near. By default, the first names are listed.
  public static func message(
    _ what: String, _ word: String, among names: [String], otherwise: String? = nil
  ) -> String {
    let list = names.prefix(12).joined(separator: ", ") + (names.count > 12 ? ", …" : "")
    let advice = name(to: word, among: names).map { "did you mean '\($0)'?" }
    return "unknown \(what) '\(word)'; \(advice ?? otherwise ?? "known: \(list)")"
  }

  /// Returns the edit distance between `word` and `name`, ignoring case, or nil if the distance is
  /// too large for a typo.
  private static func edits(from word: String, to name: String) -> Int? {
    var a = Array(word.prefix(64).lowercased().utf8)[...]
    var b = Array(name.lowercased().utf8)[...]
    // Strip the leading components that the two dotted paths share, so that a common prefix doesn't
    // make them seem more alike.
    while let dot = a.firstIndex(of: UInt8(ascii: ".")), b.starts(with: a[...dot]) {
      b = b.dropFirst(a[...dot].count)
      a = a[(dot + 1)...]
    }
    if a == b { return 0 }
    let isLetter = { (byte: UInt8) in !(0x30...0x39).contains(byte) }
    if a.filter(isLetter) == b.filter(isLetter) { return nil }
    let allowed = min(a.count, b.count) < 5 ? 1 : max(2, b.count / 3)
    guard abs(a.count - b.count) <= allowed else { return nil }
    let count = editDistance(Array(a), Array(b))
    return count <= allowed && count < max(a.count, b.count) ? count : nil
  }

  /// The minimum number of insertions, deletions, substitutions and transpositions of adjacent
  /// characters that turn `a` into `b`.
  private static func editDistance(_ a: [UInt8], _ b: [UInt8]) -> Int {
    var rows = [Array(0...b.count)]
    for i in a.indices {
      var row = [i + 1]
      for j in b.indices {
        var count = min(rows[i][j] + (a[i] == b[j] ? 0 : 1), rows[i][j + 1] + 1, row[j] + 1)
        if i > 0, j > 0, a[i] == b[j - 1], a[i - 1] == b[j] {
          count = min(count, rows[i - 1][j - 1] + 1)
        }
        row.append(count)
      }
      rows.append(row)
    }
    return rows[a.count][b.count]
  }
}
