/// A name or a query, reduced to words so that it can be compared with another whatever its case,
/// punctuation and inflections.
public struct Wording: Equatable, Sendable {
  /// The words in lowercase, without plural endings and with abbreviations spelled out.
  public let words: [String]
  private let letters: String
  private let stems: [String]

  private static let spellings = [
    "db": "database", "dbs": "database", "async": "asynchronous", "sync": "synchronous",
    "centre": "center", "vert": "vertical", "horz": "horizontal",
  ]

  /// The endings that only change a word's part of speech, and what replaces each.
  private static let endings = [
    ("ization", "iz"), ("isation", "iz"), ("ise", "iz"), ("ability", "abl"), ("icity", "ic"),
    ("ency", "ent"), ("ence", "ent"), ("ancy", "ant"), ("ance", "ant"), ("tion", "t"), ("ly", ""),
    ("e", ""),
  ]

  public init(_ text: String) {
    let words = ReviewSearch.normalized(text).split(separator: UInt8(ascii: " "))
      .map { String(decoding: $0, as: UTF8.self) }
    self.init(words: words.map { Self.spellings[$0] ?? Self.singular($0) })
  }

  public init(words: some Sequence<String>) {
    self.words = Array(words)
    letters = self.words.joined()
    stems = self.words.map(Self.stem)
  }

  /// Whether the two differ only in where their words are divided.
  public func isSpelled(like other: Wording) -> Bool { !words.isEmpty && letters == other.letters }

  /// Whether the two are the same words in other forms, as in "eventually consistent" and "eventual
  /// consistency".
  public func isInflection(of other: Wording) -> Bool { !words.isEmpty && stems == other.stems }

  /// Finishes what dropping the "s" began: "latencie" becomes "latency".
  private static func singular(_ word: String) -> String {
    word.count > 4 && word.hasSuffix("ie") ? String(word.dropLast(2)) + "y" : word
  }

  /// A stem keeps at least four letters, so that "case" does not become CAS.
  private static func stem(_ word: String) -> String {
    var stem = word
    if let ending = ["ing", "ed"].first(where: word.hasSuffix), word.count - ending.count >= 4 {
      stem.removeLast(ending.count)
      if stem.hasSuffix("is") { stem += "e" }
      if stem.hasSuffix("i") { stem = stem.dropLast() + "y" }
      if let last = stem.last, last == stem.dropLast().last, !"ls".contains(last) {
        stem.removeLast()
      }
    }
    guard let (ending, replacement) = endings.first(where: { stem.hasSuffix($0.0) }),
      stem.count - ending.count + replacement.count >= 4
    else { return stem }
    return stem.dropLast(ending.count) + replacement
  }
}
