import ClusterSim
import Formatting

/// The harm that clients get after a failure, and when.
public struct WorstHarm: Equatable, Sendable {
  /// A time in which the harm is about even.
  struct Phase: Equatable, Sendable {
    let kind: Harm.Kind
    /// The shares among the requests that began in this time. If reads and writes fare differently,
    /// the larger share is first, and the other follows unless it is minor.
    let harms: [Harm]
    /// The time since the failure. `until` is nil if the phase lasts as long as it was observed.
    let from: SimDuration
    let until: SimDuration?
    /// The requests of a phase that has ended which had no response yet when the run did.
    let stillWaiting: Int
    /// Whether nearly all of the harmed requests are in `stillWaiting`.
    let areWaitsOpen: Bool
    /// Whether the requests of a lasting phase wait for several seconds before they fail.
    let failsAfterWait: Bool
  }

  /// There is at least one. Between and after them, clients notice nothing.
  let phases: [Phase]
  /// The time for which the requests were observed.
  let observed: SimDuration
  /// Whether a lasting share will go on changing after that time.
  private let isUnsettled: Bool

  /// The phase with the largest share.
  var worst: Phase { phases.max { $0.harms[0].share < $1.harms[0].share }! }
  /// The harm that is left at the end, if any is.
  var lasting: Phase? { phases.last.flatMap { $0.until == nil ? $0 : nil } }
  public var kind: Harm.Kind { worst.kind }
  /// For how long the largest share was observed.
  public var duration: SimDuration { (worst.until ?? observed) - worst.from }

  /// Such as `100% fail from 15s to 26s`, `89% of writes wait for 4.0s` or `55% fail from then on`.
  public var text: String {
    let first = phases[0].harms[0]
    return first.requests == nil ? "\(NumberFormat.percent(first.share)) \(predicate)" : clause
  }

  /// Like `text`, as a clause of a sentence.
  var clause: String { "\(phases[0].harms.map(\.subject).listed) \(predicate)" }

  private var predicate: String {
    opening + zip(phases.dropFirst(), phases).map { ", then " + Self.sequel($0, to: $1) }.joined()
  }

  private static func time(_ time: SimDuration) -> String {
    NumberFormat.duration(seconds: time.seconds)
  }

  private var opening: String {
    let (first, verb) = (phases[0], phases[0].kind.verb)
    let start = first.from < .seconds(1) ? nil : Self.time(first.from)
    let period = "\(verb) \(start.map { "from \($0) to" } ?? "for") "
    guard let until = first.until else {
      return isUnsettled
        ? period + "at least " + Self.time(observed)
        : "\(verb) from \(start ?? "then") on" + (first.failsAfterWait ? ", after a wait" : "")
    }
    let end = Self.time(until)
    // "Wait for 500ms" would read like the length of a wait, which is over a second, or has no end yet.
    if first.kind == .waited, start == nil, until < .seconds(2) || first.areWaitsOpen {
      return "wait, in the first \(end)"
    }
    return (start == end ? "\(verb) briefly at " : period) + end
  }

  /// Words what differs from the phase before, as in `33%`, `33% of all wait` or `8% until 40s`.
  private static func sequel(_ phase: Phase, to earlier: Phase) -> String {
    let (first, before) = (phase.harms[0], earlier.harms.map(\.requests))
    let isSame = phase.harms.count == 1 && before == [first.requests]
    let shares = phase.harms.map {
      NumberFormat.percent($0.share) + (isSame ? "" : " of \($0.requests?.plural ?? "all")")
    }
    let start = phase.from == earlier.until ? nil : " from \(time(phase.from))"
    let period =
      phase.until.map { (start.map { $0 + " to " } ?? " until ") + time($0) }
      ?? start.map { $0 + " on" }
    return shares.listed + (phase.kind == earlier.kind ? "" : " " + phase.kind.verb)
      + (period ?? "")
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
    among kinds: [Harm.Kind], isRising: Bool = false, dropsPackets: Bool = false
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
      // The few writes can fail while the many reads keep the share of all requests as it was.
      return [early, all].contains {
        extra(kind, of: kind == .stale ? .read : nil, in: $0) >= max(kind.threshold, drift)
      }
        || [early, all].allSatisfy { extra(kind, of: .write, in: $0) >= 0.05 }
          && all[.write].differs(from: usual[.write], in: kind.count)
    }
    // A few failures must not hide a slowness that a hundred times as many requests have.
    // And where some requests fail anyway, a few more may be chance.
    let harmed = Harm.Kind.failedOrWaited.count
    let isBrief =
      isDisrupted && (usual[keyPath: harmed] == 0 || all.differs(from: usual, in: harmed))
      && extra(.failedOrWaited, of: nil, in: all)
        > (isFrequent(.slow) ? extra(.slow, of: nil, in: all) / 100 : 0)
    guard
      let kind = kinds.first(where: isFrequent)
        ?? (isBrief ? .failedOrWaited : isFrequent(.slow) ? .slow : nil)
    else { return nil }
    let series = HarmSeries(
      slices: slices, usual: usual, kind: kind, swings: dropsPackets || kind == .stale)
    var noticed = series.noticedPhases
    guard let first = noticed.first, let last = noticed.last else { return nil }
    // A share that goes on rising has no phases that would hold.
    let rises =
      isRising && last.upperBound == slices.count && series.sum(last).share(kind.count) < 0.95
    if rises { noticed = [first.lowerBound..<last.upperBound] }
    phases = noticed.map { Phase($0, of: series) }
    observed = OutcomeRecord.slice * slices.count
    // Replicas that can't reach each other differ on ever more keys, so a stale share doesn't hold.
    isUnsettled = kind == .stale || rises
  }
}

