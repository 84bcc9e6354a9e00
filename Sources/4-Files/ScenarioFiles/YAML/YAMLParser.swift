import CYAML
import FileFormats
import Formatting

/// Builds a tree from libyaml's events and records each node's position in the text. The parser
/// enforces limits, because the file may be untrusted.
public struct YAMLParser {
  private let parser: UnsafeMutablePointer<yaml_parser_t>
  private let file: String
  private let text: UnsafeBufferPointer<UInt8>
  private var nodes = 0
  /// Whether the file belongs to another program. Such files may use anchors, aliases and tags.
  private let isForeign: Bool
  private var anchors: [String: YAMLNode] = [:]

  /// Parses the single YAML document in `bytes`.
  ///
  /// Throws `ScenarioError` with a position if the input is empty, is not valid UTF-8 or YAML, has
  /// duplicate keys or exceeds `YAMLLimits`. Anchors and tags are also errors unless `isForeign` is
  /// true.
  public static func parse(
    _ bytes: [UInt8], file: String, isForeign: Bool = false
  ) throws(ScenarioError) -> YAMLNode {
    if let problem = FileKind.problem(bytes.prefix(32)) {
      throw ScenarioError(file: file, line: 1, column: 1, message: problem)
    }
    guard bytes.count <= YAMLLimits.bytes else {
      throw ScenarioError(file: file, message: "the file exceeds the size limit of 1 MiB")
    }
    let text = Array(bytes.dropFirst(bytes.byteOrderMarkLength))
    if let (position, message) = YAMLText.firstProblem(in: text) {
      throw ScenarioError(file: file, at: position, message)
    }
    let result = text.withUnsafeBufferPointer { buffer in
      Result { () throws(ScenarioError) in
        var parser = YAMLParser(buffer, file: file, isForeign: isForeign)
        defer { parser.close() }
        return try parser.document()
      }
    }
    return try result.get()
  }

  private init(_ buffer: UnsafeBufferPointer<UInt8>, file: String, isForeign: Bool) {
    self.file = file
    self.isForeign = isForeign
    text = buffer
    parser = .allocate(capacity: 1)
    // It is safe to ignore the result. Initialization fails only if memory runs out, and in that
    // case every attempt to parse an event reports an error.
    _ = yaml_parser_initialize(parser)
    yaml_parser_set_encoding(parser, YAML_UTF8_ENCODING)
    yaml_parser_set_input_string(parser, buffer.baseAddress, buffer.count)
  }

  private func close() {
    yaml_parser_delete(parser)
    parser.deallocate()
  }

  private mutating func document() throws(ScenarioError) -> YAMLNode {
    var root: YAMLNode?
    while true {
      let event = try next()
      switch event.kind {
      case .start: continue
      case .end:
        guard let root else {
          throw fail(.start, "the file is empty; expected fields such as `name: …`")
        }
        return root
      // A `---` with nothing after it begins an empty document.
      case .scalar("", .plain): continue
      default:
        guard root == nil else {
          throw fail(event.position, "a second YAML document starts here; only one is allowed")
        }
        root = try node(from: event, depth: 1)
      }
    }
  }

  private mutating func node(from event: Event, depth: Int) throws(ScenarioError) -> YAMLNode {
    let node = try value(of: event, depth: depth)
    if let anchor = event.anchor { anchors[anchor] = node }
    return node
  }

  private mutating func value(of event: Event, depth: Int) throws(ScenarioError) -> YAMLNode {
    nodes += 1
    guard nodes <= YAMLLimits.nodes else {
      throw fail(event.position, "the file exceeds the limit of \(YAMLLimits.nodes) values")
    }
    guard depth <= YAMLLimits.depth else {
      throw fail(event.position, "nesting exceeds the limit of \(YAMLLimits.depth) levels")
    }
    switch event.kind {
    case .scalar(let text, let style):
      return YAMLNode(file: file, position: event.position, content: .scalar(text, style))
    case .alias(let name):
      guard let node = anchors[name] else {
        throw fail(
          event.position, "the alias `*\(Sanitized.line(name))` refers to an undefined anchor")
      }
      // Count the nodes of the aliased value in full, because nested YAML aliases can expand a
      // document exponentially.
      nodes += node.size
      return node
    case .sequenceStart:
      var items: [YAMLNode] = []
      while true {
        let item = try next()
        if item.kind == .sequenceEnd { break }
        items.append(try node(from: item, depth: depth + 1))
      }
      return YAMLNode(file: file, position: event.position, content: .sequence(items))
    case .mappingStart:
      return YAMLNode(
        file: file, position: event.position, content: .mapping(try entries(depth: depth)))
    case .start, .end, .sequenceEnd, .mappingEnd:
      throw fail(event.position, ScenarioError.syntaxPrefix + "expected a value here")
    }
  }

