import ClusterSim
import Formatting

/// What clients get after a failure, in two facts: the worst, and the end.
public struct WorstHarm: Equatable, Sendable {
  /// The requests that are harmed, among those that began in some period.
  public struct Fact: Equatable, Sendable {
    public let kind: Harm.Kind
    /// If reads and writes fare differently, the larger share is first, and the other follows unless
    /// it is minor.
    public let harms: [Harm]
    /// Whether the harm lasts, and its requests wait for several seconds before they fail.
    public let failsAfterWait: Bool
  }

  public let worst: Fact
  /// The period of `worst`, counted from the failure. `until` is nil if it lasts to the end.
  public let from: SimDuration
  public let until: SimDuration?
  /// The harm in the last five seconds, or nil if clients notice none then. It is `worst` itself if
  /// that lasts, and the two differ only by chance.
  public let end: Fact?
  /// The time for which the requests were observed.
  public let observed: SimDuration
  /// Whether a lasting share will go on changing after that time.
  public let isUnsettled: Bool
  /// The requests of a period that is over which had no response yet when the run ended.
  let stillWaiting: Int

  public var kind: Harm.Kind { worst.kind }
  public var duration: SimDuration { (until ?? observed) - from }
  private var isOneFact: Bool { until == nil && end == worst }

  /// Such as `55% fail from then on`, or `100% fail for 32s, and 100% of writes still fail at the end`.
  ///
  /// - Parameter isBrief: Whether `55%` may stand for `55% of requests`.
  func text(isBrief: Bool) -> String {
    let first = "\(worst.subject(isBrief)) \(kind.verb) \(period)"
    guard let end, !isOneFact else { return first + worst.afterWait }
    let verb = (end.kind.isOutage ? "still " : "") + end.kind.verb
    return "\(first), and \(end.subject(worst.harms[0].requests == nil)) \(verb) at the end"
      + end.afterWait
  }

  /// The two facts as the cells of a table. Of a single fact, the first cell has only the period.
  var cells: Risk.Cost.Cells {
    (
      isOneFact ? period : "\(worst.subject(true)) \(kind.verb) \(period)",
      end.map { "\($0.subject(true)) \($0.kind.verb)\($0.afterWait)" } ?? ""
    )
  }

