import ClusterSim
import Formatting

/// What clients get after a failure, in two facts: the worst, and the end.
public struct WorstHarm: Equatable, Sendable {
  /// The requests that are harmed, among those that began in some period.
  public struct Fact: Equatable, Sendable {
    public let kind: Harm.Kind
    /// If reads and writes fare differently, the larger share is first, and a minor one is left out.
    public let harms: [Harm]
    /// The harmed share of all requests, or of the reads if they are stale.
    public let share: Double
    /// The share of stale reads without the failure, if these are stale reads and that share shows.
    let usualShare: Double?
    /// Whether the harm lasts, and its requests wait for several seconds before they fail.
    public let failsAfterWait: Bool
    /// Whether the shares are of whole multi-key queries.
    public let isOfQueries: Bool
  }

  public let worst: Fact
  /// The period of `worst`, counted from the failure. `until` is nil if it lasts to the end.
  public let from: SimDuration
  public let until: SimDuration?
  /// Whether a smaller share fails or waits for seconds before that period, or after it.
  public let isPeak: Bool
  /// The harm in the last five seconds, or nil if clients notice none then. It is `worst` itself if
  /// that lasts, and the two differ only by chance.
  public let end: Fact?
  /// The time for which the requests were observed.
  public let observed: SimDuration
  /// Whether the harmed share may still be changing when the test ends.
  public let isUnsettled: Bool
  /// The requests of a period that is over which had no response yet when the run ended.
  let stillWaiting: Int

  public var kind: Harm.Kind { worst.kind }
  public var duration: SimDuration { (until ?? observed) - from }
  /// The fact with the larger share. That is the end if the harm lasts and grows.
  public var peak: Fact { until == nil ? end ?? worst : worst }
  private var isOneFact: Bool { until == nil && end == worst }

  /// Such as `55% fail from then on`, or `100% fail for 32s, and 100% of writes still fail at the end`.
  /// Unless it is brief, it begins with `55% of requests`.
  func text(isBrief: Bool) -> String {
    let rest = isPeak ? " (fewer at other times)" : ""
    let first = "\(worst.subject(isBrief)) \(kind.verb) \(period)\(rest)"
    guard let end, !isOneFact else { return first + worst.afterWait }
    let subject = end.subject(worst.harms[0].requests == nil) + (end.kind.isOutage ? " still" : "")
    return "\(first), and \(subject) \(end.kind.verb) at the end\(end.afterWait)"
  }

  /// The text for a narrow column, such as `stale 11% → 15% for 20s`.
  public var briefText: String {
    kind == .stale ? "stale \(worst.rise) \(period)" : text(isBrief: true)
  }

  /// The two facts as the cells of a table.
  func cells(isBrief: Bool) -> Risk.Cost.Cells {
    let last = end.map { "\($0.subject(isBrief)) \($0.kind.verb)\($0.afterWait)" }
    return ("\(worst.subject(isBrief)) \(kind.verb) \(period)", last ?? "")
  }

  private var period: String {
    let start = from < .seconds(1) ? nil : NumberFormat.duration(seconds: from.seconds)
    let stop = NumberFormat.duration(seconds: (until ?? observed).seconds)
    let opening = start.map { "from \($0) to" } ?? "for"
    guard let until else {
      return isUnsettled ? "\(opening) at least \(stop)" : "from \(start ?? "then") on"
    }
    // "Wait for 500ms" would read like the length of a wait, which is over a second, or has no end yet.
    if kind == .waited, start == nil, until < .seconds(2) || 2 * stillWaiting > worst.harms[0].count
    {
      return "if sent in the first \(stop)"
    }
    return "\(start == stop ? "briefly at" : opening) \(stop)"
  }
}