extension HarmSeries {
  /// A sentence has room for this many phases.
  private static let maxPhases = 3

  /// The phase that harms the most requests, and the others that matter beside it.
  fileprivate var noticedPhases: [Range<Int>] {
    let all = phases
    func weight(_ range: Range<Int>) -> Double {
      max(extra(in: range), Double(sum(range)[.write].total) * rise(in: range))
    }
    guard let main = all.max(by: { weight($0) < weight($1) }), weight(main) > 0 else { return [] }
    var noticed = all.filter { range in
      guard range != main, rise(in: range) <= rise(in: main) else { return true }
      // Stale reads grow from none, which is one harm.
      guard kind != .stale || range.lowerBound > main.lowerBound else { return false }
      let lasts =
        range.upperBound == slices.count
        && rise(in: range.suffix(range.count / 2)) >= kind.threshold
      return lasts
        || range.count >= Self.second && rise(in: range) >= max(kind.threshold, rise(in: main) / 10)
    }
    while noticed.count > Self.maxPhases {
      let joined = zip(noticed, noticed.dropFirst().dropLast()).map {
        $0.lowerBound..<$1.upperBound
      }
      let index = joined.indices.min { joined[$0].count < joined[$1].count }!
      noticed.replaceSubrange(index...index + 1, with: [joined[index]])
    }
    return noticed
  }
}

extension WorstHarm.Phase {
  fileprivate init(_ period: Range<Int>, of series: HarmSeries) {
    let (kind, second) = (series.kind, HarmSeries.second)
    // The text leaves out a start in the first second, which matters for the share of a brief harm.
    let isShort = period.upperBound <= 2 * second
    let range = isShort && period.lowerBound < second ? 0..<period.upperBound : period
    // The harm begins and ends somewhere inside the outermost slices, which would dilute its share.
    // A brief harm has so few requests that the choice would exaggerate any but a total outage.
    let (whole, inner) = (series.sum(range), series.sum(range.dropFirst().dropLast()))
    let isDiluted = inner.share(kind.count) > max(whole.share(kind.count), isShort ? 0.95 : 0)
    let outcomes = isDiluted ? inner : whole
    let rises = RequestKind.allCases.filter {
      outcomes[$0].share(kind.count) > series.usual[$0].share(kind.count)
    }
    harms = rises == [.write] ? [Harm(kind, of: .write, in: outcomes)] : outcomes.mainHarms(kind)
    let isLasting = range.upperBound == series.slices.count
    stillWaiting = isLasting ? 0 : whole.stalled
    areWaitsOpen = 10 * stillWaiting > 9 * whole.waited
    // "Wait for 16s" would say that these requests then succeed.
    let mayFail = !areWaitsOpen && 2 * stillWaiting > whole.waited
    // The latest requests of a lasting harm are still waiting for the timeout that the earlier ones
    // have met.
    let decided = isLasting ? series.sum(range.prefix((range.count + 1) / 2)) : outcomes
    self.kind = mayFail ? kind : kind.narrowed(to: decided)
    let latest = series.sum(range.suffix(6 * second))
    failsAfterWait = isLasting && self.kind == .failed && latest.stalled > latest.failed
    from = OutcomeRecord.slice * range.lowerBound
    until = isLasting ? nil : OutcomeRecord.slice * range.upperBound
  }
}
