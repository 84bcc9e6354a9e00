import CellUI
import ClusterSim
import Formatting
import Studies

/// Words the cost of an action as pairs of figures, without and with it, after the period that they
/// cover: `in its first 7s: failed 0% → 49%`. A figure that the action didn't clearly change is left out.
struct CostWording {
  private let cost: ActionCost
  private let simulation: Simulation
  private var actual: Outcomes { cost.actual.afterOneSecond }
  private var baseline: Outcomes { cost.baseline.afterOneSecond }

  init(_ cost: ActionCost, _ simulation: Simulation) {
    self.cost = cost
    self.simulation = simulation
  }

  private var length: SimDuration { OutcomeRecord.slice * cost.period.count }

  /// Whether the requests that the action affects have had the time to fail.
  var isSettled: Bool { length >= .seconds(2) || simulation.now - cost.at > .seconds(3) }

  /// The gravest harm comes first.
  var parts: [Phrase] { parts(withShares: true) }

  /// - Parameter withShares: Whether to include the shares of failed, unanswered and stale requests.
  func parts(withShares: Bool) -> [Phrase] {
    guard cost.isCompared else { return [.soft(ActionRows.tooLarge(simulation.settings))] }
    // A request that fails or gets no answer has no latency, so the run with more would look faster.
    let areComparable =
      abs(actual.share(\.unserved) - baseline.share(\.unserved))
      < Diagnosis.failingThreshold
    var harms = withShares ? Harm.Kind.unserved.flatMap { pairs(of: $0) } : []
    // Chance can't bring about a total outage.
    let isTotal = actual.share(\.unserved) > 0.99
    if !harms.isEmpty, !isTotal, baseline.share(\.unserved) >= Diagnosis.failingThreshold,
      simulation.isNoisy(in: cost.period)
    {
      harms[0] += .soft(" (noisy)")
    }
    let unserved = harms.count
    harms += (withShares ? pairs(of: .stale) : []) + items
    let delays = areComparable ? pairs(of: .slow) + latency : []
    var parts = harms + delays
    if !parts.isEmpty {
      parts[0] = .soft("in its first \(NumberFormat.trimmed(length.seconds, 1))s: ") + parts[0]
    }
    parts.insert(
      contentsOf: losses(cost.concurrentWrites, "writes overwritten", .strong), at: harms.count)
    // The count includes a tier's own work, such as the bank's transfers.
    let label = simulation.workLostInTiers.isEmpty ? "writes lost" : "lost"
    parts.insert(contentsOf: losses(cost.lostWrites, label, .failed), at: unserved)
    return parts
  }

  private static let words: [Harm.Kind: String] = [
    .failed: "failed", .noAnswer: "no answer", .stale: "stale",
    .slow: "over \(Outcomes.slowAfter)",
  ]

  /// One pair for all requests, or one each for writes and reads, as the headline had them.
  private func pairs(of kind: Harm.Kind) -> [Phrase] {
    let scopes = kind.isOutage ? ClientExperience([actual]).scopes : [kind == .stale ? .read : nil]
    return scopes.compactMap { scope in
      let (with, without) = (Harm(kind, of: scope, in: actual), Harm(kind, of: scope, in: baseline))
      guard
        actual.of(with.requests).differs(from: baseline.of(with.requests), in: kind.count),
        with.figure != without.figure
      else { return nil }
      let link = kind == .noAnswer ? " with " : " "
      let whose = kind == .stale ? "" : with.requests.map { $0.plural + link } ?? ""
      return Phrase("\(whose)\(Self.words[kind]!) \(without.figure) → ")
        + Phrase(with.figure, with.share >= kind.threshold ? kind.style : .strong)
        + .soft(kind == .stale && areStaleReadsCached ? " (cache)" : "")
    }
  }

  /// Beside the label CP, stale reads must say that they are not the database's.
  private var areStaleReadsCached: Bool {
    let causes = simulation.metrics.outcomes.causesAfterOneSecond(in: cost.period).filter(
      \.cause.kind.isStale)
    return !causes.isEmpty && causes.allSatisfy { $0.cause.kind == .cache }
  }

  private var latency: [Phrase] {
    guard let change = cost.latency else { return [] }
    let times = [change.baseline, change.actual].map {
      NumberFormat.duration(nanoseconds: $0.nanoseconds)
    }
    return [Phrase("\(change.statistic.rawValue) \(times[0]) → ") + .strong(times[1])]
  }

  /// The lost items, or else the writes that will lose a conflict, unless writes have been lost already.
  private var items: [Phrase] {
    guard cost.lostWrites == nil, cost.concurrentWrites == nil, !cost.period.isEmpty else {
      return []
    }
    if let items = cost.lostItems { return [Self.pair("items lost", items.baseline, items.actual)] }
    return cost.doomedWrites.map {
      [Self.pair("writes that a merge will drop", $0.baseline, $0.actual, .stale)]
    } ?? []
  }

  /// A loss can show long after its write, so the losses have a period of their own.
  private func losses(
    _ lost: (baseline: Int, actual: Int, until: Instant)?, _ label: String, _ role: Role
  )
    -> [Phrase]
  {
    // The baseline of a kill that was planned anyway has yet to lose its writes.
    let isEarly = simulation.faults(begunBy: cost).contains {
      simulation.plannedTime(of: $0) != nil
    }
    guard let lost, !isEarly else { return [] }
    // If the loss has outlasted the comparison, panel 1 has the whole of it.
    let isPart =
      simulation.lostWrites.newest.last.map { $0.at > lost.until } == true
      && lost.actual < simulation.lostWrites.harmful
      && !simulation.faults.contains { $0.at > cost.at }
    guard !isPart || role != .failed else { return [] }
    let span = NumberFormat.trimmed((lost.until - cost.at).seconds, 1)
    return [
      Self.pair(label, lost.baseline, lost.actual, role)
        + .soft(lost.until > cost.at ? " in \(span)s" : "")
    ]
  }

  private static func pair(_ label: String, _ without: Int, _ with: Int, _ role: Role = .failed)
    -> Phrase
  {
    Phrase("\(label) \(NumberFormat.count(without)) → ") + .bold(NumberFormat.count(with), role)
  }
}