  private mutating func entries(depth: Int) throws(ScenarioError) -> [YAMLNode.Entry] {
    var entries: [YAMLNode.Entry] = []
    var inherited: [YAMLNode.Entry] = []
    var lines: [String: Int] = [:]
    while true {
      let key = try next()
      if key.kind == .mappingEnd {
        // When YAML mappings are merged, a mapping's own fields override inherited ones, and fields
        // from an earlier merged mapping override those from a later one.
        return entries + inherited.filter { lines.updateValue(0, forKey: $0.key) == nil }
      }
      guard case .scalar(let name, let style) = key.kind else {
        throw fail(key.position, "a field name must be text, not a list, a mapping or an alias")
      }
      if let line = lines.updateValue(key.position.line, forKey: name) {
        throw fail(key.position, "`\(name)` is given twice; it first appears on line \(line)")
      }
      let value = try node(from: try next(), depth: depth + 1)
      if name == "<<", style == .plain {
        inherited = try merged(value, at: key.position)
      } else {
        entries.append(.init(key: name, keyPosition: key.position, value: value))
      }
    }
  }

  /// Returns the fields that a YAML merge key (`<<`) inherits from a mapping or a list of mappings.
  private func merged(
    _ value: YAMLNode, at position: TextPosition
  ) throws(ScenarioError) -> [YAMLNode.Entry] {
    var entries: [YAMLNode.Entry] = []
    for source in value.items ?? [value] {
      guard let fields = source.entries else {
        throw fail(
          position, "the merge key `<<` needs a mapping or a list of mappings, not \(source.kind)")
      }
      entries += fields
    }
    return entries
  }

  private func fail(_ position: TextPosition, _ message: String) -> ScenarioError {
    ScenarioError(file: file, at: position, message)
  }
}

extension YAMLParser {
  /// One of libyaml's events, copied so that its memory can be freed at once.
  private struct Event {
    enum Kind: Equatable {
      case start, end, sequenceStart, sequenceEnd, mappingStart, mappingEnd
      case scalar(String, YAMLNode.Style)
      case alias(String)
    }
    let kind: Kind
    public let position: TextPosition
    /// The name by which aliases refer to this value.
    var anchor: String?
  }

  private func next() throws(ScenarioError) -> Event {
    var event = yaml_event_t()
    guard yaml_parser_parse(parser, &event) == 1 else { throw problem() }
    defer { yaml_event_delete(&event) }
    let position = TextPosition(event.start_mark)
    switch event.type {
    case YAML_STREAM_START_EVENT, YAML_DOCUMENT_START_EVENT, YAML_DOCUMENT_END_EVENT:
      return Event(kind: .start, position: position)
    case YAML_SCALAR_EVENT:
      let scalar = event.data.scalar
      let anchor = try anchor(scalar.anchor, tag: scalar.tag, at: position)
      guard scalar.length <= YAMLLimits.textBytes else {
        throw fail(position, "a value exceeds the limit of \(YAMLLimits.textBytes) bytes")
      }
      let bytes = UnsafeBufferPointer(start: scalar.value, count: scalar.length)
      let text = Sanitized.text(String(decoding: bytes, as: UTF8.self))
      return Event(
        kind: .scalar(text, Self.style(scalar.style)), position: position, anchor: anchor)
    case YAML_SEQUENCE_START_EVENT:
      let start = event.data.sequence_start
      return Event(
        kind: .sequenceStart, position: position,
        anchor: try anchor(start.anchor, tag: start.tag, at: position))
    case YAML_MAPPING_START_EVENT:
      let start = event.data.mapping_start
      return Event(
        kind: .mappingStart, position: position,
        anchor: try anchor(start.anchor, tag: start.tag, at: position))
    case YAML_SEQUENCE_END_EVENT: return Event(kind: .sequenceEnd, position: position)
    case YAML_MAPPING_END_EVENT: return Event(kind: .mappingEnd, position: position)
    case YAML_ALIAS_EVENT where isForeign:
      return Event(kind: .alias(Self.text(event.data.alias.anchor) ?? ""), position: position)
    case YAML_ALIAS_EVENT:
      throw fail(position, "aliases (`*name`) are not supported; repeat the value instead")
    // This covers the end-of-stream event, and the empty event that libyaml returns after it.
    default: return Event(kind: .end, position: position)
    }
  }

