import ClusterSim
import CommandSupport
import Platform
import Products
import Reports
import ScenarioFiles
import Studies

// Runs a scenario for a command, which stops at a signal and names the scenario in its errors.
extension Scenario {
  func failure(_ reason: String) -> Failure { Failure("\(name): \(reason)") }

  func newSimulation() throws(Failure) -> Simulation {
    do { return try Simulation(configuration) } catch { throw failure(error.message) }
  }

  package func newRun(for length: SimDuration? = nil) throws(Failure) -> ScenarioRun {
    do { return try ScenarioRun(self, for: length) } catch { throw failure(error.message) }
  }
}

extension Simulation {
  mutating func runUnlessStopped(until end: Instant) throws(Failure) {
    try ProgressBar.repeating(configuration.name) {
      run(until: end, maxEvents: 100_000) ? nil : now.seconds / end.seconds
    }
  }
}

extension ScenarioRun {
  /// Runs to the end behind a progress bar. Throws `Failure` if the simulation is overloaded.
  package mutating func play(
    isQuiet: Bool = false, afterEachStep: (inout ScenarioRun) throws(Failure) -> Void = { _ in }
  ) throws(Failure) {
    var bar = ProgressBar(scenario.name)
    defer { bar.clear() }
    while !isFinished {
      advance()
      try afterEachStep(&self)
      if !isQuiet { bar.show(simulation.now.seconds / end.seconds) }
      try StopSignal.check()
    }
    if let overload = simulation.overload { throw scenario.failure(overload) }
  }

  /// Adds what a report says beyond the finished run itself: its review, and its caches' long run.
  ///
  /// - Parameter forecastsAnyway: Whether even a cache that has long settled gets its long run.
  package mutating func conclude(forecastsAnyway: Bool = false, _ work: Work) throws {
    review = try RunReview(scenario, finished: simulation, work.part(0))
    caveats = Evidence.caveats(
      in: simulation, product: scenario.product, assuming: scenario.currentAssumptions)
    guard forecastsAnyway || simulation.isWarmUpNotable else { return }
    longRun = try CacheForecast(simulation)?.figures(progress: work.report)
  }
}
