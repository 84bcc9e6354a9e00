import CellUI
import Formatting

/// A line of text in several styles. Keyboard keys get their own background, so that they look like
/// keycaps.
struct Phrase: Equatable, ExpressibleByStringLiteral {
  struct Part: Equatable {
    var text: String
    var style: Style
    /// Whether the text names a keyboard shortcut, which a click on it presses.
    var isKey = false
  }

  private(set) var parts: [Part]

  init(_ text: String = "", _ style: Style = .text) {
    parts = text.isEmpty ? [] : [Part(text: text, style: style)]
  }

  init(stringLiteral text: String) { self.init(text) }

  static func strong(_ text: String) -> Phrase { Phrase(text, .strong) }
  static func soft(_ text: String) -> Phrase { Phrase(text, .soft) }
  static func bold(_ text: String, _ role: Role) -> Phrase { Phrase(text, Style(role, .bold)) }
  /// Formats the name of a keyboard shortcut that the user can press or click.
  static func key(_ key: String) -> Phrase {
    var phrase = Phrase(key, Style(.strong, .bold, on: .chip))
    if !key.isEmpty { phrase.parts[0].isKey = true }
    return phrase
  }
  /// Formats the name of a keyboard shortcut that the user pressed earlier. The name is slightly
  /// paler than an active shortcut and can't be clicked.
  static func pressed(_ key: String) -> Phrase {
    Phrase(key, Style(.strong, .bold, on: .chip, backgroundShade: 3))
  }

  /// Returns the first of `wordings` that fits in `width` columns, or an empty phrase if none fits.
  static func longest(_ wordings: [Phrase], within width: Int) -> Phrase {
    wordings.first { $0.columns <= width } ?? ""
  }

  var columns: Int { parts.reduce(0) { $0 + $1.text.columns } }
  var isEmpty: Bool { parts.isEmpty }
  var text: String { parts.map(\.text).joined() }

  static func + (lhs: Phrase, rhs: Phrase) -> Phrase {
    var sum = lhs
    sum.parts += rhs.parts
    return sum
  }

  static func + (lhs: Phrase, rhs: String) -> Phrase { lhs + Phrase(rhs) }

  static func += (lhs: inout Phrase, rhs: Phrase) { lhs.parts += rhs.parts }

  func leftAligned(_ width: Int) -> Phrase { self + padding(to: width) }
  func rightAligned(_ width: Int) -> Phrase { padding(to: width) + self }
  private func padding(to width: Int) -> Phrase { Phrase("".leftAligned(max(0, width - columns))) }
}

extension Collection<Phrase> {
  func joined(_ separator: Phrase) -> Phrase {
    dropFirst().reduce(first ?? "") { $0 + separator + $1 }
  }
}

extension Canvas {
  /// Writes a phrase from column `x`, clipped at `end`. Returns the column after it.
  @discardableResult
  mutating func phrase(
    _ x: Int, _ y: Int, _ phrase: Phrase, end: Int? = nil, on background: Role = .page
  ) -> Int {
    let end = min(end ?? width, width)
    var x = x
    for (index, part) in phrase.parts.enumerated() where x < end {
      if part.isKey {
        let label = phrase.parts.dropFirst(index + 1).first.flatMap { $0.isKey ? nil : $0.text }
        markKeys(part.text, label: label ?? "", x, y, end: end)
      }
      let style = part.style.background == .page ? part.style.on(background) : part.style
      x += text(x, y, part.text, style, width: end - x)
    }
    return x
  }

  /// Makes each key in `names`, such as `↑ ↓`, clickable. The label belongs to the last key.
  private mutating func markKeys(_ names: String, label: String, _ x: Int, _ y: Int, end: Int) {
    let names = names.split(separator: " ", omittingEmptySubsequences: false).map(String.init)
    let labelWidth = min(30, label.columns - label.reversed().prefix { $0 == " " }.count)
    var x = x
    for (index, name) in names.enumerated() {
      let width = name.columns + (index == names.count - 1 ? labelWidth : 0)
      if let key = Key.keys(named: name).last {
        clickable(Rect(x: x, y: y, width: min(width, end - x), height: 1), .key(key))
      }
      x += name.columns + 1
    }
  }

  /// Draws a right-aligned phrase that ends just before column `end`.
  mutating func phraseRight(_ end: Int, _ y: Int, _ phrase: Phrase, on background: Role = .page) {
    self.phrase(end - phrase.columns, y, phrase, end: end, on: background)
  }

  /// Draws a rule with a title in the first row.
  mutating func section(_ name: String, _ note: Phrase = "") {
    hline(0, 0, width)
    title(nil, name, note)
  }

  /// Draws a panel's title over the dividing line in the panel's first row. The title consists of
  /// the digit that opens the panel, the panel's name and a right-aligned note. The note is
  /// omitted if it does not fit.
  mutating func title(_ number: Int?, _ title: String, _ note: Phrase = "") {
    var x = 1
    if let number { x = phrase(x, 0, Phrase(" ") + .key("\(number)")) }
    x = phrase(x, 0, Phrase(" ") + Phrase(title, Style(.strong, .bold)) + Phrase(" "))
    let start = width - note.columns - 3
    guard !note.isEmpty, start >= x else { return }
    phrase(start, 0, Phrase(" ") + note + Phrase(" "))
  }
}
