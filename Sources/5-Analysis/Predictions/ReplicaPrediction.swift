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
    let count = simulation.lostWrites.count(.failover)
    return Prediction(
      name: "lost_at_failover", title: "writes lost per failover", unit: .ratio,
      measured: failovers == 0 ? nil : Double(count) / Double(failovers),
      predicted: forecast.lost,
      formula:
        "w * D, where w is a shard's write rate and D is the replication delay (ship_delay). "
        + "With semi-sync or sync replication, the prediction is 0.",
      source: "Little's law (Little, 1961), applied to writes that are not yet replicated",
      inputs: [
        "\(NumberFormat.fixed(forecast.writesPerGroup, 1)) writes per second per shard, "
          + "ship_delay \(replication.shipDelay), \(replication.mode.rawValue)",
        failovers == 0
          ? "no primary has failed yet (press K to kill one)"
          : "\(count) acknowledged writes missing after \(failovers) failovers",
      ],
      assumptions: [
        .init(
          "keys are evenly distributed across the shards",
          metrics.groups == 1 || simulation.hottestShare < 0.02),
        .init("semi-sync has not fallen back to async", metrics.fallbacks == 0),
        .init("no split brain", simulation.lostWrites.count(.splitBrain) == 0),
        .init("no failover is under way", metrics.unserved == 0),
        .init("the settings have not changed", isUnchanged(simulation)),
      ],
      caveat:
        "The prediction is a mean: "
        + "the number of writes lost in one failover follows a Poisson distribution. "
        + "Writes that are in flight when the primary dies still reach the replicas. "
        + "Writes that the dead primary itself coordinated are never acknowledged.",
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
        "r * sum(p (1 - e^(-w p (D - T)))). The sum is over all keys, "
        + "r is the share of reads that replicas serve, p is a key's share of requests, "
        + "w is the write rate, "
        + "D is the replication lag (ship_delay + network delay + service time), "
        + "and T is the time from a write on the primary to the client's next read on a replica",
      source: "Poisson arrivals: if a key has write rate w, "
        + "the probability that it was written in the last t seconds is 1 - e^(-w t)",
      inputs: [
        "replication.reads = \(replication.reads.rawValue); a replica lags by "
          + Prediction.Unit.milliseconds.text(forecast.lag * 1000) + " on average",
        "\(steadyPeriod.staleReads) of \(steadyPeriod.storeReads) reads were stale, "
          + PredictionCatalog.since(simulation),
      ],
      assumptions: [
        PredictionCatalog.noFaults(simulation),
        .init("replication is asynchronous", replication.mode == .async),
        .init("there is no cache", !simulation.settings.cache.enabled),
        .init(
          "no shard has changed its primary",
          simulation.lostWrites.count(.splitBrain) == 0
            && !simulation.failovers.contains { $0.promotedAt >= steadyPeriod.since }),
        .init("the expected replication lag is below 10s", forecast.lag < 10),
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
