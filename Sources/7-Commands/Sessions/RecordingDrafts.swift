import CommandSupport
import Platform

/// The recordings that `--record` writes while the session runs, so that a crash loses no actions.
/// The first cluster in which the user acts has the file of `--record`, and any other has a file in
/// the state folder. The recordings that are saved on exit replace them all.
struct RecordingDrafts {
  /// The number of the workspace that has the file of `--record`.
  private var owner: Int?
  /// The files of the other workspaces in the state folder, by workspace number.
  private var names: [Int: String] = [:]

  /// Writes the workspace's draft. A failure is ignored here, because the final save reports it.
  mutating func write(_ workspace: Workspace, recordingPath: String) {
    // Each write is of the whole file. So that a script with thousands of actions stays quick, only
    // every second action is written after 500 of them, every third after 1,000, and so on.
    let count = workspace.timeline.actionCount
    guard count.isMultiple(of: count / 500 + 1), !workspace.timeline.isBehind,
      let text = try? SessionRecording(workspace.timeline).text,
      let path = try? write(text, of: workspace, recordingPath)
    else { return }
    Build.prepareCrashNotice(recording: path)
  }

  private mutating func write(
    _ text: String, of workspace: Workspace, _ recordingPath: String
  ) throws(Failure) -> String {
    // A pipe or a device can be written only once.
    if owner == nil || owner == workspace.number,
      case .regular = try OutputTarget(recordingPath).kind
    {
      if workspace.hasUserActed { owner = workspace.number }
      try OutputFile.replace(recordingPath, with: text)
      return recordingPath
    }
    let name = names[workspace.number] ?? workspace.recordingName
    names[workspace.number] = name
    return try StateFolder.write(name, text)
  }

  /// Removes the drafts from the state folder.
  mutating func remove() {
    guard let folder = StateFolder.path else { return }
    for name in names.values { FileSystem.remove("\(folder)/\(name)") }
    names = [:]
  }
}
