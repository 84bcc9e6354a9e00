import CellUI

/// The dividing lines between panels. Each panel has a line above it, and a line to its left if it
/// has a neighbor there. The glyph at a junction depends on which lines meet there.
struct FrameLines {
  private var masks: ContiguousArray<UInt8>
  private let area: Rect
  private let closed: [Rect]

  private typealias Side = JoinedLines.Side

  init(_ layout: Layout) {
    area = layout.area
    masks = ContiguousArray(repeating: 0, count: area.width * area.height)
    closed = layout.visibleTiles.filter(\.isClosed).map(\.frame)
    for frame in layout.visibleTiles.filter({ !$0.isClosed }).map(\.frame) {
      for x in frame.x..<frame.maxX {
        join(x, frame.y, Side.right)
        join(x + 1, frame.y, Side.left)
      }
      guard frame.x > area.x else { continue }
      for y in frame.y..<frame.maxY {
        join(frame.x, y, Side.down)
        join(frame.x, y + 1, Side.up)
      }
    }
  }

  private mutating func join(_ x: Int, _ y: Int, _ side: UInt8) {
    guard area.contains(Point(x, y)) else { return }
    masks[(y - area.y) * area.width + x - area.x] |= side
  }

  func draw(_ canvas: inout Canvas) {
    for frame in closed { canvas.inside(frame) { $0.frame(Style(.rule)) } }
    for y in 0..<area.height {
      for x in 0..<area.width where masks[y * area.width + x] != 0 {
        let glyph = Side.glyphs[Int(masks[y * area.width + x])]
        canvas.put(area.x + x, area.y + y, glyph, Style(.rule))
      }
    }
  }

  /// Returns the first cell where a panel has drawn over a vertical border between panels, or nil
  /// if all borders are intact.
  func firstGap(_ grid: CellGrid) -> Point? {
    for y in 0..<area.height {
      for x in 0..<area.width where masks[y * area.width + x] == Side.up | Side.down {
        let point = Point(area.x + x, area.y + y)
        if grid[point.x, point.y].style.role != .rule { return point }
      }
    }
    return nil
  }
}
