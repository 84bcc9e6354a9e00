import ClusterSim
import Formatting

/// The worst that clients get after a failure, and when.
public struct WorstHarm: Equatable, Sendable {
  public let kind: Harm.Kind
  /// The shares among the requests that began between `from` and `until`. If reads and writes fare
  /// differently, the larger share is first, and the other follows unless it is minor.
  public let harms: [Harm]
  /// The time since the failure. `until` is nil if the harm lasts as long as it was observed.
  public let from: SimDuration
  public let until: SimDuration?
  /// The requests of a harm that has ended which had no response yet when the run did.
  public let stillWaiting: Int
  /// Whether the requests of a lasting harm wait for several seconds before they fail.
  private let failsAfterWait: Bool
  /// Whether nearly all of the harmed requests are in `stillWaiting`.
  private let areWaitsOpen: Bool
  /// The time for which the requests were observed.
  private let observed: SimDuration
  /// Whether a lasting share will go on changing after that time.
  private let isUnsettled: Bool
  /// The smaller share that remains after `until`, if it does.
  public let remainder: Harm?
  /// The smaller shares that come before a lasting harm, if they are of the same requests.
  private let prelude: [Harm]

  /// Such as `100% fail from 15s to 26s`, `89% of writes wait for 4.0s` or `55% fail from then on`.
  public var text: String {
    let first = prelude.first ?? harms[0]
    return first.requests == nil ? "\(NumberFormat.percent(first.share)) \(predicate)" : clause
  }

  /// Like `text`, as a clause of a sentence.
  var clause: String { "\((prelude.isEmpty ? harms : prelude).map(\.subject).listed) \(predicate)" }

  private var predicate: String {
    let verb = kind.verb
    let start = from < .seconds(1) ? nil : NumberFormat.duration(seconds: from.seconds)
    let period = "\(verb) \(start.map { "from \($0) to" } ?? "for") "
    if let start, let earlier = prelude.first {
      return "\(verb) for \(start), then " + Self.sequel(harms[0], to: earlier)
    }
    // A remainder that is about as large is no end.
    let goesOn = remainder.map {
      $0.requests == harms[0].requests && $0.kind == kind && $0.share > 0.8 * harms[0].share
    }
    guard let until, goesOn != true else {
      return isUnsettled
        ? period + "at least " + NumberFormat.duration(seconds: observed.seconds)
        : "\(verb) from \(start ?? "then") on" + (failsAfterWait ? ", after a wait" : "")
    }
    let rest = remainder.map {
      ", then " + Self.sequel($0, to: harms[0]) + ($0.kind == kind ? "" : " " + $0.kind.verb)
    }
    let end = NumberFormat.duration(seconds: until.seconds)
    // "Wait for 500ms" would read like the length of a wait, which is over a second, or has no end yet.
    if kind == .waited, start == nil, until < .seconds(2) || areWaitsOpen {
      return "wait, in the first \(end)" + (rest ?? "")
    }
    return (start == end ? "\(verb) briefly at " : period) + end + (rest ?? "")
  }

  /// Words a later share, and says of which requests only if those differ: `33%` or `33% of all`.
  private static func sequel(_ harm: Harm, to first: Harm) -> String {
    let whose = harm.requests == first.requests ? "" : " of \(harm.requests?.plural ?? "all")"
    return NumberFormat.percent(harm.share) + whose
  }
}

extension Harm.Kind {
  public var verb: String {
    switch self {
    case .failed: "fail"
    case .waited: "wait"
    case .failedOrWaited: "fail or wait"
    case .stale: "are stale"
    case .slow: "take over \(Outcomes.slowAfter)"
    }
  }

  /// `failed` or `waited` in place of both, if that describes nearly all of the harmed requests.
  fileprivate func narrowed(to outcomes: Outcomes) -> Self {
    [.failed, .waited].first {
      self == .failedOrWaited && 20 * outcomes[keyPath: $0.count] >= 19 * outcomes[keyPath: count]
    } ?? self
  }
}

extension Outcomes {
  /// Like `harms`, but without a second share that is under 10% and fewer requests than the first.
  fileprivate func mainHarms(_ kind: Harm.Kind) -> [Harm] {
    let shares = harms(kind)
    let counts = shares.map { of($0.requests)[keyPath: kind.count] }
    return counts.last! > counts[0] || shares.last!.share >= 0.1 ? shares : [shares[0]]
  }
}

