import ClusterSim
import Studies

/// Finds the hit ratio in the long run for the cache's zoom, while the cache is still filling.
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
