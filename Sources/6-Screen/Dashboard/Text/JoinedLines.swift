import CellUI

/// Lines of several colors, which get the glyph of a junction where they meet.
struct JoinedLines {
  /// The directions in which lines leave a cell, as bits.
  enum Side {
    static let (up, down, left, right): (UInt8, UInt8, UInt8, UInt8) = (1, 2, 4, 8)
    /// The glyph for each combination.
    static let glyphs = Array(" │││─╯╮┤─╰╭├─┴┬┼".unicodeScalars)
  }

  private var cells: [Point: (sides: UInt8, style: Style)] = [:]
  private var ends: [Point: (glyph: Unicode.Scalar, style: Style)] = [:]

  /// Adds a line through these corners. It comes from the first, which is not drawn.
  mutating func add(_ corners: [Point], _ style: Style) {
    var point = corners[0]
    for corner in corners {
      while point != corner {
        let next = Point(
          point.x + (corner.x - point.x).signum(), point.y + (corner.y - point.y).signum())
        if point != corners[0] { join(point, toward: next, style) }
        join(next, toward: point, style)
        point = next
      }
    }
  }

  private mutating func join(_ point: Point, toward other: Point, _ style: Style) {
    let side =
      other.y == point.y
      ? (other.x < point.x ? Side.left : Side.right)
      : (other.y < point.y ? Side.up : Side.down)
    cells[point] = ((cells[point]?.sides ?? 0) | side, style)
  }

  mutating func end(at point: Point, _ glyph: Unicode.Scalar, _ style: Style) {
    ends[point] = (glyph, style)
  }

  func draw(_ canvas: inout Canvas) {
    for (point, cell) in cells {
      canvas.put(point.x, point.y, Side.glyphs[Int(cell.sides)], cell.style)
    }
    for (point, end) in ends { canvas.put(point.x, point.y, end.glyph, end.style) }
  }
}
