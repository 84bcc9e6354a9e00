import CellUI
import ClusterSim
import Formatting

/// Describes the cost of an action in words, by comparing the run with a baseline run that omits
/// the action. Only a difference that is too large to be random is called a cost.
struct CostWording {
  /// A metric in which the run clearly differs from the baseline.
  private struct Difference {
    let with: Int
    let without: Int
    /// The words that follow a count, such as `failed`.
    let noun: String
    let role: Role
    /// What served the stale reads, such as `cache`.
    var source: String?

    /// Whether to show the totals of both runs as well as their difference. If clients suffer
    /// significant harm even without the action, the difference alone could be mistaken for the
    /// total harm.
    var needsTotals: Bool { with < without || without > max(ActionCost.noiseThreshold, with / 5) }

    var phrase: Phrase {
      let direction = with < without ? "fewer " : needsTotals ? "more " : ""
      return .bold(
        "\(NumberFormat.count(abs(with - without))) \(direction)\(noun)",
        with < without ? .fresh : role) + .soft(source.map { " (\($0))" } ?? "")
    }

    var totals: Phrase {
      .soft("\(NumberFormat.count(with)) \(noun) with it, \(NumberFormat.count(without)) without")
    }

    /// A short comparison of the totals with and without the action, such as `30 failed (20 without
    /// it)`.
    var briefTotals: Phrase {
      Phrase("\(NumberFormat.count(with)) \(noun)")
        + .soft(" (\(NumberFormat.count(without)) without it)")
    }

    /// Whether the two runs' totals differ by at least 10%, and by more than random variation
    /// explains. The limit for random variation is three standard deviations, assuming independent
    /// events.
    var isLarge: Bool {
      let gap = abs(with - without)
      return gap * 10 >= max(with, without) && Double(gap) > 3 * Double(with + without).squareRoot()
    }
  }

  private let cost: ActionCost
  private var differences: [Difference] = []
  /// A difference between the two runs that is large but may still be random, because both runs
  /// vary a lot from second to second. The dashboard shows both totals, but doesn't attribute the
  /// difference to the action.
  private var unproven: Difference?
  private var latency: Phrase?

  init(_ cost: ActionCost, in simulation: Simulation) {
    self.cost = cost
    add(cost.failed, \.failed, "failed", .failed)
    // Fewer waiting requests are no benefit if they fail instead.
    if cost.frozenAt == nil, cost.baselineLoss.stalled == 0, case .cost = cost.stalled {
      // The comparison lags behind the run, so use the same current count as the headline.
      let stalled = simulation.metrics.outcomes.total.stalled
      if stalled > 0 {
        differences.append(Difference(with: stalled, without: 0, noun: "waiting", role: .strong))
      }
    } else if cost.loss.stalled > 0 || cost.loss.failed <= 0 {
      add(cost.stalled, \.stalled, cost.frozenAt == nil ? "waiting" : "left waiting", .strong)
    }
    if cost.loss.late > 0 {
      add(cost.late, \.late, "waited over \(Outcomes.stallAfter)", .strong)
    }
    // Changing a setting can trade one kind of harm for another, so report its benefits too. The
    // benefits of other actions are misleading: stale reads decrease only because more reads fail,
    // or writes are lost later, when the fault ends.
    let isTrade = cost.actions[0].isSetting
    let failsMore = differences.contains { $0.with > $0.without } || unproven != nil
    if isTrade || cost.loss.stale > 0 || !failsMore && cost.stale != .withinNoise {
      add(cost.stale, \.stale, "stale", .stale)
    }
    if case .cost(1...) = cost.stale {
      differences[differences.count - 1].source = Self.staleSource(cost, simulation)
    }
    if isTrade || cost.loss.writes > 0 {
      add(cost.lostWrites, \.writes, "\(plural(abs(cost.loss.writes), "write")) lost", .failed)
    }
    if isTrade || cost.loss.items > 0 {
      add(cost.lostItems, \.items, "\(plural(abs(cost.loss.items), "item")) lost", .failed)
    }
    // Requests that fail have no latency, so they would make the others look faster.
    let isServed = cost.actualLoss.failed + cost.actualLoss.stalled == 0
    if let change = cost.latency, unproven == nil,
      isServed ? differences.count <= 1 : differences.isEmpty && change.actual > change.baseline
    {
      latency = Self.phrase(change) + .soft(isServed && differences.isEmpty ? ", no errors" : "")
    }
    // Don't report fewer slow requests as an improvement if more requests failed. The slow requests
    // may simply have become failures.
    if differences.isEmpty, unproven == nil, latency == nil,
      cost.loss.slow > 0 || cost.actualLoss.failed <= cost.baselineLoss.failed
    {
      add(cost.slow, \.slow, "slower than 100ms", .strong)
    }
    // If clients suffer with and without the action, "no measurable cost" would suggest that they
    // are fine. Show both totals instead.
    let (actual, baseline) = (cost.actualLoss, cost.baselineLoss)
    let requests = simulation.settings.workload.rate * age.seconds
    if differences.isEmpty, unproven == nil, age >= .seconds(3),
      Double(actual.failed + actual.stalled)
        > max(0.05 * requests, Double(ActionCost.noiseThreshold))
    {
      unproven =
        actual.failed >= actual.stalled
        ? Difference(with: actual.failed, without: baseline.failed, noun: "failed", role: .failed)
        : Difference(
          with: actual.stalled, without: baseline.stalled, noun: "waiting", role: .strong)
    }
  }

