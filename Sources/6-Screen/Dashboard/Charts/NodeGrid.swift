import CellUI

/// Lays out a large cluster as a grid with one square per node.
struct NodeGrid {
  /// The width of one node's square, in terminal columns. 0 means half-size squares, with two nodes
  /// stacked in each character cell.
  private let cell: Int
  private let columns: Int
  /// The rectangle that each location's grid of nodes occupies.
  let frames: [Rect]
  /// Whether the grid has room for a square for every node.
  let isComplete: Bool

  /// - Parameter counts: The number of nodes in each location.
  init(_ counts: [Int], in area: Rect) {
    let locations = max(1, counts.count)
    let gap = locations == 1 ? 0 : 8
    let each = max(1, (area.width - gap * (locations - 1)) / locations)
    let maxCount = max(1, counts.max() ?? 1)
    let rows = max(1, area.height)
    cell = [2, 1].first { (maxCount + rows - 1) / rows * $0 <= each } ?? 0
    let depth = cell == 0 ? rows * 2 : rows
    let minColumns = max(1, (maxCount + depth - 1) / depth)
    // Widen the grid slightly if doing so makes its last row complete.
    let widest = min(each / max(1, cell), minColumns * 5 / 4)
    columns = (minColumns...max(minColumns, widest)).first { maxCount % $0 == 0 } ?? minColumns
    isComplete = columns * max(1, cell) <= each
    let width = min(each, columns * max(1, cell))
    // Keep the grids close together, but leave space for their titles.
    let step = min(each, max(width, 32)) + gap
    let left = area.x + (area.width - step * locations + gap) / 2
    frames = (0..<locations).map { location in
      Rect(x: left + location * step, y: area.y, width: width, height: rows)
    }
  }

  /// Draws a location's grid. `roles` has the color of each node, in order.
  func draw(_ location: Int, _ roles: [(role: Role, shade: UInt8)], _ canvas: inout Canvas) {
    let frame = frames[location]
    for (number, color) in roles.enumerated() {
      let (x, row) = (number % columns, number / columns)
      guard cell == 0 else {
        for part in 0..<cell {
          canvas.put(
            frame.x + x * cell + part, frame.y + row, "█", Style(color.role, shade: color.shade))
        }
        continue
      }
      guard row % 2 == 0 else { continue }
      let below = number + columns < roles.count ? roles[number + columns] : (.page, 0)
      canvas.put(
        frame.x + x, frame.y + row / 2, "▀",
        Style(color.role, on: below.role, shade: color.shade, backgroundShade: below.shade))
    }
  }

  /// The cells of a node's square. `number` is the node's index within its location.
  func square(_ location: Int, _ number: Int) -> Rect {
    let (row, column) = number.quotientAndRemainder(dividingBy: columns)
    return Rect(
      x: frames[location].x + column * max(1, cell),
      y: frames[location].y + (cell == 0 ? row / 2 : row), width: max(1, cell), height: 1)
  }
}
