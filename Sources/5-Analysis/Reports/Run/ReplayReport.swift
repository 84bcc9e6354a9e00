import ClusterSim
import FileFormats
import Formatting
import ScenarioFiles

/// The result of a headless replay.
public struct ReplayReport {
  private let run: ScenarioRun
  private let build: String

  /// Creates a report for a finished replay of a recording. `build` identifies the build of the
  /// program that replayed it.
  public init(_ run: ScenarioRun, build: String) {
    self.run = run
    self.build = build
  }

  private var recording: Recording { run.scenario.recording ?? Recording() }

  /// The object that `replay --headless --format json` prints.
  public var json: JSONValue {
    .object([
      ("recording", .string(run.scenario.name)),
      ("seed", .unsigned(run.scenario.configuration.seed)),
      ("actions", .integer(recording.entries.count)),
      ("virtual_seconds", .number(run.simulation.now.seconds)),
      ("events", .integer(run.simulation.eventsProcessed)),
      ("state_hash", .string(run.simulation.stateHash)),
      ("recorded_state_hash", .string(recording.stateHash)),
      ("matches", run.matchesRecording.map { .bool($0) } ?? .null),
      ("refused", .strings(run.refused)),
      ("build", .string(build)),
      ("recorded_build", .string(recording.build)),
    ])
  }

  /// A short summary of the replay, which says whether it matched the recording.
  public var text: String {
    let count = recording.entries.count
    var lines = [
      "\(run.scenario.name): \(counted(count, "action")), "
        + "\(counted(run.simulation.eventsProcessed, "event")), \(run.simulation.now)"
    ]
    lines += run.refused.map { "  refused at \($0)" }
    let hash = run.simulation.stateHash
    if run.matchesRecording == true {
      lines.append("state hash \(hash): matches the recording")
    } else {
      lines.append(
        "state hash \(hash): DOES NOT MATCH the recorded \(recording.stateHash ?? "(none)")")
      if let recorded = recording.build, recorded != build {
        lines.append("recorded by build \(recorded), replayed by \(build)")
        lines.append("This is expected after an upgrade: `clustertop explain compatibility`.")
      }
    }
    return lines.map { $0 + "\n" }.joined()
  }
}
