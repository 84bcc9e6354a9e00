import Consistency
import HistoryFiles

// Extracts keys from lines.
extension KeyLayout {
  /// Calls `body` with each key on a line, trimmed of whitespace. `number` is the line number,
  /// starting at 1. Returns false if the line does not fit the layout.
  public func visitKeys<Failure: Error>(
    in line: UnsafeRawBufferPointer, number: Int,
    _ body: (UnsafeRawBufferPointer) throws(Failure) -> Void
  ) throws(Failure) -> Bool {
    if form == .lines, !hasFooter {
      // Fast path: the whole line is the key, so nothing is copied.
      var range = line.indices
      while let last = range.last, Self.isBlank(line[last]) { range.removeLast() }
      while let first = range.first, Self.isBlank(line[first]) { range.removeFirst() }
      if !range.isEmpty, number > headerLines {
        try body(UnsafeRawBufferPointer(rebasing: line[range]))
      }
      return true
    }
    guard let keys = entry(in: [UInt8](line)[...], number: number)?.keys else { return false }
    for key in keys {
      let copy = ContiguousArray(key)
      let result = copy.withUnsafeBytes { bytes in
        Result { () throws(Failure) in try body(bytes) }
      }
      try result.get()
    }
    return true
  }

  /// Returns what a line asks for, or nil if the line does not match the layout.
  package func entry(in line: ArraySlice<UInt8>, number: Int) -> TraceEntry? {
    let whole = Self.trimmed(line)
    if case .accessLog(let format) = form, let request = AccessLogLine(whole) {
      return format.entry(request)
    }
    let line = isWrapped ? LogLine(whole).message : whole
    let nothing = TraceEntry.keys([])
    if number <= headerLines || line.isEmpty || hasDirectives && line.first == UInt8(ascii: "#")
      || hasFooter && (Self.isRule(line) || Self.isFooter(line))
    {
      return nothing
    }
    switch form {
    case .lines: return .keys([Array(line)])
    case .redisMonitor:
      return RedisCommand(line).map { .redis($0) } ?? (Self.isRedisOK(line) ? nothing : nil)
    case .redisReply:
      return Self.redisReply(line).map { .keys([$0]) } ?? (Self.isRedisPrompt(line) ? nothing : nil)
    case .accessLog: return nil
    case .json(let columns):
      guard let fields = Self.jsonFields(line) else { return nil }
      return columns.entry { index in fields.first { $0.name == columns.names[index] }?.value }
    case .blockRuns:
      return Self.blockRun(line).map { .keys($0.blocks.map { Array("\($0)".utf8) }) }
    case .table(let columns, let separator):
      let fields = Self.fields(line, separator)
      if fields.allSatisfy(\.isEmpty) { return nothing }
      guard fields.count > 1 || line.first == separator else { return nil }
      // A spreadsheet's last row has sums, and empty cells where nothing can be added up.
      if fields[0].elementsEqual("Total".utf8), fields.contains(where: \.isEmpty) { return nil }
      return columns.entry { $0 < fields.count && !fields[$0].isEmpty ? fields[$0] : nil }
    }
  }

  /// The parts of a line with a key that `entry` uses, for a report.
  func usedFields(in line: ArraySlice<UInt8>) -> [String] {
    let whole = Self.trimmed(line)
    let line = isWrapped ? LogLine(whole).message : whole
    switch form {
    case .lines, .redisReply, .blockRuns: return [line.shownAsKey]
    case .accessLog(let format): return format.usedFields(of: AccessLogLine(whole)!)
    case .redisMonitor:
      let command = RedisCommand(line)!
      return [Sanitized.line(command.name), command.keys[0][...].shownAsKey]
    case .json(let columns):
      let fields = Self.jsonFields(line)!
      return columns.usedFields { index in fields.first { $0.name == columns.names[index] }?.value }
    case .table(let columns, let separator):
      let fields = Self.fields(line, separator)
      return columns.usedFields { $0 < fields.count && !fields[$0].isEmpty ? fields[$0] : nil }
    }
  }

  static func isBlank(_ byte: UInt8) -> Bool { byte == 0x20 || byte == 0x09 || byte == 0x0d }

  static func trimmed(_ line: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    var line = line
    while let last = line.last, isBlank(last) { line.removeLast() }
    while let first = line.first, isBlank(first) { line.removeFirst() }
    return line
  }

