/// What a request's client has after one second. It never changes, however the request ends.
///
/// The screen counts requests by this. Reports and metrics count them by their end.
public enum RequestOutcome: CaseIterable, Sendable {
  /// A read got the latest value, or a write was acknowledged.
  case fresh
  case stale
  /// The request was rejected, or met a timeout of at most a second.
  case failed
  case noAnswer
}

extension Operation {
  /// Whether a success at this time, in nanoseconds, comes after the operation has stalled. The time for
  /// which its messages were held doesn't count.
  @inline(__always)
  func succeedsLate(at now: Int64) -> Bool {
    holds ? stallCause != nil : now - invoked >= Outcomes.stallAfter.nanoseconds
  }

  /// Like `succeedsLate`, but a timeout of exactly one second is a failure in time.
  func failsLate(at now: Int64) -> Bool { succeedsLate(at: now - 1) }
}

/// Counts operations by their present state: fresh, stale, failed or stalled.
public struct Outcomes: Equatable, Sendable {
  /// The number of reads that returned the latest value, plus the number of acknowledged writes.
  public internal(set) var fresh = 0
  /// The number of stale reads. A read is stale if a completed write had already replaced the
  /// returned value when the read began.
  public internal(set) var stale = 0
  /// The number of reads that returned a value that had been overwritten more than `grace` before
  /// the read began.
  public internal(set) var staleBeyondGrace = 0
  public internal(set) var failed = 0
  /// Operations that are still unanswered after `stallAfter`. An operation leaves this count when it
  /// finishes, so a difference between two moments can be negative.
  public internal(set) var stalled = 0
  /// Those of the `failed` and of the `stalled` operations that are writes.
  public internal(set) var failedWrites = 0
  public internal(set) var stalledWrites = 0
  /// Successful reads, whether fresh or stale.
  public internal(set) var reads = 0
  /// Successful operations that took longer than `slowAfter`.
  public internal(set) var slow = 0
  /// Successful operations that had stalled first. They also count as `slow`.
  public internal(set) var late = 0
  /// Those of the `late` operations that are writes, and those that are stale reads.
  public internal(set) var lateWrites = 0
  public internal(set) var lateStale = 0
  /// Those of the `failed` operations that had stalled first, and the writes among them.
  public internal(set) var failedLate = 0
  public internal(set) var failedLateWrites = 0
  /// The number of retries. Every attempt after an operation's first attempt is a retry.
  public internal(set) var retries = 0

  /// The grace period for stale reads. The `old_reads` and `old_share` metrics count a stale read
  /// only if its value had been out of date for longer than this.
  public static let grace = SimDuration.milliseconds(100)
  public static let slowAfter = SimDuration.milliseconds(100)
  public static let stallAfter = SimDuration.seconds(1)

  public init() {}

  public var succeeded: Int { fresh + stale }
  public var finished: Int { succeeded + failed }
  /// Operations that failed or are stalled.
  public var unserved: Int { failed + stalled }
  public var total: Int { finished + stalled }
  /// The share of finished operations that succeeded; nil if none finished.
  public var availability: Double? { finished == 0 ? nil : Double(succeeded) / Double(finished) }
  /// The share of all operations that `count` makes up; 0 if there are none.
  public func share(_ count: KeyPath<Outcomes, Int>) -> Double {
    Double(self[keyPath: count]) / Double(max(1, total))
  }

  public static func + (one: Outcomes, two: Outcomes) -> Outcomes { one.combined(with: two, +) }

  public static func - (one: Outcomes, two: Outcomes) -> Outcomes { one.combined(with: two, -) }

  /// The same outcomes, with each operation counted `weight` times.
  public static func * (outcomes: Outcomes, weight: Int) -> Outcomes {
    outcomes.combined(with: outcomes) { count, _ in count * weight }
  }

  private func combined(with other: Outcomes, _ combine: (Int, Int) -> Int) -> Outcomes {
    var result = self
    result.fresh = combine(fresh, other.fresh)
    result.stale = combine(stale, other.stale)
    result.staleBeyondGrace = combine(staleBeyondGrace, other.staleBeyondGrace)
    result.failed = combine(failed, other.failed)
    result.stalled = combine(stalled, other.stalled)
    result.failedWrites = combine(failedWrites, other.failedWrites)
    result.stalledWrites = combine(stalledWrites, other.stalledWrites)
    result.reads = combine(reads, other.reads)
    result.slow = combine(slow, other.slow)
    result.late = combine(late, other.late)
    result.lateWrites = combine(lateWrites, other.lateWrites)
    result.lateStale = combine(lateStale, other.lateStale)
    result.failedLate = combine(failedLate, other.failedLate)
    result.failedLateWrites = combine(failedLateWrites, other.failedLateWrites)
    result.retries = combine(retries, other.retries)
    return result
  }
}

