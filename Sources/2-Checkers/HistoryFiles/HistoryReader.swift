import Consistency
import Formatting

/// Reads the events of a history file and detects the file's format.
///
/// The caller feeds the file in chunks of any size. Memory use stays below one chunk plus the text
/// of one operation. Events are delivered in file order, each with its position in the file.
public struct HistoryReader: Sendable {
  public enum Format: String, Sendable {
    case jsonLines = "JSON Lines"
    case jsonArray = "a JSON array"
    case edn = "EDN"
    case log = "Jepsen's log"

    /// Whether to trust the order in which the file lists events, even if their timestamps imply a
    /// different order.
    public var keepsOrder: Bool { self == .edn || self == .log }
  }

  /// A callback for each parsed event. Its second argument is a reader over the source text, which
  /// the callback can use to parse the event's value.
  public typealias EventHandler = (HistoryEvent, inout FormReader) throws(SyntaxError) -> Void

  /// The detected format; nil until enough has been read to tell.
  public internal(set) var format: Format?
  /// The position of an operation that was skipped because the file ends in the middle of it.
  public private(set) var truncatedAt: (line: Int, column: Int)?
  let limits: HistoryLimits
  /// Bytes that are not consumed yet. They begin at `position`.
  var pending: [UInt8] = []
  private var position = FilePosition()
  /// Parsing resumes only when at least this many bytes are buffered. This avoids parsing an
  /// incomplete operation again after every small chunk.
  private var awaited = 0
  /// The parser's state inside the outer list that wraps all operations, or nil if no such list is
  /// open.
  private var outerBracket: FormReader.Items?
  private var isClosed = false
  private var events = 0
  private var log = LogLines()

  public init(limits: HistoryLimits = HistoryLimits()) { self.limits = limits }

  /// Parses more bytes, and calls the handler for each event that is now complete.
  public mutating func feed(
    _ bytes: some Sequence<UInt8>, _ handler: EventHandler
  ) throws(HistoryProblem) {
    pending.append(contentsOf: bytes)
    if pending.count >= awaited { try proceed(isEnd: false, handler) }
  }

  /// Parses the input that is still buffered. Call this at the end of the file.
  public mutating func finish(_ handler: EventHandler) throws(HistoryProblem) {
    try proceed(isEnd: true, handler)
    if events == 0, !isClosed {
      throw HistoryProblem(
        line: 1, column: 1, "the file contains no operations", expected: Self.allForms)
    }
  }

  private mutating func proceed(isEnd: Bool, _ handler: EventHandler) throws(HistoryProblem) {
    if format == nil { try detectFormat(isEnd: isEnd) }
    guard let format else {
      if pending.count > limits.operationBytes { throw tooLong() }
      return
    }
    // Move the bytes to a local variable, so that the code below can mutate this reader while it
    // borrows them.
    let bytes = pending
    pending = []
    let rest = try bytes.withUnsafeBufferPointer { buffer throws(HistoryProblem) -> Int in
      var forms = FormReader(
        buffer, isJSON: format == .jsonLines || format == .jsonArray, maximumDepth: limits.depth)
      if format == .log {
        try readLines(&forms, isEnd, handler)
      } else {
        while try readForm(&forms, isEnd, handler) {}
      }
      position.move(to: forms.at, in: buffer)
      if buffer.count - forms.at > limits.operationBytes {
        let start = buffer[forms.at...].firstIndex { $0 == 0 || $0 > 0x20 }
        position.move(to: start ?? forms.at, in: buffer)
        throw tooLong()
      }
      return forms.at
    }
    pending = rest == 0 ? bytes : Array(bytes[rest...])
    position.offset -= rest
    awaited = min(pending.count * 2, limits.operationBytes + 1)
  }

  private func tooLong() -> HistoryProblem {
    HistoryProblem(
      line: position.line, column: position.column,
      "no complete operation was found within the limit of \(limits.operationBytes) bytes",
      expected: "shorter operations")
  }
}

