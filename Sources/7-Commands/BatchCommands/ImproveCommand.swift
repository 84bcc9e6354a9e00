import CellUI
import ClusterSim
import CommandSupport
import FileFormats
import Formatting
import Platform
import Reports
import ScenarioFiles
import Studies

extension Option {
  static let changeTime = Option(
    "at", value: "TIME", "simulated time at which to apply the change (default 20s)")
}

extension Command {
  public static let improve = Command(
    "improve", operands: "[SCENARIO]", count: 0...1,
    "Shows which change would help most, with its capacity, price and catch",
    options: [.changeTime, .seed, .set, .textOrJSON],
    notes: """
      Repairs, free settings and ways to add or resize machines are each tried in a what-if \
      run. Its capacity is the highest request rate at which the scenario's availability and \
      latency objectives hold and no queue keeps growing. Without such objectives, 99% of requests \
      must succeed with a p99 of at most 400ms. The cheapest change that meets the demand is listed \
      first. If no single change meets the demand, pairs are tried. A system with three times the \
      capacity that it needs is offered savings instead.
      Scenario actions that are scheduled after the --at time are skipped.
      """,
    run: { arguments throws(Failure) in try ImproveCommand(arguments).run() })
}

private struct ImproveCommand {
  private let arguments: Arguments
  private let scenario: Scenario
  private let at: Instant

  init(_ arguments: Arguments) throws(Failure) {
    self.arguments = arguments
    at =
      .zero
      + (try arguments.duration(.changeTime, in: .zero...Scenario.maxDuration) ?? .seconds(20))
    _ = try arguments.seed()
    scenario = try ScenarioLoader.load(arguments.operands.first ?? "default", arguments)
      .withRecordingAsPlan
  }

  public func run() throws(Failure) -> Int32 {
    if scenario.configuration.trace?.repeats == false {
      throw scenario.failure(
        "the trace would end before the load tests finish; "
          + "set `trace_end: repeat` in the scenario's workload")
    }
    var simulation = try scenario.newSimulation()
    StopSignal.watch()
    try simulation.runUnlessStopped(until: at)
    if let overload = simulation.overload { throw scenario.failure(overload) }
    var study: ImprovementStudy
    do { study = try ImprovementStudy(simulation, objectives: scenario.objectives) } catch {
      throw scenario.failure(error.message)
    }
    study = try Work.run("changes to \(scenario.name)") { [study] work in
      var study = study
      try study.measure(work)
      return study
    }
    try Descriptor.print(arguments.wantsJSON ? json(study) : text(study))
    return ExitCode.success
  }

  private var actionsLeftOut: [TimedAction] { scenario.configuration.actions.filter { $0.at > at } }

  private func json(_ study: ImprovementStudy) -> String {
    func jobs(_ change: Improvement) -> JSONValue {
      guard let demand = study.jobDemand, let capacity = change.jobCapacity else { return .null }
      return .object([
        ("demand", .number(demand)), ("capacity", .integer(capacity)),
        ("drain_s", .number(change.drainTime?.seconds)),
      ])
    }
    let (baseline, advice) = (study.baseline!, Advice(study)!)
    func actions(_ change: Improvement?) -> [JSONValue] {
      change?.change?.actions.map { .string($0.text) } ?? []
    }
    func row(_ change: Improvement) -> JSONValue {
      let actions = actions(change)
      return .object([
        actions.count == 1 ? ("action", actions[0]) : ("actions", .array(actions)),
        ("capacity", .integer(change.capacity)),
        ("price", .integer(change.price)), ("ready_s", .number(change.readyAfter?.seconds)),
        ("catch", .string(change.catchText)), ("meets_demand", .bool(change.meetsDemand)),
        ("helps", .bool(change.helps)), ("limit", .string(change.limit?.id)),
        ("throughput", .integer(change.throughput)),
        ("capacity_at_least", .integer(change.testedRate)),
        ("jobs", jobs(change)),
        ("reason", .string(advice.others.contains(change) ? advice.reason(against: change) : nil)),
      ])
    }
    return JSONValue.object([
      ("scenario", .string(scenario.name)), ("seed", .unsigned(scenario.configuration.seed)),
      ("at", .number(at.seconds)), ("demand", .number(study.demand)),
      ("goal", .string(study.goal.text)),
      ("bottleneck", .string(study.bottleneck?.id)),
      ("capacity", .integer(baseline.capacity)), ("meets_demand", .bool(baseline.meetsDemand)),
      ("limit", .string(baseline.limit?.id)), ("throughput", .integer(baseline.throughput)),
      ("capacity_at_least", .integer(baseline.testedRate)), ("jobs", jobs(baseline)),
      ("problem", .string(advice.problem)),
      ("actions_left_out", .array(actionsLeftOut.map { .string($0.action.text) })),
      ("changes", .array(study.changes.filter { actions($0).count == 1 }.map(row))),
      ("combined", .array(study.changes.filter { actions($0).count > 1 }.map(row))),
      ("best", .array(actions(advice.rows.first))),
    ]).text + "\n"
  }

