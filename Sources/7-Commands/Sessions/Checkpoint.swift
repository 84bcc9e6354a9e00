import ClusterSim

/// A snapshot of a run that the timeline can rewind to.
struct Checkpoint {
  private(set) var simulation: Simulation
  /// The number of logged actions that had been applied when the checkpoint was taken.
  let position: Int
  let counterfactuals: Counterfactuals
  let bytes: Int

  init(_ simulation: Simulation, position: Int, _ counterfactuals: Counterfactuals) {
    self.simulation = simulation
    self.position = position
    self.counterfactuals = counterfactuals.rewound
    bytes = simulation.approximateBytes
  }
}
