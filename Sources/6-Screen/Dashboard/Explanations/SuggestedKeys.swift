import ClusterSim

/// The keys that a screen too small for panels suggests until the first action.
enum SuggestedKeys {
  static func keys(_ scene: Scene) -> [Phrase] {
    // Suggest no keys during a lesson, because a lesson gives its own instructions.
    guard scene.lesson == nil else { return [] }
    let why: [Phrase] = scene.diagnosis.affectsClients ? [.key("w") + .soft(" why")] : []
    if scene.isShortOfCapacity { return [.key("I") + .soft(" what would help most?")] + why }
    let faults: [Phrase?] = [
      scene.present > 1 ? .key("P") + .soft(" partition the network") : nil,
      .key("K") + .soft(" kill \(scene.selectedName)"), .key("t") + .soft(" learn CAP"),
    ]
    return why + faults.compactMap(\.self)
  }
}

extension Scene {
  /// Whether a tier is saturated, and neither a fault nor its healing is the reason.
  var isShortOfCapacity: Bool {
    simulation.activeFaultTimelines.isEmpty && bottleneck != nil
      && diagnosis.mainFailures.first?.isBurstAtHeal(settings) != true
  }
}
