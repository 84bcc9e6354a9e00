import ClusterSim
import MessageDiagrams
import ScenarioFiles

extension AppState {
  /// Shows the screen on which a scenario opens, and follows the first key that the scenario uses.
  ///
  /// - Parameter isHome: Whether that screen is the scenario's own, and the panels are a step away.
  public mutating func open(on screen: Instrument, of simulation: Simulation, isHome: Bool) {
    if let key = simulation.configuration.actions.lazy.compactMap(\.action.requestedKey).first {
      followedKey = key
    }
    var entry = StackEntry.panel(PanelScreen(panel: PanelID(screen)))
    if screen == .messages {
      var view = MessageViewState(MessageQuery(.key(followedKey), in: simulation))
      view.side = simulation.clientHosts[0]
      entry = .messages(view)
    } else if screen == .gossip, simulation.settings.actsOnGossip {
      let node = simulation.storageNodes[0]
      var view = MessageViewState(MessageQuery(.gossip(node), in: simulation))
      view.side = node
      entry = .messages(view)
      selectedHost = node
    }
    stack = isHome ? [entry] : [stack[0], entry]
  }

  /// Opens the message view on a query as it is.
  public mutating func open(_ query: MessageQuery) {
    stack.append(.messages(MessageViewState(query)))
  }
}