// This extension reads the JSON and EDN formats, one value at a time.
extension HistoryReader {
  /// Reads the next event, or a bracket of the outer list that wraps all events. Returns false at
  /// the end of the file, or if more input is needed.
  private mutating func readForm(
    _ forms: inout FormReader, _ isEnd: Bool, _ handler: EventHandler
  ) throws(HistoryProblem) -> Bool {
    let before = (forms.at, outerBracket)
    var start = forms.at
    do throws(SyntaxError) {
      try forms.skipSpace()
      start = forms.at
      if forms.isAtEnd, outerBracket == nil || !isEnd {
        if !isEnd { forms.at = before.0 }
        return false
      }
      if isClosed { throw forms.unexpected("nothing after the last bracket") }
      if events == 0, outerBracket == nil, try enter(&forms, isEnd) { return true }
      if outerBracket != nil {
        guard try forms.advance(&outerBracket!) else {
          outerBracket = nil
          isClosed = true
          return true
        }
      } else if forms.isJSON, events > 0, forms.next == UInt8(ascii: ",") {
        forms.at += 1
        try forms.skipSpace()
      }
      start = forms.at
      var event = try HistoryEvent(&forms)
      try pass(&event, &forms, handler)
      return true
    } catch {
      if !isClosed, forms.endsEarly(at: error.offset) {
        guard isEnd else {
          (forms.at, outerBracket) = before
          return false
        }
        try endEarly(forms, start)
        forms.at = forms.bytes.count
        return false
      }
      let fault = forms.explained(error, from: start)
      throw position.moved(to: fault.offset, in: forms.bytes).problem(fault)
    }
  }

  /// Skips the opening bracket if the file wraps all its operations in one outer list. A list that
  /// starts with a process ID, such as `[3 :invoke :read nil]`, is a single operation and is not
  /// skipped.
  private mutating func enter(
    _ forms: inout FormReader, _ isEnd: Bool
  ) throws(SyntaxError) -> Bool {
    var ahead = forms
    guard forms.next != UInt8(ascii: "{"), let items = try ahead.open() else { return false }
    let inside = ahead.at
    try ahead.skipSpace()
    if ahead.isAtEnd { throw ahead.unexpected("`\(Unicode.Scalar(items.closing))`") }
    guard "{[(])".utf8.contains(ahead.next) else { return false }
    outerBracket = items
    forms.at = inside
    return true
  }

  private mutating func pass(
    _ event: inout HistoryEvent, _ forms: inout FormReader, _ handler: EventHandler
  ) throws(SyntaxError) {
    events += 1
    guard event.isClient else { return }
    position.move(to: event.start, in: forms.bytes)
    (event.line, event.column) = (position.line, position.column)
    try event.check()
    let end = forms.at
    try handler(event, &forms)
    forms.at = end
  }

  /// Handles a file that ends inside the operation that begins at `start`, by recording the file as
  /// truncated. Throws instead if this is the file's first operation, or if other operations follow
  /// it, which means that a closing bracket is missing.
  private mutating func endEarly(_ forms: FormReader, _ start: Int) throws(HistoryProblem) {
    let here = position.moved(to: min(start, forms.bytes.count), in: forms.bytes)
    guard events > 0, !hasLineLike(start, forms.bytes) else {
      throw HistoryProblem(
        line: here.line, column: here.column,
        forms.bytes.count > start
          ? "the file ends inside the operation that begins here" : "unexpected end of file",
        expected: "a closing bracket")
    }
    truncatedAt = (here.line, here.column)
  }

  /// Guesses whether another operation follows the one at `start`. Returns true if a later line
  /// begins with the same kind of bracket in the same column.
  private func hasLineLike(_ start: Int, _ bytes: UnsafeBufferPointer<UInt8>) -> Bool {
    guard start < bytes.count else { return false }
    let indent = position.moved(to: start, in: bytes).column - 1
    return bytes[start...].split(whereSeparator: { $0 == 0x0a || $0 == 0x0d }).dropFirst()
      .contains { line in
        line.prefix { $0 == 0x20 || $0 == 0x09 }.count == indent
          && line.dropFirst(indent).first == bytes[start]
      }
  }
}

// This extension reads the line-based history formats.
extension HistoryReader {
  private mutating func readLines(
    _ forms: inout FormReader, _ isEnd: Bool, _ handler: EventHandler
  ) throws(HistoryProblem) {
    let bytes = forms.bytes
    while !forms.isAtEnd {
      var end = forms.at
      while end < bytes.count, bytes[end] != 0x0a, bytes[end] != 0x0d { end += 1 }
      if end == bytes.count, !isEnd { return }
      try readLine(bytes, forms.at..<end, handler)
      forms.at = min(end + 1, bytes.count)
    }
  }

