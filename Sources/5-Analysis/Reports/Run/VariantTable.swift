import ClusterSim
import FileFormats
import Formatting

/// Compares any number of runs that use the same seed, with one row per metric and one column per
/// variant. The text form has the main client metrics, and the JSON form has every metric of every
/// run.
public struct VariantTable {
  private let varied: [String]
  private let common: [String]
  private let runs: [Run]

  public typealias Run = (settings: [(path: String, value: String)], report: JSONValue)

  /// - Parameter runs: each run's varied settings and its report from `RunReport.value`. There must
  ///   be at least one run, and all must share the scenario, the seed and the varied paths.
  /// - Parameter common: the settings that were changed in all runs, as `PATH=VALUE`.
  public init(_ runs: [Run], common: [String]) {
    precondition(!runs.isEmpty, "a comparison needs at least one run")
    self.runs = runs
    self.common = common
    varied = runs[0].settings.map(\.path)
  }

  // MARK: Rows

  struct Row: Equatable {
    let label: String
    /// The row's formatted values, one for each variant.
    let cells: [String]
  }

  /// The definition of a row: its label, its path in the report and its unit.
  private struct RowDefinition {
    let label: String
    let path: String
    var unit = MetricUnit.count
    /// The object of the report that says whether this count is only a lower bound.
    var ledger: String?
  }

  private static let metrics = [
    RowDefinition(label: "read p50", path: "clients.latency_ms.read.p50", unit: .milliseconds),
    RowDefinition(label: "read p99", path: "clients.latency_ms.read.p99", unit: .milliseconds),
    RowDefinition(label: "write p50", path: "clients.latency_ms.write.p50", unit: .milliseconds),
    RowDefinition(label: "write p99", path: "clients.latency_ms.write.p99", unit: .milliseconds),
    RowDefinition(label: "stale reads", path: "clients.stale_reads"),
    RowDefinition(label: "stalest read", path: "clients.staleness_ms.max", unit: .milliseconds),
    RowDefinition(
      label: "acked writes lost", path: "clients.lost_acknowledged_writes", ledger: "lost_writes"),
    RowDefinition(label: "  destroyed", path: "lost_writes.destroyed", ledger: "lost_writes"),
    RowDefinition(label: "keys overwritten", path: "clients.overwritten_writes"),
    RowDefinition(label: "linearizable", path: "verdict.linearizable"),
    RowDefinition(label: "  keys violated", path: "verdict.keys_violated"),
    RowDefinition(label: "read your writes", path: "verdict.read_your_writes"),
    RowDefinition(label: "monotonic reads", path: "verdict.monotonic_reads"),
  ]

  /// The table rows that report how the first fault was detected.
  private static let detection = [
    RowDefinition(label: "detected after", path: "agreement_s", unit: .seconds),
    RowDefinition(label: "false suspicions", path: "false_suspicions"),
  ]

  /// The table rows that appear only if the cluster has a web tier.
  private static let path = [
    RowDefinition(label: "web: no response", path: "path.unanswered"),
    RowDefinition(label: "web: rejected", path: "path.refused"),
    RowDefinition(label: "web: queue wait", path: "path.wait_ms.mean", unit: .milliseconds),
  ]

  /// The maximum number of phases (periods between faults or setting changes) for which the text
  /// table shows per-phase rows. With more phases, those rows would crowd out the rest, so they are
  /// omitted. The JSON output always has them all.
  private static let maxPhases = 4

