@testable import ClusterSim

extension Simulation {
  /// Takes the place of the simulation's own accessor, which can't be inlined into this module.
  /// Each use of that one would copy the whole world, and a replay would take four times as long.
  var world: World { _read { yield box.state.world } }
}
