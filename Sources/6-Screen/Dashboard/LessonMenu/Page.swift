import CellUI
import Formatting

/// A dialog that fills the screen and draws its own frame.
protocol PageDialog: Dialog {}

extension PageDialog {
  var title: String { "" }
  var width: Int { 0 }
  var hasKeyBar: Bool { true }
  func height(width: Int) -> Int { 0 }
  func draw(_ canvas: inout Canvas) {}
  func area(_ size: Size) -> Rect { Rect(size) }
  func inside(_ area: Rect) -> Rect {
    area.height >= 6 ? area.inset(top: 1, bottom: 1) : area
  }
}

/// Draws the common parts of a full-screen page: its title bar, fields and headings.
enum Page {
  static func draw(
    _ title: String, _ note: Phrase,
    _ canvas: inout Canvas, _ draw: (inout Canvas) -> Void
  ) {
    canvas.fill()
    guard canvas.height >= 6 else { return draw(&canvas) }
    bar(&canvas, y: 0)
    let end = canvas.phrase(1, 0, .strong(title), on: .bar)
    if end + note.columns + 2 < canvas.width {
      canvas.phraseRight(canvas.width, 0, note, on: .bar)
    }
    canvas.inside(Rect(x: 0, y: 1, width: canvas.width, height: canvas.height - 2)) { draw(&$0) }
  }

  private static func bar(_ canvas: inout Canvas, y: Int) {
    canvas.fill(Rect(x: 0, y: y, width: canvas.width, height: 1), " ", Style(.soft, on: .bar))
  }

  /// Draws a labeled text field.
  static func drawField(_ input: InputLine, _ name: String, _ canvas: inout Canvas, y: Int) {
    let x = canvas.phrase(3, y, .soft(name)) + (name.isEmpty ? 0 : 2)
    input.draw(
      &canvas, x, y, width: min(canvas.width >= 100 ? 38 : 20, canvas.width - x - 1),
      style: Style(.strong, .bold, on: .chip))
  }

  /// Draws a heading on a horizontal rule.
  static func rule(_ title: String, _ note: String, _ canvas: inout Canvas, y: Int) {
    canvas.hline(0, y, canvas.width)
    canvas.phrase(2, y, .strong(" \(title) ") + .soft(note.isEmpty ? "" : note + " "))
  }
}
