import CellUI
import ClusterSim

/// What a click on a part of the screen means. Drawing code declares it with `Canvas.clickable`.
enum ClickTarget: Equatable, Sendable {
  /// Presses a key. `Canvas.phrase` declares this for every `Phrase.key` and its label.
  case key(Key)
  /// Lies below all else in a panel. A double click zooms in on it.
  case panel(PanelID)
  /// Opens a panel, even while a lesson takes its digit for an answer.
  case title(PanelID)
  /// Goes back along the top row, as pressing Esc this often does.
  case back(steps: Int)
  case host(NodeID)
  case box(DiagramSelection)
  /// Rewinds to a time.
  case time(Instant)
  /// Opens the dial with this title.
  case dial(String)
  /// Previews a value of the open dial. A second click chooses it.
  case dialValue(Int)
  /// Partitions the data centers on the two sides of the gap after this one.
  case gap(after: Int)
  /// Does what a key does, but only once for a double click, whose second half would take it back.
  case toggle(Intent)
  /// Selects a row of the open dialog or of the message view. A second click presses Enter, here and below.
  case row(Int)
  /// Selects an answer to a lesson's question, or a part of its design.
  case answer(Int)
  /// Selects where the message view's reads and writes start.
  case side(NodeID)
  /// Closes the open dialog.
  case outsideDialog
  /// Hides everything that was drawn here before.
  case cover
}

extension Canvas {
  /// Declares what a click inside `rect` does. The last declaration for a cell wins.
  mutating func clickable(_ rect: Rect, _ target: ClickTarget) { mark(rect, as: target) }

  /// Declares what a click on row `y` of the drawing area does.
  mutating func clickable(y: Int, rows: Int = 1, _ target: ClickTarget) {
    clickable(Rect(x: 0, y: y, width: width, height: rows), target)
  }

  /// Clears row `y`, so that nothing that was drawn there can be seen or clicked.
  mutating func cover(y: Int, _ style: Style = .text) {
    fill(Rect(x: 0, y: y, width: width, height: 1), " ", style)
    clickable(y: y, .cover)
  }
}

extension [Region] {
  /// The click targets at a point, topmost first.
  func targets(at point: Point) -> [ClickTarget] {
    reversed().compactMap { $0.frame.contains(point) ? $0.meaning as? ClickTarget : nil }
  }

  /// The texts of which only the beginning is on the screen, without those that a dialog or a
  /// message hides.
  public var truncatedTexts: [String] {
    enumerated().compactMap { index, region in
      guard let truncation = region.meaning as? Truncation else { return nil }
      let end = Point(region.frame.maxX - 1, region.frame.y)
      let above = Array(self[index...]).targets(at: end)
      return above.contains(.cover) || above.contains(.outsideDialog) ? nil : truncation.text
    }
  }
}
