/// The result of a check.
public enum Answer: String, Equatable, Sendable {
  case yes, no, unknown

  /// Combines two answers. The result is `no` if either is `no`, `yes` if both are `yes`, and
  /// `unknown` otherwise.
  static func && (left: Answer, right: Answer) -> Answer {
    if left == .no || right == .no { return .no }
    return left == .yes && right == .yes ? .yes : .unknown
  }
}

/// The consistency guarantees that apply within a single client's session (Terry et al., PDIS
/// 1994). They are checked separately for each key.
public enum SessionGuarantee: String, CaseIterable, Sendable {
  /// A read sees the process's own earlier writes, or newer ones.
  case readYourWrites = "read_your_writes"
  /// A process never reads an older version than one it has already read.
  case monotonicReads = "monotonic_reads"
  /// Each write by a process creates a newer version than that process's earlier writes.
  case monotonicWrites = "monotonic_writes"
  /// When a process writes, the new version is ordered after every version that the process has
  /// read.
  case writesFollowReads = "writes_follow_reads"

  public var title: String { String(rawValue.map { $0 == "_" ? " " : $0 }) }
}
