import CellUI
import ClusterSim
import Formatting
import Plots

/// Draws the keys as a grid, for placement schemes that have no hash ring. Each tile stands for one
/// key, and shows the last characters of the owning node's name in that node's color. The tile is
/// filled if the key is moving to another node, and has a red stroke if the key has lost a replica.
/// If there are more keys than tiles, the tiles show an evenly spaced sample.
struct KeyGrid {
  private let marks: RingMarks
  /// How many trailing characters of a node's name each tile shows: the fewest that tell the nodes
  /// apart, or 0 if that would take more than two.
  private let letters: Int
  private let columns: Int
  private let count: Int
  private var tileWidth: Int { max(2, letters + 1) }

  init(_ marks: RingMarks, _ size: Size) {
    self.marks = marks
    let names = marks.model.shares.keys.map(marks.name)
    letters =
      [1, 2].first { count in Set(names.map { $0.suffix(count) }).count == names.count } ?? 0
    columns = max(1, size.width / max(2, letters + 1))
    count = min(marks.model.arcs.count, columns * max(0, size.height))
  }

  private func arc(_ tile: Int) -> RingModel.Arc {
    marks.model.arcs[tile * marks.model.arcs.count / count]
  }

  func draw(_ canvas: inout Canvas) {
    for tile in 0..<count {
      let arc = arc(tile)
      guard let owner = arc.owner else { continue }
      let mark = marks.mark(arc)
      let style =
        switch mark {
        case .plain: marks.style(owner).on(letters == 0 ? .page : .bar)
        case .selected: Style(.strong, [.bold, .reverse])
        case .moved: marks.style(owner).with([.bold, .reverse])
        case .down: Style(.failed, [.bold, .reverse])
        }
      let name = letters == 0 ? "■" : String(marks.name(owner).suffix(letters))
      let (x, y) = (tile % columns * tileWidth, tile / columns)
      canvas.text(x, y, name.rightAligned(tileWidth), style)
      if mark == .down {
        canvas.put(x, y, "✗", style)
      } else if marks.hasLostReplica(arc) {
        canvas.put(x, y, "▎", Style(.failed, on: style.background))
      }
      canvas.clickable(Rect(x: x, y: y, width: tileWidth, height: 1), .host(owner))
    }
  }
}
