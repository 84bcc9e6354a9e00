import ClusterSim

extension Intent {
  /// The one line to show instead of a dialog or a panel that would be empty on this cluster. It is
  /// nil if there is something to show.
  func emptyNote(_ simulation: Simulation) -> String? {
    switch self {
    case .show(.details(.shards)) where !ShardText.hasContent(simulation):
      "This cluster has a hash ring, not shards. Press 2 to see it."
    case .fault(.partition)
    where Array(
      simulation.storageNodes.lazy.filter({ simulation.host($0).state != .left }).prefix(2)
    ).count < 2:
      "A partition needs at least two nodes. Press A to add one."
    case .panel(let digit)
    where PanelCatalog.numbered[digit - 1] == .reachability
      && simulation.storageNodes.count > ReachabilityPanel.maxNodes:
      "This cluster has too many nodes for a matrix. Panel 3 shows them all."
    default: nil
    }
  }

  /// Whether the intent acts on the cluster at once. A partition only opens its dialog.
  public var changesCluster: Bool {
    switch self {
    case .fault(.partition): false
    case .fault, .act, .undo, .healAll, .recover, .cap, .toggleQuorum, .addMachine,
      .removeMachine, .resize, .traffic, .reset:
      true
    default: false
    }
  }

  /// Whether a user would regret doing this by mistake.
  var isDrastic: Bool {
    changesCluster
      || [.quit, .suspend, .saveRecording, .copyScreen, .lessonLeave, .lessonRetry, .lessonSkip]
        .contains(self)
  }

  /// Whether the intent would have any effect on the cluster as it is configured.
  func isOffered(_ scene: Scene) -> Bool {
    let simulation = scene.simulation
    return switch self {
    case .fault(let verb): verb.record.isApplicable(simulation.settings)
    case .zoom: scene.lesson != nil || scene.state.focus == .path
    case .observer: simulation.settings.actsOnGossip
    case .cap: !scene.capChoice.options.isEmpty
    case .panel(let digit) where PanelCatalog.numbered[digit - 1] == .cache:
      CachePanel.hasContent(simulation)
    default: emptyNote(simulation) == nil
    }
  }
}
