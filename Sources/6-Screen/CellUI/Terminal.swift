/// The terminal operations that the program needs. A terminal must be used from only one thread.
public protocol Terminal: AnyObject {
  /// The terminal's current size. It is up to date once `.resize` has been delivered.
  var size: Size { get }
  var glyphs: Glyphs { get }
  var depth: ColorDepth { get }
  /// Shows a frame, sending only what differs from the previous one. If the grid is larger than the
  /// terminal, only its top left part is shown.
  func present(_ grid: CellGrid, cursor: Point?, cursorVisible: Bool)
  /// The signal that asks the program to end, such as INT or TERM; nil if none has arrived.
  var pendingSignal: Int32? { get }
  /// Waits up to `milliseconds` for a key. A value of nil waits forever, and 0 does not wait.
  /// Returns nil on a timeout or after a signal.
  func readKey(milliseconds: Int?) -> Key?
  func setMouse(_ on: Bool)
  func setTheme(_ theme: Theme)
  /// Restores the terminal and suspends the process (^Z). Takes over the screen again when the
  /// process resumes.
  func suspend()
  /// Sends the whole screen again (^L).
  func redraw()
  /// Restores the terminal. Safe to call twice.
  func close()
}

extension Terminal {
  public var depth: ColorDepth { .direct }

  /// Shows what was drawn on a canvas.
  public func present(_ canvas: Canvas) {
    present(canvas.grid, cursor: canvas.cursor, cursorVisible: canvas.cursorVisible)
  }
}
