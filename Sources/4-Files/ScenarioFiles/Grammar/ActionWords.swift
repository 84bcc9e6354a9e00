import ClusterSim

/// A cursor over the words of an action's text, each with its column.
struct ActionWords {
  struct Word: Equatable {
    public let text: String
    let column: Int
  }

  private var words: [Word]
  /// The column just after the end of the text.
  let end: Int
  private var position = 0
  /// The action's full syntax, shown in errors about missing or extra words.
  var form = FaultCatalog.all.map(\.verb).joined(separator: ", ")

  init(_ text: String) {
    var words: [Word] = []
    var word = ""
    var column = 0
    for character in text {
      column += 1
      if character == " " || character == "\t" {
        if !word.isEmpty { words.append(Word(text: word, column: column - word.count)) }
        word = ""
      } else {
        word.append(character)
      }
    }
    if !word.isEmpty { words.append(Word(text: word, column: column + 1 - word.count)) }
    self.words = words
    end = column + 1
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
    guard let word = optional() else {
      throw LineError(column: end, message: "\(what) is missing; write: \(form)")
    }
    return word
  }

  mutating func optional() -> Word? {
    guard position < words.count else { return nil }
    position += 1
    return words[position - 1]
  }

  /// Consumes the next word if it is `keyword`.
  mutating func consume(_ keyword: String) -> Bool {
    guard position < words.count, words[position].text == keyword else { return false }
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
    guard position < words.count else { return }
    let word = words[position]
    throw LineError(
      column: word.column, message: "unexpected argument '\(word.text)'; write: \(form)")
  }
}
