import ClusterSim
import Plots

/// Caches the hash ring's `RingModel` between frames, because building the model visits every
/// token.
final class RingCache {
  private struct Inputs: Equatable {
    let placement: ClusterPlacement
    let target: ClusterPlacement
    let before: ClusterPlacement?
    let replicas: Int
    let previewed: Settings.Ring?
  }

  private var model: (inputs: Inputs, value: RingModel)?

  func model(_ scene: Scene) -> RingModel {
    let simulation = scene.simulation
    // Don't cache the diagram's model if the keys are sharded. The cache would go stale, because
    // leaders and replica groups can change while the placement stays the same. There are few
    // shards, so rebuilding the model is cheap.
    guard scene.settings.storage.engine == .leaderless else {
      return RingModel(simulation, leaders: scene.leaders.groupLeaders)
    }
    let inputs = Inputs(
      placement: simulation.placement, target: simulation.targetPlacement,
      before: RingModel.rebalance(simulation)?.before, replicas: scene.settings.storage.n,
      previewed: scene.ringPreview == nil ? nil : scene.previewedSettings.ring)
    if let model, model.inputs == inputs { return model.value }
    let value =
      inputs.previewed == nil
      ? RingModel(simulation)
      : RingModel(
        simulation.keySpace(
          with: scene.previewedSettings))
    model = (inputs, value)
    return value
  }
}

extension Scene {
  /// The value of a ring's dial that the picture shows instead of the cluster's own.
  var ringPreview: Dial.Value? { state.focus == .ring && !hidesFigures ? dial?.previewed : nil }
}
