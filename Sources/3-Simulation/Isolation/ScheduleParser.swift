/// A syntax error in a schedule, with its position and what was expected there.
public struct ScheduleError: Error, Equatable, CustomStringConvertible {
  public var line: Int
  public var column: Int
  public var problem: String
  public var expected: String

  public var description: String { "\(line):\(column): \(problem); expected \(expected)" }
}

extension Schedule {
  /// Parses a schedule: `rows 1=10 2=20` first, then one step per line, such as `T1 update 1 = 11`.
  /// A `#` starts a comment. Case, spacing and punctuation don't matter, so `t1: UPDATE 1=11;`
  /// works too.
  public init(_ text: String) throws(ScheduleError) {
    let lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
    for (number, line) in lines.enumerated() {
      var reader = LineTokenizer(line, number: number + 1)
      guard let first = reader.next()?.uppercased() else { continue }
      if first == "ROWS" {
        guard steps.isEmpty, rows.isEmpty else {
          throw reader.error("misplaced `rows` line", "`rows` only on the first line")
        }
        try readRows(&reader)
      } else {
        guard first.first == "T", first.count < 10, Int(first.dropFirst()) != nil else {
          throw reader.error(
            "invalid transaction name \(reader.quotedLast)",
            "a line that starts with T1, T2, … or `rows`")
        }
        // An explicit `begin` is optional, because a transaction begins with its first step.
        if reader.peek == "begin", !steps.contains(where: { $0.transaction == first }) {
          _ = reader.next()
          if reader.peek == nil { continue }
        }
        let action = try Self.action(&reader)
        if let rest = reader.next() {
          throw reader.error("unexpected `\(rest)` after the step", "the end of the line")
        }
        if steps.contains(where: { $0.transaction == first && $0.action.endsTransaction }) {
          throw ScheduleError(
            line: number + 1, column: 1, problem: "\(first) has already ended",
            expected: "a new transaction name")
        }
        guard steps.count < 1000 else {
          throw reader.error("more than 1000 steps", "a shorter schedule")
        }
        steps.append(Step(transaction: first, action: action, text: reader.text))
      }
    }
    if steps.isEmpty {
      throw ScheduleError(
        line: 1, column: 1, problem: "the schedule has no steps",
        expected: "a line such as `T1 read 1`")
    }
  }

  private mutating func readRows(_ reader: inout LineTokenizer) throws(ScheduleError) {
    while let word = reader.next() {
      let start = reader
      guard let id = Int32(word), reader.next() == "=",
        let value = reader.next().flatMap({ Int32($0) })
      else {
        throw start.error("invalid row definition at `\(word)`", "ID=VALUE, such as `1=10`")
      }
      guard !rows.contains(where: { $0.id == Int(id) }) else {
        throw reader.error("duplicate row id \(id)", "unique row ids")
      }
      guard rows.count < 1000 else { throw reader.error("more than 1000 rows", "fewer rows") }
      rows.append(Row(id: Int(id), value: Int(value)))
    }
  }

  private static func action(_ reader: inout LineTokenizer) throws(ScheduleError) -> Action {
    switch reader.next() {
    case "read":
      let condition = try condition(&reader, allowsMultiple: true)
      guard reader.peek == "for" else { return .read(condition) }
      try reader.expect("for")
      try reader.expect("update")
      return .lockingRead(condition)
    case "insert":
      let id = try reader.number("the id of the new row")
      try reader.expect("=")
      return .insert(Row(id: id, value: try reader.number("its value")))
    case "update":
      let condition = try condition(&reader, allowsMultiple: false)
      let sign = reader.next()
      guard let sign, ["=", "+", "-"].contains(sign) else {
        throw reader.error(reader.quoted(sign), "`= 11`, `+ 10` or `- 10`")
      }
      let amount = try reader.number("a whole number")
      return .update(condition, sign == "=" ? .set(amount) : .add(sign == "+" ? amount : -amount))
    case "delete": return .delete(try condition(&reader, allowsMultiple: false))
    case "commit": return .commit
    case "abort", "rollback": return .abort
    case let word:
      throw reader.error(
        reader.quoted(word), "`read`, `insert`, `update`, `delete`, `commit` or `abort`")
    }
  }

  private static func condition(
    _ reader: inout LineTokenizer, allowsMultiple: Bool
  ) throws(ScheduleError) -> Condition {
    switch reader.peek {
    case "all":
      _ = reader.next()
      return .all
    case "where":
      _ = reader.next()
      let column = reader.next()
      guard column == "value" else {
        if let column {
          throw reader.error("there is no column `\(column)`", "`value`")
        }
        throw reader.error(reader.quoted(column), "`where value = 20` or `where value % 3 = 0`")
      }
      guard reader.peek == "%" else {
        try reader.expect("=")
        return .value(try reader.number("a whole number"))
      }
      _ = reader.next()
      let divisor = try reader.number("a whole number")
      if divisor == 0 { throw reader.error("division by zero", "a nonzero divisor") }
      try reader.expect("=")
      return .remainder(divisor, try reader.number("a whole number"))
    default:
      var ids = [try reader.number("a row id, `all` or `where`")]
      while allowsMultiple, reader.peek != nil, reader.peek != "for" {
        ids.append(try reader.number("a row id"))
      }
      return .ids(ids)
    }
  }
}

extension Schedule.Action {
  var endsTransaction: Bool { self == .commit || self == .abort }
}

/// Splits a line into tokens, and records the column at which each one starts.
private struct LineTokenizer {
  let text: String
  private let number: Int
  private var words: [(text: String, column: Int)] = []
  private var position = 0

  init(_ line: Substring, number: Int) {
    self.number = number
    var column = 0
    var word = ""
    var words: [(text: String, column: Int)] = []
    for character in line.prefix(while: { $0 != "#" }) + " " {
      column += 1
      // A `-` that follows a number is the subtraction operator. Any other `-` is the sign of a
      // negative number.
      let isMinus = character == "-" && Int(word.isEmpty ? words.last?.text ?? "" : word) != nil
      let isSign = "=%+".contains(character) || isMinus
      guard isSign || character.isWhitespace || ",;:".contains(character) else {
        word += character.lowercased()
        continue
      }
      if !word.isEmpty { words.append((word, column - word.count)) }
      if isSign { words.append((String(character), column)) }
      word = ""
    }
    self.words = words
    text = words.dropFirst().map(\.text).joined(separator: " ")
  }

  var peek: String? { position < words.count ? words[position].text : nil }

  mutating func next() -> String? {
    defer { position += 1 }
    return peek
  }

  /// The last token consumed, quoted for an error message.
  var quotedLast: String {
    quoted(position > 0 && position <= words.count ? words[position - 1].text : nil)
  }

  /// The word in quotes, for error messages.
  func quoted(_ word: String?) -> String { word.map { "`\($0)`" } ?? "unexpected end of line" }

  mutating func expect(_ word: String) throws(ScheduleError) {
    let found = next()
    guard found == word else { throw error(quoted(found), "`\(word)`") }
  }

  mutating func number(_ meaning: String) throws(ScheduleError) -> Int {
    let word = next()
    guard let word, let number = Int32(word) else { throw error(quoted(word), meaning) }
    return Int(number)
  }

  func error(_ problem: String, _ expected: String) -> ScheduleError {
    let last = words.last.map { $0.column + $0.text.count } ?? 1
    let column = position > 0 && position <= words.count ? words[position - 1].column : last
    return ScheduleError(line: number, column: column, problem: problem, expected: expected)
  }
}