  private var period: String {
    let start = from < .seconds(1) ? nil : NumberFormat.duration(seconds: from.seconds)
    let stop = NumberFormat.duration(seconds: (until ?? observed).seconds)
    let opening = start.map { "from \($0) to" } ?? "for"
    guard let until else {
      return isUnsettled ? "\(opening) at least \(stop)" : "from \(start ?? "then") on"
    }
    // "Wait for 500ms" would read like the length of a wait, which is over a second, or has no end yet.
    if kind == .waited, start == nil, until < .seconds(2) || stillWaiting > 0 {
      return "if sent in the first \(stop)"
    }
    return "\(start == stop ? "briefly at" : opening) \(stop)"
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

  /// Whether the requests get no response in time, rather than a stale or a slow one.
  public var isOutage: Bool { self != .stale && self != .slow }

  /// `failed` or `waited` in place of both, if that describes nearly all of the harmed requests.
  fileprivate func narrowed(to outcomes: Outcomes) -> Self {
    [.failed, .waited].first {
      self == .failedOrWaited && 20 * outcomes[keyPath: $0.count] >= 19 * outcomes[keyPath: count]
    } ?? self
  }
}

extension WorstHarm {
  /// Returns nil if clients don't notice the failure.
  ///
  /// - Parameters:
  ///   - slices: The outcomes of each time slice since the failure.
  ///   - span: The period after the failure over which a harm must be frequent enough to count.
  ///   - usual: The outcomes without the failure.
  ///   - recoveryTime: For how long the failure is known to have disrupted requests, however few.
  ///   - kinds: The harms to look for, the gravest first. Slowness comes after all of them.
  ///   - isRising: Whether ever more requests fail even without the failure.
  init?(
    _ slices: [Outcomes], span: SimDuration, usual: Outcomes, recoveryTime: SimDuration?,
    among kinds: [Harm.Kind], isRising: Bool = false, dropsPackets: Bool = false
  ) {
    func series(_ kind: Harm.Kind) -> HarmSeries {
      HarmSeries(slices: slices, usual: usual, kind: kind)
    }
    let early = slices.indices.prefix(Diagnosis.slice(at: .zero + span))
    let (outage, slow) = (series(.failedOrWaited), series(.slow))
    // A few failures must not hide a slowness that a hundred times as many requests have.
    // And where some requests fail anyway, a few more may be chance.
    let isSlow = slow.isFrequent(early)
    let isBrief =
      recoveryTime != .zero && outage.isClear(in: slices.indices)
      && outage.rise(in: slices.indices) > (isSlow ? slow.rise(in: slices.indices) / 100 : 0)
    let frequent = kinds.map(series).first { $0.isFrequent(early) }
    guard let series = frequent ?? (isBrief ? outage : isSlow ? slow : nil) else { return nil }

    var period = series.worstPeriod(isSteady: !dropsPackets)
    guard !period.isEmpty else { return nil }
    let last = series.end(after: period)
    let isLeft =
      series.isNoticed(in: last)
      || recoveryTime == nil && series.kind.isOutage && series.rise(in: last) > 0
    if isLeft, !series.differ(period, last, by: 0) { period = period.lowerBound..<slices.count }
    let lasts = period.upperBound == slices.count
    worst = Fact(period, of: series)
    if lasts {
      // A harm that comes and goes, as under packet loss, has no share of its own in five seconds.
      let grows = series.differ(period, last) && series.rise(in: last) > series.rise(in: period)
      end = grows && !dropsPackets ? Fact(last, of: series, since: period.lowerBound) : worst
    } else if isLeft {
      end = Fact(last, of: series, since: period.upperBound)
    } else {
      end = usual.total > 0 && slow.isNoticed(in: last) ? Fact(last, of: slow) : nil
    }
    from = OutcomeRecord.slice * period.lowerBound
    until = lasts ? nil : OutcomeRecord.slice * period.upperBound
    observed = OutcomeRecord.slice * slices.count
    // Replicas that can't reach each other differ on ever more keys, so a stale share doesn't hold.
    isUnsettled = series.kind == .stale || isRising && series.rise(in: last) < 0.95
    stillWaiting = lasts ? 0 : series.sum(0..<period.upperBound).stalled
  }
}

extension WorstHarm.Fact {
  /// - Parameter start: The slice in which a lasting harm began, if that is before `period`.
  fileprivate init(_ period: Range<Int>, of series: HarmSeries, since start: Int? = nil) {
    let (kind, second) = (series.kind, HarmSeries.second)
    // The text leaves out a start in the first second, which matters for the share of a brief harm.
    let isShort = period.upperBound <= 2 * second
    let range = isShort && period.lowerBound < second ? 0..<period.upperBound : period
    let lasts = range.upperBound == series.slices.count
    // The harm begins and ends somewhere inside the outermost slices, which would dilute its share.
    // A brief harm has so few requests that the choice would exaggerate any but a total outage.
    let (whole, inner) = (series.sum(range), series.sum(range.dropFirst().dropLast()))
    let isDiluted = inner.share(kind.count) > max(whole.share(kind.count), isShort ? 0.95 : 0)
    let outcomes = isDiluted && start == nil ? inner : whole
    let rises = RequestKind.allCases.filter { series.of($0).rise(in: range) > 0 }
    let shares = rises == [.write] ? [Harm(kind, of: .write, in: outcomes)] : outcomes.harms(kind)
    let isMinor = shares.last!.count <= shares[0].count && shares.last!.share < 0.1
    harms = isMinor ? [shares[0]] : shares
    // The latest requests of a lasting harm are still waiting for the timeout that the earlier ones
    // have met.
    let all = (start ?? range.lowerBound)..<range.upperBound
    let decided = lasts && whole.stalled > 0 ? series.sum(all.prefix((all.count + 1) / 2)) : outcomes
    // "Wait for 16s" would say that these requests then succeed.
    let mayFail = !lasts && 2 * whole.stalled > whole.waited && 10 * whole.stalled <= 9 * whole.waited
    self.kind = mayFail ? kind : kind.narrowed(to: decided[keyPath: kind.count] > 0 ? decided : whole)
    let latest = series.sum(all.suffix(6 * second))
    failsAfterWait = lasts && self.kind == .failed && latest.stalled > latest.failed
  }

  fileprivate func subject(_ isBrief: Bool) -> String {
    isBrief && harms[0].requests == nil
      ? NumberFormat.percent(harms[0].share) : harms.map(\.subject).listed
  }

  fileprivate var afterWait: String { failsAfterWait ? ", after a wait" : "" }
}
