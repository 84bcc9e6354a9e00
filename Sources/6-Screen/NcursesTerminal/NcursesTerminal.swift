import CNcurses
import CellUI
import Platform

/// The real terminal, driven through ncurses. At most one is open at a time, and only one thread
/// uses it.
public final class NcursesTerminal: Terminal {
  public private(set) var glyphs: Glyphs
  public private(set) var depth: ColorDepth
  public let environment: TerminalEnvironment
  public private(set) var theme = Theme.standard

  /// The cells that are currently on the screen, or nil if they are unknown.
  private var shown: CellGrid?
  private var shownCursor: Point?
  private var shownCursorVisible = false
  /// The color pair and attributes of each style used so far with the current theme.
  private var looks: [Style: (pair: Int32, attributes: UInt8)] = [:]
  private var row: ContiguousArray<ct_cell> = []
  private var decoder = KeyDecoder()
  private var input = [UInt8](repeating: 0, count: 4096)
  /// The deadline for accepting a late reply to the query for the terminal's background color.
  private var backgroundDeadline: Int64 = 0

  /// Decides whether a long text that arrived at once, without the markers of a paste, is a paste.
  public var isPaste: (String) -> Bool {
    get { decoder.isPaste }
    set { decoder.isPaste = newValue }
  }

  /// Switches the terminal to full-screen mode. If that fails, throws a ``TerminalError`` with a
  /// one-line message for the user.
  public init(_ options: TerminalOptions = TerminalOptions()) throws {
    guard FileDescriptor.standardOutput.isTerminal else {
      throw TerminalError("standard output is not a terminal; try --plain")
    }
    guard FileDescriptor.standardInput.isTerminal else {
      throw TerminalError(
        "standard input is not a terminal, so key presses can't be read; try --plain")
    }
    environment = try TerminalEnvironment(options)
    glyphs = environment.glyphs
    depth = environment.depth
    ct_set_stop_policy { StopSignal.record($0) }
    ct_set_crash_notice { CrashNotice.print() }
    let opened = ct_open(environment.entry, depth != .mono, environment.hasXtermModes)
    guard opened else {
      throw TerminalError(
        "TERM=\(environment.term) doesn't support full-screen mode; try --plain")
    }
    depth = min(depth, NcursesTerminal.depth(colors: Int(ct_colors())))
    decoder = KeyDecoder(described: Self.describedKeys())
    if options.mouse { setMouse(true) }
  }

  deinit { ct_close() }

  /// Asks the terminal whether its background is dark or light, and waits up to 50ms for the reply.
  /// If the reply arrives later but within one second, it is delivered as
  /// ``Key/background(isLight:)``.
  public func pageVariant() -> Theme.Variant {
    if environment.hasXtermModes, depth != .mono, ct_query_background() {
      backgroundDeadline = Clock.wallMilliseconds + 1000
      let end = Clock.wallMilliseconds + 50
      while !decoder.hasAttributes, Clock.wallMilliseconds < end,
        ct_wait(Int32(clamping: max(0, end - Clock.wallMilliseconds)))
      {
        readInput()
      }
      for (index, key) in zip(decoder.keys.indices, decoder.keys) {
        guard case .background(let isLight) = key else { continue }
        decoder.keys.remove(at: index)
        return isLight ? .light : .dark
      }
    }
    return TerminalEnvironment.announcedVariant ?? .dark
  }

  static func depth(colors: Int) -> ColorDepth {
    switch colors {
    case ..<8: .mono
    case ..<16: .eight
    case ..<256: .sixteen
    case ..<65536: .indexed
    default: .direct
    }
  }

  public var size: Size { Size(width: Int(ct_columns()), height: Int(ct_rows())) }

  /// The termination signal that has arrived, such as SIGINT or SIGTERM, or nil if there is none.
  /// The program should then close the terminal and exit with status 128 plus the signal's number.
  public var pendingSignal: Int32? { StopSignal.pending }

  public func present(_ grid: CellGrid, cursor: Point?, cursorVisible: Bool) {
    let size = self.size
    let runs = GridDiff.runs(from: shown, to: grid)
    let resting = cursor ?? Point(max(0, size.width - 1), max(0, size.height - 1))
    if runs.isEmpty && resting == shownCursor && cursorVisible == shownCursorVisible { return }
    for run in runs where run.y < size.height { draw(grid, run, width: size.width) }
    ct_flush(
      Int32(min(max(resting.y, 0), max(0, size.height - 1))),
      Int32(min(max(resting.x, 0), max(0, size.width - 1))), cursorVisible)
    shown = grid
    shownCursor = resting
    shownCursorVisible = cursorVisible
  }

