import CellUI
import ClusterSim
import Formatting
import Lessons

/// Draws one frame of the dashboard, for a terminal of any size.
public enum Screen {
  /// Draws the whole screen on `canvas`, which must be empty.
  ///
  /// - Parameters:
  ///   - lessons: The entries of the lesson menu. They are computed only if they are needed.
  public static func draw(
    _ scene: Scene, lessons: @autoclosure () -> [LessonEntry] = [], _ canvas: inout Canvas
  ) {
    let size = canvas.bounds.size
    let layout = Layout(size, scene.state, scene.simulation, scene.lesson)
    let top = scene.state.top.map { (overlay: $0, dialog: $0.kind.dialog($0, scene, lessons)) }
    if top?.dialog.isPage == true {
      // A page hides everything below it.
    } else if layout.footer.isEmpty {
      SmallScreen.drawLine(scene, &canvas)
    } else if let view = scene.state.messageView {
      MessageView(view: view, scene: scene).draw(&canvas)
    } else {
      drawPanels(scene, layout, &canvas)
      canvas.clickable(layout.status, .key(.character(" ")))
      canvas.inside(layout.status) { StatusLine.draw(scene, &$0) }
      // Under a dialog, the dashboard's keys don't work.
      canvas.fill(layout.footer, " ", Style(.text, on: .bar))
      if top == nil {
        scene.pictures.draw(.footer, at: layout.footer, &canvas) {
          KeyTable(dashboard: scene).drawFooter(scene, &$0)
        }
      }
      if layout.visibleTiles.isEmpty { SmallScreen.draw(scene, layout.area, &canvas) }
      canvas.inside(layout.header) { StoryHeader(scene)?.draw(&$0) }
      if !layout.lesson.isEmpty { drawLesson(scene, layout.lesson, &canvas) }
      drawMessage(scene, layout, &canvas)
    }
    if let (top, dialog) = top {
      canvas.clickable(canvas.bounds, .outsideDialog)
      canvas.clickable(dialog.area(size), .cover)
      dialog.show(&canvas)
      if dialog.isPage, dialog.inside(dialog.area(size)).y > 0 {
        canvas.inside(canvas.bounds.splitTop(1).top) { StatusLine.draw(for: dialog, scene, &$0) }
      }
      if let footer = dialog.footer(size) {
        canvas.inside(footer) {
          KeyTable(dialog, top, size: size)
            .drawFooter(scene, on: dialog.hasKeyBar ? .bar : .pop, &$0)
        }
      }
      drawMessage(scene, &canvas)
    }
    if let line = scene.state.line { drawLine(line, scene, lessons(), &canvas) }
  }

  /// Returns the first cell where a panel has drawn over a border between panels, or nil if there
  /// is none. Always returns nil while a dialog is open.
  public static func firstGap(
    _ grid: CellGrid, _ state: AppState, _ simulation: Simulation, _ lesson: LessonRunner?
  ) -> Point? {
    guard state.top == nil, state.line == nil, state.messageView == nil else { return nil }
    return FrameLines(Layout(grid.size, state, simulation, lesson)).firstGap(grid)
  }

  private static func drawPanels(_ scene: Scene, _ layout: Layout, _ canvas: inout Canvas) {
    scene.pictures.draw(.borders, [layout], &canvas) { FrameLines(layout).draw(&$0) }
    // The cost panel compares the learner's run with its replay.
    let pictured = scene.replayed ?? scene
    for tile in layout.visibleTiles {
      canvas.clickable(tile.frame, .panel(tile.panel))
      let shown = tile.panel == .cost ? scene : pictured
      shown.pictures.draw(.panel(tile.panel), at: tile.content, &canvas) { draw(tile, shown, &$0) }
    }
    guard let kind = layout.mapKind else { return }
    pictured.pictures.draw(.map, at: layout.map, &canvas) { map in
      switch kind {
      case .cluster: ClusterMap.draw(pictured, &map)
      case .oneLeader: LeaderMap.draw(pictured, &map)
      case .lesson: LessonMap.draw(pictured, &map)
      }
    }
  }

  private static func draw(_ tile: Layout.Tile, _ scene: Scene, _ canvas: inout Canvas) {
    switch tile.drawing {
    case .panel: PanelCatalog.panel(tile.panel).draw(scene, &canvas)
    case .clientFigures: ClientsPanel.drawBesideMap(scene, &canvas)
    case .subjectChart: SubjectPanel.draw(scene, &canvas)
    case .subjectHosts: SubjectHosts.draw(scene, &canvas)
    case .replication: LeaderPicture(scene, canvas.glyphs).draw(&canvas)
    case .failover: FailoverPanel.draw(scene, &canvas)
    case .votes: VotesPanel.draw(scene, &canvas)
    }
  }

