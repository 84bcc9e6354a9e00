import CellUI
import ClusterSim
import Formatting

// These methods handle mouse input, using the regions that were recorded while drawing.
extension AppReducer {
  /// - Parameter previous: What the input before this one selected, if that was a click.
  mutating func mouse(_ event: MouseEvent, after previous: ClickTarget?) {
    let targets = context.regions.targets(at: event.point)
    let panel = targets.lazy.compactMap { if case .panel(let id) = $0 { id } else { nil } }.first
    switch event.action {
    case .wheelUp, .wheelDown:
      let move: Move = event.action == .wheelUp ? .up : .down
      if state.top != nil {
        moveRow(move)
      } else if case .answer? = targets.first {
        handle(move == .up ? .up : .down)
      } else if state.messageView != nil {
        moveMessage(move)
      } else if let panel, state.line == nil {
        PanelCatalog.panel(panel).move(move, &state, scene)
      }
    case .click, .doubleClick:
      guard let target = targets.first else { return }
      let isDouble = event.action == .doubleClick
      if case .key(let key) = target { return handle(key) }
      guard state.line == nil else { return }
      if case .back(let steps) = target {
        // A step that leaves the cluster is a command, and what lies beyond it is unknown here.
        for _ in 0..<steps where commands.isEmpty { handle(.escape) }
      } else if select(target) {
        if isDouble || target == previous { handle(.enter) } else { state.clicked = target }
      } else if state.top != nil {
        if target == .outsideDialog { goBack() }
      } else {
        click(target, in: panel ?? state.focus, isDouble: isDouble)
      }
    }
  }

  /// Returns false unless the target is one of a list, on which Enter acts.
  private mutating func select(_ target: ClickTarget) -> Bool {
    switch (target, dialog) {
    case (.row(let row), let dialog?):
      select(row: row, in: dialog, dialog.inside(dialog.area(context.size)).size)
    case (.row(let line), nil): selectMessage(line: line)
    case (.answer(let index), nil): state.lessonStep.choose(index)
    case (.side(let host), nil):
      guard let view = state.messageView, !view.query.isFocused,
        Self.sides(of: view, simulation, context.lesson).contains(host)
      else { return false }
      move(to: host, in: view)
    default: return false
    }
    return true
  }

  private mutating func click(_ target: ClickTarget, in panel: PanelID, isDouble: Bool) {
    if panel == .path { state.focus = panel }
    // The two clicks that zoom in on a panel must not change the time on their way.
    let mayZoom = panel != state.focus && panel != .clients
    switch target {
    case .title(let id): if id != state.focus { open(id) }
    case .host(let host): state.selectedHost = host
    case .box(let selection):
      state.diagram = selection
      if isDouble { perform(.details) }
    case .dial(let title): state.dial = DialSelection(panel: panel, title: title)
    case .dialValue(let value):
      if value == state.dial.preview { chooseValue() } else { preview(value) }
    case .time(let instant): if !hasLesson, !isDouble, !mayZoom { rewind(to: instant) }
    case .gap(let location):
      guard !isDouble else { return }
      let shape = PartitionDialog.shape(after: location, scene)
      return logging(under: "P") { $0.inject(.partition(shape)) }
    case .toggle(let intent):
      if !isDouble, let binding = Keymap.record(doing: intent) { press(binding) }
      return
    case .key, .panel, .back, .row, .answer, .side, .outsideDialog, .cover: break
    }
    if isDouble, mayZoom { open(panel) }
  }

  private mutating func rewind(to instant: Instant) {
    guard simulation.now - instant > .seconds(1) else { return }
    state.isPaused = true
    commands.append(.seek(instant - simulation.now))
    say(
      .note,
      "Rewound to \(NumberFormat.clock(instant)). Space resumes here; End goes to the latest time."
    )
  }
}
