/// The result of checking a history: which consistency guarantees held, and the evidence for each
/// violation.
public struct Verdict: Equatable, Sendable {
  /// Linearizability is checked per key, which is equivalent to checking all keys together (Herlihy
  /// and Wing 1990).
  public var linearizable: Answer = .yes
  /// The number of keys with a definite answer, whether yes or no.
  public var keysChecked = 0
  /// The keys for which linearizability could not be decided. Either the search reached its limit,
  /// or no violation was found but a read returned several concurrent values.
  public var keysUnknown: [String] = []
  /// The number of keys for which a read returned several concurrent values (siblings).
  public var keysWithSiblings = 0
  /// The number of keys that are not linearizable. `violations` describes at most
  /// `CheckOptions.shownViolations` of them.
  public var keysViolated = 0
  /// The violations, in the order in which their keys first appear in the history.
  public var violations: [Violation] = []
  public var readYourWrites: Answer = .yes
  public var monotonicReads: Answer = .yes
  public var monotonicWrites: Answer = .yes
  public var writesFollowReads: Answer = .yes
  /// Whether the history is causally consistent. For a history that is not linearizable, the answer
  /// is known only if no value was written twice to the same key.
  public var causal: Answer = .yes
  /// The reason why causal consistency could not be decided, or nil if it was decided.
  public var causalUnknownReason: CausalUnknownReason?
  /// The first violation of each session guarantee that was violated.
  public var sessionViolations: [SessionViolation] = []
  public var causalViolation: CausalViolation?
  /// A value that would make the history linearizable if the keys had started with it. Nil if there
  /// is no such value.
  public var initialThatExplains: InitialValue?
  public var operations = 0
  /// The total number of states that the linearizability searches tried.
  public var statesTried = 0

  public init() {}

  /// A verdict in which every guarantee is `unknown`, for a run that was not checked.
  public static var unknown: Verdict {
    var verdict = Verdict()
    verdict.linearizable = .unknown
    for guarantee in SessionGuarantee.allCases { verdict[guarantee] = .unknown }
    verdict.causal = .unknown
    verdict.causalUnknownReason = .notChecked
    return verdict
  }

  public subscript(guarantee: SessionGuarantee) -> Answer {
    get {
      switch guarantee {
      case .readYourWrites: readYourWrites
      case .monotonicReads: monotonicReads
      case .monotonicWrites: monotonicWrites
      case .writesFollowReads: writesFollowReads
      }
    }
    set {
      switch guarantee {
      case .readYourWrites: readYourWrites = newValue
      case .monotonicReads: monotonicReads = newValue
      case .monotonicWrites: monotonicWrites = newValue
      case .writesFollowReads: writesFollowReads = newValue
      }
    }
  }

  /// The overall answer: `no` if any guarantee is violated, and otherwise the answer for
  /// linearizability. Session guarantees and causality are ignored if the history has too little
  /// data to check them.
  public var overall: Answer {
    let rest = SessionGuarantee.allCases.map { self[$0] } + [causal]
    if linearizable == .no || rest.contains(.no) { return .no }
    return linearizable
  }
}

extension Verdict {
  /// Checks the records, which must be in order. `limit` is the maximum number of states to try per
  /// key. Throws if the records contradict each other; the error's line is the record's position,
  /// counted from 1.
  public static func check(
    records: some Sequence<OperationRecord>, limit: Int = CheckOptions().limit
  ) throws(HistoryProblem) -> Verdict {
    var options = CheckOptions()
    options.limit = limit
    var check = HistoryChecker(try HistoryBuilder.history(records), options)
    while check.checkNextKey() {}
    return check.verdict()
  }
}
