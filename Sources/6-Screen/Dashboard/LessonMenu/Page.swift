import CellUI

/// A dialog that fills the screen and draws its own frame.
protocol PageDialog: Dialog {}

extension PageDialog {
  var title: String { "" }
  var isPage: Bool { true }
  func inside(_ area: Rect) -> Rect {
    area.height >= 6 ? area.inset(top: 1, bottom: 1) : area
  }

  func show(_ canvas: inout Canvas) {
    canvas.fill()
    canvas.inside(inside(canvas.bounds)) { draw(&$0) }
  }
}

/// Draws the common parts of a full-screen page: its fields and headings.
enum Page {
  static func drawField(_ input: InputLine, _ name: String, _ canvas: inout Canvas, y: Int) {
    let x = canvas.phrase(3, y, .soft(name)) + (name.isEmpty ? 0 : 2)
    input.draw(
      &canvas, x, y, width: min(canvas.width >= 100 ? 38 : 20, canvas.width - x - 1),
      style: Style(.strong, .bold, on: .chip))
  }

  static func rule(_ title: String, _ note: String, _ canvas: inout Canvas, y: Int) {
    canvas.hline(0, y, canvas.width)
    canvas.phrase(2, y, .strong(" \(title) ") + .soft(note.isEmpty ? "" : note + " "))
  }
}
