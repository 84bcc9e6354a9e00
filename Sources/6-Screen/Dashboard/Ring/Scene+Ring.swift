import ClusterSim
import Dials
import Plots

extension Scene {
  /// The value of a ring's dial that the picture shows instead of the cluster's own.
  var ringPreview: Dial.Value? { state.focus == .ring && !hidesFigures ? dial?.previewed : nil }

  /// Building a ring's model visits every token, so it is kept. That of shards is not: there are few
  /// of them, and their leaders and groups can change while the placement stays the same.
  var ringModel: RingModel {
    guard settings.storage.engine == .leaderless else {
      return RingModel(simulation, leaders: leaders.groupLeaders)
    }
    let previewed = ringPreview == nil ? nil : previewedSettings.ring
    let inputs: [any Equatable] = [
      simulation.placement, simulation.targetPlacement, RingModel.rebalance(simulation)?.before,
      settings.storage.n, previewed,
    ]
    return pictures.ringModel.value(for: inputs) {
      previewed == nil
        ? RingModel(simulation) : RingModel(simulation.keySpace(with: previewedSettings))
    }
  }
}