extension WorstHarm {
  /// Returns nil if clients don't notice the failure.
  ///
  /// - Parameters:
  ///   - slices: The outcomes of each time slice since the failure.
  ///   - span: The period after the failure over which a harm must be frequent enough to count.
  ///   - usual: The outcomes without the failure.
  ///   - isDisrupted: Whether the failure is known to have disrupted requests, however few.
  ///   - kinds: The harms to look for, the gravest first. Slowness comes after all of them.
  ///   - isRising: Whether ever more requests fail even without the failure.
  init?(
    _ slices: [Outcomes], span: SimDuration, usual: Outcomes, isDisrupted: Bool,
    among kinds: [Harm.Kind], isRising: Bool = false
  ) {
    func sum(_ range: Range<Int>) -> Outcomes { slices[range].reduce(Outcomes(), +) }
    func extra(_ kind: Harm.Kind, of requests: RequestKind?, in outcomes: Outcomes) -> Double {
      outcomes.of(requests).share(kind.count) - usual.of(requests).share(kind.count)
    }
    let all = sum(slices.indices)
    let early = sum(0..<min(slices.count, Diagnosis.slice(at: .zero + span)))
    func isFrequent(_ kind: Harm.Kind) -> Bool {
      // Where distance slows many requests anyway, their share drifts by a few points.
      let drift = kind == .slow ? min(usual.share(\.slow), 1 - usual.share(\.slow)) / 4 : 0
      return [early, all].contains {
        extra(kind, of: kind == .stale ? .read : nil, in: $0) >= max(kind.threshold, drift)
      }
    }
    // A few failures must not hide a slowness that a hundred times as many requests have.
    // And where some requests fail anyway, a few more may be chance.
    let harmed = Harm.Kind.failedOrWaited.count
    let isBrief =
      isDisrupted && (usual[keyPath: harmed] == 0 || all.differs(from: usual, in: harmed))
      && extra(.failedOrWaited, of: nil, in: all)
        > (isFrequent(.slow) ? extra(.slow, of: nil, in: all) / 100 : 0)
    // The few writes can fail while the many reads keep the share of all requests as it was.
    let harmsOnlyWrites =
      kinds.contains(.failedOrWaited) && !isFrequent(.failedOrWaited)
      && [early, all].allSatisfy { extra(.failedOrWaited, of: .write, in: $0) >= 0.05 }
      && all[.write].differs(from: usual[.write], in: harmed)
    guard
      let kind = harmsOnlyWrites
        ? .failedOrWaited
        : kinds.first(where: isFrequent)
          ?? (isBrief ? .failedOrWaited : isFrequent(.slow) ? .slow : nil)
    else { return nil }
    let series = HarmSeries(slices: slices, usual: usual, kind: kind)
    var range = (harmsOnlyWrites ? series.of(.write) : series).period
    guard !range.isEmpty else { return nil }
    // The text leaves out a start in the first second, which matters for the share of a brief harm.
    let isShort = range.upperBound <= Diagnosis.slice(at: .second(2))
    if isShort, range.lowerBound < Diagnosis.slice(at: .second(1)) { range = 0..<range.upperBound }
    // The harm begins and ends somewhere inside the outermost slices, which would dilute its share.
    // A brief harm has so few requests that the choice would exaggerate any but a total outage.
    let (whole, inner) = (sum(range), sum(range.dropFirst().dropLast()))
    let isDiluted = inner.share(kind.count) > max(whole.share(kind.count), isShort ? 0.95 : 0)
    let outcomes = isDiluted ? inner : whole
    harms = harmsOnlyWrites ? [Harm(kind, of: .write, in: outcomes)] : outcomes.mainHarms(kind)
    let isLasting = range.upperBound == slices.count
    // The latest requests of a lasting harm are still waiting for the timeout that the earlier ones
    // have met.
    func firstHalf(_ range: Range<Int>) -> Outcomes { sum(range.prefix((range.count + 1) / 2)) }
    stillWaiting = isLasting ? 0 : whole.stalled
    areWaitsOpen = 10 * stillWaiting > 9 * whole.waited
    // "Wait for 16s" would say that these requests then succeed.
    let mayFail = !areWaitsOpen && 2 * stillWaiting > whole.waited
    self.kind = mayFail ? kind : kind.narrowed(to: isLasting ? firstHalf(range) : outcomes)
    let latest = sum(range.suffix(Diagnosis.slice(at: .second(6))))
    failsAfterWait = isLasting && self.kind == .failed && latest.stalled > latest.failed
    observed = OutcomeRecord.slice * slices.count
    // Replicas that can't reach each other differ on ever more keys, so a stale share doesn't hold.
    isUnsettled = kind == .stale || isRising && outcomes.share(kind.count) < 0.95
    from = OutcomeRecord.slice * range.lowerBound
    until = isLasting ? nil : OutcomeRecord.slice * range.upperBound
    let before = sum(0..<range.lowerBound)
    let earlier = before.mainHarms(self.kind)
    let hasPrelude =
      isLasting && kind != .stale && from >= .seconds(1) && harms.count == 1
      && (harms[0].requests == nil || earlier.map(\.requests) == [harms[0].requests])
      && extra(self.kind, of: earlier[0].requests, in: before) > harms[0].share / 5
    prelude = hasPrelude ? earlier : []
    let after = range.upperBound..<slices.count
    let (rest, end) = (sum(after).harms(kind)[0], sum(after.suffix(after.count / 2)))
    let remains = extra(kind, of: rest.requests, in: end) >= kind.threshold
    remainder =
      remains && end.differs(from: usual, in: kind.count)
      ? Harm(kind.narrowed(to: firstHalf(after)), rest) : nil
  }
}
