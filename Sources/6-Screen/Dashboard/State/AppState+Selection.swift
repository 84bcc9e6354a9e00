import ClusterSim
import Studies

// There is one selected host. Pointers, hints and keys all get it from `target(in:)`.
extension AppState {
  /// The host that keys such as `K` act on. It is `selectedHost` if the open panel lists that
  /// host, and otherwise the first one that the panel lists. It is nil in an empty box of the
  /// system diagram.
  func target(in simulation: Simulation) -> HostView? {
    let listed = listedHosts(simulation)
    let host =
      listed.first { $0 == selectedHost } ?? listed.first { simulation.host($0).state != .left }
    return host.map(simulation.host)
  }

  /// Selects a host. If the open panel doesn't list it, that panel closes.
  mutating func select(_ host: NodeID, in simulation: Simulation) {
    selectedHost = host
    if focus == .path {
      let outline = DiagramOutline(simulation)
      selectedBox = outline.boxes.first { outline.hosts(in: $0).contains(host) } ?? selectedBox
    }
    if !listedHosts(simulation).contains(host) { closePanel() }
  }

  /// The selected box of the system diagram, with the selected host.
  public var diagram: DiagramSelection {
    get { DiagramSelection(box: selectedBox, machine: selectedHost) }
    set { (selectedBox, selectedHost) = (newValue.box, newValue.machine) }
  }

  private func listedHosts(_ simulation: Simulation) -> [NodeID] {
    // A zoom keeps the selection of the screen below it.
    let below = if case .panel(let screen) = stack[0] { screen.panel } else { PanelID.clients }
    switch focus == .path ? focus : below == .path ? .clients : below {
    case .path:
      let outline = DiagramOutline(simulation)
      return outline.hosts(in: outline.resolve(diagram).box)
    case .cache: return CachePanel.hosts(simulation)
    case .quorum:
      let leader = simulation.group(ofKey: followedKey).flatMap {
        Leaders(simulation).groupLeaders.dropFirst($0.index).first ?? nil
      }
      let replicas = simulation.replicas(ofKey: followedKey)
      return replicas.filter { $0 == leader } + replicas.filter { $0 != leader }
    case .ring, .nodes, .reachability: return simulation.storageNodes
    default: return simulation.everyServer
    }
  }
}
