import CellUI

/// Draws a fraction as a one-row bar, with a resolution of one eighth of a cell.
enum ShareBar {
  static func draw(
    _ share: Double, _ role: Role, _ canvas: inout Canvas, _ x: Int, _ y: Int, width: Int
  ) {
    guard width > 0 else { return }
    // Fill at least one eighth of a cell for any nonzero share, so that the bar stays visible.
    let eighths = share > 0 ? max(1, Int((min(1, share) * Double(width * 8)).rounded())) : 0
    for cell in 0..<width {
      canvas.put(
        x + cell, y, canvas.glyphs.row(eighths - cell * 8), Style(role, on: .track, shade: 10))
    }
  }
}
