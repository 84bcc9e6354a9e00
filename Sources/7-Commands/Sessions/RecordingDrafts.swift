import CommandSupport
import Platform

/// The recordings that `--record` writes while the session runs, so that a crash loses no actions.
/// The first cluster in which the user acts has the file of `--record`, and any other has a file in
/// the state folder. A draft stays on disk until the finished recording has replaced it.
struct RecordingDrafts {
  /// The number of the workspace that has the file of `--record`.
  private var owner: Int?
  /// The unfinished files in the state folder, by workspace number.
  private var names: [Int: String] = [:]
  /// The draft that was written last, to which the next action of its workspace is appended.
  private var latest: (workspace: Int, path: String, recording: SessionRecording)?
  private var isFailing = false
  /// Whether the file of `--record` has the only copy of a workspace that failed to be saved elsewhere.
  private(set) var holdsOnlyCopy = false

  var isEmpty: Bool { owner == nil && latest == nil }

  /// Brings the workspace's draft up to date. Of several failures in a row, only the first is thrown.
  mutating func write(_ workspace: Workspace, recordingPath: String) throws(Failure) {
    do throws(Failure) {
      if try !append(workspace) { try replace(workspace, recordingPath) }
      if workspace.hasUserActed, latest?.path == recordingPath { owner = workspace.number }
      isFailing = false
    } catch {
      latest = nil
      defer { isFailing = true }
      if !isFailing { throw error }
    }
  }

  /// Writes only what has changed since the latest draft. Returns false if that isn't possible.
  private mutating func append(_ workspace: Workspace) throws(Failure) -> Bool {
    guard let path = latest?.path, latest?.workspace == workspace.number else { return false }
    let size = latest!.recording.bytes.count
    guard let offset = try latest!.recording.update(to: workspace.timeline) else { return true }
    guard offset > 0, let status = FileSystem.status(path), status.kind == .regular,
      status.size == size, let file = try? FileDescriptor.open(writing: path)
    else { return false }
    defer { file.close() }
    return (try? file.replaceBytes(offset..<size, with: latest!.recording.bytes[offset...])) != nil
  }

  private mutating func replace(_ workspace: Workspace, _ recordingPath: String) throws(Failure) {
    let recording = try SessionRecording(workspace.timeline)
    var path = recordingPath
    // A pipe or a device can be written only once.
    if owner == nil || owner == workspace.number,
      case .regular = try OutputTarget(recordingPath).kind
    {
      try OutputFile.replace(recordingPath, with: recording.text)
    } else {
      let name = try store(recording, of: workspace)
      path = "\(StateFolder.path ?? "")/\(name)"
    }
    latest = (workspace.number, path, recording)
    Build.prepareCrashNotice(recording: path)
  }

  /// Writes the recording to the workspace's own file in the state folder, and returns the file's name.
  mutating func store(_ recording: SessionRecording, of workspace: Workspace) throws(Failure)
    -> String
  {
    if let name = names[workspace.number] {
      try StateFolder.write(name, recording.text)
      return name
    }
    let name = try recording.saveAsNewFile(of: workspace)
    names[workspace.number] = name
    return name
  }

  /// Makes the workspace's file final. Returns its name if it is in the state folder.
  @discardableResult
  mutating func keep(_ workspace: Workspace, isSaved: Bool) -> String? {
    if !isSaved, owner == workspace.number { holdsOnlyCopy = true }
    return names.removeValue(forKey: workspace.number)
  }

  /// Removes the files in the state folder that were not made final.
  mutating func remove() {
    names.values.forEach(StateFolder.remove)
    names = [:]
  }
}

extension FileDescriptor {
  /// Replaces the last bytes of a YAML file. Blank lines make up for the difference in length, so that the
  /// file stays readable if the disk is full, or if the program is killed between two steps.
  fileprivate func replaceBytes(_ old: Range<Int>, with new: ArraySlice<UInt8>) throws(SystemError)
  {
    let padding = String(repeating: "\n", count: abs(new.count - old.count))
    if new.count > old.count {
      try seek(to: old.upperBound)
      try write(padding)
    }
    try seek(to: old.lowerBound)
    try write(String(decoding: new, as: UTF8.self) + (new.count < old.count ? padding : ""))
    if new.count < old.count { try truncate(to: old.lowerBound + new.count) }
  }
}
