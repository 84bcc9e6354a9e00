import ClusterSim
import MessageDiagrams
import ScenarioFiles

extension AppState {
  /// Shows the screen on which a scenario opens, and follows the first key that the scenario uses.
  public mutating func open(on screen: Instrument, of simulation: Simulation) {
    if let key = simulation.configuration.actions.lazy.compactMap(\.action.requestedKey).first {
      followedKey = key
    }
    switch screen {
    case .messages:
      messageView = MessageViewState(MessageQuery(.key(followedKey), in: simulation))
      messageView?.side = simulation.clientHosts[0]
    case .gossip where simulation.settings.actsOnGossip:
      let node = simulation.storageNodes[0]
      messageView = MessageViewState(MessageQuery(.gossip(node), in: simulation))
      messageView?.side = node
      selectedHost = node
    case .ring, .gossip, .quorum, .cache, .cluster: (focus, isZoomed) = (PanelID(screen), true)
    }
  }
}
