import Formatting

extension Figure {
  /// What a row's figures measure. It decides how a range is written, and what counts as noise.
  public enum Unit: Sendable {
    case share, duration, count, ratio
    /// A percentile of the latency, which few requests decide.
    case tail
    /// An average over many events. It varies so little that its mean stands for all draws.
    case rate
    /// A count of things that each matter, such as lost writes. It is written with their noun.
    case incidents(noun: String?)
    /// One of a few outcomes, in words. `Figure.rank` orders them.
    case outcome

    /// Whether two scores are too close to tell from another run's.
    func isNoise(_ one: Double, _ other: Double) -> Bool {
      let larger = max(one, other)
      let noise: Double =
        switch self {
        case .share where min(one, other) == 0: 0.005
        case .share: 0.01 + 0.08 * max(0, min(larger, 1 - min(one, other)))
        case .duration: 0.0002 + 0.1 * larger
        case .tail: 0.001 + 0.25 * larger
        case .count: 2 + 0.08 * larger
        case .rate: 0.1 * larger
        case .ratio: 0.05
        case .incidents: 0.3 * larger
        case .outcome: 0.25
        }
      return abs(one - other) <= noise
    }

    fileprivate func text(of values: [Double], mean: Double) -> String {
      let (low, high) = (values.min()!, values.max()!)
      var ends: [String]
      switch self {
      case .rate: return NumberFormat.compact(mean)
      case .share: ends = [low, high].map { NumberFormat.percent($0) }
      case .ratio: ends = [low, high].map { NumberFormat.fixed($0, 1) + "x" }
      case .count, .incidents, .outcome: ends = [low, high].map { NumberFormat.count(Int($0)) }
      case .duration, .tail:
        ends = [low, high].map { NumberFormat.duration(seconds: $0) }
        // Only the upper end keeps its unit.
        if ends[0].hasSuffix("ms"), !ends[1].hasSuffix("ms") {
          ends[0] = NumberFormat.trimmed(low, 1)
        }
      }
      guard case .incidents(let noun?) = self else { return Self.range(ends) }
      // A range of hundreds leaves no room for the noun, which matters more.
      return (high < 100 ? Self.range(ends) : "~" + NumberFormat.count(Int(mean.rounded()))) + " "
        + noun
    }

    private static func range(_ ends: [String]) -> String {
      ends[0] == ends[1] ? ends[0] : "\(ends[0].prefix { !$0.isLetter && $0 != "%" })–\(ends[1])"
    }
  }

  /// Sums up the draws of an experiment: numbers as their range, and words as the worst of them with
  /// how often it happened.
  ///
  /// - Parameter isRough: Whether there was time for only one of several draws.
  init(draws all: [Figure], in unit: Unit, isRough: Bool = false) {
    let draws = all.filter { $0.score != nil }
    guard let worst = draws.max(by: { $0.score! < $1.score! }) else {
      self = all[0]
      return
    }
    self = worst
    let (values, alike) = (draws.compactMap(\.value), draws.count { $0.text == worst.text })
    if values.count == draws.count {
      let mean = values.reduce(0, +) / Double(values.count)
      value = mean
      if alike < draws.count { text = unit.text(of: values, mean: mean) }
      if isRough, text.first?.isNumber == true { text = "~" + text }
    } else if alike < draws.count {
      text = "\(brief ?? text) \(alike)/\(draws.count)"
      if case .outcome = unit { rank = draws.reduce(0) { $0 + $1.score! } / Double(draws.count) }
    }
  }
}