extension WorstHarm {
  /// Returns nil if clients don't notice the failure. `slices` has the outcomes of each time slice since
  /// the failure, and `usual` those without it.
  ///
  /// - Parameters:
  ///   - span: The period after the failure over which a harm must be frequent enough to count. Stale
  ///     reads also count if they are frequent for a second or more, as after a restart.
  ///   - kinds: The harms to look for, the gravest first. Slowness comes after all of them.
  ///   - isRising: Whether ever more requests fail even without the failure.
  init?(
    _ slices: [Outcomes], span: SimDuration, usual: Outcomes, recoveryTime: SimDuration?,
    among kinds: [Harm.Kind], isRising: Bool = false,
    dropsPackets: Bool = false, isOfQueries: Bool = false
  ) {
    func series(_ kind: Harm.Kind) -> HarmSeries {
      let swing = dropsPackets ? 0.25 : kind == .stale ? 0.1 : 0.05
      return HarmSeries(
        slices: slices, usual: usual, kind: kind, swing: swing, isOfQueries: isOfQueries)
    }
    let (all, outage, slow) = (slices.indices, series(.failedOrWaited), series(.slow))
    let ranges = [all.prefix(Diagnosis.slice(at: .zero + span)), all]
    let frequent = (kinds.map(series) + [slow]).first { series in
      ranges.contains { series.isNoticed(in: $0, isShort: false) }
        || kinds == [.stale] && series.kind == .stale && series.isClear(in: all)
          && series.worstPeriod.count >= HarmSeries.second
          && series.isNoticed(in: series.worstPeriod)
    }
    // A few failures must not hide a slowness that a hundred times as many requests have.
    let isBrief =
      kinds != [.stale] && recoveryTime != .zero && [nil, .slow].contains(frequent?.kind)
      && outage.isClear(in: all)
      && outage.rise(in: all) > (frequent?.rise(in: all) ?? 0) / 100
    guard let series = isBrief ? outage : frequent,
      case var period = series.continued(series.worstPeriod),
      !period.isEmpty
    else { return nil }
    let (last, second) = (series.end(after: period), HarmSeries.second)
    let isLeft =
      series.isNoticed(in: last)
      || recoveryTime == nil && series.kind.isOutage && series.rise(in: last) > 0
    if isLeft, !series.differ(period, last) { period = period.lowerBound..<slices.count }
    if period == all, let peak = series.openingPeak { period = peak }
    let lasts = period.upperBound == slices.count
    worst = Fact(period, of: series)
    if lasts {
      // A smaller share at the end of a harm that lasts is only a pause.
      let grows = series.differ(period, last) && series.rise(in: last) > series.rise(in: period)
      end = grows ? Fact(last, of: series) : worst
    } else {
      let isSlow = usual.total > 0 && slow.rise(in: last) >= 0.2
      end = isLeft || isSlow ? Fact(last, of: isLeft ? series : slow) : nil
    }
    from = OutcomeRecord.slice * period.lowerBound
    until = lasts ? nil : OutcomeRecord.slice * period.upperBound
    let sides = [period.lowerBound - 3 * second, isLeft ? all.count : period.upperBound + second]
    isPeak = sides.map { ($0..<$0 + 2 * second).clamped(to: all) }.contains {
      series.kind.isOutage && series.isNoticed(in: $0)
        && 10 * series.rise(in: $0) > series.rise(in: period)
    }
    observed = OutcomeRecord.slice * slices.count
    // Replicas that can't reach each other differ on ever more keys, so a stale share doesn't hold.
    isUnsettled = series.kind == .stale || isRising && series.rise(in: last) < 0.95
    stillWaiting = lasts ? 0 : series.sum(0..<period.upperBound).stalled
  }
}

extension WorstHarm.Fact {
  fileprivate init(_ period: Range<Int>, of series: HarmSeries) {
    let (kind, slices, second) = (series.kind, series.slices, HarmSeries.second)
    // The text leaves out a start in the first second, which matters for the share of a brief harm.
    let isShort = period.upperBound <= 2 * second
    let range = isShort && period.lowerBound < second ? 0..<period.upperBound : period
    // The harm begins and ends somewhere inside the outermost slices, which would dilute its share.
    // A brief harm has so few requests that the choice would exaggerate any but a total outage.
    let (whole, inner) = (series.sum(range), series.sum(range.dropFirst().dropLast()))
    let isDiluted = inner.share(kind.count) > max(whole.share(kind.count), isShort ? 0.95 : 0)
    let outcomes = isDiluted ? inner : whole
    share = outcomes.of(kind == .stale ? .read : nil).share(kind.count)
    let rises = RequestKind.allCases.filter { series.of($0).rise(in: range) > 0 }
    let shares = rises == [.write] ? [Harm(kind, of: .write, in: outcomes)] : outcomes.harms(kind)
    harms = shares.last!.count <= shares[0].count && shares.last!.share < 0.1 ? [shares[0]] : shares
    // The latest requests of a lasting harm still wait for the timeout that the earlier ones have met.
    let isOpen = range.upperBound == slices.count && whole.stalled > 0
    let earlier = series.sum(slices.prefix { $0.stalled == 0 }.indices.suffix(5 * second))
    let decided = isOpen && earlier[keyPath: kind.count] > 0 ? earlier : outcomes
    // `failed` or `waited` stands for both, if it describes nearly all of the harmed requests.
    let narrower = [Harm.Kind.failed, .waited].first {
      kind == .failedOrWaited && decided.share($0.count) >= 0.95 * decided.share(kind.count)
    }
    self.kind = narrower ?? kind
    isOfQueries = series.isOfQueries
    let usual = series.usual[.read].share(\.stale)
    usualShare = kind == .stale && usual >= 0.005 ? usual : nil
    let latest = series.sum(slices.indices.suffix(6 * second))
    failsAfterWait = isOpen && narrower == .failed && latest.stalled > latest.failed
  }

  fileprivate func subject(_ isBrief: Bool) -> String {
    guard !isOfQueries else { return NumberFormat.percent(harms[0].share) + " of queries" }
    if kind == .stale { return rise + " of reads" }
    return isBrief && harms[0].requests == nil
      ? NumberFormat.percent(harms[0].share) : harms.map(\.subject).listed
  }

  /// Such as `15%`, or `11% → 15%` if reads are stale anyway.
  fileprivate var rise: String {
    [usualShare, harms[0].share].compactMap { $0 }.map { NumberFormat.percent($0) }.joined(
      separator: " → ")
  }

  /// Such as `33% fail` or `100% of writes wait`.
  public var text: String { "\(subject(true)) \(kind.verb)" }

  fileprivate var afterWait: String { failsAfterWait ? ", after a wait" : "" }
}
