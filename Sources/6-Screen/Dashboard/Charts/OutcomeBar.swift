import CellUI
import ClusterSim
import Formatting
import Plots
import Studies

/// One row of the table of outcomes as a bar, labeled with its shares.
enum OutcomeBar {
  /// The kinds of request that get a bar when these outcomes are shown together. Writes get one
  /// only if they fare differently from the reads somewhere, or if there are no reads.
  static func kinds(of all: [Outcomes]) -> [RequestKind] {
    if all.allSatisfy({ $0[.read].total == 0 }) { return [.write] }
    let differ = all.contains { $0.harms(.failed).count > 1 || $0.harms(.waited).count > 1 }
    return differ ? RequestKind.allCases : [.read]
  }

  /// Draws a named bar for each kind of request, side by side.
  static func draw(
    _ outcomes: Outcomes, of kinds: [RequestKind], _ canvas: inout Canvas, _ x: Int, _ y: Int,
    width: Int
  ) {
    let each = (width + 1 - kinds.reduce(0) { $0 + $1.plural.columns + 2 }) / kinds.count
    var x = x
    for kind in kinds {
      x += canvas.text(x, y, kind.plural + " ", .soft)
      draw(outcomes, of: kind, &canvas, x, y, width: each)
      x += each + 1
    }
  }

  /// Draws the bar of one kind of request, without its name.
  static func draw(
    _ all: Outcomes, of kind: RequestKind, _ canvas: inout Canvas, _ x: Int, _ y: Int, width: Int
  ) {
    let outcomes = all[kind]
    guard outcomes.total > 0, width > 0 else { return }
    var (sum, from) = (0, x)
    for column in OutcomeColumn.allCases {
      sum += outcomes.count(column)
      let end = x + Int((Double(sum) / Double(outcomes.total) * Double(width)).rounded())
      let (area, shade) = column.area
      let cells = Rect(x: from, y: y, width: end - from, height: 1)
      if column == .waiting || column == .late {
        canvas.fill(cells, StackedOutcomes.hatch.scalar, StackedOutcomes.hatch.style)
      } else {
        canvas.fill(cells, " ", Style(.strong, on: area, backgroundShade: shade))
      }
      let share = NumberFormat.percent(outcomes.share(in: column))
      let named = "\(share) \(column.word(for: kind))"
      let labels = [" \(named) ", named.leftAligned(cells.width), " \(share) "]
      if let label = labels.first(where: { $0.columns <= cells.width }) {
        // The style must be bold. Otherwise, a terminal without color would draw the bar's fill
        // pattern in the spaces of the label.
        canvas.text(from, y, label, Style(.strong, .bold, on: area, backgroundShade: shade))
      }
      from = end
    }
  }
}

extension OutcomeColumn {
  func word(for kind: RequestKind) -> String {
    switch self {
    case .fresh: kind == .read ? "fresh" : "ok"
    case .stale: "stale"
    case .late: "late"
    case .failed: "failed"
    case .waiting: "waiting"
    }
  }

  fileprivate var area: (role: Role, shade: UInt8) {
    switch self {
    case .fresh: (.freshArea, 4)
    case .stale: (.staleArea, 10)
    case .failed: (.failedArea, 10)
    case .late, .waiting: (.page, 0)
    }
  }
}