  var rows: [Row] {
    var rows = [
      row(RowDefinition(label: "availability", path: "clients.availability", unit: .share))
    ]
    let kinds = RequestKind.allCases.map {
      row(RowDefinition(label: "  " + $0.plural, path: "clients.\($0)_availability", unit: .share))
    }
    if runs.contains(where: { Self.kindsDiffer(in: $0.report) }) { rows += kinds }
    // Availability counts only finished requests, so it can't be compared without the others.
    let waiting = row(RowDefinition(label: "waiting at the end", path: "clients.stalled"))
    if runs.contains(where: { $0.report["clients"]?["stalled"] != .integer(0) }) {
      rows.append(waiting)
    }
    rows += phases() + hitRatios()
    rows += Self.metrics.map { row($0) }
    if runs.contains(where: { $0.report["items"]?["acknowledged"] ?? .integer(0) != .integer(0) }) {
      rows.append(
        row(RowDefinition(label: "acked items lost", path: "items.lost", ledger: "items")))
    }
    if runs[0].report["path"]?["policy"] != nil { rows += Self.path.map { row($0) } }
    if !Self.items(runs[0].report["faults"]).isEmpty {
      rows += Self.detection.map { row($0) { Self.items($0["faults"]).first } }
      rows.append(row(RowDefinition(label: "gossip messages", path: "membership.messages")))
    }
    rows.append(Row(label: "messages/operation", cells: runs.map { Self.messages($0.report) }))
    return rows
  }

  /// The rows that appear only if some variant has a cache.
  private func hitRatios() -> [Row] {
    guard runs.contains(where: { $0.report["settings"]?["cache.enabled"] == .bool(true) }) else {
      return []
    }
    let measured = row(RowDefinition(label: "hit ratio", path: "clients.hit_ratio", unit: .share))
    let areFilling = runs.map { $0.report["cache"]?["still_filling"] == .bool(true) }
    guard areFilling.contains(true) else { return [measured] }
    let longRun = zip(runs, areFilling).map { run, isFilling in
      let ratio = run.report["cache"]?["settled_hit_ratio"]
      return isFilling && ratio == .null ? "still filling" : Self.text(ratio, .share)
    }
    return [
      Row(label: "hit ratio so far", cells: measured.cells),
      Row(label: "  in the long run", cells: longRun),
    ]
  }

  /// Whether the availability of reads and that of writes are more than 5 points apart.
  private static func kindsDiffer(in report: JSONValue) -> Bool {
    let shares = RequestKind.allCases.compactMap { kind in
      report["clients"]?["\(kind)_availability"].flatMap {
        ReportMetrics.Entry(path: "", value: $0).number
      }
    }
    return shares.count == 2 && abs(shares[0] - shares[1]) > 0.05
  }

  /// - Parameter part: selects the object in the report at which the row's path begins.
  private func row(_ line: RowDefinition, of part: (JSONValue) -> JSONValue? = { $0 }) -> Row {
    Row(
      label: line.label,
      cells: runs.map { run in
        let isLowerBound = line.ledger.flatMap { run.report[$0]?["exact"] } == .bool(false)
        return (isLowerBound ? "at least " : "")
          + Self.text(
            line.path.split(separator: ".").reduce(part(run.report)) { $0?[String($1)] }, line.unit)
      })
  }

  /// Returns rows that show each location's availability before, during and after faults. The table
  /// needs them because its other rows don't show the effect of a network partition.
  private func phases() -> [Row] {
    let locations = Self.items(runs[0].report["locations"])
    var rows: [Row] = []
    for (index, location) in locations.enumerated() {
      let phases = Self.items(location["phases"])
      guard phases.count > 1, phases.count <= Self.maxPhases else { continue }
      for number in phases.indices {
        let cells = runs.map { run -> String in
          let there = Self.items(run.report["locations"])
          guard there.indices.contains(index) else { return "-" }
          let phases = Self.items(there[index]["phases"])
          guard phases.indices.contains(number) else { return "-" }
          return Self.text(phases[number]["availability"], .share)
        }
        let label =
          "  \(Self.text(location["name"], .count)) \(Self.text(phases[number]["label"], .count))"
        rows.append(Row(label: label, cells: cells))
      }
    }
    return rows
  }

  private static func messages(_ report: JSONValue) -> String {
    guard case .integer(let sent)? = report["messages"]?["sent"],
      case .integer(let operations)? = report["clients"]?["operations"], operations > 0
    else { return "-" }
    return NumberFormat.fixed(Double(sent) / Double(operations), 1)
  }

