import CellUI
import ClusterSim
import Formatting

/// One-line summaries of why operations failed and how often they were retried.
enum FailureText {
  /// Returns text like `310 retries (+43% requests), 40 over budget`, or nil if nothing was
  /// retried.
  static func retries(_ metrics: ClientMetrics) -> String? {
    guard metrics.retries + metrics.retriesRefused > 0 else { return nil }
    let factor = Double(metrics.retries) / Double(max(1, metrics.begun))
    return
      "\(NumberFormat.compact(metrics.retries)) retries (+\(NumberFormat.percentDigits(factor))% requests)"
      + (metrics.retriesRefused > 0
        ? ", \(NumberFormat.compact(metrics.retriesRefused)) over budget" : "")
  }

  /// Returns text like `312 not-enough-replicas, 4 timeout`, or nil if nothing failed.
  static func failures(_ metrics: ClientMetrics?) -> String? {
    guard let metrics else { return nil }
    let parts = FailureReason.allCases.filter { metrics.failures($0) > 0 }
      .sorted { (metrics.failures($0), $1.rawValue) > (metrics.failures($1), $0.rawValue) }
      .map { "\(NumberFormat.compact(metrics.failures($0))) \($0.name)" }
    return parts.isEmpty ? nil : parts.joined(separator: ", ")
  }
}
