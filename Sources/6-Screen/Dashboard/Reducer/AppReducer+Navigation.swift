import CellUI
import ClusterSim

// These methods handle focus, selection and the details dialogs.
extension AppReducer {
  mutating func performNavigation(_ intent: Intent) {
    switch intent {
    case .panel(let digit):
      guard mayLeaveMessages else { return }
      state.show(PanelScreen(panel: PanelCatalog.numbered[digit - 1], isZoomed: state.isZoomed))
    case .back: goBack()
    case .observer: toggleObserver()
    case _ where state.messageView != nil: say(.note, MessageKeys.panelsOnly)
    case .nextPanel: cyclePanel(1)
    case .previousPanel: cyclePanel(-1)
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
    case .details where scene.zoomsOnEnter: toggleZoom()
    case .details: openDetails()
    case .zoom: toggleZoom()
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

  private mutating func cyclePanel(_ by: Int) {
    if state.isZoomed { return say(.note, "There is no other dial here. Esc leaves the zoom.") }
    let order = PanelCatalog.numbered.enumerated().filter {
      $1 == state.focus || Intent.panel($0 + 1).isOffered(scene)
    }.map(\.element)
    state.focus = order.cycled(from: state.focus, by: by)
  }

  private mutating func openDetails() {
    guard !scene.nodes.isEmpty else { return }
    state.overlays.append(PanelCatalog.panel(state.focus).detail(scene))
  }

  /// Leaving a zoom leaves its panel too, so that keys such as `+` have their usual meaning again.
  private mutating func toggleZoom() {
    guard state.focus != .lesson else {
      return say(.note, "Press a panel's number first, and then z.")
    }
    // The system diagram is a screen of its own, with or without the zoom.
    guard state.isZoomed, state.focus != .path else { return state.isZoomed.toggle() }
    guard state.shownIndex > 0 else { return state.show(PanelScreen(panel: .clients)) }
    state.stack.remove(at: state.shownIndex)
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
      return say(.note, "Only database nodes gossip. Select one in panel 3 first.")
    }
    leaveMessagesForPanels()
    if state.observer == selected.id {
      state.observer = nil
      say(.done, "showing the first live node's view of the cluster")
    } else {
      state.observer = selected.id
      say(.done, "showing \(selected.name)'s view of the cluster; press o for the default view")
    }
  }

  /// Selects the next or previous node whose name contains the text of the last search.
  mutating func selectMatch(forward: Bool) {
    let (nodes, selected) = (scene.nodes, scene.selected ?? 0)
    guard !nodes.isEmpty else { return }
    let order = (1...nodes.count).lazy.map {
      nodes[(selected + (forward ? $0 : nodes.count - $0)) % nodes.count]
    }
    let text = state.searched
    guard
      let match = order.first(where: {
        $0.state != .left && (text.isEmpty || $0.name.contains(text))
      })
    else { return say(.error, "no node matches '\(text)'") }
    state.select(match.id, in: simulation)
  }
}

extension Scene {
  /// Whether Enter or a double click zooms the focused panel. Otherwise they show its details.
  var zoomsOnEnter: Bool {
    lesson == nil && !state.isZoomed
      && [.ring, .nodes, .quorum, .cache, .cost].contains(state.focus)
      // A lone group's leaders fit in their row.
      && !(state.focus == .cache && LeadershipView.isShown(simulation) && leaders.groups == 1)
  }
}
