import CellUI
import ClusterSim
import Formatting
import Plots

/// Draws how evenly a ring of many nodes is divided: the number of nodes by their share, relative
/// to an even share. It replaces `OwnershipBars` where those could show only a few of the nodes.
struct OwnershipHistogram {
  private let marks: RingMarks
  /// The smallest and the largest share of a node.
  private let range: ClosedRange<Double>

  /// Returns nil if bars would say more.
  init?(_ marks: RingMarks, rows: Int) {
    let shares = marks.model.shares.values
    guard marks.model.current.form == .ring, rows >= 4, shares.count >= max(50, 4 * rows),
      let low = shares.min(), let high = shares.max(), low < high
    else { return nil }
    (self.marks, range) = (marks, low...high)
  }

  func draw(_ canvas: inout Canvas) {
    let shares = marks.model.shares
    canvas.section("Ownership", .soft("nodes by share"))
    let (width, axis) = (canvas.width - 2, canvas.height - 1)
    guard width > 0 else { return }
    var counts = Array(repeating: 0, count: min(width, shares.count / 8))
    for share in shares.values { counts[part(of: counts.count, at: share)] += 1 }
    let selected = marks.selected.flatMap { shares[$0] }.map { part(of: counts.count, at: $0) }
    let isDown = marks.selected.map(marks.down.contains) ?? false
    let highest = Double(counts.max() ?? 1)
    canvas.inside(canvas.bounds.inset(left: 1, top: 1, bottom: 1)) { plot in
      for x in 0..<width {
        let bin = x * counts.count / width
        let style = bin == selected ? Style(isDown ? .failed : .strong) : Style(.soft, shade: 6)
        plot.column(x, share: Double(counts[bin]) / highest, style, least: min(1, counts[bin]))
      }
    }
    func label(_ share: Double) -> String {
      NumberFormat.fixed(share * Double(shares.count), 1) + "x"
    }
    canvas.text(1, axis, label(range.lowerBound), .text)
    canvas.textRight(1 + width, axis, label(range.upperBound), .text)
    let even = 1 + part(of: width, at: 1 / Double(shares.count))
    if even > 5, even + 11 <= width { canvas.text(even, axis, "▲ even", .soft) }
  }

  /// Divides the range of shares into `count` equal parts, and returns the one that holds `share`.
  private func part(of count: Int, at share: Double) -> Int {
    let position = (share - range.lowerBound) / (range.upperBound - range.lowerBound)
    return max(0, min(count - 1, Int(position * Double(count))))
  }
}
