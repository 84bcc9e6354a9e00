import CellUI

/// The contents of a dialog box that is shown in front of the dashboard's panels. A new `Dialog`
/// value is created for each key press and each frame.
protocol Dialog {
  var title: String { get }
  /// Text shown at the right end of the title row.
  var note: Phrase { get }
  /// The preferred width in columns, including the frame.
  var width: Int { get }
  /// The number of rows needed to show all of the contents at this width.
  func height(width: Int) -> Int
  /// The number of selectable rows in a dialog of this size. For a dialog that only scrolls, it is
  /// the number of scroll positions.
  func count(_ size: Size) -> Int
  var firstRow: Int { get }
  /// The number of rows that PgDn moves by.
  func page(_ size: Size) -> Int
  /// The index of the first visible line, or nil if the dialog is not a scrolling list.
  func first(_ size: Size) -> Int?
  /// The dialog's own keys. `KeyTable` adds those that every dialog has.
  var keys: [ScreenKey] { get }
  /// Whether the keys are shown in the last row of the screen, and not inside the dialog's frame.
  var hasKeyBar: Bool { get }
  var isFilterable: Bool { get }
  /// Whether the dialog fills the screen, with `subtitle` next to its title.
  var isPage: Bool { get }
  var subtitle: String { get }
  func draw(_ canvas: inout Canvas)
  func area(_ size: Size) -> Rect
  /// Returns the content area within the dialog's frame. Its size is passed to `count(_:)`.
  func inside(_ area: Rect) -> Rect
  /// Draws the dialog on top of the panels that are already on the canvas.
  func show(_ canvas: inout Canvas)
}

extension Dialog {
  var note: Phrase { "" }
  var width: Int { .max }
  func height(width: Int) -> Int { .max }
  var isFilterable: Bool { false }
  func count(_ size: Size) -> Int { 1 }
  var firstRow: Int { 0 }
  func page(_ size: Size) -> Int { max(1, size.height - 1) }
  func first(_ size: Size) -> Int? { nil }
  var isPage: Bool { false }
  var subtitle: String { "" }
  var hasKeyBar: Bool { isPage }

  /// By default, a dialog is centered and as tall as its contents.
  func area(_ size: Size) -> Rect {
    if isPage { return Rect(size) }
    // Leave a margin on wide terminals.
    let width = min(width, size.width >= 104 ? size.width - 4 : size.width)
    let wanted = height(width: width - 4) + 4
    return Rect(size).centered(width: width, height: min(wanted, size.height - 2))
  }

  /// Returns the part of the dialog that `draw` fills, which excludes the border and the keyboard
  /// hints.
  func inside(_ area: Rect) -> Rect {
    guard area.height >= 5, area.width >= 12 else { return area }
    return area.inset(left: 2, top: 1, right: 2, bottom: area.height >= 8 ? 3 : 1)
  }

  /// The row for the keyboard hints on a screen of this size, or nil if there is no room for one.
  func footer(_ size: Size) -> Rect? {
    if hasKeyBar { return size.height >= 6 ? Rect(size).splitBottom(1).1 : nil }
    let area = area(size)
    guard area.height >= 8, area.width >= 12 else { return nil }
    return Rect(x: area.x + 2, y: area.maxY - 2, width: area.width - 4, height: 1)
  }

  /// Dims the canvas and draws the dialog on top of it.
  func show(_ canvas: inout Canvas) {
    if isPage {
      canvas.fill()
      return canvas.inside(canvas.bounds.inset(top: 1, bottom: 1)) { draw(&$0) }
    }
    canvas.restyle(canvas.bounds) { $0.with(.veiled) }
    let area = area(canvas.bounds.size)
    canvas.inside(area) { box in
      box.fill()
      guard box.height >= 5, box.width >= 12 else { return draw(&box) }
      box.frame(.soft)
      let end = box.phrase(2, 0, .strong(" \(title) "), end: box.width - 2)
      if !note.isEmpty, end + note.columns + 4 < box.width {
        box.phraseRight(box.width - 2, 0, Phrase(" ") + note + " ")
      }
      box.inside(inside(box.bounds)) { draw(&$0) }
      if box.height >= 8 { box.hline(1, box.height - 3, box.width - 2) }
    }
    canvas.shade(area, .pop)
  }
}

extension LineWriter.Strip {
  /// Draws the bar at half the height of a text row, so that bars in adjacent rows don't touch.
  fileprivate func draw(_ canvas: inout Canvas, _ y: Int) {
    let filled = Int((from * Double(width)).rounded())..<Int((to * Double(width)).rounded(.up))
    for column in 0..<width where filled.contains(column) || from == 0 {
      let isFilled = filled.contains(column)
      let full: Unicode.Scalar = canvas.glyphs.isASCII ? "=" : "▄"
      canvas.put(1 + x + column, y, isFilled ? full : "▁", isFilled ? style : Style(.track))
    }
  }
}

/// A dialog that shows scrollable, read-only text.
struct TextDialog: Dialog {
  var title: String
  var note: Phrase = ""
  var width: Int
  /// Returns the text wrapped to the given number of columns.
  let lines: (Int) -> [LineWriter.Line]
  let first: Int
  var isPage = false
  var keys: [ScreenKey] = [.rows("scroll"), .rows("next page", name: "PgDn"), .close()]

  func count(_ size: Size) -> Int { max(1, lines(size.width - 2).count - size.height + 1) }
  func height(width: Int) -> Int { lines(width - 2).count + 2 }

  func draw(_ canvas: inout Canvas) {
    let lines = lines(canvas.width - 2)
    // Leave a blank row below the title if the text still fits.
    let top = lines.count < canvas.height ? 1 : 0
    let first = Scroll.offset(first, selected: nil, rows: canvas.height, count: lines.count)
    canvas.scrolling(lines, from: first) { line, y, canvas in
      canvas.text(1, top + y, line.text, line.style, width: max(0, canvas.width - 2))
      for strip in line.strips { strip.draw(&canvas, top + y) }
    }
    canvas.placeCursor(0, 0)
  }
}

extension Overlay {
  /// A dialog with the text that `write` adds.
  func text(_ title: String, _ write: @escaping (inout LineWriter) -> Void) -> TextDialog {
    func lines(width: Int) -> [LineWriter.Line] {
      var writer = LineWriter(width: width)
      write(&writer)
      return writer.lines
    }
    return TextDialog(title: title, width: 96, lines: lines, first: row)
  }
}
