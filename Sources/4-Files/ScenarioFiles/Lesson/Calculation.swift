import Formatting

/// A sum of products whose operands are numbers with labels, such as
/// `926 req/s / 425 per server / 75% busy + 1 spare`. The learner is shown the very text that is
/// calculated.
struct Calculation {
  struct NotANumber: Error { let text: String }

  private enum Sign: String {
    case times = "×"
    case over = "÷"
    case plus = "+"
  }

  /// The operands with their signs, as in `× 20 requests`.
  private(set) var operands: [String] = []
  private(set) var result = 0.0
  /// A warning for each ambiguous operand, which says how it was read.
  private(set) var doubts: [String] = []

  init(_ text: String, isSize: Bool) throws(NotANumber) {
    var sum = 0.0
    var product = 0.0
    for (sign, text) in Self.terms(text) {
      guard let quantity = Quantity(text) else { throw NotANumber(text: text) }
      switch sign {
      case .times: product *= quantity.value
      case .over: product /= quantity.value
      case .plus, nil:
        sum += product
        product = quantity.value
      }
      operands.append(sign.map { "\($0.rawValue) \(text)" } ?? text)
      if Self.isDoubtful(quantity, inSize: isSize) {
        doubts.append("'\(text)' is read as \(Quantity.text(number: quantity.value))")
      }
    }
    result = sum + product
  }

  /// Splits the text at its signs. `*`, `/` and `+` need spaces around them, because of labels such
  /// as `req/s`. `×` and `÷` need a number after them.
  private static func terms(_ text: String) -> [(sign: Sign?, text: String)] {
    let signs: [Substring: Sign] = ["*": .times, "/": .over, "+": .plus]
    let spaced = text.indices.map { index -> String in
      let rest = text[text.index(after: index)...]
      guard "×÷".contains(text[index]), index > text.startIndex, Quantity(String(rest)) != nil
      else { return String(text[index]) }
      return text[index] == "×" ? " * " : " / "
    }
    var terms: [(sign: Sign?, words: [Substring])] = [(nil, [])]
    for word in spaced.joined().split(separator: " ") {
      if let sign = signs[word] {
        terms.append((sign, []))
      } else {
        terms[terms.count - 1].words.append(word)
      }
    }
    return terms.map { ($0.sign, $0.words.joined(separator: " ")) }
  }

  /// The words of a label that would change its number if they were calculated.
  private static let arithmetic = Set(
    """
    x - / plus minus divided multiplied squared half twice double percent two three four five six \
    seven eight nine ten twenty dozen hundred hundreds thousand thousands million millions billion \
    billions mil mn mm k ms milliseconds kbps mbps gbps kbit mbit gbit
    """.split(separator: " "))

  private static func isDoubtful(_ quantity: Quantity, inSize: Bool) -> Bool {
    let label = quantity.rest
    let words = label.split(separator: " ")
    if quantity.otherReading != nil || quantity.hasSpacedDigits { return true }
    if label.hasPrefix("-") || label.contains(where: "*×÷+^=·⋅∙∗−–%".contains) { return true }
    if words.contains(where: arithmetic.contains) { return true }
    // The digits of `x20` are a number, and those of `p99` are part of a name.
    let parts = label.split { !$0.isLetter && !$0.isNumber }
    if parts.contains(where: { $0.trimmingPrefix("x").first?.isNumber == true }) { return true }
    // `500 B each` are bytes, but `2B users` are probably billions.
    guard quantity.unit == "b" else { return false }
    guard let next = words.first else { return !inSize }
    return !["each", "per", "a", "an", "of"].contains(next) && !next.hasPrefix("/")
  }
}
