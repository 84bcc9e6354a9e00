import ClusterSim
import Formatting

/// Predicts how many writes the primary-replica engine loses in a failover, and how stale its
/// replicas are.
enum ReplicaPrediction {
  static func of(_ simulation: Simulation) -> [Prediction] {
    guard let forecast = simulation.replicaForecast, let metrics = simulation.replicationMetrics
    else { return [] }
    return [lost(simulation, forecast, metrics), stale(simulation, forecast)]
  }

  private static func lost(
    _ simulation: Simulation, _ forecast: ReplicaForecast, _ metrics: ReplicationMetrics
  ) -> Prediction {
    let replication = simulation.settings.replication
    // Don't count planned switchovers. They lose no writes, because the old primary is still
    // running and takes part in the handover.
    let failovers = simulation.failovers.count { $0.failedAt != nil }
    let count = simulation.lostWrites.count(.failover) + metrics.unserved
    return Prediction(
      name: "lost_at_failover", title: "writes lost at a failover", unit: .ratio,
      measured: failovers == 0 ? nil : Double(count) / Double(failovers),
      predicted: forecast.lost,
      formula: "write rate of a group x ship_delay (semi-sync, sync: 0)",
      source: "writes in flight: Little 1961, L = lambda W",
      inputs: [
        "\(NumberFormat.fixed(forecast.writesPerGroup, 1)) writes per second per group, "
          + "ship_delay \(replication.shipDelay), \(replication.mode.rawValue)",
        failovers == 0
          ? "no primary has failed yet: K kills one"
          : "\(count) acknowledged writes missing after \(failovers) failovers",
      ],
      assumptions: [
        .init(
          "keys are spread evenly over the groups",
          metrics.groups == 1 || simulation.hottestShare < 0.02),
        .init("no semi-sync primary has stopped waiting", metrics.fallbacks == 0),
        .init("no split brain", simulation.lostWrites.count(.splitBrain) == 0),
        .init("no failover is under way", metrics.unserved == 0),
        .init("the settings have not changed", isUnchanged(simulation)),
      ],
      caveat:
        "This is a mean: the number lost in one failover is Poisson distributed. Writes that "
        + "were on their way when the primary died still arrive, and writes that the dead "
        + "node coordinated itself were never acknowledged.",
      error: failovers == 0 ? nil : 2 * (forecast.lost / Double(failovers)).squareRoot())
  }

  private static func stale(_ simulation: Simulation, _ forecast: ReplicaForecast) -> Prediction {
    let steadyPeriod = simulation.steadyPeriod
    let replication = simulation.settings.replication
    return Prediction(
      name: "stale_replica_reads", title: "stale reads from replicas", unit: .share,
      measured: steadyPeriod.storeReads == 0
        ? nil : Double(steadyPeriod.staleReads) / Double(steadyPeriod.storeReads),
      predicted: forecast.stale,
      formula:
        "share of reads at replicas x sum over keys p (1 - e^(-w p (D - T))): D = ship_delay + "
        + "network + work, T = the delays of the response and the next read, w = writes per second",
      source: "Poisson writes: the last one is younger than t with probability 1 - e^(-rate t)",
      inputs: [
        "reads from \(replication.reads.rawValue); a replica lags by "
          + Prediction.Unit.milliseconds.text(forecast.lag * 1000) + " on average",
        "\(steadyPeriod.staleReads) of \(steadyPeriod.storeReads) reads were stale, "
          + PredictionCatalog.since(simulation),
      ],
      assumptions: [
        PredictionCatalog.noFaults(simulation),
        .init("asynchronous shipping", replication.mode == .async),
        .init("there is no cache", !simulation.settings.cache.enabled),
        .init(
          "every group kept its primary",
          simulation.lostWrites.count(.splitBrain) == 0
            && !simulation.failovers.contains { $0.promotedAt >= steadyPeriod.since }),
        .init("replicas keep up with the writes", forecast.lag < 10),
        .init(
          "ship_delay is much longer than network delays",
          replication.shipDelay.seconds > 0.7 * forecast.lag),
      ],
      caveat: "The formula uses mean delays, and ignores lag that grows with the load.")
  }

  private static func isUnchanged(_ simulation: Simulation) -> Bool {
    !simulation.actionLog.contains {
      if case .set(let path, _) = $0.action {
        return path.hasPrefix("replication.") || path.hasPrefix("workload.")
      }
      return false
    }
  }
}
