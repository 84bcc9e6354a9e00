import CellUI

/// The layout of the nodes in the gossip panel: one row per node, with as many columns per location
/// as needed.
struct NodeColumns {
  /// The rectangle that holds each location's nodes, including its heading and its border.
  private(set) var frames: [Rect] = []
  let isBoxed: Bool
  /// The rectangle in which each node is drawn, with the node's index into `scene.nodes`.
  private(set) var rows: [(index: Int, frame: Rect)] = []

  /// Returns nil if `area` is too small to show every node with its heartbeats.
  ///
  /// - Parameters:
  ///   - groups: The node indices of each location.
  ///   - name: The width of the longest node name, in columns.
  init?(_ groups: [[Int]], name: Int, in area: Rect) {
    // Use the first layout that fits, from best to worst. The first two draw a box around each
    // location, and the best also reserves three rows for recent events. The last resort has
    // columns too narrow to spell out each node's state.
    let best =
      Self(groups, in: area.inset(bottom: 3), isBoxed: true, minWidth: name + 28)
      ?? Self(groups, in: area, isBoxed: true, minWidth: name + 24)
      ?? Self(groups, in: area, isBoxed: false, minWidth: name + 20)
      ?? Self(stacking: groups, in: area)
      ?? Self(groups, in: area, isBoxed: false, minWidth: name + 10)
    guard let best else { return nil }
    self = best
  }

  /// Lays out the locations side by side.
  private init?(_ groups: [[Int]], in area: Rect, isBoxed: Bool, minWidth: Int) {
    let border = isBoxed ? 1 : 0
    let maxRows = area.height - 1 - border
    guard maxRows > 0 else { return nil }
    let counts = groups.map { max(1, ($0.count + maxRows - 1) / maxRows) }
    let gap = !isBoxed ? 1 : groups.count <= 2 ? 6 : 3
    let usable = area.width - gap * (groups.count - 1) - 2 * border * (groups.count + 1)
    let width = usable / max(1, counts.reduce(0, +))
    guard width >= minWidth else { return nil }
    self.isBoxed = isBoxed
    let heights = zip(groups, counts).map { max(1, ($0.count + $1 - 1) / $1) }
    for (location, group) in groups.enumerated() {
      let frame = Rect(
        x: frames.last.map { $0.maxX + gap } ?? area.x + border, y: area.y,
        width: counts[location] * width + 2 * border, height: heights.max()! + 1 + border)
      frames.append(frame)
      for (number, index) in group.enumerated() {
        let (column, row) = number.quotientAndRemainder(dividingBy: heights[location])
        let x = frame.x + border + column * width
        rows.append((index, Rect(x: x, y: frame.y + 1 + row, width: width, height: 1)))
      }
    }
  }

  /// Stacks the locations' boxes vertically, for a tall and narrow panel.
  private init?(stacking groups: [[Int]], in area: Rect) {
    guard groups.reduce(0, { $0 + $1.count + 2 }) <= area.height, area.width >= 24 else {
      return nil
    }
    isBoxed = true
    for group in groups {
      let frame = Rect(
        x: area.x, y: frames.last?.maxY ?? area.y, width: area.width - 1, height: group.count + 2)
      frames.append(frame)
      for (row, index) in group.enumerated() {
        rows.append(
          (index, Rect(x: frame.x + 1, y: frame.y + 1 + row, width: frame.width - 2, height: 1)))
      }
    }
  }

  /// The y coordinate of the first screen row below the nodes.
  var end: Int { frames.map(\.maxY).max() ?? 1 }
}
