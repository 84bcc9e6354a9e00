import CellUI
import Formatting

/// A dialog that fills the screen and draws its own frame.
protocol PageDialog: Dialog {}

extension PageDialog {
  var title: String { "" }
  var width: Int { 0 }
  var isPage: Bool { true }
  func height(width: Int) -> Int { 0 }
  func draw(_ canvas: inout Canvas) {}
  func area(_ size: Size) -> Rect { Rect(size) }
  func inside(_ area: Rect) -> Rect {
    area.height >= 6 ? area.inset(top: 1, bottom: 1) : area
  }
}

/// Draws the common parts of a full-screen page: its fields and headings.
enum Page {
  /// Clears the screen, and draws between the status line and the footer.
  static func draw(_ canvas: inout Canvas, _ draw: (inout Canvas) -> Void) {
    canvas.fill()
    guard canvas.height >= 6 else { return draw(&canvas) }
    canvas.inside(canvas.bounds.inset(top: 1, bottom: 1)) { draw(&$0) }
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
