import CellUI
import ClusterSim
import Dials
import Formatting

/// The dial of R and W as tiles, with the figures of the selected one beside them. A tile's dots are the worst case:
/// a write and a read that share as few replicas as they can.
///
///     write ● ● ·
///     read  · ● ●
///     overlap   survives 1
struct QuorumTiles {
  private let view: DialView
  private let grid: Dial.Grid
  private let promises: [Promises]
  private let left: Int

  private static let (width, height) = (22, 3)
  private static let figuresWidth = 36

  var rows: Int { 2 + grid.rows.count * (Self.height + 1) }

  /// Nil for another dial, for more than five replicas or a quorum that is no count, and without the room.
  init?(_ view: DialView, _ scene: Scene, in size: Size) {
    guard let grid = view.open.dial.grid, scene.settings.storage.engine == .leaderless,
      !scene.hidesFigures
    else {
      return nil
    }
    (self.view, self.grid, left) = (view, grid, grid.rows.map(\.columns).max()! + 2)
    promises = view.open.dial.values.map {
      scene.simulation.promises(with: $0.applied(to: scene.settings))
    }
    guard promises.allSatisfy({ $0.n <= 5 && $0.r != nil && $0.w != nil }), rows <= size.height,
      left + grid.columns.count * (Self.width + 2) + Self.figuresWidth <= size.width
    else { return nil }
  }

  func draw(_ canvas: inout Canvas) {
    let (columns, open) = (grid.columns.count, view.open)
    func place(_ value: Int) -> Rect {
      Rect(
        x: left + value % columns * (Self.width + 2), y: 2 + value / columns * (Self.height + 1),
        width: Self.width,
        height: Self.height)
    }
    for (index, title) in grid.columns.enumerated() {
      canvas.text(
        place(index).middle - title.columns / 2, 0, title,
        index == open.cursor % columns ? .strong : .text)
    }
    for (index, title) in grid.rows.enumerated() {
      canvas.text(
        0, place(index * columns).y + 1, title, index == open.cursor / columns ? .strong : .text)
    }
    for value in promises.indices {
      canvas.inside(place(value)) { drawTile(value, &$0) }
      canvas.clickable(place(value), .dialValue(value))
    }
    let frame = place(open.cursor).inset(x: -1, y: -1)
    canvas.inside(frame) { $0.frame(Style(.strong)) }
    canvas.placeCursor(frame.x + 1, frame.y + 1)
    if let now = open.present.map(place) { canvas.text(now.x + 1, now.y - 1, " now ", .strong) }
    canvas.inside(canvas.bounds.inset(left: place(columns - 1).maxX + 3, top: 1)) {
      drawFigures(&$0)
    }
  }

  private func figure(_ row: Dial.Row, of value: Int) -> Figure? {
    zip(view.open.dial.rows, view.figures[value]).first { $0.0.name == row.name }?.1
  }

  private func drawTile(_ value: Int, _ canvas: inout Canvas) {
    let promise = promises[value]
    func dots(_ used: Range<Int>) -> Phrase {
      (0..<promise.n).map { used.contains($0) ? Phrase.strong("●") : Phrase("·") }.joined(" ")
    }
    canvas.phrase(1, 0, "write " + dots(0..<promise.w!))
    canvas.phrase(1, 1, "read  " + dots(min(promise.n, promise.n - promise.r!)..<promise.n))
    // What is measured now matters more than what the sizes promise.
    let failed = figure(view.open.dial.rows[0], of: value).flatMap { $0.role == .failed ? $0 : nil }
    let isFresh = promise.quorumsOverlap && figure(.freshness, of: value)?.role != .stale
    let role: Role = failed != nil ? .failed : isFresh ? .fresh : .stale
    let verdict = failed.map { $0.text + " not served" } ?? (isFresh ? "overlap" : "may miss")
    canvas.phrase(1, 2, .bold(verdict, role))
    if failed == nil, let count = promise.rules.tolerance, count < promise.n {
      canvas.textRight(canvas.width - 1, 2, "survives \(count)", count == 0 ? .strong : .text)
    }
    guard canvas.hasShades else { return }
    canvas.restyle(canvas.bounds) { Style($0.role, $0.attributes, on: role, backgroundShade: 14) }
  }

  private func drawFigures(_ canvas: inout Canvas) {
    let (dial, cursor) = (view.open.dial, view.open.cursor)
    canvas.text(0, 0, dial.values[cursor].label, .strong)
    let x = dial.rows.map(\.name.columns).max()! + 2
    let bar = min(40, canvas.width - x - 8)
    let means = dial.rows.filter { $0.place == .columnTitle || $0.place == .rowTitle }
    func mean(_ row: Dial.Row, of value: Int) -> Double? {
      figure(row, of: value).flatMap { $0.role == nil ? $0.value : nil }
    }
    let slowest =
      means.flatMap { row in dial.values.indices.compactMap { mean(row, of: $0) } }.max() ?? 0
    for (y, row) in zip(2..., dial.rows) {
      let figure = figure(row, of: cursor)
      let isMean = means.contains { $0.name == row.name }
      // Where requests fail, their share takes the place of the mean.
      let kind = row.place == .columnTitle ? "of the reads" : "of the writes"
      canvas.text(0, y, isMean && figure?.role != nil ? kind : row.name, .soft)
      guard isMean else {
        canvas.text(
          x, y, figure?.text ?? view.placeholder, view.style(figure, of: cursor),
          width: canvas.width - x)
        continue
      }
      let own = mean(row, of: cursor)
      let text = own == nil ? figure?.caption : figure?.text
      canvas.text(
        x, y, text ?? view.placeholder, view.style(figure, of: cursor), width: canvas.width - x)
      if let own, slowest > 0 {
        canvas.hline(x + 7, y, max(1, Int(own / slowest * Double(bar))), .soft, "━")
      }
    }
  }
}