  private static func style(_ style: yaml_scalar_style_t) -> YAMLNode.Style {
    switch style {
    case YAML_PLAIN_SCALAR_STYLE: .plain
    case YAML_SINGLE_QUOTED_SCALAR_STYLE, YAML_DOUBLE_QUOTED_SCALAR_STYLE: .quoted
    default: .block
    }
  }

  private static func text(_ name: UnsafeMutablePointer<yaml_char_t>?) -> String? {
    name.map { String(cString: $0) }
  }

  /// Returns the name of the value's anchor, if any. Anchors and tags are allowed only in another
  /// program's file (`isForeign`). In any other file, they cause an error.
  private func anchor(
    _ anchor: UnsafeMutablePointer<yaml_char_t>?, tag: UnsafeMutablePointer<yaml_char_t>?,
    at position: TextPosition
  ) throws(ScenarioError) -> String? {
    if isForeign { return Self.text(anchor) }
    if anchor != nil {
      throw fail(position, "anchors (`&name`) are not supported; write the value where it is used")
    }
    if tag != nil { throw fail(position, "tags (`!name`) are not supported; leave the tag out") }
    return nil
  }

  /// libyaml's error with its position, plus advice for the most common errors.
  private func problem() -> ScenarioError {
    let what = parser.pointee.problem.map { String(cString: $0) } ?? "unreadable"
    let context = parser.pointee.context.map { " (\(String(cString: $0)))" } ?? ""
    let advice =
      switch what {
      case "mapping values are not allowed in this context":
        "; put quotes around text that contains `: `, and check the indentation"
      case "found character that cannot start any token":
        "; indent with spaces, not tabs, and put quotes around text that starts with a special "
          + "character"
      case "did not find expected key", "did not find expected '-' indicator",
        "did not find expected <document start>":
        "; the fields of a mapping must begin in the same column"
      case "could not find expected ':'": "; write each field as `name: value`"
      default: ""
      }
    // Text copied from a web page often has no-break spaces, which YAML doesn't treat as whitespace.
    let space = text.firstRange(of: "\u{a0}".utf8).map {
      let position = TextPosition(after: text[..<$0.lowerBound])
      return "; line \(position.line) has a no-break space in column \(position.column); "
        + "use a regular space"
    }
    return fail(cause(of: what), ScenarioError.syntaxPrefix + "\(what)\(context)\(space ?? advice)")
  }

  /// Returns the position of the mistake that caused a syntax error. The position that libyaml
  /// reports is often one line too late.
  private func cause(of problem: String) -> TextPosition {
    // For an error at the end of the text, libyaml's line number is too high by one.
    let last = text.lastIndex { $0 != UInt8(ascii: "\n") }
    let end = last.map { TextPosition(after: text[...$0]) } ?? .start
    var errorPosition = TextPosition(parser.pointee.problem_mark)
    if errorPosition.line > end.line { errorPosition = end }
    if problem.hasPrefix("mapping values") {
      let lines = text.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
      let isBlank = { (byte: UInt8) in byte <= 0x20 }
      // The error has two possible causes: this line has an extra colon, or the previous line is
      // missing its colon.
      guard errorPosition.line <= lines.count,
        !lines[errorPosition.line - 1].prefix(errorPosition.column - 1).contains(UInt8(ascii: ":")),
        let line = lines[..<(errorPosition.line - 1)].lastIndex(where: { !$0.allSatisfy(isBlank) }),
        !String(decoding: lines[line], as: UTF8.self).contains(": ")
      else { return errorPosition }
      return TextPosition(line: line + 1, column: lines[line].prefix(while: isBlank).count + 1)
    }
    let context = parser.pointee.context.map { String(cString: $0) } ?? ""
    let isOpen = ["a simple key", "a quoted scalar", "a flow mapping", "a flow sequence"]
      .contains { context.hasSuffix($0) }
    let start = TextPosition(parser.pointee.context_mark)
    return isOpen && start.line < errorPosition.line ? start : errorPosition
  }
}

extension TextPosition {
  fileprivate init(_ mark: yaml_mark_t) {
    self.init(line: Int(mark.line) + 1, column: Int(mark.column) + 1)
  }
}

extension ScenarioError {
  fileprivate static let syntaxPrefix = "invalid YAML: "

  /// Whether the error is invalid YAML syntax, as opposed to valid YAML with invalid contents.
  public var isYAMLSyntaxError: Bool { message.hasPrefix(Self.syntaxPrefix) }
}
