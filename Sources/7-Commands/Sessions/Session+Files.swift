import ClusterSim
import CommandSupport
import Dashboard

// Saves recordings.
extension Session {
  /// With `--record`, writes down the actions of the run that is shown. Call this whenever they change.
  func draftRecording() {
    let isFirstDraft = drafts.isEmpty && !timeline.isBehind
    guard let recordingPath, workspace.hasUserActed || isFirstDraft else { return }
    do throws(Failure) { try drafts.write(workspace, recordingPath: recordingPath) } catch {
      saveFailure = Message(.error, "recording not saved: \(error.message)")
    }
  }

  /// Writes the file of `--record`: the first cluster if the user acted in it, or else the open one.
  /// Other clusters in which they acted go to the state folder, and into `savedClusterNotes`.
  package func saveRecordings() throws(Failure) {
    guard let recordingPath else { return }
    Build.prepareCrashNotice()
    let first = leftWorkspaces.firstCluster ?? workspace
    // The first cluster can always be recorded, but one that was opened later may use a trace.
    let canRecordOpen = timeline.simulation.configuration.trace == nil
    let main = first.hasUserActed || !canRecordOpen ? first : workspace
    for other in leftWorkspaces.workspaces + [workspace] where other !== main {
      saveIfChanged(other)
    }
    guard !drafts.holdsOnlyCopy else {
      saveIfChanged(main)
      throw Failure("\(recordingPath) keeps the actions of the cluster that could not be saved")
    }
    let recording = try SessionRecording(main.timeline)
    try recording.save(at: recordingPath) { () throws(Failure) in
      try drafts.store(recording, of: main)
    }
    drafts.remove()
  }

  /// Saves a workspace in the state folder if the user acted in it, and only notes a failure.
  func saveIfChanged(_ closed: Workspace) {
    do throws(Failure) { _ = try save(closed) } catch {
      let draft = drafts.keep(closed, isSaved: false)
      savedClusterNotes.append(
        "\(closed.title): recording not saved: \(error.message)"
          + (draft.map { "; its draft is still \(Self.location(of: $0))" } ?? ""))
    }
  }

  /// Saves a workspace in the state folder if the user acted in it. Returns where it went.
  func save(_ closed: Workspace) throws(Failure) -> String? {
    guard closed.hasUserActed, closed.timeline.actionCount > 0 else { return nil }
    let recording = try SessionRecording(closed.timeline)
    let outcome = recording.message(savedAs: try drafts.store(recording, of: closed)).text
    drafts.keep(closed, isSaved: true)
    savedClusterNotes.append("\(closed.title): \(outcome)")
    return outcome
  }

  func saveRecording() {
    do throws(Failure) {
      let recording = try SessionRecording(timeline)
      state.message = recording.message(savedAs: try recording.saveAsNewFile(of: workspace))
    } catch {
      say(.error, "recording not saved: \(error.message)")
    }
  }

  /// Names a file of the state folder. The name comes first, so that a long path can't push it off
  /// the screen.
  static func location(of name: String) -> String { "\(name) in \(StateFolder.path ?? "")" }
}

extension Workspace {
  /// The scenario's name and the simulated time, for use in file names: `default-0m39s`.
  var fileStem: String {
    let seconds = Int(timeline.simulation.now.nanoseconds / 1_000_000_000)
    return "\(name)-\(seconds / 60)m\(seconds % 60 < 10 ? "0" : "")\(seconds % 60)s"
      .filter { $0 != "/" }
  }
}

extension SessionRecording {
  fileprivate func message(savedAs name: String) -> Dashboard.Message {
    Message(
      note == nil ? .done : .note,
      "recording saved as \(Session.location(of: name))" + (note.map { "; \($0)" } ?? ""))
  }
}
