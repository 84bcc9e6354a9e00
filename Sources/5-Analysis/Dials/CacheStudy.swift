import ClusterSim
import Studies

/// Finds for the cache's zoom what the previewed value would cache, and the hit ratio in the long run while the cache
/// is still filling.
public struct CacheStudy {
  /// What the forecast depends on.
  private struct Inputs: Equatable {
    let settings: Settings
    let capacities: [Int]

    init(_ simulation: Simulation) {
      settings = simulation.settings
      capacities = simulation.cacheServers.indices.map { simulation.cache($0).capacity }
    }
  }

  private var hitRatio = Measurement<Double>()

  public func longRunHitRatio(in simulation: Simulation) -> Double? {
    hitRatio.isAnswering(Inputs(simulation)) && simulation.canForecastCache ? hitRatio.answer : nil
  }

  private struct Preview: Equatable {
    let actions: [Action]
    let settings: Settings
    let actionCount: Int

    init(_ value: Dial.Value, _ simulation: Simulation) {
      (actions, settings, actionCount) = (
        value.actions, simulation.settings, simulation.pastActions.count
      )
    }
  }

  private var previewed = Measurement<Simulation>()

  /// The cluster in a what-if run with this value, once nothing from before the change is cached.
  public func run(with value: Dial.Value, of simulation: Simulation) -> Simulation? {
    previewed.isAnswering(Preview(value, simulation)) ? previewed.answer : nil
  }

  mutating func update(previewing value: Dial.Value?, in simulation: Simulation) -> StudyProgress {
    guard let value, simulation.hasRoom(forForks: 1, isRequested: true) else {
      previewed = Measurement()
      return .idle
    }
    previewed.ask(Preview(value, simulation)) { work, show in
      guard var fork = value.fork(of: simulation) else { return }
      fork.holdLoad()
      try work.run(&fork, until: fork.start.now + CacheDials.settleTime(fork.simulation.settings))
      show(fork.simulation)
    }
    return previewed.update()
  }

  mutating func update(isShown: Bool, in simulation: Simulation) -> StudyProgress {
    guard isShown else {
      hitRatio.interrupt()
      return .idle
    }
    let inputs = Inputs(simulation)
    if !hitRatio.isAnswering(inputs) {
      hitRatio = Measurement()
      // A forecast takes the time of a miss from the run, which needs a moment to measure it.
      guard simulation.now >= .zero + .seconds(1), simulation.isCacheFilling,
        let forecast = CacheForecast(simulation)
      else { return .idle }
      hitRatio.ask(inputs) { work, show in
        show(try forecast.figures(progress: work.report).hitRatio)
      }
    }
    return hitRatio.update()
  }
}