extension Outcomes {
  public func count(_ outcome: RequestOutcome) -> Int {
    switch outcome {
    case .fresh: fresh - (late - lateStale)
    case .stale: stale - lateStale
    case .failed: failed - failedLate
    case .noAnswer: stalled + late + failedLate
    }
  }

  /// The same operations as they were after one second, when those without an answer were all stalled.
  /// Every share of the result is therefore one of a `RequestOutcome`.
  public var afterOneSecond: Outcomes {
    var then = Outcomes()
    (then.fresh, then.stale) = (count(.fresh), count(.stale))
    (then.failed, then.failedWrites) = (count(.failed), self[.write].count(.failed))
    (then.stalled, then.stalledWrites) = (count(.noAnswer), self[.write].count(.noAnswer))
    (then.reads, then.slow) = (reads - (late - lateWrites), max(0, slow - late))
    (then.staleBeyondGrace, then.retries) = (min(staleBeyondGrace, then.stale), retries)
    return then
  }

  /// The outcomes of the reads alone, or of the writes alone. Slow operations and retries are not counted
  /// by kind, so those counts are 0.
  public subscript(kind: RequestKind) -> Outcomes {
    var part = Outcomes()
    switch kind {
    case .read:
      (part.reads, part.fresh, part.stale) = (reads, reads - stale, stale)
      part.staleBeyondGrace = staleBeyondGrace
      (part.failed, part.stalled) = (failed - failedWrites, stalled - stalledWrites)
      (part.late, part.lateStale) = (late - lateWrites, lateStale)
      part.failedLate = failedLate - failedLateWrites
    case .write:
      part.fresh = succeeded - reads
      (part.failed, part.failedWrites) = (failedWrites, failedWrites)
      (part.stalled, part.stalledWrites) = (stalledWrites, stalledWrites)
      (part.late, part.lateWrites) = (lateWrites, lateWrites)
      (part.failedLate, part.failedLateWrites) = (failedLateWrites, failedLateWrites)
    }
    return part
  }

  /// The kind of request that is served clearly worse than the other. Nil if they are served about
  /// equally, so that one number describes both.
  ///
  /// The shares that failed or stalled must differ by 20 points or by a factor of three, and by more
  /// than three standard errors.
  public var worseKind: RequestKind? { worseKind(in: \.unserved) }

  /// Like `worseKind`, for any harm that is counted by kind.
  public func worseKind(in harm: KeyPath<Outcomes, Int>) -> RequestKind? {
    let kind: RequestKind = self[.write].share(harm) > self[.read].share(harm) ? .write : .read
    let (worse, better) = (self[kind], self[kind.other])
    let (high, low) = (worse.share(harm), better.share(harm))
    let isLarge =
      worse[keyPath: harm] >= 3 && high >= 0.01 && (high - low >= 0.2 || high >= 3 * low)
    return isLarge && worse.differs(from: better, in: harm) ? kind : nil
  }

  /// Whether a share differs from that of other requests by more than three standard errors.
  public func differs(from other: Outcomes, in count: KeyPath<Outcomes, Int>) -> Bool {
    guard total > 0, other.total > 0 else { return false }
    let (difference, pooled) = (share(count) - other.share(count), (self + other).share(count))
    let variance = pooled * (1 - pooled) * (1 / Double(total) + 1 / Double(other.total))
    return difference * difference > 9 * variance
  }

  /// The same outcomes, in which at most `count` reads are stale and the others are fresh.
  public func keepingStaleReads(_ count: Int) -> Outcomes {
    var outcomes = self
    outcomes.stale = min(stale, count)
    outcomes.fresh = succeeded - outcomes.stale
    outcomes.lateStale = min(lateStale, outcomes.stale)
    return outcomes
  }

  /// The outcomes of the operations that have finished.
  public var withoutStalled: Outcomes {
    var outcomes = self
    (outcomes.stalled, outcomes.stalledWrites) = (0, 0)
    return outcomes
  }

  /// The outcomes of the `worseKind`, or all outcomes if there is none.
  public var worst: Outcomes { worseKind.map { self[$0] } ?? self }
}
