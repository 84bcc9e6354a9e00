import ClusterSim

/// Finds the hit ratio in the long run for the cache's zoom, while the cache is still filling.
struct CacheStudy {
  /// What the forecast depends on.
  private struct Inputs: Equatable {
    let settings: Settings
    let capacities: [Int]

    init(_ simulation: Simulation) {
      settings = simulation.settings
      capacities = simulation.cacheServers.indices.map { simulation.cache($0).capacity }
    }
  }

  private var inputs: Inputs?
  private var forecast: CacheForecast?
  private var hitRatio: Double?

  func longRunHitRatio(in simulation: Simulation) -> Double? {
    inputs == Inputs(simulation) && simulation.canForecastCache ? hitRatio : nil
  }

  /// Works for about a millisecond.
  mutating func advance(in simulation: Simulation) -> DialStudy.Progress {
    if inputs != Inputs(simulation) {
      self = CacheStudy()
      // A forecast takes the time of a miss from the run, which needs a moment to measure it.
      guard simulation.now >= .zero + .seconds(1), simulation.isCacheFilling,
        let new = CacheForecast(simulation)
      else { return .idle }
      (inputs, forecast) = (Inputs(simulation), new)
    }
    guard forecast != nil else { return .idle }
    forecast!.advance()
    guard let figures = forecast!.figures else { return .worked }
    (hitRatio, forecast) = (figures.hitRatio, nil)
    return .foundFigures
  }
}
