import CellUI
import ClusterSim

// These methods open panels and their details, and move the selection.
extension AppReducer {
  mutating func performNavigation(_ intent: Intent) {
    switch intent {
    case .panel(let digit):
      let panel = PanelCatalog.numbered[digit - 1]
      if panel == state.focus, panel != .path, state.isZoomed { return state.closePanel() }
      open(panel)
    case .back: goBack()
    case .observer: toggleObserver()
    case _ where state.messageView != nil: say(.note, MessageKeys.panelsOnly)
    case .move(let move) where state.focus == .path:
      let size = layout.tile(of: .path)?.frame.size ?? Size(width: 0, height: 0)
      SystemPanel.move(move, &state, scene, in: size)
    case .move(let move):
      PanelCatalog.panel(state.focus).move(move, &state, scene)
      if [.left, .right].contains(move),
        [.clients, .ring, .nodes, .reachability].contains(state.focus)
      {
        crossDataCenters(by: move == .left ? -1 : 1)
      }
    case .details: openDetails()
    case .zoom: zoom()
    default: break
    }
  }

  /// Selects the node in the same row of the next data center that has nodes.
  private mutating func crossDataCenters(by step: Int) {
    let scene = scene
    let byLocation = Dictionary(grouping: NodesPanel.order(scene)) { scene.nodes[$0].location }
    let columns = byLocation.sorted { $0.key < $1.key }.map(\.value)
    guard let selected = scene.selected,
      let column = columns.firstIndex(where: { $0.contains(selected) }),
      columns.indices.contains(column + step)
    else { return }
    let (row, next) = (columns[column].firstIndex(of: selected)!, columns[column + step])
    let node = scene.nodes[next[min(row, next.count - 1)]]
    (state.selectedHost, state.location) = (node.id, node.location)
  }

  /// Shows a panel's screen. That of the clients is the dashboard, or the lesson's own.
  mutating func open(_ panel: PanelID) {
    guard mayLeaveMessages else { return }
    state.show(PanelScreen(panel: panel == .clients ? .home(of: context.lesson) : panel))
  }

  private mutating func openDetails() {
    guard !scene.nodes.isEmpty else { return }
    state.overlays.append(PanelCatalog.panel(state.focus).detail(scene))
  }

  /// Zooms in where a digit can't: on the system diagram, and in a lesson, which takes digits for answers.
  private mutating func zoom() {
    if state.focus == .path { return state.isZoomed.toggle() }
    guard !state.isZoomed else { return }
    guard let lesson = context.lesson else {
      return say(.note, "Press a panel's number to look inside it.")
    }
    let shown = layout.visibleTiles.map(\.panel).filter { $0 != .clients }
    let taught = lesson.instrument.map(PanelID.init)
    let panel = shown.first { $0 == taught } ?? shown.first ?? taught ?? .nodes
    state.show(PanelScreen(panel: panel, isAlone: true))
  }

  /// What Esc does on every screen: it closes the topmost entry of the stack.
  mutating func goBack() {
    if state.stack.count > 1 {
      state.pop()
    } else if state.home.leadsBack || hasLesson {
      commands.append(.returnToCluster)
    }
  }

  private mutating func toggleObserver() {
    guard simulation.settings.actsOnGossip else {
      return say(.note, "This database doesn't gossip, so there is no observer to choose.")
    }
    guard let selected = state.target(in: simulation), selected.kind == .storage else {
      return say(.note, "Only database nodes gossip. Select one with the arrows first.")
    }
    guard scene.facts(of: selected).trueState ?? .up == .up else {
      return say(.note, "\(selected.name) is down, and hears nothing. Select a running node.")
    }
    leaveMessagesForPanels()
    if state.observers.last == selected.id {
      state.observers.removeLast()
      say(.done, "showing the default view of the cluster")
    } else {
      observe(selected.id)
      say(.done, "showing \(selected.name)'s view of the cluster; press o for the default view")
    }
  }

  /// Makes a node the observer of its data center's frame, and of the pictures of the whole cluster.
  mutating func observe(_ id: NodeID) {
    let others = state.observers.filter {
      simulation.host($0).location != simulation.host(id).location
    }
    state.observers = others + [id]
  }
}
