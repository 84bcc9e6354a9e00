import FileFormats

/// A value in a YAML document, with its position.
public struct YAMLNode: Equatable, Sendable {
  let file: String
  public let position: TextPosition
  public let content: Content
  /// What error messages call the value. `YAMLFields` sets it to the field's name.
  var label = "a value"
  /// The edits by which a scalar's text differs from the file's, in the order in which they were made.
  private(set) var edits: [Edit] = []

  /// Replaces some characters of a text.
  struct Edit: Equatable, Sendable {
    let range: Range<Int>
    let text: String
  }

  public enum Content: Equatable, Sendable {
    /// A scalar's text, with quotes removed and escapes decoded.
    case scalar(String, Style)
    case sequence([YAMLNode])
    /// A mapping's entries, in file order and without duplicate keys.
    case mapping([Entry])
  }

  public enum Style: Equatable, Sendable { case plain, quoted, block }

  /// A field of a mapping.
  public struct Entry: Equatable, Sendable {
    public internal(set) var key: String
    public let keyPosition: TextPosition
    public internal(set) var value: YAMLNode
  }

  /// The phrase that error messages use for this kind of value.
  var kind: String {
    switch content {
    // YAML takes a field for text if such a space follows its colon.
    case .scalar(let text, _) where text.contains(":\u{A0}"): "text with a no-break space"
    case .scalar: isEmpty ? "nothing" : "a single value"
    case .sequence: "a list"
    case .mapping: "a mapping of fields"
    }
  }

  /// True for a field with nothing after its colon, and for `~` and `null`.
  public var isEmpty: Bool {
    guard case .scalar(let text, .plain) = content else { return false }
    return text.isEmpty || text == "~" || text == "null"
  }
}

extension YAMLNode {
  /// The fields of a mapping; nil for any other node.
  public var entries: [Entry]? { if case .mapping(let entries) = content { entries } else { nil } }

  /// The items of a list; nil for any other node.
  var items: [YAMLNode]? { if case .sequence(let items) = content { items } else { nil } }

  /// The value of a mapping's field, whose name is not checked.
  subscript(key: String) -> YAMLNode? { entries?.first { $0.key == key }?.value }

  /// A node with other content at the same position.
  func with(_ content: Content) -> YAMLNode {
    YAMLNode(file: file, position: position, content: content)
  }

  /// The text of a scalar; nil for any other node.
  var scalarText: String? { if case .scalar(let text, _) = content { text } else { nil } }

  /// A scalar after `edits`, which must be in order and not overlap. Mistakes in it are still
  /// reported at their columns in the file.
  func applying(_ edits: [Edit]) -> YAMLNode {
    guard case .scalar(let text, let style) = content, !edits.isEmpty else { return self }
    var edited = with(.scalar(text.applying(edits), style))
    (edited.label, edited.edits) = (label, self.edits + edits.reversed())
    return edited
  }

  /// The number of characters that edits have added. They don't count toward a limit.
  var addedLength: Int { max(0, edits.reduce(0) { $0 + $1.text.count - $1.range.count }) }

  /// The index that a character of the text had before any edit.
  func indexInFile(_ index: Int) -> Int {
    edits.reversed().reduce(index) { index, edit in
      let end = edit.range.lowerBound + edit.text.count
      return index >= end ? index - end + edit.range.upperBound : min(index, edit.range.lowerBound)
    }
  }

  /// The number of nodes in this subtree, including this one.
  var size: Int {
    switch content {
    case .scalar: 1
    case .sequence(let items): items.reduce(1) { $0 + $1.size }
    case .mapping(let entries): entries.reduce(1) { $0 + $1.value.size }
    }
  }
}

extension String {
  func applying(_ edits: [YAMLNode.Edit]) -> String {
    String(
      edits.reversed().reduce(into: Array(self)) { $0.replaceSubrange($1.range, with: $1.text) })
  }
}

/// Size limits for YAML files, which may come from untrusted sources.
enum YAMLLimits {
  static let bytes = 1 << 20
  static let depth = 32
  static let nodes = 20_000
  /// The maximum length of one scalar, in bytes of UTF-8.
  static let textBytes = 4096
}
