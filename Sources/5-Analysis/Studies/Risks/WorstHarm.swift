import ClusterSim
import Formatting

/// The worst that clients get after a failure, and when.
public struct WorstHarm: Equatable, Sendable {
  /// The share among the requests that began between `from` and `until`.
  public let harm: Harm
  /// The time since the failure. `until` is nil if the harm lasts as long as it was observed.
  public let from: SimDuration
  public let until: SimDuration?

  public var kind: Harm.Kind { harm.kind }

  /// Such as `100% fail from 15s to 26s` or `89% of writes wait for 4.0s`.
  public var text: String {
    let subject = harm.requests == nil ? NumberFormat.percent(harm.share) : harm.subject
    return "\(subject) \(predicate)"
  }

  /// Like `text`, as a clause of a sentence.
  var clause: String { "\(harm.subject) \(predicate)" }

  private var predicate: String {
    let verb =
      switch kind {
      case .failed: "fail"
      case .waited: "wait"
      case .failedOrWaited: "fail or wait"
      case .stale: "are stale"
      case .slow: "take over \(Outcomes.slowAfter)"
      }
    let (start, end) = (
      NumberFormat.duration(seconds: from.seconds),
      until.map { NumberFormat.duration(seconds: $0.seconds) }
    )
    guard from >= .seconds(1) else { return verb + (end.map { " for \($0)" } ?? "") }
    return "\(verb) from \(start) " + (end.map { "to \($0)" } ?? "on")
  }
}

extension WorstHarm {
  private static let second = Diagnosis.slice(at: .second(1))

  /// Returns nil if clients don't notice the failure.
  ///
  /// - Parameters:
  ///   - slices: The outcomes of each time slice since the failure.
  ///   - usual: The outcomes without the failure.
  ///   - isDisrupted: Whether the failure is known to have disrupted requests, however few.
  init?(_ slices: [Outcomes], usual: Outcomes, isDisrupted: Bool) {
    func sum(_ range: Range<Int>) -> Outcomes {
      slices[range.clamped(to: slices.indices)].reduce(Outcomes(), +)
    }
    func extra(_ kind: Harm.Kind, in outcomes: Outcomes) -> Double {
      let requests: RequestKind? = kind == .stale ? .read : nil
      return Harm(kind, of: requests, in: outcomes).share
        - Harm(kind, of: requests, in: usual).share
    }
    let all = sum(slices.indices)
    func isNoticed(_ kind: Harm.Kind) -> Bool {
      let isCertain = isDisrupted && kind == .failedOrWaited
      return isCertain ? extra(kind, in: all) > 0 : extra(kind, in: all) >= kind.threshold
    }
    let worst = [Harm.Kind.failedOrWaited, .stale].filter(isNoticed).max {
      extra($0, in: all) < extra($1, in: all)
    }
    guard let kind = worst ?? (isNoticed(.slow) ? .slow : nil) else { return nil }
    // The interval covers the seconds that are at least half as bad as the worst one, without the
    // harmless slices at its ends.
    let seconds = stride(from: 0, to: slices.count, by: Self.second).map { $0..<$0 + Self.second }
    let peak = seconds.map { extra(kind, in: sum($0)) }.max()!
    let bad = seconds.filter { extra(kind, in: sum($0)) >= peak / 2 }
    func isHit(_ slice: Int) -> Bool {
      slices.indices.contains(slice) && extra(kind, in: slices[slice]) >= peak / 2
    }
    guard var first = bad.first?.first(where: isHit), var last = bad.last?.last(where: isHit) else {
      return nil
    }
    while isHit(first - 1) { first -= 1 }
    while isHit(last + 1) { last += 1 }
    // The harm begins and ends somewhere inside the outermost slices, which would dilute its share.
    let inner = last - first >= 2 ? first + 1..<last : first..<last + 1
    let outcomes = sum(inner)
    // One verb is enough if it describes nearly all of the harmed requests.
    let verb = [Harm.Kind.failed, .waited].first {
      kind == .failedOrWaited
        && 20 * outcomes[keyPath: $0.count] >= 19 * outcomes[keyPath: kind.count]
    }
    harm = outcomes.harms(verb ?? kind)[0]
    from = OutcomeRecord.slice * first
    until = last >= slices.count - Self.second ? nil : OutcomeRecord.slice * (last + 1)
  }
}