  /// Words a change in latency, such as `p99 2.9ms → 19ms`.
  private static func phrase(_ change: LatencyChange) -> Phrase {
    let times = [change.baseline, change.actual].map {
      NumberFormat.duration(nanoseconds: $0.nanoseconds)
    }
    return .bold(
      "\(change.statistic.rawValue) \(times[0]) → \(times[1])",
      change.actual < change.baseline ? .fresh : .strong)
  }

  /// Returns the component that served at least 90% of the stale reads after the action. Returns
  /// nil if no component did, or if the metrics for that period have been discarded.
  private static func staleSource(_ cost: ActionCost, _ simulation: Simulation) -> String? {
    func slice(_ time: Instant) -> Int { Int(time.nanoseconds / OutcomeRecord.slice.nanoseconds) }
    let slices = slice(cost.at)..<slice(cost.comparedUntil) + 1
    var counts: [String?: Int] = [:]
    for found in simulation.metrics.outcomes.causes(in: slices) where found.cause.kind.isStale {
      counts[found.cause.kind.source, default: 0] += found.count
    }
    guard let (source, count) = counts.max(by: { $0.value < $1.value }) else { return nil }
    return 10 * count >= 9 * cost.actualLoss.stale ? source : nil
  }

  private mutating func add(
    _ finding: ActionCost.Finding, _ metric: KeyPath<Loss, Int>, _ noun: String, _ role: Role
  ) {
    let difference = Difference(
      with: cost.actualLoss[keyPath: metric], without: cost.baselineLoss[keyPath: metric],
      noun: noun, role: role)
    switch finding {
    case .cost: differences.append(difference)
    case .withinNoise where difference.isLarge: unproven = unproven ?? difference
    default: break
    }
  }

  /// The cost, such as `3,161 failed, 354 stale until 00:42`; nil if it is too early to tell.
  var summary: Phrase? {
    guard cost.isCompared else { return .soft(ActionRows.tooLarge) }
    if isMeasuring { return .soft("measuring") }
    var parts = differences.map(\.phrase) + (latency.map { [$0] } ?? [])
    if let unproven {
      parts.insert(unproven.briefTotals, at: unproven.role == .failed ? 0 : parts.count)
    }
    // Report nothing in the first three seconds, because the requests affected by a fault may not
    // have timed out yet.
    if parts.isEmpty, age < .seconds(3) { return nil }
    let list = parts.dropFirst().reduce(parts.first) { $0! + Phrase(", ") + $1 }
    let until = cost.frozenAt.map { " until \(NumberFormat.clock(wholeSeconds: $0))" } ?? ""
    return (list ?? .soft("no measurable cost" + (isUnclear ? " yet" : ""))) + .soft(until)
  }

  /// The totals with and without the action, such as `3,264 failed with it, 2,988 without`. They
  /// are shown only for the first metric whose difference could be misread without them.
  var comparison: Phrase? {
    isMeasuring || unproven != nil ? nil : differences.first(where: \.needsTotals)?.totals
  }

  private var age: SimDuration { cost.comparedUntil - cost.at }

  /// Whether it is too early to draw a conclusion. The difference between the runs is still within
  /// the noise, but a few more seconds could change that.
  private var isUnclear: Bool {
    [cost.failed, cost.stale].contains(.withinNoise) && age < .seconds(10) && cost.frozenAt == nil
  }

  /// Whether it is too early to show the action's cost. A setting change often trades one harm for
  /// another, such as failed requests for stale reads. Showing one effect before the other has been
  /// measured would be misleading.
  private var isMeasuring: Bool {
    isUnclear && age < .seconds(3)
      && (cost.actions[0].isSetting || differences.isEmpty && unproven == nil)
  }
}
