import ClusterSim
import CommandSupport
import FileFormats
import Formatting
import Platform
import Products
import Reports
import ScenarioFiles
import Studies

extension Option {
  static let failureTime = Option(
    "at", value: "TIME", "simulated time at which to inject the failure (default 20s)")
  static let failureDuration = Option(
    "for", value: "TIME", "how long to measure after the failure (default 20s, plus any waits)")
  static let failure = Option(
    "fail", value: "ACTIONS", "try only this failure, such as \"kill n1, wait 2s, restart n1\"")
  static let risksFormat = Option(
    "format", choices: ["text", "json", "md"], "output format; md prints a Markdown table")
  static let allFailures = Option(
    "all", "on a named product, also try gray failures, packet loss, delays, skew and load")
  static let sequences = Option(
    "sequences", "also search for series of faults that lose writes or make reads stale")
  static let orders = Option(
    "orders", "instead, try every order of the messages of the scenario's reads and writes")
}

extension Command {
  public static let risks = Command(
    "risks", operands: "[SCENARIO...]", count: 0...6,
    "Shows how each single failure would affect clients, worst first",
    options: [
      .failure, .allFailures, .sequences, .orders, .failureTime, .failureDuration, .seed, .set,
      .risksFormat,
    ],
    notes: """
      Each failure in the dashboard's fault menu (`x`) is injected into every node, zone, data \
      center, cache and tier, each in a separate run. Failed requests, stale reads and lost writes \
      are counted relative to a baseline run without the failure. Each run continues until the \
      cluster is stable, to measure the recovery time and to tell which writes are lost. A network \
      fault is also healed, to count the writes that are then lost. Lasting outages come \
      first, then lost writes, then pauses. Failures that cost the same share a row of the text, \
      but not of the JSON. The scenario's own actions run only if they are scheduled before --at.
      A named product gets only kills, wipes, freezes, outages and partitions, and skewed clocks if \
      they order its writes, unless there is --all or the scenario has objectives.
      With several scenarios, it prints one table, with a column for each.
      With --sequences, it also tries series of crashes and partitions, then series with one wiped \
      disk or a power failure, and prints the shortest harmful one as a scenario.
      With --orders, it counts the orders that are not linearizable, and prints the shortest.
      The exit code is 1 if any single failure makes the scenario miss an objective.
      """,
    run: { arguments throws(Failure) in
      if arguments.operands.count > 1 || arguments.text(.risksFormat) == "md" {
        return try RisksComparison.run(arguments)
      }
      return try RisksCommand(arguments, arguments.operands.first ?? "default").run()
    })
}

struct RisksCommand {
  private let arguments: Arguments
  private let scenario: Scenario
  let at: SimDuration
  let span: SimDuration
  /// The actions of `--fail`, and the time that passes before some of them.
  private var failure: (actions: [String], waits: [Int: SimDuration]) = ([], [:])

  init(_ arguments: Arguments, _ operand: String) throws(Failure) {
    self.arguments = arguments
    let times = SimDuration.zero...Scenario.maxDuration
    at = try arguments.duration(.failureTime, in: times) ?? .seconds(20)
    for part in arguments.text(.failure)?.split(separator: ",", omittingEmptySubsequences: false)
      ?? []
    {
      guard part.split(separator: " ").first == "wait" else {
        failure.actions.append(String(part))
        continue
      }
      guard
        let time = try? SimDuration.parse(
          part.split(separator: " ").dropFirst().joined(separator: " ")
        ).get(),
        time <= .seconds(3600)
      else { throw Failure("--fail: `wait` needs a time of up to 1h, such as `wait 2s`") }
      failure.waits[failure.actions.count, default: .zero] += time
    }
    guard failure.waits[0] == nil, failure.waits[failure.actions.count] == nil else {
      throw Failure("--fail: `wait` goes between two actions; --at and --for set the other times")
    }
    let waited = failure.waits.values.reduce(SimDuration.zero, +)
    guard waited < Scenario.maxDuration else {
      throw Failure("--fail: the waits add up to \(waited); together they must be less than 24h")
    }
    span =
      try arguments.duration(.failureDuration, in: .milliseconds(1)...Scenario.maxDuration)
      ?? min(RiskStudy.span + waited, Scenario.maxDuration)
    guard waited < span else {
      throw Failure("--for \(span) ends before the last action of --fail, which is \(waited) later")
    }
    _ = try arguments.seed()
    scenario = try ScenarioLoader.load(operand, arguments)
      .withRecordingAsPlan
  }