  private func text(_ study: ImprovementStudy) -> String {
    let (baseline, advice) = (study.baseline!, Advice(study)!)
    func paragraph(_ text: String, indent: String = "") -> [String] {
      // Each action stays on one line, so that it can be copied.
      let parts = text.split(separator: "`", omittingEmptySubsequences: false).enumerated().map {
        $0.isMultiple(of: 2)
          ? String($1) : String($1).replacing(" ", with: "\u{A0}").replacing(",\u{A0}", with: ", ")
      }
      let lines =
        text.isEmpty ? [] : TextWrap.lines(parts.joined(separator: "`"), width: 79 - indent.count)
      return lines.map { indent + $0.replacing("\u{A0}", with: " ") }
    }
    var table = TextTable(["change", "capacity", "a month", "ready in"])
    for row in advice.rows {
      table.append([row.title, row.capacityText, row.priceText, row.readyText])
    }
    var lines = paragraph(
      "\(scenario.name), seed \(scenario.configuration.seed), at \(at): the demand is "
        + "\(NumberFormat.rate(study.shownDemand, of: study.unit)), and the capacity is "
        + "\(baseline.capacityText) \(study.unit)/s.")
    lines += paragraph(advice.problem) + paragraph(advice.recommendation) + ["", table.lines[0]]
    for (line, row) in zip(table.lines.dropFirst(), advice.rows) {
      let details = [
        row.change.map { "`\($0.commands)`" }, row.catches.isEmpty ? nil : row.catchText,
      ]
      lines += [line] + paragraph(details.compactMap { $0 }.joined(separator: ": "), indent: "    ")
    }
    if !advice.others.isEmpty { lines += ["", "Also tried:"] }
    for other in advice.others {
      lines += ["  \(other.title), \(other.priceText) a month"]
      lines += paragraph(advice.reason(against: other), indent: "    ")
    }
    lines.append("")
    let backlog = study.goal.limitsReplicaLag ? "queue or replica lag" : "queue"
    lines += paragraph(
      study.isJudgedByJobs
        ? "Capacity is the jobs/s that the consumers finish when they are always busy."
        : "Capacity is the highest req/s at which \(study.goal.words), and no \(backlog) keeps growing."
    )
    lines += paragraph(
      "Each trial starts from the system at \(at), with its caches as they are then.")
    if advice.rows.contains(where: { $0.isLowerBound }) {
      lines.append(
        "A plus sign after a capacity means the goal was met at the highest rate tested.")
    }
    if let first = actionsLeftOut.first {
      lines += paragraph(
        "Skipped \(counted(actionsLeftOut.count, "later action")) in the scenario, starting with "
          + "\(first.action.text) at \(first.at). To include later actions, increase --at.")
    }
    return lines.map { $0 + "\n" }.joined()
  }
}
