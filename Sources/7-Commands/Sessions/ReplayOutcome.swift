/// The result of replaying a recording. It shows whether the replay reached the recorded final
/// state.
struct ReplayOutcome {
  /// The hash of the final simulation state that was saved in the recording, or nil if none was
  /// saved.
  let recorded: String?
  let reached: String
  /// A recorded action that was rejected during the replay.
  let rejected: String?
  /// Whether a different version of the program made the recording.
  var isFromAnotherVersion = false

  var matches: Bool { rejected == nil && recorded == reached }
  /// Whether the replay differs from the recording. A recording without a state hash does not count
  /// as a mismatch.
  var differs: Bool { rejected != nil || (recorded != nil && recorded != reached) }

  var text: String {
    if differs, isFromAnotherVersion {
      return "the recording was made by another version of clustertop, so the final state differs"
        + (rejected.map { " (rejected: \($0))" } ?? "")
    }
    if let rejected {
      return "the replay differs from the recording: an action was rejected (\(rejected))"
    }
    guard let recorded else { return "end of the recording: no state hash was recorded" }
    return matches
      ? "end of the recording: state hash \(reached) matches"
      : "the replay differs from the recording: state hash \(reached), expected \(recorded)"
  }
}
