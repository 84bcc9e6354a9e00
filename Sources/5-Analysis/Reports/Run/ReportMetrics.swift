import ClusterSim
import FileFormats

/// A run's report, flattened into metrics keyed by path, such as `clients.latency_ms.read.p99`, for
/// comparison with other runs. The metrics are read from the report itself, so new ones are
/// included automatically.
public struct ReportMetrics: Sendable {
  public struct Entry: Sendable, Equatable {
    public let path: String
    /// A number, a boolean, a word or null.
    public let value: JSONValue

    /// The value as a number, for averages. True and "yes" count as 1, and false and "no" count as
    /// 0. Nil for null and for any other text.
    public var number: Double? {
      switch value {
      case .integer(let value): Double(value)
      case .unsigned(let value): Double(value)
      case .number(let value): value.isFinite ? value : nil
      case .bool(let value): value ? 1 : 0
      case .string("yes"): 1
      case .string("no"): 0
      case .string, .null, .array, .object: nil
      }
    }
  }

  /// All metrics, in the order of the report.
  public private(set) var all: [Entry] = []

  /// The report fields that are left out of comparisons. Some only identify the run. The others are
  /// lists whose entries can't be matched up between runs.
  private static let excludedKeys: Set<String> = [
    "scenario", "seed", "build", "state_hash", "settings", "actions", "violations", "condition",
    "action", "kind", "target", "name", "newest",
  ]

  /// Flattens a report made by `RunReport.value`.
  public init(of report: JSONValue) { add(report, at: "") }

  private mutating func add(_ value: JSONValue, at path: String) {
    switch value {
    case .object(let fields):
      for field in fields where !Self.excludedKeys.contains(field.key) {
        add(field.value, at: path.isEmpty ? field.key : "\(path).\(field.key)")
      }
    case .array(let items):
      for (index, item) in items.enumerated() { add(item, at: "\(path).\(Self.name(item, index))") }
    case .null, .bool, .integer, .unsigned, .number, .string:
      all.append(Entry(path: path, value: value))
    }
  }

  /// The name of a list entry or, if it has no name, its position counted from 1.
  private static func name(_ item: JSONValue, _ index: Int) -> String {
    guard case .string(let text)? = item["name"] ?? item["label"] else { return "\(index + 1)" }
    return text.split(separator: " ").joined(separator: "-")
  }

  /// The cluster-wide metrics. Metrics for individual locations, nodes, web servers and load
  /// balancers are excluded.
  public var clusterWide: [Entry] {
    let parts = ["locations.", "nodes.", "path.web.", "path.balancers."]
    return all.filter { metric in !parts.contains { metric.path.hasPrefix($0) } }
  }
}
