/// How a metric is formatted and compared.
public enum MetricUnit: Sendable, Equatable {
  case count
  /// A share from 0 to 1, written `0.9` or `90%`.
  case share
  /// A duration in milliseconds, written `50ms` or `1.5s`.
  case milliseconds
  /// A duration in seconds, written `20s`.
  case seconds
  case yesOrNo
}

/// Defines a metric of `Owner`, which may be the cluster, a group of clients, some servers or a
/// tier. This one definition makes the metric available in `run --format json`, `compare`, the
/// metrics file, conditions and `clustertop explain`.
public struct MetricDefinition<Owner>: Sendable {
  /// The name by which conditions refer to this metric.
  public let name: String
  /// The metric's path in the JSON report. For example, `failures.timeout` is the key `timeout` in
  /// the object `failures`. The path is empty if the report omits the metric because other fields
  /// already give its value.
  public let key: String
  /// The name under which the metric is exported, including labels, such as
  /// `operations{outcome=ok}`. It is empty for a metric that is not exported because it can be
  /// derived from others.
  public let metric: String
  public let unit: MetricUnit
  /// Whether the value only ever increases.
  public let isCounter: Bool
  public let meaning: String
  /// Reads the current value, which is nil if there is none yet.
  public let value: @Sendable (Owner) -> Double?

  init(
    _ name: String, _ unit: MetricUnit, isCounter: Bool = false, key: String? = nil,
    metric: String? = nil, _ meaning: String, _ value: @escaping @Sendable (Owner) -> Double?
  ) {
    let suffix = unit == .milliseconds ? "_ms" : unit == .seconds ? "_s" : ""
    let plain = String(name.map { $0 == "." ? "_" : $0 }) + suffix
    self.name = name
    self.key = key ?? plain
    self.metric = metric ?? plain
    self.unit = unit
    self.isCounter = isCounter
    self.meaning = meaning
    self.value = value
  }

  /// Defines a counter: a total since the start of the run.
  static func count(
    _ name: String, key: String? = nil, metric: String? = nil, _ meaning: String,
    _ value: @escaping @Sendable (Owner) -> Int
  ) -> MetricDefinition {
    MetricDefinition(name, .count, isCounter: true, key: key, metric: metric, meaning) {
      Double(value($0))
    }
  }

  /// Defines a gauge: a current count that can rise and fall.
  static func gauge(
    _ name: String, key: String? = nil, metric: String? = nil, _ meaning: String,
    _ value: @escaping @Sendable (Owner) -> Int
  ) -> MetricDefinition {
    MetricDefinition(name, .count, key: key, metric: metric, meaning) { Double(value($0)) }
  }

  /// Defines one metric for each requested statistic of a latency histogram, such as `reads.p50`
  /// and `reads.p99`. The exported metrics file omits these metrics, because it already summarizes
  /// the histogram.
  static func latencies(
    _ name: String, _ parts: [String] = ["p50", "p99", "p999"], key: String, _ meaning: String,
    _ histogram: @escaping @Sendable (Owner) -> LatencyHistogram
  ) -> [MetricDefinition] {
    let words: [String: (quantile: Double?, word: String)] = [
      "p50": (0.5, "median"), "p99": (0.99, "99th percentile of the"), "mean": (nil, "mean"),
      "p999": (0.999, "99.9th percentile of the"), "max": (1, "maximum"),
    ]
    return parts.map { part in
      let (quantile, word) = words[part]!
      return MetricDefinition(
        name + part, .milliseconds, key: "\(key).\(part)", metric: "", "\(word) \(meaning)"
      ) { owner in
        let latency = histogram(owner)
        return quantile.map(latency.milliseconds) ?? latency.mean.map { $0 / 1e6 }
      }
    }
  }
}
