import CellUI
import ClusterSim
import Formatting

// These methods handle mouse input, using the regions that were recorded while drawing.
extension AppReducer {
  mutating func mouse(_ event: MouseEvent) {
    let targets = context.regions.targets(at: event.point)
    let panel = targets.lazy.compactMap { if case .panel(let id) = $0 { id } else { nil } }.first
    switch event.action {
    case .wheelUp, .wheelDown:
      let move: Move = event.action == .wheelUp ? .up : .down
      if state.top != nil {
        moveRow(move)
      } else if state.messageView != nil {
        moveMessage(move)
      } else if panel != nil, state.line == nil {
        PanelCatalog.panel(state.focus).move(move, &state, scene)
      }
    case .click, .doubleClick:
      guard let target = targets.first else { return }
      let isDouble = event.action == .doubleClick
      if case .key(let key) = target { return handle(key) }
      guard state.line == nil else { return }
      if case .back(let steps) = target {
        // A step that leaves the cluster is a command, and what lies beyond it is unknown here.
        for _ in 0..<steps where commands.isEmpty { handle(.escape) }
        return
      }
      if let dialog { return click(target, in: dialog, isDouble: isDouble) }
      if case .row(let line) = target { selectMessage(line: line) }
      if let panel { click(target, in: panel, isDouble: isDouble) }
    }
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
    case .key, .panel, .back, .row, .outsideDialog, .cover: break
    }
    if isDouble, mayZoom { open(panel) }
  }

  private mutating func click(_ target: ClickTarget, in dialog: any Dialog, isDouble: Bool) {
    if target == .outsideDialog { goBack() }
    guard case .row(let row) = target else { return }
    select(row: row, in: dialog, dialog.inside(dialog.area(context.size)).size)
    if isDouble { handle(.enter) }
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
