import ClusterSim
import FileFormats
import Formatting

/// A side-by-side comparison of two runs that use the same seed.
public struct RunComparison {
  public struct Side {
    /// The settings that were changed for this run, each as `PATH=VALUE`.
    public let changes: [String]
    public let report: JSONValue

    public init(changes: [String], report: JSONValue) {
      self.changes = changes
      self.report = report
    }

    fileprivate func field(_ name: String) -> JSONValue { report[name] ?? .null }
  }

  struct Row: Equatable {
    let path: String
    let left: JSONValue
    let right: JSONValue
    /// The second run's value minus the first run's value, or nil unless both are numbers.
    let difference: Double?
  }

  private let left: Side
  private let right: Side
  let rows: [Row]

  public init(_ left: Side, _ right: Side) {
    self.left = left
    self.right = right
    rows = Self.rows(ReportMetrics(of: left.report), ReportMetrics(of: right.report))
  }

  /// Returns one row for each metric that appears in either run. If a run lacks the metric, its
  /// value is null.
  private static func rows(_ left: ReportMetrics, _ right: ReportMetrics) -> [Row] {
    let other = Dictionary(right.all.map { ($0.path, $0) }, uniquingKeysWith: { first, _ in first })
    var rows = left.all.map { metric in
      let match = other[metric.path]
      return Row(
        path: metric.path, left: metric.value, right: match?.value ?? .null,
        difference: difference(metric.number, match?.number))
    }
    let known = Set(left.all.map(\.path))
    for metric in right.all where !known.contains(metric.path) {
      rows.append(Row(path: metric.path, left: .null, right: metric.value, difference: nil))
    }
    return rows
  }

  /// The difference, rounded to nine decimals to hide floating-point error: 0.3 - 0.1 gives
  /// 0.19999999999999998.
  private static func difference(_ left: Double?, _ right: Double?) -> Double? {
    guard let left, let right else { return nil }
    let difference = right - left
    let scale = 1e9
    return abs(difference) < 1e6 ? (difference * scale).rounded() / scale : difference
  }

  /// The object that `compare --format json` prints.
  public var json: JSONValue {
    func side(_ side: Side) -> JSONValue {
      .object([
        ("set", .strings(side.changes)),
        ("state_hash", side.field("state_hash")), ("settings", side.field("settings")),
      ])
    }
    return .object([
      ("scenario", left.field("scenario")), ("seed", left.field("seed")),
      ("build", left.field("build")), ("virtual_seconds", left.field("virtual_seconds")),
      ("left", side(left)), ("right", side(right)),
      (
        "figures",
        .array(
          rows.map { row in
            .object([
              ("figure", .string(row.path)), ("left", row.left), ("right", row.right),
              ("difference", .number(row.difference)),
            ])
          })
      ),
    ])
  }

  /// The comparison as a table of the cluster-wide metrics, plus the per-location and per-phase
  /// metrics that differ. Rows that are 0 or missing in both runs are left out.
  public var text: String {
    func name(_ side: Side) -> String {
      side.changes.isEmpty ? "unchanged" : side.changes.joined(separator: " ")
    }
    func word(_ side: Side, _ key: String) -> String { Self.short(side.field(key)) }
    var lines = [
      "\(word(left, "scenario")), seed \(word(left, "seed")), "
        + "\(word(left, "virtual_seconds"))s of virtual time",
      "  left:  \(name(left))  (state hash \(word(left, "state_hash")))",
      "  right: \(name(right))  (state hash \(word(right, "state_hash")))",
    ]
    var table = TextTable(["metric", "left", "right", "difference"])
    for row in rows where Self.isShown(row) {
      let difference = row.difference.map { ($0 > 0 ? "+" : "") + Self.short(.number($0)) }
      table.append([row.path, Self.short(row.left), Self.short(row.right), difference ?? "-"])
    }
    lines += table.lines
    return lines.map { $0 + "\n" }.joined()
  }

  private static func isShown(_ row: Row) -> Bool {
    let isPart = row.path.hasPrefix("nodes.") || row.path.hasPrefix("locations.")
    if isPart { return row.left != row.right && !row.path.hasPrefix("nodes.") }
    func isNothing(_ value: JSONValue) -> Bool { value == .null || value == .integer(0) }
    return !(isNothing(row.left) && isNothing(row.right))
  }

  /// Formats a value with at most six significant digits.
  private static func short(_ value: JSONValue) -> String {
    switch value {
    case .null: return "-"
    case .string(let text): return text
    case .bool(let value): return value ? "yes" : "no"
    case .integer(let value): return "\(value)"
    case .unsigned(let value): return "\(value)"
    case .array, .object: return "…"
    case .number(let value):
      guard value != 0, value.isFinite else { return JSONValue.digits(value) }
      var scale = 1.0
      while abs(value) * scale < 1e5, scale < 1e9 { scale *= 10 }
      return JSONValue.digits((value * scale).rounded() / scale)
    }
  }
}
