/// The reason why the checker could not decide whether the history is causally consistent.
public enum CausalUnknownReason: String, Sendable {
  /// The check for causal consistency was not run.
  case notChecked = "not judged"
  /// A value is written twice, so a read cannot be matched to one write.
  case writtenTwice = "a value is written twice"
  case appended = "texts are appended"
  /// The history exceeds `CheckOptions.causalWords` or `LiveLimits.causalWriters`.
  case tooLong = "too many operations or clients for the causality check's memory limit"
  /// A process ID or a value is too large for the live checker's tables.
  case idTooLarge = "a process ID or a value is too large to track"

  public var text: String { rawValue }
}
