import ClusterSim
import CommandSupport
import Consistency
import Formatting
import Platform
import Reports
import ScenarioFiles
import Studies

extension Option {
  static let length = Option("for", value: "TIME", "simulated time to run, such as 60s or 5m")
  static let history = Option(
    "history", value: "FILE",
    "write every operation on a key as a line of JSON, or EDN if FILE ends in .edn")
  static let events = Option("events", value: "FILE", "write the event log as JSON Lines")
  public static let metrics = Option(
    "metrics", value: "FILE", "write the final metrics in OpenMetrics format")
  static let trace = Option(
    "trace", value: "FILE", "write the keys that clients read, one per line, for `clustertop cache`"
  )
}

extension Command {
  public static let run = Command(
    "run", operands: "SCENARIO", count: 1...1,
    "Runs a scenario headless and prints a report",
    options: [.length, .seed, .set, .textOrJSON, .history, .events, .metrics, .trace],
    notes: """
      SCENARIO is a file, - for standard input, or a name from `clustertop scenarios`.
      Regular files are written atomically; pipes and devices are written during the run. If FILE \
      is `-` or /dev/stdout, that output is printed instead of the report. Only one option can use \
      standard output. For a file named `-`, write `./-`.
      The exit code is 1 if the scenario misses an objective. Objectives are checked when the \
      scenario ends. If --for stops the run earlier, unmet objectives are reported as "not judged".
      """,
    run: { arguments throws(Failure) in try RunCommand(arguments: arguments).run() })
}

/// Implements `clustertop run`.
private struct RunCommand {
  let arguments: Arguments
  /// The maximum number of history, event or trace lines to buffer in memory. If there are more,
  /// the run fails. A history record stays in the buffer until it can no longer change.
  static let recordLimit = 2_000_000

  public func run() throws(Failure) -> Int32 {
    let length = try arguments.duration(.length, in: .milliseconds(1)...Scenario.maxDuration)
    _ = try arguments.seed()
    let streamed = try RunFiles.streamed(arguments)
    let scenario = try ScenarioLoader.load(arguments.operands[0], arguments)
    var run = try scenario.newRun(for: length)
    StopSignal.watch()
    var files: RunFiles
    do { files = try RunFiles(arguments, &run.simulation, limit: Self.recordLimit) } catch {
      // A signal interrupts the opening of a pipe that has no reader yet.
      try StopSignal.check()
      throw error
    }
    // Hide the progress bar if output streams to the same terminal, because the two would be
    // interleaved.
    let isQuiet = streamed != nil && FileDescriptor.standardOutput.isTerminal
    try run.play(isQuiet: isQuiet) { run throws(Failure) in try files.writePending(&run) }
    try files.finish(&run)
    if streamed == nil {
      run = try Work.run("\(scenario.name) in the long run") { [run] work in
        var run = run
        try run.conclude(work)
        return run
      }
      try Descriptor.print(report(run))
    }
    // Warn about actions that are scheduled after the end of the run. Skip the warning if the text
    // report went to the terminal, because the report includes it.
    if streamed != nil || arguments.wantsJSON || !FileDescriptor.standardOutput.isTerminal {
      ScenarioLoader.warnOfLateActions(scenario, for: length)
    }
    guard run.holds == false else { return ExitCode.success }
    // If standard output was used for an export, the report was not printed. List the missed
    // objectives in an error message instead.
    if streamed != nil { throw .checkFailed(missed(run)) }
    return ExitCode.checkFailed
  }

  private func missed(_ run: ScenarioRun) -> String {
    let texts = run.objectives.filter { $0.isMet == false }.map(\.condition.text)
    return "\(plural(texts.count, "objective")) missed: "
      + texts.joined(separator: "; ")
  }

  private func report(_ run: ScenarioRun) -> String {
    arguments.wantsJSON
      ? RunReport.json(run, build: Build.id) + "\n" : RunReport.text(run, build: Build.id)
  }
}

/// The files that `run` writes in addition to its report. Each is written atomically.
private struct RunFiles: ~Copyable {
  private var history: OutputFile?
  private var events: OutputFile?
  private var trace: OutputFile?
  private var metrics: OutputFile?
  private let historyName: String?

  private static let options = [Option.history, .events, .metrics, .trace]

  /// Returns the command-line option whose output goes to standard output, if any. Throws `Failure`
  /// if two options name the same file, because their output would be mixed or overwritten.
  static func streamed(_ arguments: Arguments) throws(Failure) -> Option? {
    var taken: [(option: Option, target: OutputTarget)] = []
    for option in options {
      guard let name = arguments.text(option) else { continue }
      let target = try OutputTarget(name)
      if let other = taken.first(where: { $0.target.collides(with: target) }) {
        let shown = target.isStandardOutput ? "standard output" : name
        throw Failure(
          "--\(other.option.name) and --\(option.name) can't both write to \(shown); give each its "
            + "own FILE")
      }
      taken.append((option, target))
    }
    return taken.first { $0.target.isStandardOutput }?.option
  }

  init(
    _ arguments: Arguments, _ simulation: inout Simulation, limit: Int
  ) throws(Failure) {
    historyName = arguments.text(.history)
    if let name = historyName { history = try OutputFile(name) }
    if let name = arguments.text(.events) { events = try OutputFile(name) }
    if let name = arguments.text(.trace) { trace = try OutputFile(name) }
    if let name = arguments.text(.metrics) { metrics = try OutputFile(name) }
    if historyName != nil { simulation.recordHistory(limit: limit) }
    if arguments.has(.events) { simulation.recordLog(limit: limit) }
    if arguments.has(.trace) { simulation.recordReads(limit: limit) }
  }

  /// Writes the records that are new since the last call. A history record is written only once it
  /// can no longer change.
  mutating func writePending(_ run: inout ScenarioRun) throws(Failure) {
    try write(run.simulation.drainSettledHistory())
    if events != nil { try events?.write(EventLines.text(run.simulation.drainLog())) }
    if trace != nil {
      try trace?.write(run.simulation.drainReads().reduce(into: "") { $0 += $1 + "\n" })
    }
  }

  private mutating func write(_ records: [OperationRecord]) throws(Failure) {
    guard let historyName else { return }
    try history?.write(HistoryLines.text(records, HistoryLines.format(ofFile: historyName)))
  }

  mutating func finish(_ run: inout ScenarioRun) throws(Failure) {
    try write(run.simulation.drainHistory())
    let simulation = run.simulation
    let rejected =
      simulation.recordsRefused + (historyName == nil ? 0 : simulation.historyRefused)
    if rejected > 0 {
      throw Failure(
        "the buffer for --history, --events or --trace overflowed; lower workload.rate")
    }
    try history?.finish()
    try events?.finish()
    try trace?.finish()
    try metrics?.write(OpenMetrics.text(simulation))
    try metrics?.finish()
  }
}
