import CellUI

/// Turns a terminal's input into keys, pastes and clicks. Like `SequenceDecoder`, it never waits,
/// and all times are in milliseconds.
struct KeyDecoder {
  /// The keys that have been decoded and not yet taken, oldest first.
  var keys: ArraySlice<Key> = []
  /// Whether the terminal has replied to the query for its device attributes.
  private(set) var hasAttributes = false
  /// Decides whether a long text that arrived at once, without markers, is a paste.
  var isPaste: (String) -> Bool = { _ in false }

  private enum Paste {
    case absent
    case open
    /// The paste stalled. What still arrives is its rest, and must not act as keys.
    case dropped(until: Int64)
  }

  private var sequences: SequenceDecoder
  private var paste = Paste.absent
  private var pasted: [Unicode.Scalar] = []
  /// Text that has arrived at once, and may be a paste without markers. It waits for its rest.
  private var unmarked: [UInt8] = []
  private var lastInput: Int64 = 0
  /// When several bytes last arrived together, as pasted text does and typing doesn't.
  private var lastBurst: Int64 = 0
  private var lastClick: (point: Point, time: Int64)?

  /// The maximum number of Unicode scalars kept from pasted text. It exceeds every parser's length
  /// limit, so a truncated paste is rejected as too long instead of being parsed as if it were
  /// complete.
  private static let pasteLimit = 1 << 21
  /// How long single bytes count as part of a paste, so that a lost end marker can't block the
  /// keyboard.
  private static let pastePatience: Int64 = 1500
  /// Fewer bytes than this at once are keys: no status table is so short.
  private static let minUnmarked = 24
  /// How long unmarked text waits for more, since a terminal hands it over in pieces.
  private static let unmarkedPatience: Int64 = 30

  init(described: [[UInt8]: Key] = [:]) { sequences = SequenceDecoder(described: described) }

  /// When `expire` has something to do, unless more input arrives first.
  var deadline: Int64? {
    if !unmarked.isEmpty { return lastInput + Self.unmarkedPatience }
    guard case .open = paste else { return sequences.deadline }
    return min(lastInput + SequenceDecoder.patience, lastBurst + Self.pastePatience)
  }

  /// Decodes bytes that arrived together.
  mutating func decode(_ bytes: [UInt8], at now: Int64) {
    let isText = bytes.allSatisfy { $0 >= 32 && $0 != 127 || [9, 10, 13].contains($0) }
    if !isText || unmarked.count > Self.pasteLimit { endUnmarked(at: now) }
    lastInput = now
    if case .absent = paste, isText, sequences.isIdle,
      !unmarked.isEmpty || bytes.count >= Self.minUnmarked
    {
      unmarked += bytes
      return
    }
    if bytes.count > 1 { lastBurst = now }
    if case .dropped(let end) = paste {
      paste = now < end ? .dropped(until: max(end, lastBurst + Self.pastePatience)) : .absent
    }
    for token in sequences.decode(bytes, at: now) { add(token, at: now) }
  }

  /// Gives up on input that is overdue. Call this only when no input is waiting.
  mutating func expire(at now: Int64) {
    guard let deadline, now >= deadline else { return }
    guard unmarked.isEmpty else { return endUnmarked(at: now) }
    if case .open = paste {
      endPaste()
      paste = .dropped(until: now + Self.pastePatience)
    }
    for token in sequences.expire(at: now) { add(token, at: now) }
  }

  private mutating func add(_ token: SequenceDecoder.Token, at now: Int64) {
    switch (paste, token) {
    case (.open, .character(let scalar)):
      if pasted.count < Self.pasteLimit { pasted.append(scalar) }
    case (.open, .pasteEnd): endPaste()
    case (.dropped, .pasteEnd): paste = .absent
    case (.open, _), (.dropped, _), (.absent, .pasteEnd): break
    case (.absent, .pasteBegin): (paste, lastBurst) = (.open, now)
    case (.absent, .brokenPasteBegin): paste = .dropped(until: now + Self.pastePatience)
    case (.absent, .attributes): hasAttributes = true
    case (.absent, .character(let scalar)): if let key = Self.key(scalar) { keys.append(key) }
    case (.absent, .key(.mouse(let event))) where event.action == .click:
      keys.append(.mouse(click(event.point, at: now)))
    case (.absent, .key(let key)): keys.append(key)
    }
  }

  private mutating func endUnmarked(at now: Int64) {
    guard !unmarked.isEmpty else { return }
    let (bytes, text) = (unmarked, String(decoding: unmarked, as: UTF8.self))
    unmarked = []
    if isPaste(text) { return keys.append(.paste(text)) }
    for token in sequences.decode(bytes, at: now) { add(token, at: now) }
  }

  private mutating func endPaste() {
    keys.append(.paste(String(String.UnicodeScalarView(pasted))))
    (paste, pasted) = (.absent, [])
  }

  /// Returns the mouse event for a click. A second click on the same cell within 400ms is a double
  /// click.
  private mutating func click(_ point: Point, at now: Int64) -> MouseEvent {
    let isSecond = lastClick.map { $0.point == point && now - $0.time <= 400 } ?? false
    lastClick = isSecond ? nil : (point, now)
    return MouseEvent(isSecond ? .doubleClick : .click, x: point.x, y: point.y)
  }

  /// Converts a typed character into a `Key`. Control characters become named keys, such as `.tab`.
  static func key(_ scalar: Unicode.Scalar) -> Key? {
    switch scalar.value {
    case 9: .tab
    case 10, 13: .enter
    case 27: .escape
    case 8, 127: .backspace
    case 0: .control("@")
    case 1...26: .control(Unicode.Scalar(scalar.value + 96)!)
    case 28...31: .control(Unicode.Scalar(scalar.value + 64)!)
    case 0x80..<0xA0: nil
    default: .character(scalar)
    }
  }
}
