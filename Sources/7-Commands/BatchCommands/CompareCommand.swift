import ClusterSim
import CommandSupport
import FileFormats
import Formatting
import Platform
import Reports
import ScenarioFiles
import Studies

extension Option {
  static let vs = Option(
    "vs", value: "PATH=VALUE", isRepeatable: true,
    "change a setting in the second run only; repeatable")
  static let textJSONOrTable = Option(
    "format", choices: ["text", "json", "md"], "output format; md prints a Markdown table")
}

extension Command {
  public static let compare = Command(
    "compare", operands: "SCENARIO...", count: 1...CompareCommand.maxColumns,
    "Runs several scenarios, or one with different settings, and compares the results",
    options: [.set, .vs, .vary, .length, .seed, .textJSONOrTable],
    notes: """
      The table has a column for each scenario. With --vary, it has one for each value, such as
      `--vary storage.engine=leaderless,primary-replica,multi-primary,raft`. If --vary is given \
      several times, every combination is run, and --set applies to all of them.
      With --vs, one scenario is run twice. --set changes settings in the first (left) run, and --vs \
      changes them in the second (right) run. Other settings come from the scenario. In the JSON, \
      each difference is the second run's value minus the first run's.
      The rows that differ come first, and the warnings of the runs follow the table. --format json \
      has every metric.
      """,
    run: { arguments throws(Failure) in try CompareCommand(arguments).run() })
}

/// Implements `clustertop compare`.
private struct CompareCommand {
  /// A wider table would be unreadable.
  static let maxColumns = 64

  private struct Variant {
    let scenario: Scenario
    let source: String?
    let changes: [(path: String, value: String)]
    let notes: [String]
  }

  private let arguments: Arguments
  private let length: SimDuration?
  private var variants: [Variant] = []

  init(_ arguments: Arguments) throws(Failure) {
    self.arguments = arguments
    length = try arguments.duration(.length, in: .milliseconds(1)...Scenario.maxDuration)
    _ = try arguments.seed()
    let operands = arguments.operands
    if arguments.has(.vs), arguments.has(.vary) {
      throw Failure("--vs can't be combined with --vary; list all the values in --vary instead")
    } else if arguments.has(.vs), operands.count > 1 {
      throw Failure("--vs takes one scenario; with several, use --set or --vary")
    } else if arguments.has(.vs) {
      try addPair(of: operands[0])
    } else if arguments.has(.vary) || operands.count > 1 {
      for (operand, name) in zip(operands, ScenarioLoader.shortNames(operands)) {
        try addCombinations(of: operand, source: operands.count > 1 ? name : nil)
      }
    } else {
      throw Failure("nothing to compare; add a scenario, --vs PATH=VALUE or --vary PATH=V1,V2")
    }
  }

  private mutating func addPair(of operand: String) throws(Failure) {
    for option in [Option.set, .vs] {
      let scenario = try ScenarioLoader.load(operand, arguments, changes: option, notes: false)
      let changes = arguments.all(option).map { text in
        let path = text.prefix { $0 != "=" }
        return (path: String(path), value: String(text.dropFirst(path.count + 1)))
      }
      let notes = ScenarioLoader.notes(on: scenario, named: operand, changes: arguments.all(option))
      variants.append(Variant(scenario: scenario, source: nil, changes: changes, notes: notes))
    }
  }

  private mutating func addCombinations(of operand: String, source: String?) throws(Failure) {
    let common = try ScenarioLoader.load(operand, arguments, notes: false)
    do throws(ScenarioError) {
      var variations: [SweepPlan.Variation] = []
      for text in arguments.all(.vary) { variations.append(try .init(text)) }
      let limit = Self.maxColumns / arguments.operands.count
      for changes in try SweepPlan.Variation.combinations(variations, atMost: limit) {
        let overrides = changes.map { "\($0.path)=\($0.value)" }
        let scenario = try common.applying(overrides: overrides, option: "--vary")
        let notes = ScenarioLoader.notes(
          on: scenario, named: operand, changes: arguments.all(.set) + overrides)
        variants.append(Variant(scenario: scenario, source: source, changes: changes, notes: notes))
      }
    } catch {
      throw Failure(error.description)
    }
  }

  func run() throws(Failure) -> Int32 {
    // On a terminal, the table's own notes are enough.
    if arguments.wantsJSON || !FileDescriptor.standardOutput.isTerminal {
      variants.flatMap(\.notes).uniqued.forEach(Descriptor.note)
      ScenarioLoader.warnOfLateActions(variants[0].scenario, for: length)
    }
    StopSignal.watch()
    var (columns, lacking) = try measure(variants, forecastsAnyway: false)
    // A row of the long run needs a figure in every column that can have one.
    if !lacking.isEmpty, columns.contains(where: \.hasLongRun) {
      let again = try measure(lacking.map { variants[$0] }, forecastsAnyway: true).columns
      for (index, column) in zip(lacking, again) { columns[index] = column }
    }
    let table = VariantTable(columns, common: arguments.has(.vs) ? [] : arguments.all(.set))
    switch arguments.text(.textJSONOrTable) {
    case "json":
      try Descriptor.print((arguments.has(.vs) ? table.pairJSON : table.json).text + "\n")
    case "md": try Descriptor.print(table.markdown)
    default: try Descriptor.print(table.text)
    }
    return ExitCode.success
  }

  /// Runs the variants, one per core at a time. `lacking` lists those that have no long run, but could.
  private func measure(
    _ variants: [Variant], forecastsAnyway: Bool
  ) throws(Failure) -> (columns: [VariantTable.Column], lacking: [Int]) {
    var (columns, lacking) = ([VariantTable.Column](), [Int]())
    try Work.run(
      "compare", count: variants.count,
      job: { [length] job, work -> (VariantTable.Column, Bool) in
        let variant = variants[job]
        var run = try variant.scenario.newRun(for: length)
        try run.play(isQuiet: true) {
          try? work.report($0.simulation.now.seconds / $0.end.seconds / 2)
        }
        try run.conclude(forecastsAnyway: forecastsAnyway, work.part(0.5))
        let column = VariantTable.Column(
          run, source: variant.source, changes: variant.changes, notes: variant.notes,
          build: Build.id)
        return (column, run.longRun == nil && run.simulation.canForecastCache)
      },
      each: { result, _ in
        if result.1 { lacking.append(columns.count) }
        columns.append(result.0)
      })
    return (columns, lacking)
  }
}
