/// The harm that an action did to clients, such as failed requests and stale reads. The cost is the
/// harm in the real run minus the harm in the baseline, a fork without the action.
///
/// The next action ends the measurement, unless that action repairs a fault. A repair is applied to
/// the baseline too, so the two runs stay comparable.
public struct ActionCost: Sendable {
  /// The actions whose combined cost is measured. There is usually only one, unless several
  /// settings (such as R and W) change at the same moment or a planned fault hits several hosts.
  public internal(set) var actions: [Action]
  public let at: Instant
  /// The time of the user's next action, or nil if there hasn't been one. The cost of this action
  /// is measured only up to that time.
  public internal(set) var frozenAt: Instant?
  /// The time up to which the run has been compared with a copy that omits the action.
  public private(set) var comparedUntil: Instant
  /// The harm to clients between `at` and `comparedUntil`. `actualLoss` is measured in the real
  /// run, and `baselineLoss` in the fork without the action.
  public private(set) var actualLoss = Loss()
  public private(set) var baselineLoss = Loss()
  /// What clients got over the same period, in the real run and in the fork.
  public internal(set) var actualOutcomes = Outcomes()
  public internal(set) var baselineOutcomes = Outcomes()
  /// The switches and modes that the action changed on the side, each as `path=value`.
  public internal(set) var sideEffects: [String] = []
  /// Whether there is a baseline (a fork without the action) to compare the run with. False if the
  /// cluster is too large to fork.
  public let isCompared: Bool

  /// How the action changed the latency of successful requests, or nil if that could be chance.
  public internal(set) var latency: LatencyChange?

  private var differenceNoise = Noise()
  private var baselineNoise = Noise()
  /// A measure of the action's recent harm to clients. It decays exponentially, so older harm
  /// counts less.
  private var recent = 0.0

  /// Whether the action caused a given kind of harm, such as failed requests. This is determined by
  /// comparing the run with its baseline, a fork without the action.
  public enum Finding: Equatable, Sendable {
    /// The runs with and without the action differ by a few requests at most.
    case none
    /// Requests are harmed both with and without the action, and the difference is small enough to
    /// be random noise.
    case withinNoise
    case cost(Int)
    /// There is no run without the action to compare with.
    case notCompared
  }

  /// The largest difference in request counts that is treated as noise. Two forks of a run can
  /// differ by a few requests by chance.
  public static let noiseThreshold = 5

  init(_ action: Action, at: Instant, isCompared: Bool) {
    actions = [action]
    self.at = at
    comparedUntil = at
    self.isCompared = isCompared
  }

  /// The harm to clients compared with the run without the action. A value is negative if the
  /// action prevented harm.
  public var loss: Loss { actualLoss - baselineLoss }

  public var failed: Finding { finding(\.failed) }
  public var stalled: Finding { burstFinding(\.stalled) }
  public var late: Finding { burstFinding(\.late) }
  public var stale: Finding { finding(\.stale) }

  /// Whether the action has stopped affecting clients. This is true once the runs with and without
  /// the action have been compared for at least 10 seconds and their recent outcomes are nearly the
  /// same. Requests that are still stalled may yet fail, so they must have finished too.
  var isOver: Bool { comparedUntil - at >= .seconds(10) && recent < 1 && loss.stalled <= 0 }

  private func finding(_ metric: KeyPath<Loss, Int>) -> Finding {
    guard isCompared else { return .notCompared }
    let (cost, baseline) = (loss[keyPath: metric], baselineLoss[keyPath: metric])
    guard abs(cost) > Self.noiseThreshold else { return .none }
    // Estimate the noise in two ways and use the smaller result, because either can be too high.
    // The estimate from the difference between the two runs is inflated by a short spike of real
    // harm. The estimate from the baseline alone is inflated by a change in load, even one that
    // affects both runs equally.
    let measured = min(
      differenceNoise.standardError(metric), 2.0.squareRoot() * baselineNoise.standardError(metric))
    let counted = (2 * Double(baseline)).squareRoot()
    let error = baseline <= Self.noiseThreshold ? counted : max(measured, counted / 2)
    return Double(abs(cost)) > 3 * error ? .cost(cost) : .withinNoise
  }

  /// Like `finding`, for requests that stall and are released together. Their noise is estimated
  /// from the totals, not from the changes per second.
  private func burstFinding(_ metric: KeyPath<Loss, Int>) -> Finding {
    guard isCompared else { return .notCompared }
    let (actual, baseline) = (actualLoss[keyPath: metric], baselineLoss[keyPath: metric])
    guard abs(actual - baseline) > Self.noiseThreshold else { return .none }
    let isClear = Double(abs(actual - baseline)) > 3 * Double(actual + baseline).squareRoot()
    return isClear || baseline == 0 ? .cost(actual - baseline) : .withinNoise
  }

  /// Extends the comparison of the run with its baseline (the fork without the action) up to `end`.
  /// `actual` is the harm to clients in the run since the action, and `baseline` is the same for
  /// the fork.
  mutating func extend(to end: Instant, actual: Loss, baseline: Loss) {
    let difference = actual - baseline - loss
    if end - comparedUntil == .seconds(1) {
      differenceNoise.add(difference)
      baselineNoise.add(baseline - baselineLoss)
    }
    let changes = [difference.failed, difference.stalled, difference.stale, difference.writes]
    recent = recent * 0.8 + Double(changes.reduce(0) { $0 + abs($1) })
    (comparedUntil, actualLoss, baselineLoss) = (end, actual, baseline)
  }
}

/// Estimates the random variation in the number of failed, stale and slow requests per second. It
/// uses the changes from one second to the next, so that a steady rate of failures doesn't count as
/// noise.
private struct Noise: Sendable {
  private var seconds = 0
  private var latest = Loss()
  private var squaredChanges = Loss()

  mutating func add(_ sample: Loss) {
    let change = sample - latest
    if seconds > 0 { squaredChanges += change.combined(with: change, *) }
    latest = sample
    seconds += 1
  }

  /// Returns the standard error of the total loss so far, estimated from per-second samples. The
  /// estimate is deliberately increased when there are only a few samples.
  func standardError(_ metric: KeyPath<Loss, Int>) -> Double {
    guard seconds > 1 else { return .infinity }
    let steps = Double(seconds - 1)
    return (Double(squaredChanges[keyPath: metric]) / 2 * Double(seconds) / steps).squareRoot()
      * (1 + 30 / (steps * steps))
  }
}