  /// Splits a line into fields, and strips whitespace and quotes from around each field. If the
  /// separator is a space, consecutive spaces count as one separator.
  package static func fields(_ line: ArraySlice<UInt8>, _ separator: UInt8) -> [[UInt8]] {
    let quote = UInt8(ascii: "\"")
    var fields: [[UInt8]] = []
    var field: [UInt8] = []
    var isQuoted = false
    var wasQuoted = false
    func end() {
      if separator == 0x20, field.isEmpty, !wasQuoted { return }
      fields.append(wasQuoted ? field : Array(trimmed(field[...])))
      field = []
      wasQuoted = false
    }
    for byte in line {
      if byte == quote, wasQuoted || field.allSatisfy(isBlank) {
        // Two consecutive quotes stand for one literal quote.
        if !isQuoted, wasQuoted { field.append(quote) }
        if !wasQuoted { field = [] }
        isQuoted.toggle()
        wasQuoted = true
      } else if byte == separator, !isQuoted {
        end()
      } else if !wasQuoted || isQuoted || !isBlank(byte) {
        field.append(byte)
      }
    }
    end()
    // psql and MySQL may draw a `|` at both ends of a row, which leaves an empty first and last
    // field.
    if separator == UInt8(ascii: "|"), fields.count > 2, fields.first == [], fields.last == [] {
      return Array(fields.dropFirst().dropLast())
    }
    return fields
  }

}

// Extracts keys from the output and logs of other programs.
extension KeyLayout {
  /// Returns the column names from a W3C log's `#Fields: date time …` line, as written by IIS and
  /// CloudFront.
  static func fieldNames(_ lines: [ArraySlice<UInt8>]) -> [String]? {
    let start = "#Fields:".utf8
    guard let line = lines.first(where: { $0.starts(with: start) }) else { return nil }
    return fields(line.dropFirst(start.count), 0x20).map { String(decoding: $0, as: UTF8.self) }
  }

  /// Parses a line of a disk block trace, such as `230027 8 0 0`, into its range of blocks and its
  /// request number. Returns nil for any other line.
  static func blockRun(_ line: ArraySlice<UInt8>) -> (blocks: Range<Int>, request: Int)? {
    let words = line.split(separator: 0x20)
    let numbers = words.compactMap { UInt32(String(decoding: $0, as: UTF8.self)).map(Int.init) }
    guard words.count == 4, numbers.count == 4, (1...65_536).contains(numbers[1]), numbers[2] == 0
    else { return nil }
    return (numbers[0]..<numbers[0] + numbers[1], numbers[3])
  }

  /// Returns whether the lines look like a trace of disk block accesses. Each line must give a
  /// range of blocks and a request number, and the request numbers must be consecutive or all 0.
  static func isBlockTrace(_ lines: [ArraySlice<UInt8>]) -> Bool {
    let requests = lines.compactMap { blockRun($0)?.request }
    guard requests.count == lines.count, lines.count > 1 else { return false }
    return requests.allSatisfy { $0 == 0 }
      || zip(requests, requests.dropFirst()).allSatisfy { $1 == $0 + 1 }
  }

  /// Returns the key in a `redis-cli` reply line, such as `1) "user:1"`, or nil for any other line.
  static func redisReply(_ line: ArraySlice<UInt8>) -> [UInt8]? {
    let rest = line.drop { $0 >= 0x30 && $0 <= 0x39 }
    guard rest.count < line.count, rest.starts(with: ") \"".utf8),
      line.last == UInt8(ascii: "\"")
    else { return nil }
    return RedisCommand.words(rest).first
  }

  /// Returns whether the line is the `OK` that `redis-cli monitor` prints first.
  static func isRedisOK(_ line: ArraySlice<UInt8>) -> Bool {
    line.elementsEqual("OK".utf8) || line.elementsEqual("+OK".utf8)
  }

  /// Returns whether the line starts with a `redis-cli` prompt, as in `127.0.0.1:6379> keys *`.
  static func isRedisPrompt(_ line: ArraySlice<UInt8>) -> Bool {
    let host = line.prefix { $0 > 0x20 }
    return host.last == UInt8(ascii: ">") && host.contains(UInt8(ascii: ":"))
  }

  typealias JSONField = (name: String, value: [UInt8]?)

  /// Returns a JSON object's fields, or nil if the line is not an object. A field has a value only
  /// if it is a string or a whole number. The fields of nested objects come last, with names such as
  /// `request.uri`.
  static func jsonFields(_ line: ArraySlice<UInt8>) -> [JSONField]? {
    guard line.first == UInt8(ascii: "{"), line.last == UInt8(ascii: "}") else { return nil }
    return Array(line).withUnsafeBufferPointer { bytes in
      var forms = FormReader(bytes, isJSON: true)
      return try? jsonFields(&forms, prefix: "", depth: 0)
    }
  }

  private static func jsonFields(_ forms: inout FormReader, prefix: String, depth: Int)
    throws(SyntaxError) -> [JSONField]
  {
    guard var items = try forms.open() else { return [] }
    var (fields, nested) = ([JSONField](), [JSONField]())
    while try forms.advance(&items) {
      let name = prefix + (try forms.key())
      switch try forms.atom() {
      case .text(let text)?: fields.append((name, Array(text.utf8)))
      case .integer(let number)?: fields.append((name, Array("\(number)".utf8)))
      case .some: fields.append((name, nil))
      case nil:
        fields.append((name, nil))
        if forms.next == UInt8(ascii: "{"), depth < 8 {
          nested += try jsonFields(&forms, prefix: name + ".", depth: depth + 1)
        } else {
          try forms.skip()
        }
      }
    }
    return fields + nested
  }
}
