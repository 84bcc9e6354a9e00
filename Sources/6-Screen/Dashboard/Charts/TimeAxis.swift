import CellUI
import ClusterSim
import Formatting
import Plots

/// The last row of every chart over time: a label at each end, and a mark for each action.
enum TimeAxis {
  /// Marks each action in the last row, with its name if that fits before the next mark, or else after
  /// the one before. Returns the columns from the first mark to
  /// the last.
  @discardableResult
  static func drawActions(
    _ scene: Scene, _ canvas: inout Canvas, isOverChart: Bool, _ column: (Instant) -> Int?
  ) -> Range<Int>? {
    let events = scene.markedActions.compactMap { row in
      column(row.at).map { (x: $0, row: row) }
    }
    var used: Range<Int>?
    for (index, (x, row)) in events.enumerated() {
      let end = used.map { $0.lowerBound - 1 } ?? canvas.width
      let earlier = events.dropFirst(index + 1).first?.x ?? -3
      let names = (isOverChart ? [] : [row.label.text]) + [row.short]
      let onLeft = x - row.short.columns > earlier + 2
      let places =
        names.map { (x, "↑" + $0) } + (onLeft ? [(x - row.short.columns, row.short + "↑")] : [])
        + (row.key.allSatisfy(\.isLetter) ? [(x, "↑" + row.key)] : []) + [(x, "↑")]
      guard let (start, text) = places.first(where: { $0 + $1.columns <= end }) else { continue }
      canvas.phrase(start, canvas.height - 1, isOverChart ? .pressed(text) : Phrase(text))
      used = start..<(used?.upperBound ?? start + text.columns)
    }
    return used
  }

  static func draw(_ scene: Scene, _ chart: OutcomeChart, _ canvas: inout Canvas) {
    draw(scene, &canvas, from: chart.start, to: "now", chart.column(of:))
  }

  static func draw(_ scene: Scene, _ span: TimeSpan, _ canvas: inout Canvas) {
    let start = "\(Int((span.end - span.start).seconds.rounded()))s ago"
    draw(scene, &canvas, from: start, to: "now") { $0 < span.start ? nil : span.column(of: $0) }
  }

  static func draw(
    _ scene: Scene, _ canvas: inout Canvas, from: String, to: String,
    _ column: (Instant) -> Int?
  ) {
    let y = canvas.height - 1
    let used = drawActions(scene, &canvas, isOverChart: false, column)
    let end = used.map { $0.lowerBound - 1 } ?? canvas.width
    if used.map({ $0.upperBound + to.columns < canvas.width }) ?? true {
      canvas.textRight(canvas.width, y, to, .soft)
    }
    // Label the gap at the start of the chart. No requests are served there, because Raft has not
    // yet elected its first leader.
    let words = "first election"
    if scene.settings.storage.engine == .raft, let x = column(.zero), x > 12,
      x + words.columns + 6 < end
    {
      canvas.text(x, y, words, .soft)
    }
    if end > 12 { canvas.text(0, y, from, .soft) }
  }
}
