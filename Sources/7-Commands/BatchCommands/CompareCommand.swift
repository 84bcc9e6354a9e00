import ClusterSim
import CommandSupport
import FileFormats
import Platform
import Reports
import ScenarioFiles

extension Option {
  static let vs = Option(
    "vs", value: "PATH=VALUE", isRepeatable: true,
    "change a setting in the second run only; repeatable")
  static let textJSONOrTable = Option(
    "format", choices: ["text", "json", "md"],
    "output format; md needs --vary and prints a Markdown table")
}

extension Command {
  /// The maximum number of combinations of settings to compare. Each is a column, and a wider table
  /// would be unreadable.
  private static let maxVariants = 64

  public static let compare = Command(
    "compare", operands: "SCENARIO", count: 1...1,
    "Runs a scenario with different settings and compares the results",
    options: [.set, .vs, .vary, .length, .seed, .textJSONOrTable],
    notes: """
      With --vs, two runs are compared on every metric. --set changes settings in the first (left) \
      run, and --vs changes them in the second (right) run. Other settings come from the scenario.
      Each difference is the second run's value minus the first run's.
      With --vary, there is a column for each value, such as
      `--vary storage.engine=leaderless,primary-replica,multi-primary,raft`, and a row for each of \
      the most important metrics; --format json has all of them. If --vary is given several times, \
      every combination is run, and --set applies to all of them.
      """,
    run: { arguments throws(Failure) in
      let length = try arguments.duration(.length, in: .milliseconds(1)...Scenario.maxDuration)
      _ = try arguments.seed()
      switch (arguments.has(.vs), arguments.has(.vary)) {
      case (false, false):
        throw Failure("nothing to compare; add --vs PATH=VALUE or --vary PATH=V1,V2")
      case (true, true):
        throw Failure("--vs can't be combined with --vary; list all the values in --vary instead")
      case (true, false): try compareTwo(arguments, length)
      case (false, true): try compareMany(arguments, length)
      }
      return ExitCode.success
    })

  private static func compareTwo(_ arguments: Arguments, _ length: SimDuration?) throws(Failure) {
    guard arguments.text(.textJSONOrTable) != "md" else {
      throw Failure("--format md needs --vary; with --vs, use --format text or json")
    }
    let left = try ScenarioLoader.load(arguments.operands[0], arguments)
    let right = try ScenarioLoader.load(arguments.operands[0], arguments, changes: .vs)
    ScenarioLoader.warnOfLateActions(left, for: length)
    let reports = try reports([left, right], length)
    let comparison = RunComparison(
      .init(changes: arguments.all(.set), report: reports[0]),
      .init(changes: arguments.all(.vs), report: reports[1]))
    try Descriptor.print(arguments.wantsJSON ? comparison.json.text + "\n" : comparison.text)
  }

  private static func compareMany(_ arguments: Arguments, _ length: SimDuration?) throws(Failure) {
    let common = try ScenarioLoader.load(arguments.operands[0], arguments, notes: false)
    common.notes.forEach(Descriptor.note)
    var combinations: [[(path: String, value: String)]] = []
    var scenarios: [Scenario] = []
    do throws(ScenarioError) {
      var variations: [SweepPlan.Variation] = []
      for text in arguments.all(.vary) { variations.append(try .init(text)) }
      combinations = try SweepPlan.Variation.combinations(variations, atMost: maxVariants)
      for settings in combinations {
        let changes = settings.map { "\($0.path)=\($0.value)" }
        scenarios.append(try common.applying(overrides: changes, option: "--vary"))
      }
    } catch {
      throw Failure(error.description)
    }
    ScenarioLoader.noteIgnored(
      arguments.all(.set) + (combinations.first ?? []).map { "\($0.path)=\($0.value)" }, scenarios)
    ScenarioLoader.warnOfLateActions(common, for: length)
    let reports = try reports(scenarios, length)
    let table = VariantTable(
      zip(combinations, reports).map { ($0, $1) }, common: arguments.all(.set))
    switch arguments.text(.textJSONOrTable) {
    case "json": try Descriptor.print(table.json.text + "\n")
    case "md": try Descriptor.print(table.markdown)
    default: try Descriptor.print(table.text)
    }
  }

  /// Returns the scenarios' reports. If one has a hit ratio in the long run, the others get theirs
  /// too, since the measured ratio of a cache that has just filled is mostly that of its warm-up.
  private static func reports(
    _ scenarios: [Scenario], _ length: SimDuration?
  ) throws(Failure) -> [JSONValue] {
    var reports = try runAll(scenarios, length, forecastsFilledCache: false)
    let lacking = reports.indices.filter { !RunReport.hasSettledHitRatio(reports[$0]) }
    guard (1..<reports.count).contains(lacking.count) else { return reports }
    let again = try runAll(lacking.map { scenarios[$0] }, length, forecastsFilledCache: true)
    for (index, report) in zip(lacking, again) { reports[index] = report }
    return reports
  }

  /// Runs all scenarios, one per core at a time, and returns their reports in the same order.
  private static func runAll(
    _ scenarios: [Scenario], _ length: SimDuration?, forecastsFilledCache: Bool
  ) throws(Failure) -> [JSONValue] {
    var reports: [JSONValue] = []
    StopSignal.watch()
    try WorkerPool.run(scenarios[0].name, count: scenarios.count) { job throws(Failure) in
      var run = try scenarios[job].newRun(for: length)
      while !run.isFinished, StopSignal.pending == nil { run.advance() }
      if let overload = run.simulation.overload { throw run.scenario.failure(overload) }
      return RunReport.value(run, build: Build.id, forecastsFilledCache: forecastsFilledCache)
    } each: { report, _ in
      reports.append(report)
    }
    return reports
  }
}
