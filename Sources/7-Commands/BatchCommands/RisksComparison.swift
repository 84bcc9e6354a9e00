import ClusterSim
import CommandSupport
import FileFormats
import Formatting
import Platform
import Products
import Reports
import ScenarioFiles
import Studies

/// `clustertop risks A B C`: a row for each failure, by role, and a column for each cluster.
struct RisksComparison {
  private struct Column {
    let name: String
    let command: RisksCommand
    /// Nil if the cluster can't have the failure of `--fail`.
    var results: FailureResults?
    var refusal: String?
    /// The scenario's own actions that the cluster refused.
    var refusedActions: [String] = []
    var health: Health?
    /// The trials of each row, the worst first.
    var trials: [String: [Risk]] = [:]
    var missedObjectives: [String] = []
    var sharedKeys: [Assumption] = []
  }

  private var columns: [Column] = []

  static func run(_ arguments: Arguments) throws(Failure) -> Int32 {
    guard !arguments.has(.sequences), !arguments.has(.orders) else {
      throw Failure("--sequences and --orders take one scenario, and print text or JSON")
    }
    let operands = arguments.operands.isEmpty ? ["default"] : arguments.operands
    let names = ScenarioLoader.shortNames(operands)
    let blank = try zip(names, operands).map { name, operand throws(Failure) in
      Column(name: Sanitized.line(name), command: try RisksCommand(arguments, operand))
    }
    var comparison = RisksComparison()
    let isOneFailure = arguments.has(.failure)
    StopSignal.watch()
    try Work.run("risks", count: blank.count) {
      try measure(blank[$0], isOneFailure: isOneFailure, $1)
    } each: { column, _ in
      comparison.columns.append(column)
    }
    if comparison.columns.allSatisfy({ $0.results == nil }) {
      throw Failure(comparison.columns[0].refusal!)
    }
    switch arguments.text(.risksFormat) {
    case "json": try Descriptor.print(comparison.json.text + "\n")
    case "md": try Descriptor.print(comparison.markdown)
    default: try Descriptor.print(comparison.text)
    }
    return comparison.columns.allSatisfy(\.missedObjectives.isEmpty)
      ? ExitCode.success : ExitCode.checkFailed
  }

  private static func measure(_ blank: Column, isOneFailure: Bool, _ work: Work) throws
    -> Column
  {
    var column = blank
    let (simulation, tested, refused) = try column.command.prepare()
    column.refusedActions = refused.map(RisksCommand.text(ofRefused:))
    var study: FailureStudy
    do { study = try column.command.study(of: simulation, tested) } catch {
      try StopSignal.check()
      column.refusal = error.message
      return column
    }
    try study.measure(work)
    let risks = study.results.risks.filter { $0.cost != nil }.worstFirst { $0 }
    (column.results, column.health) = (study.results, study.risks.baseline?.health)
    column.sharedKeys = study.sharedKeys
    column.trials = isOneFailure ? Dictionary(grouping: risks, by: \.text) : study.results.byRole
    column.missedObjectives = column.command.missedObjectives(
      risks, inBaseline: study.risks.baseline!.missedObjectives)
    return column
  }

  /// The names of the rows, by the worst outcome in any cluster.
  private var failures: [String] {
    columns.flatMap(\.trials.keys).uniqued.sorted().worstFirst { failure in
      columns.compactMap { $0.trials[failure]?[0] }.worstFirst { $0 }[0]
    }
  }

  /// Keeps words on one line of a wrapped cell. It is printed as a plain space.
  private static let noBreak = "\u{A0}"

  private func cell(_ failure: String, _ column: Column) -> String {
    guard let trials = column.trials[failure], let cost = trials[0].cost else { return "-" }
    func unbroken(_ words: String) -> String { words.replacing(" ", with: Self.noBreak) }
    var parts = cost.harms.map(\.briefText)
    let other = cost.symptom != nil ? cost.effect : cost.isLasting ? cost.lastingText : "ok"
    if parts.isEmpty { parts = [other] }
    let lasting = trials.count { $0.cost!.isLasting }
    if cost.isLasting, lasting < trials.count {
      parts[parts.count - 1] += " " + unbroken("in \(lasting) of \(trials.count) cases")
    }
    if cost.lostWritesText != "0" { parts.append(unbroken("\(cost.lostWritesText) lost")) }
    let isGeneric = column.results?.evidence(for: trials[0])?.basis == .generic
    return parts.joined(separator: ", ") + (isGeneric ? "*" : "")
  }

