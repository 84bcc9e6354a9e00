import ClusterSim

/// Finds when a harm began and ended, from the outcomes of each time slice since a failure.
struct HarmSeries {
  let slices: [Outcomes]
  /// The outcomes without the failure.
  let usual: Outcomes
  let kind: Harm.Kind
  /// Whether the share swings by chance, as under packet loss or with stale reads of popular keys.
  var swings = false

  static let second = Diagnosis.slice(at: .second(1))
  private static let largeChange = 0.1

  /// The requests that have a share of their own. Nil stands for all together.
  private var requests: [RequestKind?] { kind == .stale ? [.read] : [nil, .read, .write] }

  /// The times at which the harm is about even, in order. Reads and writes each have their own period,
  /// so a new phase begins wherever either share changes.
  var phases: [Range<Int>] {
    let main = of(requests[0]).period
    var cuts = Set([0, main.lowerBound, main.upperBound, slices.count])
    func parts() -> [Range<Int>] { zip(cuts.sorted(), cuts.sorted().dropFirst()).map { $0..<$1 } }
    // All requests together tell a moment best. Any further change must be large, and at another time.
    func cut(_ part: Range<Int>) {
      for series in requests.map(Self(slices: Array(slices[part]), usual: usual, kind: kind).of) {
        let (period, all) = (series.period, series.sum(series.slices.indices))
        let inside = series.sum(period)
        guard inside.share(count) - (all - inside).share(count) >= Self.largeChange else {
          continue
        }
        for bound in [period.lowerBound, period.upperBound].map({ $0 + part.lowerBound })
        where cuts.allSatisfy({ abs($0 - bound) >= Self.second }) { cuts.insert(bound) }
      }
    }
    cut(slices.indices)
    // What comes before and after the worst may change too.
    if case let outer = parts(), outer.count > 1, !swings { [outer[0], outer.last!].forEach(cut) }
    return parts().reduce(into: []) { phases, part in
      guard let last = phases.last, areAlike(last, part) else { return phases.append(part) }
      phases[phases.count - 1] = last.lowerBound..<part.upperBound
    }
  }

  /// By how much the share of these slices is above the usual one, for the kind of request that fares
  /// worst. It is 0 if that may be chance.
  func rise(in range: Range<Int>) -> Double {
    let outcomes = sum(range)
    return requests.map { requests in
      let (own, usual) = (outcomes.of(requests), usual.of(requests))
      let isClear = usual.total == 0 || own.differs(from: usual, in: count)
      return isClear ? max(0, own.share(count) - usual.share(count)) : 0
    }.max()!
  }

  /// Whether neither reads nor writes differ by more than chance, and a fifth of the largest share
  /// or a large change.
  private func areAlike(_ one: Range<Int>, _ two: Range<Int>) -> Bool {
    let (first, second) = (sum(one), sum(two))
    let pairs = requests.map { (first.of($0), second.of($0)) }
    let largest = pairs.map { max($0.share(count), $1.share(count)) }.max()!
    let tolerance = min(largest / 5, Self.largeChange)
    // A few requests that fail where none did are no chance, although a test can't tell.
    return (first[keyPath: count] == 0) == (second[keyPath: count] == 0)
      && pairs.allSatisfy {
        !$0.differs(from: $1, in: count) || abs($0.share(count) - $1.share(count)) <= tolerance
      }
  }

  /// The slices in which the harm is at its worst. They include the last one if it hasn't ended.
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
  func extra(in range: Range<Int>) -> Double {
    Double(sum(range)[keyPath: count]) - usual.share(count) * Double(sum(range).total)
  }

  private func of(_ requests: RequestKind?) -> Self {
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
