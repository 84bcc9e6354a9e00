import ClusterSim

/// Finds when a harm began and ended, from the outcomes of each time slice since a failure.
struct HarmSeries {
  let slices: [Outcomes]
  /// The outcomes without the failure.
  let usual: Outcomes
  let kind: Harm.Kind

  static let second = Diagnosis.slice(at: .second(1))

  /// The requests that the harm is a share of.
  private var concerned: Self { kind == .stale ? of(.read) : self }

  /// By how much the harmed share of these slices is above the usual one.
  func rise(in range: Range<Int>) -> Double { sum(range).share(count) - usual.share(count) }

  /// Whether that rise is more than chance, as any is where no request is harmed anyway.
  func isClear(in range: Range<Int>) -> Bool {
    usual[keyPath: count] == 0 || sum(range).differs(from: usual, in: count)
  }

  /// The least rise that counts. Where distance slows many requests, their share drifts by a few points.
  private var threshold: Double {
    max(kind.threshold, kind == .slow ? min(usual.share(count), 1 - usual.share(count)) / 4 : 0)
  }

  /// Whether the harm counts in the first slices, or in all of them.
  func isFrequent(_ early: Range<Int>) -> Bool {
    let (ranges, writes) = ([early, slices.indices], of(.write))
    // The few writes can fail while the many reads keep the share of all requests as it was.
    return ranges.contains { concerned.rise(in: $0) >= threshold }
      || ranges.allSatisfy { writes.rise(in: $0) >= 0.05 } && writes.isClear(in: slices.indices)
  }

  /// Whether all requests, or the writes alone, are clearly harmed in these slices.
  func isNoticed(in range: Range<Int>) -> Bool {
    [concerned, of(.write)].contains { $0.rise(in: range) >= threshold && $0.isClear(in: range) }
  }

  /// Whether the harmed share of two periods differs by more than chance and than `margin`, for all
  /// requests, for reads or for writes.
  func differ(_ one: Range<Int>, _ two: Range<Int>, by margin: Double = 0.1) -> Bool {
    [nil, .read, .write].map { (sum(one).of($0), sum(two).of($0)) }.contains {
      $0.differs(from: $1, in: count) && abs($0.share(count) - $1.share(count)) > margin
    }
  }

  /// The slices in which the harm is at its worst. All requests together tell a moment best, but their
  /// share hardly changes if only the few writes fail, or if only a few reads recover.
  ///
  /// - Parameter isSteady: False if the share swings by chance, as under packet loss.
  func worstPeriod(isSteady: Bool) -> Range<Int> {
    let isOfWrites = 2 * extra(in: slices.indices) < of(.write).extra(in: slices.indices)
    let range = (kind.isOutage && isOfWrites ? of(.write) : concerned).period
    guard isSteady, range.upperBound == slices.count else { return range }
    let changed = RequestKind.allCases.map(of).first { $0.differ(range, end(after: range)) }
    return changed.map(\.period).flatMap { $0.isEmpty ? nil : $0 } ?? range
  }

  /// The last five seconds, without any slices of a worst period that is over.
  func end(after worst: Range<Int>) -> Range<Int> {
    (worst.upperBound == slices.count ? slices.indices : worst.upperBound..<slices.count)
      .suffix(5 * Self.second)
  }

  /// `worstInterval`, which includes the last slice if the harm has only paused.
  private var period: Range<Int> {
    let range = worstInterval
    guard !range.isEmpty else { return range }
    // Where the share swings widely, a late peak is a small part of a harm that is there all along.
    if range.upperBound < slices.count, extra(in: 0..<range.lowerBound) > extra(in: range) {
      return slices.indices
    }
    // A harm that comes and goes, as under packet loss, can pause just as the observation ends.
    let isPause = slices.count - range.upperBound <= longestPause(in: range)
    // Or it is back by the last second, as when a lossy node was suspected for a while.
    let last = sum(slices.indices.suffix(Self.second))
    let isBack =
      last.differs(from: usual, in: count)
      && last.share(count) - usual.share(count) > 0.8
        * (sum(range).share(count) - usual.share(count))
    return isPause || isBack ? range.lowerBound..<slices.count : range
  }

  private var count: KeyPath<Outcomes, Int> { kind.count }

  func sum(_ range: Range<Int>) -> Outcomes { slices[range].reduce(Outcomes(), +) }

  /// How many more requests of these slices are harmed than would be without the failure.
  private func extra(in range: Range<Int>) -> Double {
    Double(sum(range)[keyPath: count]) - usual.share(count) * Double(sum(range).total)
  }

  func of(_ requests: RequestKind?) -> Self {
    Self(slices: slices.map { $0.of(requests) }, usual: usual.of(requests), kind: kind)
  }

  /// The interval in which the share is above its `usual` value, and about even.
  ///
  /// If 100% fail for 26s and 33% from then on, the average of 55% describes no moment. The interval
  /// is then that of the higher share.
  private var worstInterval: Range<Int> {
    let range = interval(above: usual.share(count))
    guard range.upperBound == slices.count else { return range }
    let (whole, end) = (sum(range), sum(range.suffix(range.count / 4)))
    // Stale reads grow slowly for as long as replicas stay apart, which is one harm from its start.
    if kind == .stale, end.share(count) > whole.share(count) { return range }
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
  private func longestPause(in range: Range<Int>) -> Int {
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
