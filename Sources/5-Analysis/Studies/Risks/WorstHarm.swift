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
  /// The time for which the requests were observed.
  private let observed: SimDuration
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
      let isOfSame = earlier.requests == harms[0].requests
      return "\(verb) for \(start), then "
        + (isOfSame ? NumberFormat.percent(harms[0].share) : harms[0].subject)
    }
    // A remainder that is about as large is no end.
    let goesOn = remainder.map {
      $0.requests == harms[0].requests && $0.kind == kind && $0.share > 0.8 * harms[0].share
    }
    guard let until, goesOn != true else {
      // Replicas that can't reach each other differ on ever more keys, so that share doesn't hold.
      return kind == .stale
        ? period + "at least " + NumberFormat.duration(seconds: observed.seconds)
        : "\(verb) from \(start ?? "then") on"
    }
    let rest = remainder.map {
      ", then " + ($0.requests == harms[0].requests ? NumberFormat.percent($0.share) : $0.subject)
        + ($0.kind == kind ? "" : " " + $0.kind.verb)
    }
    let end = NumberFormat.duration(seconds: until.seconds)
    // "Wait for 500ms" would read like the length of a wait, which is over a second.
    if kind == .waited, start == nil, until < .seconds(2) {
      return "wait, in the first \(end)" + (rest ?? "")
    }
    return (start == end ? "\(verb) briefly at " : period) + end + (rest ?? "")
  }
}

