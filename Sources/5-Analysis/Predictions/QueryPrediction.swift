import ClusterSim
import Formatting

/// Predicts the tail latency and availability of scatter-gather queries. It assumes that each
/// subquery's delays and failures are independent of the others'.
enum QueryPrediction {
  static func of(_ simulation: Simulation) -> [Prediction] {
    let metrics = simulation.queryMetrics
    guard metrics.begun > 0 else { return [] }
    return [latency(simulation, metrics), availability(simulation, metrics)]
  }

  private static func latency(_ simulation: Simulation, _ metrics: QueryMetrics) -> Prediction {
    func milliseconds(_ time: Int64?) -> Double? { time.map { Double($0) / 1e6 } }
    let measured = milliseconds(metrics.latency.quantile(0.99))
    let predicted = milliseconds(metrics.independentLatency(0.99))
    return Prediction(
      name: "query_p99", title: "query p99", unit: .milliseconds,
      measured: measured, predicted: predicted,
      formula: "P(query > t) = 1 - (1 - P(subquery > t))^K, solved for 1%",
      source: "Dean and Barroso, The Tail at Scale, CACM 56(2), 2013",
      inputs: inputs(metrics), assumptions: [noFaults(simulation)],
      caveat:
        "Assumes independent subqueries. Those that share a queue or a slow host have correlated delays, "
        + "so the tail latency is lower than predicted.")
  }

  private static func availability(
    _ simulation: Simulation, _ metrics: QueryMetrics
  ) -> Prediction {
    Prediction(
      name: "query_availability", title: "query availability", unit: .share,
      measured: metrics.availability, predicted: metrics.independentAvailability,
      formula: "a^K, where a is one subquery's availability and K is the number of subqueries",
      source: "the product rule for independent events",
      inputs: inputs(metrics), assumptions: [noFaults(simulation)],
      caveat:
        "Assumes independent subqueries. Those that share a shard or a coordinator fail together, "
        + "so more queries succeed than predicted.")
  }

  /// The metrics cover the whole run, and a fault hits a query's subqueries together.
  private static func noFaults(_ simulation: Simulation) -> Prediction.Assumption {
    .init("the run has had no fault", simulation.faults.isEmpty)
  }

  private static func inputs(_ metrics: QueryMetrics) -> [String] {
    let p99 = metrics.partLatency.milliseconds(0.99)
    return [
      "K = \(NumberFormat.fixed(metrics.width ?? 0, 1)) subqueries per query, "
        + "subquery p99 \(Prediction.Unit.milliseconds.text(p99))",
      "\(NumberFormat.count(metrics.partsOk)) of \(NumberFormat.count(metrics.parts)) subqueries succeeded",
    ]
  }
}
