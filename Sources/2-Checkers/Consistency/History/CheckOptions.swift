/// How a history is interpreted, and how much work a check may do.
public struct CheckOptions: Equatable, Sendable {
  /// How to treat a failed compare-and-set. The Knossos checker ignores it. The Porcupine checker's
  /// etcd model takes it as proof that the register held a value other than the expected one.
  public enum FailedCas: String, Equatable, Sendable, CaseIterable { case drop, observed }
  /// How to treat a read that returned nil. The Knossos checker assumes that such a read could have
  /// found any value. The Porcupine checker treats nil as an ordinary value, which the register
  /// holds before the first write.
  public enum NilRead: String, Equatable, Sendable, CaseIterable { case any, value }
  public enum Model: String, Equatable, Sendable, CaseIterable {
    case register
    case casRegister = "cas-register"
  }

  public var model = Model.casRegister
  /// The register's value before the first write; nil if it is empty.
  public var initial: HistoryValue?
  /// Whether the initial value of every key is known. If false, each key may have started with any
  /// value.
  public var isInitialKnown = true
  /// Whether to check, after finding a violation, if a different initial value would make the
  /// history valid.
  public var suggestsInitial = false
  public var failedCas = FailedCas.drop
  public var nilRead = NilRead.value
  /// The maximum number of states to try per key before answering `unknown`. This also bounds the
  /// memory of a search.
  public var limit = 2_000_000
  /// Whether to use the fast O(n log n) algorithm (`ZoneCheck`) for keys to which no value is
  /// written twice. Turn it off to compare it with the full search.
  public var usesZones = true
  /// The work limit for reducing one violation to a minimal example. Work is counted as states
  /// tried plus operations examined.
  public var shrinkSteps = 20_000_000
  /// The memory limit of the causality check, in 4-byte words (128 MB). Beyond it the answer is
  /// `unknown`. The limit is lower during a live run; see `LiveLimits`.
  public var causalWords = 32 << 20
  /// The maximum number of violations that are reduced to a minimal example and shown. Further
  /// violations are only counted.
  public var shownViolations = 1000

  public init() {}
}