extension Harm.Kind {
  fileprivate var verb: String {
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
  init?(
    _ slices: [Outcomes], span: SimDuration, usual: Outcomes, isDisrupted: Bool,
    among kinds: [Harm.Kind]
  ) {
    func sum(_ range: Range<Int>) -> Outcomes { slices[range].reduce(Outcomes(), +) }
    func extra(_ kind: Harm.Kind, of requests: RequestKind?, in outcomes: Outcomes) -> Double {
      outcomes.of(requests).share(kind.count) - usual.of(requests).share(kind.count)
    }
    let all = sum(slices.indices)
    let early = sum(0..<min(slices.count, Diagnosis.slice(at: .zero + span)))
    func isFrequent(_ kind: Harm.Kind) -> Bool {
      [early, all].contains {
        extra(kind, of: kind == .stale ? .read : nil, in: $0) >= kind.threshold
      }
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
    func interval(of requests: RequestKind?) -> Range<Int> {
      HarmSeries(slices: slices.map { $0.of(requests) }, count: kind.count)
        .worstInterval(above: usual.of(requests).share(kind.count))
    }
    // Writes are so few that their outage would vanish among all requests.
    let worse = RequestKind.allCases.max {
      extra(kind, of: $0, in: all) < extra(kind, of: $1, in: all)
    }
    var range = interval(of: kind == .slow ? nil : worse)
    // If nearly all writes fail at once and the reads follow, the worst period is that of the reads.
    if range.upperBound == slices.count, let other = worse?.other, kind != .stale {
      let later = interval(of: other)
      let isShared = sum(later).harms(kind)[0].requests == nil
      if later.upperBound == slices.count, later.count < range.count, isShared { range = later }
    }
    if sum(range).harms(kind)[0].requests == nil, range == interval(of: worse) {
      range = interval(of: nil)
    }
    guard !range.isEmpty else { return nil }
    // A harm that comes and goes, as under packet loss, can pause just as the observation ends.
    let series = HarmSeries(slices: slices.map { $0.of(worse) }, count: kind.count)
    if slices.count - range.upperBound <= series.longestPause(in: range) {
      range = range.lowerBound..<slices.count
    }
    // The text leaves out a start in the first second, which matters for the share of a brief harm.
    let isShort = range.upperBound <= Diagnosis.slice(at: .second(2))
    if isShort, range.lowerBound < Diagnosis.slice(at: .second(1)) { range = 0..<range.upperBound }
    // The harm begins and ends somewhere inside the outermost slices, which would dilute its share.
    // A brief harm has so few requests that the choice would exaggerate any but a total outage.
    let (whole, inner) = (sum(range), sum(range.dropFirst().dropLast()))
    let isDiluted = inner.share(kind.count) > max(whole.share(kind.count), isShort ? 0.95 : 0)
    let outcomes = isDiluted ? inner : whole
    harms = outcomes.mainHarms(kind)
    let isLasting = range.upperBound == slices.count
    // The latest requests of a lasting harm are still waiting for the timeout that the earlier ones
    // have met.
    func firstHalf(_ range: Range<Int>) -> Outcomes { sum(range.prefix((range.count + 1) / 2)) }
    self.kind = kind.narrowed(to: isLasting ? firstHalf(range) : outcomes)
    stillWaiting = isLasting ? 0 : whole.stalled
    observed = OutcomeRecord.slice * slices.count
    from = OutcomeRecord.slice * range.lowerBound
    until = isLasting ? nil : OutcomeRecord.slice * range.upperBound
    let before = sum(0..<range.lowerBound)
    let earlier = before.mainHarms(self.kind)
    let isRising =
      isLasting && kind != .stale && from >= .seconds(1) && harms.count == 1
      && (harms[0].requests == nil || earlier.map(\.requests) == [harms[0].requests])
      && extra(self.kind, of: earlier[0].requests, in: before) > harms[0].share / 5
    prelude = isRising ? earlier : []
    let after = range.upperBound..<slices.count
    let (rest, end) = (sum(after).harms(kind)[0], sum(after.suffix(after.count / 2)))
    let remains = extra(kind, of: rest.requests, in: end) >= kind.threshold
    remainder =
      remains && end.differs(from: usual, in: kind.count)
      ? Harm(kind.narrowed(to: firstHalf(after)), rest) : nil
  }
}

/// One harm of one kind of request, slice by slice.
private struct HarmSeries {
  let slices: [Outcomes]
  let count: KeyPath<Outcomes, Int>

  private func sum(_ range: Range<Int>) -> Outcomes { slices[range].reduce(Outcomes(), +) }

  /// The interval in which the share is above its `usual` value, and about even.
  ///
  /// If 100% fail for 26s and 33% from then on, the average of 55% describes no moment. The interval
  /// is then that of the higher share.
  func worstInterval(above usual: Double) -> Range<Int> {
    let range = interval(above: usual)
    guard range.upperBound == slices.count else { return range }
    let (whole, end) = (sum(range), sum(range.suffix(range.count / 4)))
    // Stale reads grow slowly for as long as replicas stay apart, which is one harm from its start.
    if count == \.stale, end.share(count) > whole.share(count) { return range }
    // A lower start vanishes in the average of a long observation, so it is compared too.
    for part in [whole, sum(range.prefix(range.count / 4))] {
      let shares = [part, end].map { $0.share(count) }.sorted()
      if shares[1] > 1.15 * shares[0], part.differs(from: end, in: count) {
        return interval(above: shares[0])
      }
    }
    return range
  }

  /// The most consecutive slices of a harm's interval that have less than half of its share.
  func longestPause(in range: Range<Int>) -> Int {
    let half = sum(range).share(count) / 2
    return slices[range].split { $0.share(count) >= half }.map(\.count).max() ?? 0
  }

  /// The interval whose slices are nearer to its own share than to `floor`. Its share isn't known
  /// beforehand, so each round of the search takes that of the round before.
  private func interval(above floor: Double) -> Range<Int> {
    var range = slices.indices
    for _ in 1...3 { range = heaviestRun(above: (sum(range).share(count) + floor) / 2) }
    guard !range.isEmpty else { return range }
    // A rare harm leaves gaps and clusters by chance, which are neither its beginning nor its end.
    let inside = sum(range)
    func continues(through other: Range<Int>, to farHalf: Range<Int>) -> Bool {
      !inside.differs(from: sum(other), in: count)
        || 4 * (sum(farHalf).share(count) - floor) >= inside.share(count) - floor
    }
    let (before, after) = (0..<range.lowerBound, range.upperBound..<slices.count)
    let isFromStart = continues(through: before, to: before.prefix(before.count / 2))
    let isToEnd = continues(through: after, to: after.suffix(after.count / 2))
    return (isFromStart ? 0 : range.lowerBound)..<(isToEnd ? slices.count : range.upperBound)
  }

  /// The consecutive slices with the most harmed requests beyond this share, by Kadane's algorithm.
  private func heaviestRun(above share: Double) -> Range<Int> {
    var (best, bestExcess) = (0..<0, 0.0)
    var (start, excess) = (0, 0.0)
    for (index, slice) in slices.enumerated() {
      if excess <= 0 { (start, excess) = (index, 0) }
      excess += Double(slice[keyPath: count]) - share * Double(slice.total)
      if excess > bestExcess { (best, bestExcess) = (start..<index + 1, excess) }
    }
    return best
  }
}
