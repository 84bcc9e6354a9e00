import ClusterSim

/// Caches the hash ring's `RingModel` between frames, because building the model visits every
/// token.
final class RingCache {
  private struct Inputs: Equatable {
    let placement: ClusterPlacement
    let target: ClusterPlacement
    let before: ClusterPlacement?
    let replicas: Int
    let previewTokens: Int?
  }

  private var model: (inputs: Inputs, value: RingModel)?
  private var balances: (placement: ClusterPlacement, values: [Int: Double])?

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
      previewTokens: scene.state.previewTokens)
    if let model, model.inputs == inputs { return model.value }
    let value =
      inputs.previewTokens.map { RingModel(simulation.keySpace(tokensPerNode: $0)) }
      ?? RingModel(simulation)
    model = (inputs, value)
    return value
  }

  /// The largest share that any node owns, as a multiple of its fair share, given this many tokens
  /// per node.
  func imbalance(_ placement: ClusterPlacement, tokensPerNode: Int) -> Double {
    if balances?.placement != placement { balances = (placement, [:]) }
    if let known = balances?.values[tokensPerNode] { return known }
    let value = placement.spread(tokensPerNode: tokensPerNode).largest
    balances?.values[tokensPerNode] = value
    return value
  }
}
