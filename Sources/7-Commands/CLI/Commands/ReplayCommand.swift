import BatchCommands
import ClusterSim
import CommandSupport
import Platform
import Reports
import ScenarioFiles

extension Option {
  static let headless = Option(
    "headless", "replay without the dashboard and verify the final state hash")
}

extension Command {
  static let replay = Command(
    "replay", operands: "RECORDING", count: 1...1,
    "Replays a recorded session, on the dashboard or headless",
    options: [
      .headless, .textOrJSON, .metrics, .theme, .speed, .paused, .config, .color, .glyphs, .noMouse,
      .noMotion, .plain, .film,
    ],
    notes: """
      To save a recording, press R on the dashboard or use --record FILE. With --headless, the exit \
      code is 1 if the final state hash differs from the recorded one, and `--metrics -` prints the \
      metrics instead of the report.
      """,
    run: { arguments throws(Failure) in
      let scenario = try ScenarioLoader.load(arguments.operands[0], arguments)
      guard scenario.recording?.stateHash != nil else {
        throw Failure(
          "\(arguments.operands[0]): not a recording: it has no `state_hash`; "
            + "use `clustertop run` for a scenario")
      }
      if arguments.has(.metrics) && !arguments.has(.headless) {
        throw Failure("--metrics needs --headless")
      }
      return arguments.has(.headless)
        ? try replay(scenario, arguments)
        : try open(.scenario(scenario, operand: arguments.operands[0]), arguments)
    })

  private static func replay(
    _ scenario: Scenario, _ arguments: Arguments
  ) throws(Failure) -> Int32 {
    var run = try scenario.newRun()
    var isReportReplaced = false
    if let file = arguments.text(.metrics) {
      isReportReplaced = try OutputTarget(file).isStandardOutput
      // If the file can't be written, fail before the replay runs.
      try OutputFile.check(file)
    }
    StopSignal.watch()
    try run.play()
    if let file = arguments.text(.metrics) {
      try OutputFile.replace(file, with: OpenMetrics.text(run.simulation))
      if isReportReplaced, outcome(run) == ExitCode.checkFailed {
        // The report would normally explain exit code 1, but the metrics have replaced it on
        // standard output. Explain the failure in an error message instead.
        throw .checkFailed(
          "the replay differs from the recording: state hash \(run.simulation.stateHash)")
      }
      if isReportReplaced { return ExitCode.success }
    }
    let report = ReplayReport(run, build: Build.id)
    try Descriptor.print(arguments.wantsJSON ? report.json.text + "\n" : report.text)
    return outcome(run)
  }

  private static func outcome(_ run: ScenarioRun) -> Int32 {
    run.matchesRecording == true ? ExitCode.success : ExitCode.checkFailed
  }
}
