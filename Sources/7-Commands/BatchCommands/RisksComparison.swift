import ClusterSim
import CommandSupport
import FileFormats
import Formatting
import Platform
import Products
import Reports
import Studies

/// `clustertop risks A B C`: a row for each failure, by role, and a column for each cluster.
struct RisksComparison {
  private struct Column {
    let name: String
    let command: RisksCommand
    /// Nil if the cluster can't have the failure of `--fail`.
    var results: FailureResults?
    var refusal: String?
    var health: Health?
    /// The trials of each row, the worst first.
    var trials: [String: [Risk]] = [:]
    var missedObjectives: [String] = []
  }

  private var columns: [Column] = []

  static func run(_ arguments: Arguments) throws(Failure) -> Int32 {
    guard !arguments.has(.sequences), !arguments.has(.orders) else {
      throw Failure("--sequences and --orders take one scenario, and print text or JSON")
    }
    let operands = arguments.operands.isEmpty ? ["default"] : arguments.operands
    let short = operands.map { $0.replacing(/^.*\/|\.ya?ml$/, with: "") }
    let names = short.uniqued.count == short.count ? short : operands
    let blank = try zip(names, operands).map { name, operand throws(Failure) in
      Column(name: Sanitized.line(name), command: try RisksCommand(arguments, operand))
    }
    var comparison = RisksComparison()
    let (shares, isOneFailure) = (WorkerPool.Shares(count: blank.count), arguments.has(.failure))
    StopSignal.watch()
    // With a thread for each, no core idles while the last of three clusters is measured.
    try WorkerPool.run(
      "risks", count: blank.count, threads: blank.count,
      progress: { shares.mean },
      job: { index throws(Failure) in
        try measure(blank[index], isOneFailure: isOneFailure) { shares.set($0, of: index) }
      }, each: { column, _ in comparison.columns.append(column) })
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

  private static func measure(_ blank: Column, isOneFailure: Bool, progress: (Double) -> Void)
    throws(Failure) -> Column
  {
    var column = blank
    defer { progress(1) }
    let (simulation, tested, _) = try column.command.prepare()
    var study: FailureStudy
    do { study = try column.command.study(of: simulation, tested) } catch {
      try StopSignal.check()
      column.refusal = error.message
      return column
    }
    while study.measure(events: 100_000) {
      progress(study.risks.progress)
      try StopSignal.check()
    }
    let risks = study.results.risks.filter { $0.cost != nil }.worstFirst { $0 }
    (column.results, column.health) = (study.results, study.risks.health)
    column.trials = isOneFailure ? Dictionary(grouping: risks, by: \.text) : study.results.byRole
    column.missedObjectives = column.command.missedObjectives(
      risks, inBaseline: study.risks.baselineMissedObjectives)
    return column
  }

  /// The names of the rows, by the worst outcome in any cluster.
  private var failures: [String] {
    columns.flatMap(\.trials.keys).uniqued.sorted().worstFirst { failure in
      columns.compactMap { $0.trials[failure]?[0] }.worstFirst { $0 }[0]
    }
  }

  private func cell(_ failure: String, _ column: Column) -> String {
    guard let trials = column.trials[failure], let cost = trials[0].cost else { return "-" }
    let lasting = trials.count { $0.cost!.isLasting }
    let recovery =
      if cost.isLasting {
        "never" + (lasting < trials.count ? " \(lasting)/\(trials.count)" : "")
      } else if let time = trials[0].recoveryTime, time > .zero {
        NumberFormat.duration(seconds: time.seconds)
      } else {
        cost.worstHarm.map { $0.kind == .stale ? "stale" : "slow" } ?? "ok"
      }
    let isGeneric = column.results?.evidence(for: trials[0])?.basis == .generic
    return recovery + (cost.lostWritesText == "0" ? "" : ", \(cost.lostWritesText) lost")
      + (isGeneric ? "*" : "")
  }

  private var rows: [[String]] {
    let medians = columns.map { $0.health?.medians }
    return [
      ["Healthy median read"] + medians.map { NumberFormat.duration(milliseconds: $0?.read) },
      ["Healthy median write"] + medians.map { NumberFormat.duration(milliseconds: $0?.write) },
    ] + failures.map { failure in [failure] + columns.map { cell(failure, $0) } }
  }

  private var notes: [String] {
    let (command, cells) = (columns[0].command, rows.dropFirst(2).flatMap { $0.dropFirst() })
    let marks = [
      ("never ", "never 1/2: service stays harmed for 1 of the 2 hosts or places that can fail."),
      ("stale", "stale: no errors, but stale reads."), ("slow", "slow: no errors, but waits."),
      ("-", "-: the cluster has no such failure, or it wasn't tried."),
      ("+", "+: more writes may be lost."),
      ("*", "*: from a generic model, and not known of the real product."),
    ]
    let instant = columns.flatMap(\.trials.values).contains { $0[0].restartsAtOnce }
    return [
      "Simulated. A cell says how soon service recovers without a repair, at worst, and how many "
        + "acknowledged writes are lost. Failures start at \(command.at), and counts cover "
        + "\(command.span). `clustertop risks` with one scenario adds its assumptions and fixes."
    ] + marks.filter { mark in cells.contains { $0.contains(mark.0) } }.map(\.1)
      + RisksCommand.untried(columns.flatMap { $0.results?.notTried ?? [] }.uniqued)
      + (instant ? ["No time is assumed before the restart; put `wait 2s` between the two."] : [])
      + columns.flatMap { column in
        let down = column.results?.outage.map { _ in "down even without a failure" }
        return ([column.refusal, down].compactMap { $0 } + column.missedObjectives).map {
          "\(column.name): \($0)"
        }
      }
  }

  private var text: String {
    var table = TextTable([""] + columns.map(\.name))
    for row in rows { table.append(row) }
    return table.text + "\n" + notes.flatMap { $0.wrapped(width: 80) }.map { $0 + "\n" }.joined()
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
