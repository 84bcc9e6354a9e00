import ClusterSim

/// Finds when a harm began and ended, from the outcomes of each time slice since a failure.
struct HarmSeries {
  let slices: [Outcomes]
  /// The outcomes without the failure.
  let usual: Outcomes
  let kind: Harm.Kind

  /// The slices in which the harm is at its worst. They include the last one if it hasn't ended.
  var period: Range<Int> {
    // Writes are so few that their outage would vanish among all requests.
    let worse = RequestKind.allCases.max { of($0).excess < of($1).excess }!
    let range = worstInterval(following: worse)
    guard !range.isEmpty else { return range }
    // Where the share swings widely, a late peak is a small part of a harm that is there all along.
    if range.upperBound < slices.count, extra(in: 0..<range.lowerBound) > extra(in: range) {
      return slices.indices
    }
    // A harm that comes and goes, as under packet loss, can pause just as the observation ends.
    let isPause = slices.count - range.upperBound <= of(worse).longestPause(in: range)
    // Or it is back by the last second, as when a lossy node was suspected for a while.
    let last = sum(slices.indices.suffix(Diagnosis.slice(at: .second(1))))
    let isBack =
      last.differs(from: usual, in: count)
      && last.share(count) - usual.share(count) > 0.8
        * (sum(range).share(count) - usual.share(count))
    return isPause || isBack ? range.lowerBound..<slices.count : range
  }

  private var count: KeyPath<Outcomes, Int> { kind.count }
  private var excess: Double { sum(slices.indices).share(count) - usual.share(count) }

  private func sum(_ range: Range<Int>) -> Outcomes { slices[range].reduce(Outcomes(), +) }

  /// How many more requests of these slices are harmed than would be without the failure.
  private func extra(in range: Range<Int>) -> Double {
    Double(sum(range)[keyPath: count]) - usual.share(count) * Double(sum(range).total)
  }

  func of(_ requests: RequestKind) -> Self {
    Self(slices: slices.map { $0[requests] }, usual: usual[requests], kind: kind)
  }

  /// The worst interval of the kind of request that fares worse, unless both kinds fare alike in it.
  private func worstInterval(following worse: RequestKind) -> Range<Int> {
    guard kind != .slow else { return worstInterval }
    func isShared(_ range: Range<Int>) -> Bool { sum(range).harms(kind)[0].requests == nil }
    let own = of(worse).worstInterval
    let other = of(worse.other).worstInterval
    let isOtherLasting = other.upperBound == slices.count
    // If nearly all writes fail at once and the reads follow, the worst period is that of the reads.
    if own.upperBound == slices.count, isOtherLasting, other.count < own.count, isShared(other) {
      return other
    }
    if isShared(own) { return worstInterval }
    // Writes can get better a little before the reads do, which is not yet the harm's end.
    let endsLater =
      !isOtherLasting && (0...own.count / 4).contains(other.upperBound - own.upperBound)
    return endsLater ? own.lowerBound..<other.upperBound : own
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
