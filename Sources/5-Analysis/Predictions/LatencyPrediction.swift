import ClusterSim
import Formatting

/// Predicts the database's latency from the order statistics of the measured delays.
enum LatencyPrediction {
  private static let trials = 2000

  static func of(_ simulation: Simulation) -> [Prediction] {
    guard simulation.settings.storage.engine == .leaderless else { return [] }
    return [predict(simulation, reads: true), predict(simulation, reads: false)]
  }

  private static func predict(_ simulation: Simulation, reads: Bool) -> Prediction {
    let storage = simulation.settings.storage
    let steadyPeriod = simulation.steadyPeriod
    let writesBack = reads && storage.readWriteBack && steadyPeriod.reading.count > 0
    let share =
      writesBack ? Double(steadyPeriod.writtenBack) / Double(max(1, steadyPeriod.reading.count)) : 0
    let forecast = simulation.latencyForecast(reads: reads, trials: trials, writeBackShare: share)
    let level = reads ? storage.readLevel : storage.writeLevel
    let count = reads ? storage.r : storage.w
    var inputs = [
      "\(level == .count ? "\(count) of \(storage.n)" : level.rawValue) responses; "
        + "\(reads ? steadyPeriod.reading.count : steadyPeriod.writing.count) succeeded, "
        + PredictionCatalog.since(simulation)
    ]
    if let forecast {
      let locationMeans = zip(simulation.locationNames, forecast.byLocation).map { name, mean in
        "\(name) \(Prediction.Unit.milliseconds.text(mean))"
      }
      inputs.append("by client location: " + locationMeans.joined(separator: "  "))
      inputs.append("\(trials) trials, +- \(Prediction.Unit.milliseconds.text(forecast.error))")
      if writesBack {
        inputs.append(
          "\(NumberFormat.percent(share, decimals: 1)) of reads need a write-back, which adds "
            + Prediction.Unit.milliseconds.text(forecast.writeBack))
      }
    } else {
      inputs.append(
        "no prediction until each message type has \(Simulation.minDelaySamples) delay samples")
    }
    return Prediction(
      name: reads ? "read_latency" : "write_latency",
      title: reads ? "mean read latency" : "mean write latency", unit: .milliseconds,
      measured: reads ? steadyPeriod.reading.mean : steadyPeriod.writing.mean,
      predicted: forecast?.mean,
      formula: formula(level, reads: reads, writesBack: writesBack),
      source: writesBack
        ? "WARS latency model (Bailis et al., VLDB 2012, section 4.1), "
          + "with the write-back phase of the ABD algorithm "
          + "(Attiya, Bar-Noy and Dolev, JACM 1995)"
        : "order statistics of the WARS latency model (Bailis et al., VLDB 2012, section 4.1)",
      inputs: inputs,
      assumptions: [
        PredictionCatalog.noFaults(simulation),
        .init("there is no cache", !simulation.settings.cache.enabled),
        .init("every node's utilization is below 80%", isLightlyLoaded(simulation)),
        .init(
          "no backlog remains from earlier load",
          isSteady(simulation, reads ? steadyPeriod.reading : steadyPeriod.writing)),
        PredictionCatalog.hasNoRetries(simulation),
        .init("a request's delays are independent, given the replicas' locations", true),
        .init("strict quorum", storage.quorum == .strict),
        .init("no keys are being rebalanced", simulation.movement == nil),
      ] + (simulation.hasWebTier ? [.init("there is no web tier", false)] : []),
      caveat:
        "A request's replica operations share queues with each other and with other requests, "
        + "so their delays are not fully independent.")
  }

  private static func formula(
    _ level: Settings.Level, reads: Bool, writesBack: Bool
  ) -> String {
    let (leg, number) = reads ? ("read round trip", "R") : ("write round trip", "W")
    let wait =
      switch level {
      case .count, .one, .two, .three, .quorum, .all:
        "the \(number)-th fastest \(leg) to the contacted replicas"
      case .localOne: "the fastest \(leg) to a local replica"
      case .localQuorum: "the time to complete a \(leg) to a majority of the local replicas"
      case .eachQuorum: "the time to complete a \(leg) to a majority in every location"
      }
    return "the mean of X + Y, where X is the client's round trip and Y is " + wait
      + (writesBack
        ? "; a read with a write-back also waits until W replicas have the value"
        : "")
  }

  /// Whether the load is light enough for the prediction to hold. Under heavy load, requests also
  /// queue at their coordinator, and the measured delays do not include that wait.
  private static func isLightlyLoaded(_ simulation: Simulation) -> Bool {
    simulation.storageNodes.allSatisfy { (simulation.queueStats(of: $0)?.utilization ?? 0) < 0.8 }
  }

  /// Whether the system is in the steady state that the prediction assumes. An unusually long queue
  /// breaks that assumption only if it adds significantly to request latency.
  private static func isSteady(_ simulation: Simulation, _ times: LatencyTotals) -> Bool {
    simulation.storageNodes.allSatisfy { node in
      guard let queue = simulation.queueStats(of: node) else { return true }
      return PredictionCatalog.isSteady(queue) || queue.wait < 0.1 * (times.mean ?? 0)
    }
  }
}
