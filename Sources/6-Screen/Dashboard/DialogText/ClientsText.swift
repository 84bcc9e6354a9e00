import CellUI
import ClusterSim
import Formatting

/// The details of one location's clients: what they got, since the start and in each phase.
enum ClientsText {
  static func lines(_ index: Int, _ scene: Scene, _ writer: inout LineWriter) {
    let recorder = scene.simulation.metrics
    group("Since the start", recorder.clientMetrics(of: index), scene, &writer)
    for phase in recorder.phases.reversed() {
      let end = phase.to.map { NumberFormat.clock($0) } ?? "now"
      if recorder.phases.count > 1 {
        group(
          "From \(NumberFormat.clock(phase.from)) to \(end) (\(phase.label))",
          phase.locations[index], scene, &writer)
      }
      quorumCost(phase.costs[index], &writer)
    }
  }

  private static func group(
    _ title: String, _ metrics: ClientMetrics, _ scene: Scene, _ writer: inout LineWriter
  ) {
    writer.heading(title)
    writer.pair(
      "operations",
      "\(NumberFormat.count(metrics.begun)) started: \(NumberFormat.count(metrics.ok)) ok, "
        + "\(NumberFormat.count(metrics.fail)) failed, \(NumberFormat.count(metrics.info)) unknown")
    writer.pair("availability", NumberFormat.percent(metrics.availability, decimals: 2))
    if metrics.stalled > 0 {
      writer.pair(
        "waiting", counted(metrics.stalled, "request") + ", for over \(Outcomes.stallAfter)")
    }
    func latency(_ histogram: LatencyHistogram) -> String {
      "p50 \(NumberFormat.duration(nanoseconds: histogram.quantile(0.5)))"
        + "  p99 \(NumberFormat.duration(nanoseconds: histogram.quantile(0.99)))"
    }
    writer.pair("reads", latency(metrics.readLatency))
    writer.pair("writes", latency(metrics.writeLatency))
    writer.pair(
      "stale reads",
      "\(NumberFormat.count(metrics.stale)) (\(NumberFormat.percent(metrics.staleShare))): "
        + "\(NumberFormat.count(metrics.staleFromCache)) from the cache, \(NumberFormat.count(metrics.staleFromQuorum)) from the database"
        + (metrics.staleFromQueue > 0
          ? ", \(NumberFormat.count(metrics.staleFromQueue)) from the queue" : ""))
    writer.pair(
      "staleness",
      metrics.stale == 0
        ? "-"
        : "p50 \(NumberFormat.duration(nanoseconds: metrics.staleness.quantile(0.5))), max "
          + "\(NumberFormat.duration(nanoseconds: metrics.staleness.max)), "
          + "up to \(counted(metrics.versionsBehind, "version")) behind")
    let fate =
      scene.settings.storage.versions == .vector
      ? " kept as siblings"
      : " overwritten by a write that overlapped them in time. That is no loss: either could have been last."
    writer.pair("concurrent writes", NumberFormat.count(metrics.conflicts) + fate)
    let failures = FailureReason.allCases.filter { metrics.failures($0) > 0 }
      .sorted { (metrics.failures($0), $1.rawValue) > (metrics.failures($1), $0.rawValue) }
      .map { "\(NumberFormat.compact(metrics.failures($0))) \($0.name)" }
    writer.pair("failures", failures.isEmpty ? "none" : failures.joined(separator: ", "))
    guard metrics.retries + metrics.retriesRefused > 0 else { return }
    let added = NumberFormat.percentDigits(Double(metrics.retries) / Double(max(1, metrics.begun)))
    writer.pair(
      "retries",
      "\(NumberFormat.compact(metrics.retries)) retries (+\(added)% requests)"
        + (metrics.retriesRefused > 0
          ? ", \(NumberFormat.compact(metrics.retriesRefused)) over budget" : ""))
  }

  /// Adds how much longer requests took because they waited for a quorum. This is the trade-off
  /// between latency and consistency in PACELC.
  private static func quorumCost(_ cost: ConsistencyCost, _ writer: inout LineWriter) {
    for (name, latencies) in [("read quorum cost", cost.reads), ("write quorum cost", cost.writes)]
    {
      guard let waited = latencies.waited, waited > 0 else { continue }
      func pair(_ quantile: Double) -> String {
        NumberFormat.millisecondDigits(nanoseconds: latencies.first.quantile(quantile)) + " to "
          + NumberFormat.millisecondDigits(nanoseconds: latencies.total.quantile(quantile))
      }
      writer.pair(
        name,
        "+\(NumberFormat.millisecondDigits(waited / 1e6))ms waiting for the quorum after the "
          + "fastest replica replied; p50 rises from \(pair(0.5))ms, "
          + "p99 from \(pair(0.99))ms")
    }
  }
}