  private var rows: [[String]] {
    zip(["Healthy mean read", "Healthy mean write"], 0...).map { name, index in
      [name] + columns.map { NumberFormat.duration(milliseconds: $0.health?.means[index]) }
    } + [["Healthy cluster"] + columns.map { $0.health.map(Self.cell) ?? "-" }]
      + failures.map { failure in [failure] + columns.map { cell(failure, $0) } }
  }

  private static func cell(_ health: Health) -> String {
    let shares = [
      ("failing", health.outcomes.share(\.failed)), ("waiting", health.outcomes.share(\.waited)),
      ("stale", health.outcomes[.read].share(\.stale)),
    ]
    let parts =
      shares.filter { $1 >= RiskStudy.notableFailedShare }.map {
        "\($0) \(NumberFormat.percent($1))"
      }
      + (health.lostWrites > 0 ? ["\(NumberFormat.count(health.lostWrites)) lost"] : [])
    return parts.isEmpty ? "ok" : parts.joined(separator: ", ")
  }

  private var notes: [String] {
    let (command, cells) = (columns[0].command, rows.dropFirst(2).flatMap { $0.dropFirst() })
    let marks = [
      ("cases", "in 1 of 2 cases: only for 1 of the 2 hosts or data centers that can fail."),
      ("-", "-: the cluster has no such failure, or it wasn't tried."),
      ("+", "+: more writes may be lost."),
      ("*", "*: from a generic model, and not known of the real product."),
    ]
    let instant = columns.flatMap(\.trials.values).contains { $0[0].restartsAtOnce }
    return [
      "Simulated, for the clients of all data centers. Each cell is the worst case, without "
        + "a repair. To wait is to take over 1s, and stale is a share of the reads. "
        + "Lost are acknowledged writes. Failures start at \(command.at), and counts cover "
        + "\(command.span). `clustertop risks` with one scenario adds its assumptions and fixes."
    ] + marks.filter { mark in cells.contains { $0.contains(mark.0) } }.map(\.1)
      + columns.flatMap(\.sharedKeys).map(\.text).uniqued
      + RisksCommand.untried(columns.flatMap { $0.results?.notTried ?? [] }.uniqued)
      + (instant ? ["No time is assumed before the restart; put `wait 2s` between the two."] : [])
      + columns.flatMap { column in
        let down = column.results?.outage.map { _ in "down even without a failure" }
        return
          ([column.results?.clientLine, column.refusal, down].compactMap { $0 }
          + column.refusedActions + column.missedObjectives).map {
            "\(column.name): \($0)"
          }
      }
  }

  private var text: String {
    var table = TextTable([""] + columns.map(\.name))
    for row in rows { table.append(row) }
    return table.text(width: 80).replacing(Self.noBreak, with: " ") + "\n"
      + notes.flatMap { $0.wrapped(width: 80) }.map { $0 + "\n" }.joined()
  }

  private var markdown: String {
    Markdown.table([""] + columns.map { Markdown.inline($0.name) }, rows)
      + notes.map { "\n" + Markdown.paragraph($0) + "\n" }.joined()
  }

  private var json: JSONValue {
    let clusters = columns.map { column in
      JSONValue.object([
        ("name", .string(column.name)), ("median_read_ms", .number(column.health?.medians.read)),
        ("median_write_ms", .number(column.health?.medians.write)),
        ("not_tried", .strings(column.results?.notTried.map(\.rawValue) ?? [])),
        ("refusal", .string(column.refusal)),
        ("missed_objectives", .strings(column.missedObjectives)),
      ])
    }
    let rows = failures.map { failure in
      let cells = columns.map { column -> JSONValue in
        guard let risk = column.trials[failure]?[0],
          case .object(let fields) = column.command.json(risk, column.results!)
        else { return .null }
        // The assumptions are not tried here.
        return .object(fields.filter { $0.key != "depends_on" })
      }
      return JSONValue.object([("failure", .string(failure)), ("cells", .array(cells))])
    }
    return .object([
      ("at", .number(columns[0].command.at.seconds)),
      ("for", .number(columns[0].command.span.seconds)),
      ("clusters", .array(clusters)), ("failures", .array(rows)),
    ])
  }
}
