import ClusterSim
import Formatting

/// Predicts stale reads using probabilistically bounded staleness (PBS).
enum StalenessPrediction {
  /// The number of Monte Carlo trials. It is enough to estimate a stale-read rate of a few percent
  /// to two significant digits. More trials would not help, because the precision of the sampled
  /// delays limits the result.
  private static let trials = 4000

  static func of(_ simulation: Simulation) -> Prediction {
    let settings = simulation.settings
    let storage = settings.storage
    let steadyPeriod = simulation.steadyPeriod
    let forecast = simulation.stalenessForecast(trials: trials)
    let promises = simulation.promises
    let sizes = [("N", promises.n), ("R", promises.r), ("W", promises.w)].compactMap { name, size in
      size.map { "\(name)=\($0)" }
    }
    let looseQuorum = [Hazard.partialQuorum, .sloppyQuorum].first(
      where: promises.database.freshReads.hazards.contains)
    var inputs = [
      "\(sizes.joined(separator: " ")), \(steadyPeriod.staleReads) of "
        + "\(steadyPeriod.storeReads) quorum reads were stale, "
        + PredictionCatalog.since(simulation)
    ]
    if let forecast {
      let means = zip(["W", "A", "R", "S"], forecast.delays).map { name, mean in
        "\(name) \(Prediction.Unit.milliseconds.text(mean))"
      }
      inputs.append("measured delays, mean: " + means.joined(separator: "  "))
      inputs.append(
        forecast.trials == 0
          ? looseQuorum.map { "R + W > N, which is enough only without faults. \($0.reason)" }
            ?? "R + W > N: every read quorum overlaps every write quorum"
          : "\(forecast.trials) trials: \(NumberFormat.percent(forecast.stale, decimals: 3)) +- "
            + "\(NumberFormat.percent(forecast.error, decimals: 3))")
    } else {
      inputs.append(
        "no prediction: the model needs the leaderless engine, numeric R and W, no read "
          + "write-back, and \(Simulation.minDelaySamples) delay samples per message type")
    }
    return Prediction(
      name: "stale_reads", title: "stale quorum reads", unit: .share,
      measured: steadyPeriod.storeReads == 0
        ? nil : Double(steadyPeriod.staleReads) / Double(steadyPeriod.storeReads),
      predicted: forecast?.stale,
      formula: "the mean of 1 - e^(-w t), where w is the key's write rate and t is how long reads "
        + "can miss an acknowledged write. Here t = min(W - R) - max(W + A), where W, A and R are "
        + "the one-way delays of the write, its ack and the read (not quorum sizes). The minimum "
        + "is over the read quorum, and the maximum is over the write quorum.",
      source: "WARS latency model (Bailis et al., Probabilistically Bounded Staleness, VLDB 2012, "
        + "sections 4.1 and 5.1)",
      inputs: inputs,
      assumptions: [
        .init("the engine is leaderless", storage.engine == .leaderless),
        PredictionCatalog.noFaults(simulation),
        .init("read repair is off", !storage.readRepair),
        .init("there is no cache", !settings.cache.enabled),
        .init("a request's delays are independent, given the replicas' locations", true),
        .init("concurrent writes to a key are rare", overlap(simulation) < 0.2),
        .init(
          "clocks agree",
          simulation.storageNodes.allSatisfy { !simulation.host($0).isSkewed }),
        .init("no keys are being rebalanced", simulation.movement == nil),
      ],
      caveat: "The model considers only the latest write to a key. When writes overlap, an "
        + "earlier write may arrive late. The model also ignores read repair and caches.",
      error: forecast?.error)
  }

  /// The mean number of writes to the hottest key that are in progress at any one time.
  private static func overlap(_ simulation: Simulation) -> Double {
    let workload = simulation.settings.workload
    let length = simulation.metrics.total.writeLatency.mean ?? 0
    return workload.rate * (1 - workload.readShare) * simulation.hottestShare * length / 1e9
  }
}
