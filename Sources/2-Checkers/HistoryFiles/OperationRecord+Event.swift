import Consistency

// Converts history events to single-operation records. If the history has keys, each event's value
// has the form `[key value]`.
extension OperationRecord {
  /// The names of operations. Key-value stores use `get` and `put` for reads and writes. A mutex is
  /// treated as a register that is either `locked` or empty.
  private enum Word: String, CaseIterable {
    case read, write, cas, get, put, append, acquire, release, lock, unlock

    var function: Function {
      switch self {
      case .read, .get: .read
      case .write, .put: .write
      case .append: .append
      case .cas, .acquire, .release, .lock, .unlock: .cas
      }
    }
  }

  /// One parsed element of an operation's value, such as a list item, with its offset in the source
  /// text.
  private struct Item {
    enum Form {
      case null
      case value(HistoryValue)
      case list([Item])
      case other
    }
    let offset: Int
    let form: Form

    init(_ offset: Int, _ form: Form) {
      self.offset = offset
      self.form = form
    }

    init(_ offset: Int, _ atom: FormReader.Atom) {
      self.offset = offset
      form = atom == .null ? .null : HistoryValue(atom).map { .value($0) } ?? .other
    }

    /// Reads an operation's value, descending into at most two levels of nested lists, as in
    /// `[key [from to]]`.
    static func read(_ forms: inout FormReader, levels: Int = 2) throws(SyntaxError) -> Item {
      let offset = forms.at
      if let atom = try forms.atom() { return Item(offset, atom) }
      guard levels > 0, forms.next != UInt8(ascii: "{"), var items = try forms.open() else {
        try forms.skip()
        return Item(offset, Item.Form.other)
      }
      var list: [Item] = []
      while try forms.advance(&items) { list.append(try read(&forms, levels: levels - 1)) }
      return Item(offset, .list(list))
    }

    /// The item's two values if it is a pair such as `[from to]`, or nil otherwise.
    var pair: (from: HistoryValue?, to: HistoryValue?)? {
      guard case .list(let items) = form, items.count == 2, items.allSatisfy(\.isPlain) else {
        return nil
      }
      return (items[0].value, items[1].value)
    }

    var value: HistoryValue? {
      if case .value(let value) = form { return value }
      return nil
    }

    var isPlain: Bool {
      switch form {
      case .null, .value: true
      case .list, .other: false
      }
    }
  }

  init(
    _ event: HistoryEvent, _ forms: inout FormReader, _ types: inout WrittenTypes
  ) throws(SyntaxError) {
    guard let process = event.process else {
      throw event.missing("process", "a whole number", forms)
    }
    guard let kind = event.kind else { throw event.missing("type", "the event's type", forms) }
    guard let function = event.function else {
      throw event.missing("f", "the operation's name", forms)
    }
    guard let word = Word(rawValue: function) else {
      throw forms.unexpected(event.functionOffset, forms.spelled(Word.allCases.map(\.rawValue)))
    }
    var item = Item(event.end, Item.Form.null)
    if let offset = event.value, let atom = event.atom {
      item = Item(offset, atom)
    } else if let offset = event.value {
      forms.at = offset
      item = try .read(&forms)
    }
    var key = event.key
    var keyOffset = event.keyOffset
    if key == nil, case .list(let items) = item.form, items.count == 2, let name = items[0].value,
      word != .cas || item.pair?.to == nil
    {
      key = name.text
      keyOffset = items[0].offset
      item = items[1]
    }
    self.init(
      process: process, kind: kind, function: word.function, key: key ?? "", value: nil,
      time: event.time, version: event.version)
    clock = kind == .ok ? event.clock : nil
    hasSiblings = event.hasSiblings && self.function == .read && kind == .ok
    isUnordered = event.isUnordered && kind == .ok
    try take(item, word, forms)
    // Stop here unless the event is an invocation or a success. A failed operation often has an
    // error message in place of its key and value.
    guard kind == .invoke || kind == .ok else { return }
    if let keyOffset { types.record(.key, at: keyOffset, event, forms) }
    // Skip the value in a read's invocation, because it is only a placeholder.
    guard event.value != nil, self.function != .read || kind == .ok else { return }
    if case .list(let items) = item.form {
      for item in items { types.record(.value, at: item.offset, event, forms) }
    } else {
      types.record(.value, at: item.offset, event, forms)
    }
  }

  private mutating func take(_ item: Item, _ word: Word, _ forms: FormReader) throws(SyntaxError) {
    switch word {
    case .acquire, .lock: (from, value, hasValue) = (nil, "locked", true)
    case .release, .unlock: (from, value, hasValue) = ("locked", nil, true)
    case .cas:
      if let pair = item.pair {
        (from, value, hasValue) = (pair.from, pair.to, true)
      } else if !mayLackValue(item) {
        throw SyntaxError(
          item.offset, "this `cas` operation does not have two values",
          expected: "[from to], or [key [from to]]")
      }
    case .read, .get, .write, .put, .append:
      if let value = item.value {
        (self.value, hasValue) = (value, true)
      } else if item.pair != nil, kind == .invoke || kind == .ok {
        throw SyntaxError(
          item.offset, "the `\(word)` operation has two values",
          expected: "a whole number, a string or no value")
      } else if case .null = item.form, function != .read, kind == .invoke {
        throw SyntaxError(
          item.offset, "\(word == .append ? "an" : "a") \(word) without a value",
          expected: "a whole number or a string")
      } else if !item.isPlain, !mayLackValue(item) {
        throw forms.notWhole(
          item.offset,
          "a whole number, a string or \(forms.isJSON ? "null" : "nil"), "
            + "either on its own or in a [key value] pair")
      }
    }
  }

  /// Whether `item` is allowed in place of the operation's value. Null is allowed in any event
  /// except an invocation. In a `fail` or `info` event, anything is allowed, such as an error
  /// message.
  private func mayLackValue(_ item: Item) -> Bool {
    if case .null = item.form { return kind != .invoke }
    return kind == .fail || kind == .info
  }
}

extension HistoryValue {
  /// Converts a parsed JSON or EDN value. An EDN keyword becomes a string that begins with a colon.
  init?(_ atom: FormReader.Atom) {
    switch atom {
    case .integer(let number): self = .integer(number)
    case .text(let text): self = .text(text)
    case .keyword(let word): self = .text(":\(word)")
    case .null, .flag, .decimal, .other: return nil
    }
  }
}
