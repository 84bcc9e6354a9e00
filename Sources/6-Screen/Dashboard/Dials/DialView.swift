import CellUI
import ClusterSim
import Dials
import Formatting

/// Draws the open dial: a rule with the tabs, the figures as a table or a grid, and a line of help.
struct DialView {
  let open: OpenDial
  private let scene: Scene
  /// Whether there is room for blank rows.
  let isRoomy: Bool
  /// For each value, the figures that are known and may be shown.
  let figures: [[Figure]]
  /// What stands in place of a figure that is missing.
  let placeholder: String

  init(_ open: OpenDial, _ scene: Scene, isRoomy: Bool) {
    (self.open, self.scene, self.isRoomy) = (open, scene, isRoomy)
    figures =
      scene.hidesFigures
      ? open.dial.values.map { _ in [] }
      : scene.zooms.dial.figures(of: open.dial, in: scene.simulation)
    placeholder =
      scene.hidesFigures ? "?" : DialStudy.canMeasure(open.dial, scene.simulation) ? "…" : "-"
  }

  private func tiles(in size: Size) -> QuorumTiles? {
    isRoomy ? QuorumTiles(self, scene, in: size) : nil
  }

  private var margin: Int { isRoomy ? 1 : 0 }

  /// The rows that the dial takes. It takes more than `available` only if it can't be smaller.
  func height(within available: Int, width: Int) -> Int {
    let frame = 2 + 3 * margin
    guard let grid = open.dial.grid else {
      // All tables of a panel are equally high, so that Tab doesn't move the picture.
      let tables = open.tabs.filter { $0.grid == nil }
      let rows = tables.map { min($0.rows.count, isRoomy ? .max : $0.mainRows) }
      return frame + 1 + max(tableRows.count, rows.max() ?? 0)
    }
    // Tiles need no blank row above or below them.
    return tiles(in: Size(width: width - 2, height: available - 2)).map { $0.rows + 2 }
      ?? frame + DialGrid(self, grid).height(within: available - frame)
  }

  /// The indices of the rows that a table shows.
  var tableRows: [Int] {
    let (dial, rows) = (open.dial, open.dial.rows)
    guard !isRoomy, rows.count > dial.mainRows else { return Array(rows.indices) }
    let isMeasured = figures.allSatisfy { $0.count == rows.count }
    let telling = rows.indices.dropFirst(dial.mainRows).filter { row in
      isMeasured
        && figures.contains { one in figures.contains { rows[row].isWorse(one[row], than: $0[row]) }
        }
    }
    // The caption must find its figures on the screen.
    let claimed = dial.trade.rows
    let extra =
      telling.last { claimed.contains(rows[$0].name) }
      ?? telling.first { rows[$0].name == Dial.Row.failed.name }
    return Array(0..<dial.mainRows) + (extra.map { [$0] } ?? [])
  }

  func draw(_ canvas: inout Canvas) {
    drawTabs(&canvas)
    let inner = canvas.bounds.inset(left: 1, top: 1, right: 1, bottom: 1)
    if let tiles = tiles(in: inner.size) {
      canvas.inside(inner) { tiles.draw(&$0) }
      canvas.phrase(
        1, canvas.height - 1,
        .longest(help(Array(figures.indices), hasStars: false), within: canvas.width - 2))
      return
    }
    let area = canvas.bounds.inset(left: 1, top: 1 + margin, right: 1, bottom: 1 + 2 * margin)
    let shown = canvas.inside(area) { part in
      open.dial.grid.map { DialGrid(self, $0).draw(&part) } ?? DialTable(self).draw(&part)
    }
    canvas.phrase(1, canvas.height - 1 - margin, .longest(help(shown), within: canvas.width - 2))
  }

  private func drawTabs(_ canvas: inout Canvas) {
    canvas.hline(0, 0, canvas.width)
    // The time that the figures describe matters more than the other dials' titles.
    let least = timing.map { $0.columns + 3 } ?? 0
    let fitAll = open.tabs.reduce(2 + least) { $0 + $1.title.columns + 2 } <= canvas.width
    var x = 1
    for tab in fitAll ? open.tabs : [open.dial] {
      let isOpen = tab.title == open.dial.title
      let style = isOpen ? Style.strong.selected(open.tabs.count > 1) : .soft
      let width = canvas.text(x, 0, " \(tab.title) ", style)
      canvas.clickable(Rect(x: x, y: 0, width: width, height: 1), .dial(tab.title))
      x += width
    }
    let note = Phrase.longest(sources.map { .soft(" \($0) ") }, within: canvas.width - x - 2)
    canvas.phraseRight(canvas.width - 1, 0, note)
  }

