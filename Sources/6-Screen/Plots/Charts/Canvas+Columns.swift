import CellUI

extension Canvas {
  /// One part of a stacked column. Its height is in rows.
  public typealias Layer = (height: Double, role: Role, shade: UInt8)

  /// Draws a column that stands on the bottom edge and fills a share of the height, but at
  /// least `least` eighths of a row.
  public mutating func column(_ x: Int, share: Double, _ style: Style, least: Int = 0) {
    let eighths = max(least, Int((min(1, share) * Double(height * 8)).rounded()))
    for row in 0..<(eighths + 7) / 8 {
      put(x, height - 1 - row, glyphs.column(eighths - 8 * row), style)
    }
  }

  /// Draws one cell of a stacked column, `row` rows above the bottom edge. A cell has two colors, so
  /// it shows the two largest of the layers and the space above them.
  public mutating func stack(_ layers: [Layer], x: Int, row: Int) {
    var bottom = -Double(row)
    var parts: [Layer] = []
    for layer in layers + [(.infinity, .page, 0)] {
      let size = min(bottom + layer.height, 1) - max(bottom, 0)
      if size >= 1.0 / 16 { parts.append((size, layer.role, layer.shade)) }
      bottom += layer.height
    }
    while parts.count > 2 {
      parts.remove(at: parts.indices.min { parts[$0].height < parts[$1].height }!)
    }
    guard let lower = parts.first, lower.role != .page else { return }
    let upper = parts.dropFirst().first
    let eighths = upper.map {
      max(1, min(7, Int((8 * lower.height / (lower.height + $0.height)).rounded())))
    }
    put(
      x, height - 1 - row, glyphs.column(eighths ?? 8),
      Style(
        lower.role, on: upper?.role ?? .page, shade: lower.shade, backgroundShade: upper?.shade ?? 0
      ))
  }
}