  private func draw(_ grid: CellGrid, _ run: GridDiff.Run, width: Int) {
    row.removeAll(keepingCapacity: true)
    var last: (style: Style, pair: Int32, attributes: UInt8)?
    for x in run.x where x < width {
      let cell = grid[x, run.y]
      if cell.isFiller { continue }
      if last?.style != cell.style {
        let look = self.look(cell.style)
        last = (cell.style, look.pair, look.attributes)
      }
      let wide = x + 1 < grid.width && grid[x + 1, run.y].isFiller
      // A wide character that the edge of the screen cuts in two cannot be shown.
      let isClipped = wide && x + 1 >= width
      let texture =
        depth == .mono ? cell.style.texture(cell.scalar, ascii: glyphs.isASCII) : nil
      row.append(
        ct_cell(
          scalar: isClipped ? 32 : texture?.value ?? cell.code,
          marks: (cell.marks[0].value, cell.marks[1].value, cell.marks[2].value), pair: last!.pair,
          attributes: last!.attributes, span: wide && !isClipped ? 2 : 1, unused: 0))
    }
    row.withUnsafeBufferPointer {
      ct_draw(Int32(run.y), Int32(run.x.lowerBound), $0.baseAddress, Int32($0.count))
    }
  }

  private func look(_ style: Style) -> (pair: Int32, attributes: UInt8) {
    if let known = looks[style] { return known }
    let look = theme.look(style, depth)
    let made = (
      pair: ct_pair(Int32(look.foreground), Int32(look.background)),
      attributes: look.attributes.rawValue
    )
    looks[style] = made
    return made
  }

  public func setTheme(_ theme: Theme) {
    self.theme = theme
    looks = [:]
    shown = nil
  }

  public func setMouse(_ on: Bool) { ct_mouse(on) }

  public func redraw() {
    ct_forget()
    shown = nil
    shownCursor = nil
  }

  public func suspend() {
    ct_suspend()
    redraw()
  }

  public func close() { ct_close() }

  public func readKey(milliseconds: Int?) -> Key? {
    let deadline = milliseconds.map { Clock.wallMilliseconds + Int64($0) }
    while true {
      if pendingSignal != nil { return nil }
      if let key = keyFromFlags() ?? nextKey() { return key }
      let now = Clock.wallMilliseconds
      if let deadline, now >= deadline, milliseconds != 0 { return nil }
      let end = [deadline, decoder.deadline].compactMap(\.self).min()
      if !ct_wait(end.map { Int32(clamping: max(0, $0 - now)) } ?? -1) {
        _ = StopSignal.record(SIGHUP)
      }
      if milliseconds == 0 { return pendingSignal == nil ? keyFromFlags() ?? nextKey() : nil }
    }
  }

  private func keyFromFlags() -> Key? {
    let flags = Int(ct_take_flags())
    if flags == 0 { return nil }
    if flags & Int(CT_STOP) != 0 {
      suspend()
    } else if flags & Int(CT_CONTINUED) != 0 {
      ct_resume()
      redraw()
    } else {
      guard ct_resize() else { return nil }
      shown = nil
    }
    return .resize
  }
}

extension NcursesTerminal {
  /// The escape sequences of keys in the terminfo entry, without their leading ESC.
  private static func describedKeys() -> [[UInt8]: Key] {
    var keys: [[UInt8]: Key] = [:]
    for (name, key) in KeySequences.keypadCorners + KeySequences.capabilities {
      guard let bytes = ct_key_sequence(name).map({ String(cString: $0).utf8 }), bytes.count > 1,
        bytes.first == 27
      else { continue }
      let isCorner = KeySequences.keypadCorners.contains { $0.name == name }
      if isCorner, KeySequences.common[String(decoding: bytes.dropFirst(), as: UTF8.self)] != nil {
        continue
      }
      keys[Array(bytes.dropFirst())] = key
    }
    return keys
  }

  /// The next key that has already arrived; nil if there is none.
  private func nextKey() -> Key? {
    if decoder.keys.isEmpty { readInput() }
    while let key = decoder.keys.popFirst() {
      if case .background = key, Clock.wallMilliseconds >= backgroundDeadline { continue }
      return key
    }
    return nil
  }

  private func readInput() {
    let count = Int(
      input.withUnsafeMutableBufferPointer { ct_read($0.baseAddress, Int32($0.count)) })
    if count > 0 {
      decoder.decode(Array(input[..<count]), at: Clock.wallMilliseconds)
    } else {
      decoder.expire(at: Clock.wallMilliseconds)
    }
  }
}
