import Consistency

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
    guard let keys = keys(in: [UInt8](line)[...], number: number) else { return false }
    for key in keys {
      let copy = ContiguousArray(key)
      let result = copy.withUnsafeBytes { bytes in
        Result { () throws(Failure) in try body(bytes) }
      }
      try result.get()
    }
    return true
  }

  /// Returns the keys on a line, or nil if the line does not match the layout. Most lines have
  /// exactly one key.
  package func keys(in line: ArraySlice<UInt8>, number: Int) -> [[UInt8]]? {
    let line = Self.trimmed(line)
    if number <= headerLines || line.isEmpty
      || hasFooter && (Self.isRule(line) || Self.isFooter(line))
    {
      return []
    }
    switch form {
    case .lines: return [Array(line)]
    case .redisMonitor: return Self.redisKeys(line) ?? (line.elementsEqual("OK".utf8) ? [] : nil)
    case .redisReply:
      return Self.redisReply(line).map { [$0] } ?? (Self.isRedisPrompt(line) ? [] : nil)
    case .accessLog: return Self.requestPath(line).map { [$0] }
    case .json(let name): return Self.jsonFields(line, name)?.value.map { [$0] }
    case .blockRuns: return Self.blockRun(line)?.blocks.map { Array("\($0)".utf8) }
    case .column(let column, let separator):
      let fields = Self.fields(line, separator)
      let isRow = (fields.count > 1 || line.first == separator) && column < fields.count
      if isRow, !fields[column].isEmpty { return [fields[column]] }
      return fields.allSatisfy(\.isEmpty) ? [] : nil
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
  static func fields(_ line: ArraySlice<UInt8>, _ separator: UInt8) -> [[UInt8]] {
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

  /// Returns the keys in a `redis-cli monitor` line, such as `1700000083.107412 [0 127.0.0.1:60866]
  /// "get" "user:1"`, or nil for any other line.
  static func redisKeys(_ line: ArraySlice<UInt8>) -> [[UInt8]]? {
    guard let first = line.first, first >= 0x30, first <= 0x39,
      let open = line.firstIndex(of: UInt8(ascii: "[")),
      line[..<open].allSatisfy({ ($0 >= 0x30 && $0 <= 0x39) || $0 == 0x2e || $0 == 0x20 }),
      let close = line[open...].firstIndex(of: UInt8(ascii: "]")),
      line[close...].starts(with: "] \"".utf8)
    else { return nil }
    let words = redisWords(line[(close + 1)...])
    let command = String(decoding: words.first ?? [], as: UTF8.self).lowercased()
    if keylessCommands.contains(command) { return [] }
    return Array(
      multiKeyCommands.contains(command) ? words.dropFirst() : words.dropFirst().prefix(1))
  }

  private static let multiKeyCommands = ["mget", "del", "unlink", "exists", "touch"]
  private static let keylessCommands: Set = [
    "auth", "client", "cluster", "command", "config", "dbsize", "discard", "echo", "eval",
    "evalsha", "exec", "flushall", "flushdb", "hello", "info", "monitor", "multi", "ping",
    "keys",
    "psubscribe", "publish", "randomkey", "readonly", "replconf", "scan", "script", "select",
    "subscribe", "time", "unwatch",
  ]

  /// Splits a line of Redis output into its quoted words, decoding escapes such as `\"` and `\x00`.
  static func redisWords(_ line: ArraySlice<UInt8>) -> [[UInt8]] {
    var words: [[UInt8]] = []
    var word: [UInt8]?
    var at = line.startIndex
    while at < line.endIndex {
      let byte = line[at]
      at += 1
      if byte == UInt8(ascii: "\"") {
        if let done = word { words.append(done) }
        word = word == nil ? [] : nil
      } else if byte == UInt8(ascii: "\\"), at < line.endIndex {
        let escaped = line[at]
        at += 1
        if escaped == UInt8(ascii: "x"), at + 2 <= line.endIndex,
          let code = UInt8(String(decoding: line[at..<at + 2], as: UTF8.self), radix: 16)
        {
          word?.append(code)
          at += 2
        } else {
          word?.append(escapes[escaped] ?? escaped)
        }
      } else {
        word?.append(byte)
      }
    }
    return words
  }

  private static let escapes: [UInt8: UInt8] = [
    UInt8(ascii: "n"): 0x0a, UInt8(ascii: "r"): 0x0d, UInt8(ascii: "t"): 0x09,
    UInt8(ascii: "a"): 0x07, UInt8(ascii: "b"): 0x08,
  ]

  /// Returns the path in an access log line, such as `… "GET /index.html HTTP/1.1" 200 512`, or nil
  /// for any other line.
  static func requestPath(_ line: ArraySlice<UInt8>) -> [UInt8]? {
    guard let open = line.firstIndex(of: UInt8(ascii: "\"")),
      let close = line[(open + 1)...].firstIndex(of: UInt8(ascii: "\""))
    else { return nil }
    let words = line[(open + 1)..<close].split(separator: 0x20)
    guard words.count == 3, words[2].starts(with: "HTTP/".utf8) else { return nil }
    return Array(words[1])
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
    return redisWords(rest).first
  }

  /// Returns whether the line starts with a `redis-cli` prompt, as in `127.0.0.1:6379> keys *`.
  static func isRedisPrompt(_ line: ArraySlice<UInt8>) -> Bool {
    let host = line.prefix { $0 > 0x20 }
    return host.last == UInt8(ascii: ">") && host.contains(UInt8(ascii: ":"))
  }

  /// Returns a JSON object's field names and the value of the field `wanted`, or nil if the line is
  /// not an object.
  static func jsonFields(
    _ line: ArraySlice<UInt8>, _ wanted: String? = nil
  ) -> (names: [String], value: [UInt8]?)? {
    guard line.first == UInt8(ascii: "{"), line.last == UInt8(ascii: "}") else { return nil }
    return Array(line).withUnsafeBufferPointer { bytes in
      var forms = FormReader(bytes, isJSON: true)
      var names: [String] = []
      var value: [UInt8]?
      do throws(SyntaxError) {
        guard var items = try forms.open() else { return nil }
        while try forms.advance(&items) {
          names.append(try forms.key())
          guard let atom = try forms.atom() else {
            try forms.skip()
            continue
          }
          guard names.last == wanted else { continue }
          switch atom {
          case .text(let text): value = Array(text.utf8)
          case .integer(let number): value = Array("\(number)".utf8)
          default: break
          }
        }
      } catch { return nil }
      return (names, value)
    }
  }
}
