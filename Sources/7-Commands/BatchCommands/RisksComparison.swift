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
    let outcomes = trials.flatMap(Self.outcomesElsewhere)
    let lasting =
      outcomes.isEmpty ? trials.count { $0.cost!.isLasting } : outcomes.count { $0.time == nil }
    let all = max(trials.count, outcomes.count)
    let some = lasting > 0 && lasting < all ? " \(lasting)/\(all)" : ""
    let worst = outcomes.max { ($0.share, $0.time ?? .zero) < ($1.share, $1.time ?? .zero) }
    let time = worst.map(\.time) ?? trials[0].recoveryTime
    let recovery =
      if worst.map({ $0.time == nil }) ?? cost.isLasting {
        (worst.map { Risk.Cost.untilHealed($0.share) } ?? cost.lastingText) + some
      } else if let time, time > .zero {
        NumberFormat.duration(seconds: time.seconds)
      } else if worst != nil {
        outcomes.contains(where: \.isStale) ? "stale" : "ok"
      } else {
        cost.worstHarm.map { $0.kind == .stale ? "stale" : "slow" } ?? "ok"
      }
    let isGeneric = column.results?.evidence(for: trials[0])?.basis == .generic
    return recovery + (cost.lostWritesText == "0" ? "" : ", \(cost.lostWritesText) lost")
      + (isGeneric ? "*" : "")
  }

  /// What the clients of the other data centers get if one is partitioned: the time until they are
  /// served again, or else the share that isn't. Of two, either can be that one. Empty for any other failure.
  private static func outcomesElsewhere(_ risk: Risk) -> [(
    time: SimDuration?, share: Double, isStale: Bool
  )] {
    guard case .partition(.dataCenter(let name)) = risk.action, risk.simultaneous.isEmpty,
      let cost = risk.cost
    else { return [] }
    return (cost.locations.count == 2 ? cost.locations : [name]).map { name in
      let others = cost.locations.indices.filter { cost.locations[$0] != name }
      let times = others.map { cost.settlement.recoveryTimes[$0] }
      let last = others.reduce(Outcomes()) { $0 + cost.lastOutcomes[$1] }
      let isStale = last.staleShare ?? 0 >= Diagnosis.staleThreshold
      guard times.contains(nil) else { return (times.compactMap { $0 }.max() ?? .zero, 0, isStale) }
      return (nil, last.worst.share(\.unserved), isStale)
    }
  }

  private var rows: [[String]] {
    zip(["Healthy mean read", "Healthy mean write"], 0...).map { name, index in
      [name] + columns.map { NumberFormat.duration(milliseconds: $0.health?.means[index]) }
    } + failures.map { failure in [failure] + columns.map { cell(failure, $0) } }
  }

  private var notes: [String] {
    let (command, cells) = (columns[0].command, rows.dropFirst(2).flatMap { $0.dropFirst() })
    let marks = [
      (
        "healed",
        "33% until healed: that share of the requests, or of the reads or writes, stays harmed."
      ),
      ("/", "1/2: only for 1 of the 2 hosts or places that can fail."),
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
      + (columns.flatMap(\.trials.values).contains { !Self.outcomesElsewhere($0[0]).isEmpty }
        ? ["Where a data center is partitioned, only the other ones' clients count."] : [])
      + RisksCommand.untried(columns.flatMap { $0.results?.notTried ?? [] }.uniqued)
      + (instant ? ["No time is assumed before the restart; put `wait 2s` between the two."] : [])
      + columns.flatMap { column in
        let down = column.results?.outage.map { _ in "down even without a failure" }
        return
          ([column.results?.clientLine, column.refusal, down].compactMap { $0 }
          + column.missedObjectives).map {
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
