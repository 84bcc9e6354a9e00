import CellUI
import ClusterSim
import FileFormats
import Formatting
import Traces

/// The output of `clustertop cache`.
struct CacheReport {
  struct Row {
    let policy: String
    let size: Int
    let hits: Int
    /// The number of hits that the optimal eviction policy gets at this cache size.
    let best: Int
  }

  let workload: CacheWorkload
  let layout: KeyLayout?
  /// Why the keys may not be the right ones.
  let warnings: [String]
  var rows: [Row] = []
  var target: TargetSize?

  private var source: String? { layout?.description }

  /// Names the fields that were not used, if there are any.
  var omissions: [String] {
    guard let fields = layout?.unusedFields.names, !fields.isEmpty else { return [] }
    let isURL = layout?.example?.key.contains("/") == true
    return [
      "Ignored: \(plural(fields.count, "field")) \(fields.joined(separator: ", "))."
        + (isURL ? " --host-field or --status-field can choose one." : "")
    ]
  }

  private var assumptions: [String] {
    workload.assumptions + omissions
  }

  /// The number of reads. No other request is a hit or a miss.
  private var requests: Int { workload.trace.readCount }
  private var keys: Int { workload.trace.keyCount }

  private func ratio(_ hits: Int) -> Double? {
    requests > 0 ? Double(hits) / Double(requests) : nil
  }

  /// Returns the row's hits as a share of the optimal policy's, or nil if that policy has no hits.
  private func shareOfOptimum(_ row: Row) -> Double? {
    row.best > 0 ? Double(row.hits) / Double(row.best) : nil
  }

  var text: String {
    var table = TextTable([
      "policy", "size", "hits", "misses", "hit ratio", "optimum", "of optimum",
    ])
    for row in rows {
      table.append([
        row.policy, NumberFormat.count(row.size), NumberFormat.count(row.hits),
        NumberFormat.count(requests - row.hits),
        formatted(ratio(row.hits)), formatted(ratio(row.best)),
        NumberFormat.percent(shareOfOptimum(row), decimals: 1),
      ])
    }
    let operations = CacheWorkload.Role.allCases.compactMap(line)
    let count = counted(requests, operations.isEmpty ? "request" : "read")
    var lines = ["\(count) for \(counted(keys, "key"))" + (source.map { ", in \($0)" } ?? "")]
    if let example = layout?.example {
      lines.append("  key \(example.key) is from line \(example.number): \(example.line)")
    }
    lines += operations + assumptions + (target.map { ["", $0.text] } ?? [])
    return lines.joined(separator: "\n") + "\n\n" + table.text
  }

  /// Lists the operations that have this role. Nil if there are none.
  private func line(for role: CacheWorkload.Role) -> String? {
    let all = workload.operations(role)
    let meaning =
      switch role {
      case .read: "counted as reads"
      case .write: "store their key"
      case .delete: "remove their key"
      case .ignored: "ignored"
      }
    let shown = all.prefix(6).map { "\(Sanitized.line($0.name)) \(NumberFormat.count($0.count))" }
    return all.isEmpty
      ? nil
      : "  \(meaning): \(shown.joined(separator: ", "))"
        + (all.count > shown.count ? " and \(all.count - shown.count) more" : "")
  }

  private func formatted(_ value: Double?) -> String {
    value.map { NumberFormat.fixed($0, 4) } ?? "-"
  }

  var json: JSONValue {
    .object([
      ("requests", .integer(requests)), ("keys", .integer(keys)),
      ("source", source.map { .string($0) } ?? .null),
      (
        "example",
        layout?.example.map { .object([("line", .string($0.line)), ("key", .string($0.key))]) }
          ?? .null
      ),
      (
        "operations",
        .object(
          CacheWorkload.Role.allCases.map { role in
            (
              role.rawValue,
              .object(workload.operations(role).map { ($0.name, .integer($0.count)) })
            )
          })
      ),
      ("assumptions", .array(assumptions.map { .string($0) })),
      ("warnings", .array(warnings.map { .string($0) })),
      (
        "results",
        .array(
          rows.map { row in
            .object([
              ("policy", .string(row.policy)), ("size", .integer(row.size)),
              ("hits", .integer(row.hits)), ("misses", .integer(requests - row.hits)),
              ("hit_ratio", .number(ratio(row.hits))),
              ("optimum_hits", .integer(row.best)),
              ("optimum_hit_ratio", .number(ratio(row.best))),
            ])
          })
      ),
      ("target", .number(target?.target)),
      ("target_size", target?.size.map { .integer($0) } ?? .null),
    ])
  }
}
