import ClusterSim
import ScenarioFiles
import Studies

extension RiskStudy {
  /// Studies the single failures of `scenario`, which `simulation` runs.
  ///
  /// What a gray, lossy, slow or overloaded node does to a real product depends on details that aren't
  /// modeled, so a product isn't asked unless `triesAll` is set. Objectives are checked against every kind.
  public init(
    _ simulation: Simulation, of scenario: Scenario, triesAll: Bool = false,
    for span: SimDuration = Self.span
  ) {
    let storage = simulation.settings.storage
    let ordersByClock =
      [.leaderless, .multiPrimary].contains(storage.engine) && storage.versions == .lastWriteWins
    let known = Set<Verb>(
      [.kill, .wipe, .freeze, .outage, .partition] + (ordersByClock ? [.skew] : []))
    let isGeneral = triesAll || Product(scenario) == nil || !scenario.objectives.isEmpty
    self.init(
      simulation, only: isGeneral ? nil : known, for: span, objectives: scenario.objectives,
      nodesPerLocation: Self.sampleSize(for: simulation))
  }
}
