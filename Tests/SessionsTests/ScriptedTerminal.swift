import CellUI
import Platform

/// A terminal that returns scripted keys and draws nothing. It sends SIGTERM if the session doesn't
/// end on its own.
final class ScriptedTerminal: Terminal {
  private var keys: [Key?]
  private var reads = 0

  /// - Parameter keys: One entry per poll, where nil means that no key has arrived.
  init(_ keys: [Key?] = []) { self.keys = keys.reversed() }

  func readKey(milliseconds: Int?) -> Key? {
    reads += 1
    return keys.popLast() ?? nil
  }

  var size = Size(width: 120, height: 40)
  var glyphs: Glyphs { .braille }
  var pendingSignal: Int32? { reads > 2000 ? SIGTERM : nil }
  func present(_ grid: CellGrid, cursor: Point?, cursorVisible: Bool) {}
  func setMouse(_ on: Bool) {}
  func setTheme(_ theme: Theme) {}
  func suspend() {}
  func redraw() {}
  func close() {}
}
