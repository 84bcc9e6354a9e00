import Consistency

/// One event of a history file. The event's value is left unparsed, and only its position in the
/// text is stored, because the value's meaning depends on fields that may come later.
public struct HistoryEvent {
  /// The line and column at which the event begins, counted from 1.
  public var line = 1
  public var column = 1
  public internal(set) var process: Int64?
  /// Whether a client produced the event. It is false for Jepsen's fault injector (`:nemesis`),
  /// which performs no reads or writes.
  public internal(set) var isClient = true
  public internal(set) var kind: OperationRecord.Kind?
  /// The name of the operation, such as `read` or `txn`.
  public internal(set) var function: String?
  var functionOffset = 0
  /// The offset in the text at which the event's value begins.
  public internal(set) var value: Int?
  /// The event's parsed value, or nil if the value is a collection.
  var atom: FormReader.Atom?
  /// The byte offsets at which the event starts and ends. An error about a missing field points to
  /// `end`.
  public internal(set) var start = 0
  var end = 0
  /// The event's position among all events of the run. The file may list the events in a different
  /// order.
  public internal(set) var index: Int64?
  var key: String?
  var keyOffset: Int?
  public internal(set) var time: Int64?
  var version: Int64?
  var hasSiblings = false
  var isUnordered = false
  var clock: VersionClock?
  /// The first syntax error in the event's fields. It is reported only for client events, because
  /// Jepsen's fault injector (the nemesis) may log anything.
  var fault: SyntaxError?
  /// Whether the event may be cut short, because the file ends right after it without a newline.
  var mayBeTruncated = false
  private var seen: UInt16 = 0

  public init() {}

  /// Returns the syntax error to throw when the event lacks `field`.
  public func missing(_ field: String, _ value: String, _ forms: FormReader) -> SyntaxError {
    SyntaxError(
      end, "the operation has no \(forms.spelled(field)) field",
      expected: "\(forms.spelled(field)) followed by \(value)")
  }

  /// Throws the first syntax error in the event's fields, if any. Call this only for client events,
  /// because events from Jepsen's fault injector have no fixed format.
  public func check() throws(SyntaxError) {
    if let fault { throw fault }
  }
}

// These initializers parse a history event from each of the supported formats.
extension HistoryEvent {
  /// The event fields that the parser understands. The first four are in the same order as the
  /// columns of Jepsen's log.
  private enum Field: Int, CaseIterable {
    case process, type, f, value, time, index, key, version, siblings, unordered, clock

    static let names = allCases.map { Array("\($0)".utf8) }
  }

  /// Reads `{:process 3, :type :invoke, …}`, or Knossos's older `[3 :invoke :read nil]`.
  init(_ forms: inout FormReader) throws(SyntaxError) {
    start = forms.at
    let isMap = forms.next == UInt8(ascii: "{")
    guard var items = try forms.open() else {
      throw forms.unexpected("`{\(forms.spelled("process")) …}`: an operation")
    }
    var fieldIndex = 0
    while try forms.advance(&items) {
      let start = forms.at
      let number = isMap ? try forms.key(among: Field.names) : fieldIndex < 4 ? fieldIndex : nil
      if let field = number.flatMap({ Field(rawValue: $0) }) {
        try read(field, &forms, start)
      } else {
        try forms.skip()
      }
      fieldIndex += 1
    }
    end = forms.at - 1
  }

  /// Reads a line of Jepsen's log, starting at the process field: `3  :invoke  :write  4`. Any text
  /// after the value, such as the reason for a failure, is ignored.
  init(logged forms: inout FormReader) throws(SyntaxError) {
    start = forms.at
    for field in Field.allCases.prefix(4) {
      try forms.skipSpace()
      if forms.isAtEnd, field == .value { break }
      try read(field, &forms, forms.at)
    }
    end = forms.at
    if value == nil, kind == .ok, function == "read" || function == "get" {
      note(
        SyntaxError(
          end, "this successful read has no value", expected: "the value that was read, or nil"))
    }
  }

  private mutating func read(
    _ field: Field, _ forms: inout FormReader, _ start: Int
  ) throws(SyntaxError) {
    guard seen & 1 << field.rawValue == 0 else {
      throw SyntaxError(
        start, "\(forms.spelled("\(field)")) is given twice", expected: "unique field names")
    }
    seen |= 1 << field.rawValue
    let offset = forms.at
    switch field {
    case .process: try readProcess(&forms)
    case .type:
      kind = try forms.word().flatMap { OperationRecord.Kind(rawValue: $0) }
      if kind == nil {
        note(forms.unexpected(offset, forms.spelled(["invoke", "ok", "fail", "info"])))
      }
    case .f:
      functionOffset = offset
      function = try forms.word()
      if function == nil { note(forms.unexpected(offset, "the name of an operation")) }
    case .value:
      value = offset
      atom = try forms.atom()
      if atom == nil { try forms.skip() }
    case .time: time = try number(&forms, "a whole number of nanoseconds")
    case .index: if case .integer(let number) = try forms.scalar() { index = number }
    case .key:
      keyOffset = offset
      key = HistoryValue(try forms.scalar())?.text
      if key == nil { note(forms.unexpected(offset, "a string or a whole number")) }
    case .version: version = try number(&forms, "a whole number")
    case .siblings: hasSiblings = try flag(&forms)
    case .unordered: isUnordered = try flag(&forms)
    case .clock:
      if case .text(let text) = try forms.scalar() { clock = VersionClock(text: text) }
      if clock == nil { note(forms.unexpected(offset, "\"n1=4 n2=7 n2+9\"")) }
    }
  }

  private mutating func note(_ fault: SyntaxError) { self.fault = self.fault ?? fault }

  private mutating func readProcess(_ forms: inout FormReader) throws(SyntaxError) {
    let offset = forms.at
    switch try forms.scalar() {
    case .integer(let number): process = number
    case .keyword, .text("nemesis"), .text(":nemesis"): isClient = false
    case .text(let text) where Int64(text) != nil: process = Int64(text)
    case .null: break
    default: note(forms.notWhole(offset, "a whole number, or \(forms.spelled("nemesis"))"))
    }
  }

  private mutating func number(
    _ forms: inout FormReader, _ expected: String
  ) throws(SyntaxError) -> Int64? {
    let offset = forms.at
    switch try forms.scalar() {
    case .integer(let number): return number
    case .text(let text) where Int64(text) != nil: return Int64(text)
    case .null: break
    default: note(forms.notWhole(offset, "\(expected), or \(forms.isJSON ? "null" : "nil")"))
    }
    return nil
  }

  private mutating func flag(_ forms: inout FormReader) throws(SyntaxError) -> Bool {
    let offset = forms.at
    switch try forms.scalar() {
    case .flag(let flag): return flag
    case .null: break
    default: note(forms.unexpected(offset, "true or false"))
    }
    return false
  }
}