  /// Where the figures come from, in wordings from long to short.
  private var sources: [String] {
    let dial = open.dial
    if scene.hidesFigures { return ["hidden until you predict", "hidden"] }
    guard DialStudy.canMeasure(dial, scene.simulation) else { return ["too large to try"] }
    let parts = [scope, timing, open.source].compactMap { $0 }
    // Without its scope, a figure would seem to contradict panel 1.
    let scopes = scope == Dial.databaseScope ? ["the database alone"] : []
    let scoped = scopes.flatMap { scope in (timing.map { [scope + ", " + $0] } ?? []) + [scope] }
    let longest = [parts, parts.dropLast()].map { $0.joined(separator: ", ") }
    return longest.filter { !$0.isEmpty } + scoped + [timing ?? open.source]
  }

  /// Nil if it leaves out nothing that this cluster has.
  private var scope: String? {
    let hasFront = scene.settings.cache.enabled || scene.simulation.hasWebTier
    return open.dial.scope == Dial.databaseScope && !hasFront ? nil : open.dial.scope
  }

  private var timing: String? {
    scene.hidesFigures ? nil : scene.zooms.dial.timing(of: open.dial, in: scene.simulation)
  }

  /// The line below the figures, in wordings from the most to the least useful.
  ///
  /// - Parameter shown: The indices of the values that are on the screen.
  private func help(_ shown: [Int], hasStars: Bool = true) -> [Phrase] {
    let dial = open.dial
    let starred = dial.grid == nil ? [] : open.previewed == nil && hasStars ? shown : [open.cursor]
    let footnote = starred.flatMap { figures[$0] }.compactMap(\.footnote).first.map {
      (hasStars ? "* " : "") + $0
    }
    let remark = dial.noEffect ?? footnote ?? figures[open.cursor].compactMap(\.remark).last
    let notes = remark.map { [Phrase($0)] } ?? []
    guard let value = open.previewed else {
      guard shown.contains(dial.compared.from), shown.contains(dial.compared.to) else {
        return notes
      }
      let isMeasured = !scene.hidesFigures && DialStudy.canMeasure(dial, scene.simulation)
      let captions = isMeasured ? dial.captions(figures) : [dial.trade.sentence]
      return notes + captions.map(Phrase.soft)
    }
    let verb = open.opensNewCluster ? " opens a new cluster with " : " chooses "
    let choice = Phrase.key("Enter") + .soft(verb) + .strong(value.label)
    let tolerance = zip(dial.rows, figures[open.cursor]).first {
      $0.0.name == QuorumDials.tolerance.name
    }
    guard let about = value.about ?? tolerance?.1.caption else { return notes + [choice] }
    return notes + [choice + .soft(": " + about), .soft(about.capitalizedFirst), choice]
  }

  /// The style of a figure of the value with this index.
  func style(_ figure: Figure?, of value: Int) -> Style {
    guard let figure else { return .soft }
    let isAtCursor = value == open.cursor
    return figure.color.map { Style($0, isAtCursor ? .bold : []) } ?? (isAtCursor ? .strong : .text)
  }

  /// Declares `frame` as the place of a value, and shades it if the cursor is there. Call this
  /// after drawing the value.
  func finish(_ value: Int, in frame: Rect, _ canvas: inout Canvas) {
    canvas.clickable(frame, .dialValue(value))
    guard value == open.cursor else { return }
    canvas.shade(frame, .bar)
    canvas.placeCursor(frame.x, frame.y)
  }

  /// The `count` of `all` positions to show, which include `cursor`.
  static func window(_ count: Int, of all: Int, around cursor: Int) -> Range<Int> {
    let count = max(1, min(count, all))
    let first = min(max(0, cursor - count / 2), all - count)
    return first..<first + count
  }
}

extension Figure {
  /// The color of a figure that is bad news.
  var color: CellUI.Role? { role.map { $0 == .failed ? .failed : .stale } }
}
