import CommandSupport
import ScenarioFiles

/// A dashboard session, serialized as a scenario file that `clustertop replay` can play back.
struct SessionRecording {
  let text: String
  /// The reason why the recording is truncated, or nil if the recording is complete.
  let note: String?

  /// Serializes the session's timeline. Throws `Failure` if the session can't be recorded.
  init(_ timeline: Timeline) throws(Failure) {
    let configuration = timeline.simulation.configuration
    let maxActions = max(0, RecordingText.maxActions - configuration.actions.count)
    let (recording, end) = timeline.recording(build: Build.id, maxActions: maxActions)
    do {
      text = try RecordingText.text(
        configuration, recording, end: end, objectives: timeline.objectives,
        assumptions: timeline.assumptions, product: timeline.product)
    } catch {
      throw Failure(error.description)
    }
    let isComplete = timeline.actionCount <= maxActions
    note = isComplete ? nil : "truncated after \(maxActions) actions, the limit for one recording"
  }

  /// Writes the recording to `path`. If that fails, tries to save it in the state folder as `name`,
  /// and then throws a `Failure` that says where the recording ended up.
  func save(at path: String, orAs name: String) throws(Failure) {
    do throws(Failure) { try OutputFile.replace(path, with: text) } catch {
      guard let other = try? StateFolder.write(name, text) else { throw error }
      throw Failure("\(error.message); the recording was saved to \(other) instead")
    }
    if let note { Descriptor.printError("clustertop: note: \(path): \(note)\n") }
  }
}
