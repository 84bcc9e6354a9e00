import ClusterSim
import CommandSupport
import Platform
import ScenarioFiles

/// A dashboard session, serialized as a scenario file that `clustertop replay` can play back.
struct SessionRecording {
  private var file: RecordingFile
  private let configuration: ClusterConfiguration
  /// Where the run was when it was last recorded.
  private var moment: Timeline.Moment

  var bytes: [UInt8] { file.bytes }
  var text: String { String(decoding: file.bytes, as: UTF8.self) }
  /// The reason why the recording is truncated, or nil if the recording is complete.
  var note: String? { file.note }

  /// Serializes the session's timeline. Throws `Failure` if the session can't be recorded.
  init(_ timeline: Timeline) throws(Failure) {
    configuration = timeline.simulation.configuration
    moment = timeline.moment
    do {
      file = try RecordingFile(
        configuration, objectives: timeline.objectives, assumptions: timeline.assumptions,
        product: timeline.product, isSandbox: timeline.isSandbox)
    } catch {
      throw Failure(error.description)
    }
    _ = record(timeline, after: 0)
  }

  /// Records the actions in which the timeline differs from what has been recorded. Returns the offset of
  /// the first byte that may have changed, or nil if none has.
  mutating func update(to timeline: Timeline) throws(Failure) -> Int? {
    let isContinued = timeline.moment.follows(moment)
    moment = timeline.moment
    guard isContinued || timeline.simulation.configuration == configuration else {
      self = try SessionRecording(timeline)
      return 0
    }
    let (recorded, total) = (file.entries.count, timeline.actionCount)
    var shared = min(recorded, total)
    if !isContinued || shared > 0 && file.entries[shared - 1] != timeline.log[shared - 1] {
      shared = (0..<shared).first { file.entries[$0] != timeline.log[$0] } ?? shared
    }
    let isCurrent = isContinued && (total == recorded || note != nil)
    return shared == recorded && isCurrent ? nil : record(timeline, after: shared)
  }

  /// Records all but the first `count` actions anew, and returns the offset at which they begin.
  private mutating func record(_ timeline: Timeline, after count: Int) -> Int {
    let offset = file.keep(first: count)
    for entry in timeline.log[count...] {
      guard file.append(entry) else { break }
    }
    let last = timeline.lastState(maxActions: file.entries.count, notAfter: RecordingFile.latestEnd)
    file.end(in: last, sessionEnd: timeline.end, build: Build.id)
    return offset
  }

  /// Writes the recording to a new file in the state folder, and returns the file's name.
  func saveAsNewFile(of workspace: Workspace) throws(Failure) -> String {
    let text = text
    return try StateFolder.add("recording-\(workspace.fileStem)") { _ in [(".yaml", text)] }
      + ".yaml"
  }

  /// Writes the recording to `path`. If that fails, throws a `Failure` that says where it ended up.
  ///
  /// - Parameter fallback: Saves it in the state folder instead, and returns the file's name.
  func save(at path: String, fallback: () throws(Failure) -> String) throws(Failure) {
    do throws(Failure) { try OutputFile.replace(path, with: text) } catch {
      if let name = try? fallback() {
        let other = "\(StateFolder.path ?? "")/\(name)"
        throw Failure("\(error.message); the recording was saved to \(other) instead")
      }
      let actions = file.bytesBeforeEnding
      guard FileSystem.status(path)?.kind == .regular,
        (try? FileSystem.read(path, limit: actions.count))?[...] == actions
      else { throw error }
      throw Failure(
        "\(error.message); the file still has every action, but not the time after them")
    }
    if let note { Descriptor.printError("clustertop: note: \(path): \(note)\n") }
  }
}
