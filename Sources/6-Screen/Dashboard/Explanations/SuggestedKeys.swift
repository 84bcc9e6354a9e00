import ClusterSim

/// Chooses the keyboard shortcuts to suggest to the user. A shortcut is suggested only when
/// pressing it would have a visible result.
enum SuggestedKeys {
  static func keys(_ scene: Scene) -> [(key: Character, does: String)] {
    // Suggest no keys during a lesson, because a lesson gives its own instructions.
    guard scene.lesson == nil else { return [] }
    var keys: [(key: Character, does: String)] = []
    if scene.explanation.comparison != nil, scene.counterfactuals.latestFaultBaseline != nil {
      keys.append(("V", "watch runs side by side"))
    }
    if scene.diagnosis.affectsClients {
      let outcomes = scene.diagnosis.outcomes
      let request = outcomes.stalled > outcomes.failed ? "a waiting request" : "a failed request"
      keys.append(("w", "trace " + (scene.diagnosis.isDisrupted ? request : "a stale read")))
    }
    if !scene.simulation.activeFaultTimelines.isEmpty {
      return (keys.isEmpty ? [(".", "show the messages")] : keys) + [("U", "heal")]
    }
    if scene.state.focus == .path {
      return keys + [("I", "what would help most?"), (")", "increase traffic")]
    }
    if scene.bottleneck != nil,
      scene.diagnosis.mainFailures.first?.isBurstAtHeal(scene.settings) != true
    {
      // More machines don't relieve the few that hold a hot key, or those that are moving keys.
      let isHotKey = scene.diagnosis.mainFailures.first?.isHotKey == true
      return [("I", "what would help most?")]
        + (isHotKey || scene.simulation.movement != nil ? [] : [("9", "add machines")]) + keys
    }
    return keys + [("K", "kill \(scene.selectedName)")]
      + (scene.present > 1 ? [("P", "partition the network")] : []) + [("x", "list all faults")]
  }
}