  /// Draws the status message, unless the cost panel or the small screen has shown all of it.
  private static func drawMessage(_ scene: Scene, _ layout: Layout, _ canvas: inout Canvas) {
    guard scene.state.line == nil, let message = scene.state.message else { return }
    let (cost, area) = (layout.tile(of: .cost), layout.area)
    // Above a lesson, a database's last row is the countdown to its failover.
    let isRowTaken =
      cost == nil && scene.lesson != nil && layout.tile(of: .nodes)?.drawing == .failover
    guard !isRowTaken, message.text.columns + 2 <= (cost?.frame ?? area).width,
      CostPanel.message(scene, height: cost?.frame.height ?? .max) != nil
    else {
      return drawMessage(scene, &canvas)
    }
    guard cost == nil, !layout.visibleTiles.isEmpty else { return }
    canvas.inside(Rect(x: area.x, y: area.maxY - 1, width: area.width, height: 1)) {
      CostPanel.drawMessage(message, &$0, 0)
    }
  }

  /// Draws the lesson panel, with a background color that sets it apart from the dashboard.
  static func drawLesson(_ scene: Scene, _ area: Rect, _ canvas: inout Canvas) {
    canvas.inside(area) { part in
      part.fill()
      let heading = LessonPanel.heading(scene, width: part.height > 10 ? part.width - 1 : .max)
      part.lines(1, 0, heading)
      let top = heading.count + (part.height > 10 ? 1 : 0)
      part.inside(part.bounds.inset(left: 1, top: top, right: 1)) { LessonPanel.draw(scene, &$0) }
      part.shade(part.bounds, .pop)
    }
  }

  /// Draws the status message over the footer, and over the rows above it if it needs several.
  private static func drawMessage(_ scene: Scene, _ canvas: inout Canvas) {
    guard let message = scene.state.message else { return }
    let lines = TextWrap.lines(message.text, width: canvas.width - 2).prefix(4)
    for (y, line) in zip((canvas.height - lines.count)..., lines) {
      canvas.cover(y: y, Style(.soft, on: .bar))
      canvas.phrase(1, y, message.kind == .error ? .bold(line, .failed) : .strong(line), on: .bar)
    }
  }

  /// Draws the input line above the footer, and the completions above the input line.
  private static func drawLine(
    _ line: LineEntry, _ scene: Scene, _ lessons: [LessonEntry], _ canvas: inout Canvas
  ) {
    let y = max(0, canvas.height - (canvas.height >= 8 ? 2 : 1))
    canvas.clickable(canvas.bounds, .cover)
    if let error = line.error, y > 0 {
      canvas.cover(y: y - 1)
      canvas.phrase(1, y - 1, .bold("\(canvas.glyphs.warning) \(error)", .failed))
    } else if let offer = line.offer, y > 0 {
      canvas.cover(y: y - 1)
      canvas.phrase(1, y - 1, .strong(offer))
    } else if line.purpose == .key, y > 6 {
      let rows = min(y - 1, max(8, y / 2))
      let area = Rect(x: 0, y: y - rows, width: canvas.width, height: rows)
      canvas.fill(area)
      canvas.hline(0, area.y, canvas.width)
      canvas.inside(area.inset(left: 1, top: 1)) { HotKeys.draw(scene, &$0) }
    } else if line.purpose == .command, y > 2 {
      let choices = AppReducer.choices(line.input.text, scene.simulation, lessons)
      let rows = min(choices.count, 9, y - 1)
      let area = Rect(x: 0, y: y - rows, width: min(canvas.width, 100), height: rows)
      canvas.inside(area) { drawChoices(choices, selected: line.choice, &$0) }
    }
    if canvas.height >= 8 {
      canvas.inside(Rect(x: 0, y: y + 1, width: canvas.width, height: 1)) {
        KeyTable(prompt: line, scene.simulation) { lessons }.drawFooter(scene, &$0)
      }
    }
    line.input.draw(&canvas, 0, y, width: canvas.width, prompt: line.words.prompt)
    let x = line.words.prompt.columns + 1
    if line.input.text.isEmpty {
      canvas.phrase(x, y, .longest([.soft(line.words.placeholder)], within: canvas.width - x))
    } else if let old = line.replaced, line.input.text.hasPrefix(old.after) {
      let start = x + max(line.input.text.columns, old.after.columns + 8) + 2
      canvas.phrase(start, y, .longest([.soft("now " + old.value)], within: canvas.width - start))
    }
    canvas.shade(Rect(x: 0, y: y, width: canvas.width, height: 1), .chip)
  }

  private static func drawChoices(_ choices: [PromptChoice], selected: Int?, _ canvas: inout Canvas)
  {
    let (rows, count) = (canvas.height, choices.count)
    let first = Scroll.offset(0, selected: selected, rows: rows, count: count)
    let widest = min(30, choices.reduce(0) { max($0, $1.text.columns) })
    let width = canvas.width - (count > rows ? 1 : 0)
    canvas.fill()
    canvas.scrolling(choices, from: first) { choice, y, canvas in
      let style = Style.text.selected(first + y == selected)
      canvas.fill(Rect(x: 0, y: y, width: width, height: 1), " ", style)
      if first + y == selected { canvas.put(0, y, "▶", Style.strong.selected()) }
      let text = choice.text.leftAligned(widest) + "  " + choice.meaning
      canvas.text(2, y, text, style, width: max(0, width - 2))
    }
  }
}