  private static func items(_ value: JSONValue?) -> [JSONValue] {
    guard case .array(let items)? = value else { return [] }
    return items
  }

  private static func text(_ value: JSONValue?, _ unit: MetricUnit) -> String {
    switch value {
    case nil, .null: "-"
    case .bool(let value): value ? "yes" : "no"
    case .string(let word): word
    case .integer(let number):
      unit == .count ? NumberFormat.count(number) : unit.text(Double(number))
    case .unsigned(let number): "\(number)"
    case .number(let number): unit.text(number)
    case .array, .object: "…"
    }
  }

  // MARK: Output formats

  /// The table as text. Each column is headed by its variant's setting values, provided that the
  /// table still fits in 80 characters. Otherwise the headings are letters, with a legend above the
  /// table.
  public var text: String {
    var lines = [title + ":"]
    if !common.isEmpty { lines.append("  all with \(common.joined(separator: " "))") }
    let plain = table(heads: names)
    if plain.allSatisfy({ $0.count <= 80 }) {
      lines += plain
    } else {
      let letters = runs.indices.map(Self.letters)
      for (letter, run) in zip(letters, runs) { lines.append("  \(letter): \(Self.changes(run))") }
      lines += table(heads: letters)
    }
    return lines.map { $0 + "\n" }.joined()
  }

  private var names: [String] {
    runs.map { $0.settings.map(\.value).joined(separator: " ") }
  }

  private var title: String {
    func word(_ key: String) -> String { Self.text(runs[0].report[key], .count) }
    let seconds = runs[0].report["virtual_seconds"]?.text ?? "-"
    return "\(word("scenario")), seed \(word("seed")), \(seconds)s, by "
      + varied.joined(separator: " and ")
  }

  private func table(heads: [String]) -> [String] {
    var table = TextTable([""] + heads)
    for row in rows { table.append([row.label] + row.cells) }
    return table.lines
  }

  /// The column label for an index: A, B, … Z, AA, …
  private static func letters(_ index: Int) -> String {
    let letter = String(UnicodeScalar(UInt8(65 + index % 26)))
    return index < 26 ? letter : letters(index / 26 - 1) + letter
  }

  private static func changes(_ run: Run) -> String {
    run.settings.map { "\($0.path)=\($0.value)" }.joined(separator: " ")
  }

  /// The table in Markdown, with the title above it.
  public var markdown: String {
    let all = common.isEmpty ? "" : "; all with " + Markdown.code(common.joined(separator: " "))
    let heads = names.map { Markdown.code($0).replacing("|", with: "\\|") }
    return "\(Markdown.paragraph(title))\(all)\n\n"
      + Markdown.table([""] + heads, rows.map { [$0.label] + $0.cells })
  }

  /// The object that `compare --vary --format json` prints, with every metric of every run.
  public var json: JSONValue {
    let metrics = runs.map { ReportMetrics(of: $0.report) }
    let paths = metrics.flatMap(\.all).map(\.path).uniqued
    let values = metrics.map {
      Dictionary($0.all.map { ($0.path, $0.value) }, uniquingKeysWith: { first, _ in first })
    }
    let first = runs[0].report
    return .object([
      ("scenario", first["scenario"] ?? .null), ("seed", first["seed"] ?? .null),
      ("build", first["build"] ?? .null),
      ("virtual_seconds", first["virtual_seconds"] ?? .null),
      ("set", .strings(common)),
      (
        "variants",
        .array(
          runs.map { run in
            .object([
              ("set", .object(run.settings.map { ($0.path, .string($0.value)) })),
              ("state_hash", run.report["state_hash"] ?? .null),
              ("settings", run.report["settings"] ?? .null),
            ])
          })
      ),
      (
        "figures",
        .array(
          paths.map { path in
            .object([
              ("figure", .string(path)), ("values", .array(values.map { $0[path] ?? .null })),
            ])
          })
      ),
    ])
  }
}