  func run() throws(Failure) -> Int32 {
    if arguments.has(.orders) {
      return try OrdersCommand(scenario: scenario, arguments: arguments).run()
    }
    StopSignal.watch()
    let (simulation, tested, refused) = try prepare()
    let (wantsFixes, wantsSequences) = (!arguments.wantsJSON, arguments.has(.sequences))
    let blank = try study(of: simulation, tested)
    let study = try Work.run("risks of \(scenario.name)") { work in
      var study = blank
      let rows = wantsFixes ? RisksText.rowsToFix : { _ in [] }
      try study.complete(fixing: rows, searchesSequences: wantsSequences, work)
      return study
    }
    let risks = study.results.risks.filter { $0.cost != nil }.worstFirst { $0 }
    let missed = missedObjectives(risks, inBaseline: study.risks.baseline!.missedObjectives)
    let findings = arguments.has(.sequences) ? study.results.sequences : nil
    if arguments.wantsJSON {
      try Descriptor.print(json(risks, study, findings, refused: refused))
    } else {
      let text = RisksText(results: study.results, isOneFailure: arguments.has(.failure))
      let refusals = refused.map(Self.text(ofRefused:))
      let lines =
        refusals + text.lead + [""] + conditions(of: study) + [""] + text.table + [
          "",
          "at worst: the largest share of the requests sent in one period; times count from the failure; to wait is to take over 1s",
          "in the end: the share in the last 5s of the run, with the fault still in place",
          "lost writes: acknowledged by \(at + span), and gone once the cluster has settled, or replaced at a heal",
        ] + missed + text.furtherFix
        + Assumption.lines(scenario.currentAssumptions + study.sharedKeys)
        + SequenceFinding.lines(findings, scenario)
      try Descriptor.print(lines.map { $0 + "\n" }.joined())
    }
    return missed.isEmpty ? ExitCode.success : ExitCode.checkFailed
  }

  /// The cluster at the time of the failure, with the scenario that has only the actions until then.
  func prepare() throws(Failure) -> (Simulation, tested: Scenario, refused: [RefusedAction]) {
    var tested = scenario
    tested.configuration.actions = plannedActions(before: true)
    let simulation = try start(tested)
    if let overload = simulation.overload { throw scenario.failure(overload) }
    let refused = try removeRefused(from: &tested, asIn: simulation)
    return (simulation, tested, refused)
  }

  func study(of simulation: Simulation, _ tested: Scenario) throws(Failure) -> FailureStudy {
    FailureStudy(try study(of: simulation), on: simulation, of: tested, span: span)
  }

  /// Runs the cluster up to the time of the failure.
  private func start(_ tested: Scenario) throws(Failure) -> Simulation {
    var simulation = try tested.newSimulation()
    try simulation.runUnlessStopped(until: .zero + at)
    return simulation
  }

  /// Takes the actions that the cluster refuses out of its plan, and returns them. A run records only
  /// its first refusals, so the rest of the plan is run again.
  private func removeRefused(from tested: inout Scenario, asIn run: Simulation)
    throws(Failure) -> [RefusedAction]
  {
    let count = tested.configuration.actions.count
    for refused in run.refusedActions {
      let index = tested.configuration.actions.lastIndex {
        $0.at == refused.at && $0.action.text == refused.action
      }
      if let index { tested.configuration.actions.remove(at: index) }
    }
    guard tested.configuration.actions.count < count else { return [] }
    return try run.refusedActions + removeRefused(from: &tested, asIn: start(tested))
  }

  private func study(of simulation: Simulation) throws(Failure) -> RiskStudy {
    guard arguments.has(.failure) else {
      return RiskStudy(simulation, of: scenario, triesAll: arguments.has(.allFailures), for: span)
    }
    var actions: [Action] = []
    for part in failure.actions {
      do {
        actions.append(try ActionGrammar.parse(part, names: ActionNames(of: simulation)))
      } catch { throw Failure("--fail: \(error.message)") }
    }
    let study = RiskStudy(
      simulation, simultaneous: actions, waits: failure.waits, for: span,
      objectives: scenario.objectives)
    var trial = Fork(simulation).simulation
    for planned in study.risks[0].schedule(from: simulation.now) {
      if planned.at > trial.now { try trial.runUnlessStopped(until: planned.at) }
      if planned.at == simulation.now, simulation.isAlreadyDone(planned.action) {
        Descriptor.note(
          "\(planned.action.host ?? "") is already down, so killing it changes nothing")
      } else {
        do { try trial.inject(planned.action) } catch { throw Failure("--fail: \(error.message)") }
      }
    }
    return study
  }

  /// Splits the scenario's scheduled actions at the time of the injected failure. If `before` is
  /// true, returns the earlier actions, which are simulated. Otherwise returns the rest, which are
  /// skipped.
  private func plannedActions(before: Bool) -> [TimedAction] {
    scenario.configuration.actions.filter { ($0.at < .zero + at) == before }
  }

