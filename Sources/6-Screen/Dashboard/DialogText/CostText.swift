import CellUI
import ClusterSim
import Formatting

/// Describes how much longer a location's requests took because they waited for a quorum. This is
/// the trade-off between latency and consistency in PACELC.
enum CostText {
  static func lines(_ cost: ConsistencyCost, _ writer: inout LineWriter) {
    for (name, latencies) in [("read quorum cost", cost.reads), ("write quorum cost", cost.writes)]
    {
      guard let waited = latencies.waited else { continue }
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
