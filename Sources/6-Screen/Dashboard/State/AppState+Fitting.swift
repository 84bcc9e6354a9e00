import ClusterSim

extension AppState {
  /// Returns a copy of the state with invalid selections reset. For example, after a rewind the
  /// selected node may not have joined the cluster yet. All drawing and all actions read the state
  /// through this method.
  func fitting(_ simulation: Simulation) -> AppState {
    var state = self
    func exists(_ node: NodeID?) -> Bool { node.map(simulation.storageNodes.contains) ?? true }
    func nearest(_ index: Int, _ count: Int) -> Int { min(max(0, index), max(0, count - 1)) }
    if let chosen = selectedHost,
      !simulation.everyServer.contains(chosen) || simulation.host(chosen).state == .left
    {
      state.selectedHost = nil
    }
    state.closeMessagesOfUnknownHost(in: simulation)
    state.observers.removeAll { !exists($0) }
    state.location = nearest(location, simulation.locationNames.count)
    state.stack.removeAll { entry in
      switch entry.dialog?.kind.detail {
      case .node(let id)?: !exists(id)
      case .server(let id)?: !simulation.otherServers.contains(id)
      case .clients(let location)?: !simulation.locationNames.indices.contains(location)
      default: false
      }
    }
    return state
  }
}