  /// Whether the value at the end of a line is certainly complete rather than truncated. That holds
  /// if it is `nil` or ends with a bracket or a quote.
  private func isWhole(_ value: Int?, _ line: Slice<UnsafeBufferPointer<UInt8>>) -> Bool {
    guard let value, let last = line.last else { return false }
    return "])}\"".utf8.contains(last) || line[value...].elementsEqual("nil".utf8)
  }

  private mutating func readLine(
    _ bytes: UnsafeBufferPointer<UInt8>, _ line: Range<Int>, _ handler: EventHandler
  ) throws(HistoryProblem) {
    guard let start = log.operation(in: bytes[line]) else {
      // Don't report a malformed last line, because the file may simply have been cut off there.
      guard line.upperBound < bytes.count || events == 0, let fault = log.fault(in: bytes[line])
      else { return }
      throw position.moved(to: fault.offset, in: bytes).problem(fault)
    }
    var forms = FormReader(
      UnsafeBufferPointer(rebasing: bytes[..<line.upperBound]), isJSON: false, at: start,
      maximumDepth: limits.depth)
    // A complete log ends with a newline, so a line that runs to the very end of the file may be
    // truncated.
    let isLast = line.upperBound == bytes.count
    do throws(SyntaxError) {
      var event = try HistoryEvent(logged: &forms)
      event.mayBeTruncated = isLast && forms.isAtEnd && !isWhole(event.value, bytes[line])
      if event.mayBeTruncated, log.isJepsens || event.value == nil {
        throw forms.unexpected("the end of the line")
      }
      try pass(&event, &forms, handler)
    } catch {
      if isLast, events > 0, forms.endsEarly(at: error.offset) {
        let here = position.moved(to: line.lowerBound, in: bytes)
        truncatedAt = (here.line, here.column)
      } else {
        let fault = forms.explained(error, from: start)
        throw position.moved(to: fault.offset, in: bytes).problem(fault)
      }
    }
  }
}

// This extension detects the format of a history file.
extension HistoryReader {
  mutating func detectFormat(isEnd: Bool) throws(HistoryProblem) {
    pending.removeFirst(pending.byteOrderMarkLength)
    let start = Array(pending.lazy.filter { $0 > 0x20 }.prefix(64))
    guard let first = start.first else {
      if isEnd {
        throw HistoryProblem(line: 1, column: 1, "the file is empty", expected: Self.allForms)
      }
      return
    }
    // Both a log file and an EDN file can start with `#`. In a log, the `#` starts a comment and is
    // followed by whitespace. In EDN, it is followed by a tag or a bracket.
    let index = pending.firstIndex(of: first)! + 1
    let isComment = first == UInt8(ascii: "#") && index < pending.count && pending[index] <= 0x20
    if "{[(;#".utf8.contains(first), !isComment {
      // Tell JSON from EDN by the first key or word in the file. JSON puts it in quotes, and EDN
      // starts it with a colon.
      let inside = start.first { !"{[(,-".utf8.contains($0) && !FormReader.isDigit($0) }
      guard isEnd || inside != nil || start.count == 64 else { return }
      let isJSON =
        first == UInt8(ascii: "{") ? inside != UInt8(ascii: ":") : inside == UInt8(ascii: "\"")
      format = !isJSON ? .edn : first == UInt8(ascii: "{") ? .jsonLines : .jsonArray
    } else if hasLoggedOperation(isEnd: isEnd) {
      format = .log
    } else if isEnd || pending.count > limits.operationBytes {
      let offset = pending.firstIndex { $0 > 0x20 }!
      throw pending.withUnsafeBufferPointer { buffer in
        let lines = buffer.split { $0 == 0x0a || $0 == 0x0d }
        let fault =
          lines.lazy.compactMap { LogLines().fault(in: $0) }.first
          ?? lines.lazy.compactMap { LogLines.columnFault(in: $0) }.first
          ?? SyntaxError(offset, "unrecognized history format", expected: Self.allForms)
        return FilePosition().moved(to: fault.offset, in: buffer).problem(fault)
      }
    }
  }

  private func hasLoggedOperation(isEnd: Bool) -> Bool {
    pending.withUnsafeBufferPointer { buffer in
      var log = LogLines()
      let lines = buffer.split(omittingEmptySubsequences: false) { $0 == 0x0a || $0 == 0x0d }
      return (isEnd ? lines[...] : lines.dropLast()).contains {
        log.operation(in: $0) != nil
      }
    }
  }

  static let allForms =
    "`{\"process\": …}` on every line (JSON Lines), `{:process …}` (EDN) or `0 :invoke :read nil`"
}