  private func json(
    _ risks: [Risk], _ study: FailureStudy, _ findings: [SequenceFinding]?, refused: [RefusedAction]
  ) -> String {
    let (results, healthy) = (study.results, study.risks.baseline?.clients.availability)
    let applied = results.scenario.configuration.actions
    let sequences = findings.map { [("sequences", JSONValue.array($0.map(\.json)))] } ?? []
    let fields: [(String, JSONValue)] = [
      ("scenario", .string(scenario.name)), ("seed", .unsigned(scenario.configuration.seed)),
      ("at", .number(at.seconds)), ("for", .number(span.seconds)),
      ("answered_without_failure", .number(healthy)), ("sampled", .bool(results.isSampled)),
      ("already_down", results.outage?.json ?? .null),
      ("actions_applied", .array(applied.map { .string($0.action.text) })),
      ("actions_refused", .array(refused.map { .string($0.action) })),
      ("actions_left_out", .array(plannedActions(before: false).map { .string($0.action.text) })),
      ("assumptions", .strings((scenario.currentAssumptions + study.sharedKeys).map(\.note))),
      ("not_tried", .strings(results.notTried.map(\.rawValue))),
      ("risks", .array(risks.map { json($0, results) })),
    ]
    return JSONValue.object(fields + sequences).text + "\n"
  }

  func json(_ risk: Risk, _ results: FailureResults) -> JSONValue {
    let (cost, evidence) = (risk.byRequest.cost!, results.evidence(for: risk))
    let recoveries = zip(cost.locations, cost.settlement.recoveryTimes).map {
      ($0, JSONValue.number($1?.seconds))
    }
    return .object([
      ("action", .string(risk.text)), ("answered", .number(cost.clients.availability)),
      ("read_availability", .number(cost.clients[.read].availability)),
      ("write_availability", .number(cost.clients[.write].availability)),
      ("unanswered", .integer(cost.loss.failed)), ("old", .integer(cost.staleBeyondGrace)),
      ("stale_reads", .integer(cost.loss.stale)),
      ("lost_writes", .integer(cost.loss.writes + cost.overwrittenWrites)),
      ("lost_writes_exact", .bool(cost.areLostWritesExact)),
      ("depends_on", .strings(results.conditions(of: risk))),
      ("basis", .string(evidence?.basis.rawValue)), ("difference", .string(evidence?.difference)),
      ("noticed_s", .number(cost.detectionTime?.seconds)),
      ("recovered_s", .number(risk.byRequest.recoveryTime?.seconds)),
      ("recovered_s_by_location", .object(recoveries)),
      ("worst", cost.worstJSON), ("end", cost.endJSON), ("queries", risk.cost!.queriesJSON),
    ])
  }

  static func text(ofRefused planned: RefusedAction) -> String {
    Sanitized.line(
      "The cluster refused \(planned.action) at \(planned.at - Instant.zero), so no run includes it: "
        + planned.reason)
  }

  static func untried(_ kinds: [Verb]) -> [String] {
    kinds.isEmpty ? [] : ["Not tried without --all: \(kinds.map(\.rawValue).listed)."]
  }

  /// Says how the failures were tried.
  private func conditions(of study: FailureStudy) -> [String] {
    var lines = [
      "\(scenario.name), seed \(scenario.configuration.seed): each failure starts at \(at); "
        + "all counts cover \(span), relative to a run without the failure",
      study.results.clientLine,
    ]
    if let end = study.origin.reactionEnd {
      lines.append(
        "The rows may include the failover after an earlier fault. With --at \(end - Instant.zero), they don't."
      )
    }
    lines += Self.untried(study.results.notTried)
    if study.results.isSampled {
      lines.append(
        "The cluster has more than \(RiskStudy.maxNodesTried) nodes, "
          + "so failures are tested on only a sample of its nodes and zones.")
    }
    let applied = study.results.scenario.configuration.actions
    for (plan, runs) in [(applied, "Every"), (plannedActions(before: false), "No")]
    where !plan.isEmpty {
      let actions = plan.map { "\($0.action.text) at \($0.at - Instant.zero)" }
      lines.append("\(runs) run includes the scenario's \(actions.listed(first: 3)).")
    }
    return lines
  }

  /// Returns one line for each of the scenario's objectives that is missed in at least one run.
  func missedObjectives(_ risks: [Risk], inBaseline: [Condition]) -> [String] {
    scenario.objectives.compactMap { objective in
      guard !inBaseline.contains(objective) else {
        return "objective missed even without a failure: \(objective.text)"
      }
      let causes = risks.filter { $0.cost!.missedObjectives.contains(objective) }.map(\.text)
      return causes.isEmpty
        ? nil : "objective missed after \(causes.listed(first: 3)): \(objective.text)"
    }
  }
}
