import ClusterSim
import FileFormats

/// A word of an action or a condition, with its 1-based column.
struct Word {
  let text: String
  let column: Int

  func fail(_ message: String) -> LineError { LineError(column: column, message: message) }

  func isNot(_ expectation: String) -> LineError {
    fail("'\(Sanitized.line(text))' is not \(expectation)")
  }

  /// The error for a word that is none of `known`.
  func unknown(_ what: String, among known: [String], otherwise: String? = nil) -> LineError {
    fail(Nearest.message(what, Sanitized.line(text), among: known, otherwise: otherwise))
  }
}

/// A cursor over the words of an action or a condition.
struct Words {
  private var words: [Word] = []
  /// The column just after the end of the text.
  private let end: Int
  private var position = 0
  /// The action's full syntax, shown in errors about missing or extra words.
  var form = ""

  /// Splits `text` at blanks. Each of `signs` is a word even without blanks around it.
  init(_ text: String, signs: String = "") {
    let characters = Array(text)
    var rest = characters[...]
    end = characters.count + 1
    while let first = rest.first {
      var word = rest.prefix { !" \t".contains($0) && !signs.contains($0) }
      if signs.contains(first) {
        // `<=`, `>=`, `!=` and `==` are each a single word.
        word = rest.prefix("<>!=".contains(first) && rest.dropFirst().first == "=" ? 2 : 1)
      }
      if !word.isEmpty { words.append(Word(text: String(word), column: rest.startIndex + 1)) }
      rest = rest.dropFirst(max(1, word.count))
    }
  }

  /// An error at the next word, or just past the end of the text if none is left.
  func fail(_ message: String) -> LineError {
    LineError(column: position < words.count ? words[position].column : end, message: message)
  }

  /// The next word's text, without consuming it.
  var peek: String? { position < words.count ? words[position].text : nil }

  /// Replaces each remaining word, or pair of words, that is an alias with the name of its node.
  mutating func resolveAliases(_ names: ActionNames) {
    var index = position
    while index < words.count {
      for phrase in [words[index...].prefix(2), words[index...index]] {
        guard let name = names.node(calledBy: phrase.map(\.text).joined(separator: " ")) else {
          continue
        }
        words.replaceSubrange(phrase.indices, with: [Word(text: name, column: words[index].column)])
        break
      }
      index += 1
    }
  }

  /// Consumes the next word. Throws if there is none; `what` names the missing word in the error.
  mutating func next(_ what: String) throws(LineError) -> Word {
    guard let word = optional() else { throw fail("\(what) is missing; write: \(form)") }
    return word
  }

  mutating func optional() -> Word? {
    guard position < words.count else { return nil }
    position += 1
    return words[position - 1]
  }

  /// Consumes the next word if it is `keyword`.
  mutating func consume(_ keyword: String) -> Bool {
    guard peek == keyword else { return false }
    position += 1
    return true
  }

  /// Consumes all remaining words and joins them with single spaces.
  mutating func rest() -> Word? {
    guard position < words.count else { return nil }
    defer { position = words.count }
    let remaining = words[position...]
    return Word(text: remaining.map(\.text).joined(separator: " "), column: words[position].column)
  }

  func finish() throws(LineError) {
    if let peek { throw fail("unexpected argument '\(peek)'; write: \(form)") }
  }
}
