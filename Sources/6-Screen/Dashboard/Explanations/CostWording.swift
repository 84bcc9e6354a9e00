import CellUI
import ClusterSim
import Formatting
import Studies

/// Words the cost of an action as pairs of shares, without and with it, after the period that they
/// cover: `first 7.0s: failed 0% → 49%`.
enum CostWording {
  /// The parts of the cost, with those that the action changed first. Empty if it is too early to tell.
  ///
  /// - Parameter relief: Why a fault lowers a share.
  static func parts(
    _ cost: ActionCost, in simulation: Simulation, isNoisy: Bool = false, relief: String? = nil
  )
    -> [Phrase]
  {
    guard cost.isCompared else { return [.soft(ActionRows.tooLarge(simulation.settings))] }
    // A request that fails or still waits has no latency, so the run with more would look faster.
    let unserved = [cost.baseline, cost.actual].map { $0.share(\.unserved) }
    let areServed = unserved.allSatisfy { $0 < Diagnosis.failingThreshold }
    let areComparable = areServed || abs(unserved[0] - unserved[1]) < Diagnosis.failingThreshold
    var kinds: [(Harm.Kind, String)] =
      mixesWaitsAndFailures(cost)
      ? [(.failedOrWaited, "failed or waited")] : [(.failed, "failed"), (.waited, "waited")]
    if areServed || unserved[0] < 2 * unserved[1], isHarmOfTheNextFault(cost, simulation) {
      kinds = []
    }
    // Fewer reads are stale when more of them fail. That is a gain only if a setting was meant to do it.
    let areStaleOnesFailing =
      !areComparable && !cost.actions[0].isSetting && unserved[1] > unserved[0]
      && cost.actual.staleShare ?? 0 < cost.baseline.staleShare ?? 0
    if !areStaleOnesFailing { kinds.append((.stale, "stale")) }
    let slowdown = cost.actual.share(\.slow) - cost.baseline.share(\.slow)
    // Only successes count as slow, so a share near that of the waits would seem to contradict it.
    let isMoreThanWaits = cost.actual.slow > 2 * cost.actual.waited || cost.actual.waited == 0
    let isOnlyChange = areComparable && slowdown > minUnchanged
    // While many fail, it is no gain of a fault that the others are quicker.
    let isFalseGain = slowdown < 0 && !areServed && !simulation.faults(begunBy: cost).isEmpty
    if isOnlyChange
      || isMoreThanWaits && !isFalseGain
        && (areComparable || slowdown > abs(unserved[0] - unserved[1]))
    {
      kinds.append((.slow, "over \(Outcomes.slowAfter)"))
    }
    // No request needs a tier beside the database, such as the bank, so they could differ only by chance.
    let host = cost.actions[0].host.flatMap(simulation.hostID).map(simulation.host)
    let aside = host?.kind == .tier ? OtherServerPanel.tier(simulation) : nil
    let ownHarm = simulation.ownHarm(of: cost)
    if aside != nil, ownHarm == 0, !simulation.faults(begunBy: cost).isEmpty {
      kinds = []
    }
    // Beside the label CP, stale reads must say that they are not the database's.
    let causes = simulation.metrics.outcomes.causes(in: cost.period).filter(\.cause.kind.isStale)
    // If only the baseline has any, a database that promises fresh reads didn't serve them.
    let isCached =
      causes.isEmpty
      ? simulation.promisesOfRun.clients.freshReads.hazards == [.cache]
      : causes.allSatisfy { $0.cause.kind == .cache }
    let isMet = ownHarm >= WhatIfRuns.fewestRequests
    let pairs = kinds.flatMap { kind, word in
      Self.pairs(
        kind, word, cost, isMet: isMet && ![.stale, .slow].contains(kind),
        note: kind == .stale && isCached ? " (cache)" : "")
    }
    func phrases(_ change: Change) -> [Phrase] {
      pairs.filter { $0.change == change }.map(\.phrase)
    }
    // The first pair is of the gravest harm. A narrow row has room for one more, which is the largest.
    let large = pairs.filter { $0.change == .large }
    var parts =
      (large.prefix(1) + large.dropFirst().sorted { abs($0.difference) > abs($1.difference) }).map(
        \.phrase)
      + phrases(.small)
    let gains = pairs.filter { $0.isGain && $0.change != .unclear }.map(\.phrase)
    if let relief, let gain = gains.first {
      parts = parts.filter { !gains.contains($0) } + [gain, Phrase(relief)] + gains.dropFirst()
    }
    let changed = parts.count
    if changed > 0, includesLaterFault(cost, simulation) {
      parts.append(.soft("partly due to the next fault"))
    }
    // The baseline of a kill that was planned anyway has yet to lose its writes.
    let isEarly = simulation.faults(begunBy: cost).contains {
      simulation.plannedTime(of: $0) != nil
    }
    let lost = isEarly ? nil : cost.lostWrites
    if areServed || areComparable && parts.isEmpty, let change = cost.latency {
      parts.append(phrase(change))
    }
    parts += phrases(.unclear)
    let stale = pairs.filter { $0.kind == .stale }.map(\.phrase)
    if isNoisy, let index = parts.firstIndex(where: { !stale.contains($0) }) {
      parts[index] += .soft(" (noisy)")
    }
    if lost == nil, !cost.period.isEmpty, let items = cost.lostItems {
      let before = Phrase("items lost \(NumberFormat.count(items.baseline)) → ")
      parts.insert(before + .bold(NumberFormat.count(items.actual), .failed), at: changed)
    }
    if parts.isEmpty, lost == nil, !cost.period.isEmpty, let doomed = cost.doomedWrites {
      let before = Phrase("conflicting writes \(NumberFormat.count(doomed.baseline)) → ")
      parts = [before + .strong(NumberFormat.count(doomed.actual))]
    }
    let length = OutcomeRecord.slice * cost.period.count
    if parts.isEmpty, cost.lostWrites == nil {
      // In the first seconds, the requests that a fault affects may not have timed out yet.
      guard length >= .seconds(2) || simulation.now - cost.at > .seconds(3), cost.actual.total > 0
      else { return [] }
      let scope = aside.map { " outside the " + $0.name } ?? ""
      parts = [.soft("no measurable cost" + scope)]
    }
    if !parts.isEmpty {
      parts[0] = .soft("first \(NumberFormat.duration(seconds: length.seconds)): ") + parts[0]
    }
    // A loss can show long after its write, so the losses have a period of their own.
    if let lost {
      let span = NumberFormat.duration(seconds: (lost.until - cost.at).seconds)
      // The count includes a tier's own work, such as the bank's transfers. The panel's title names it.
      let label = simulation.workLostInTiers.isEmpty ? "writes lost" : "lost"
      let pair =
        Phrase("\(label) \(NumberFormat.count(lost.baseline)) → ")
        + .bold(NumberFormat.count(lost.actual), .failed)
      parts.insert(pair + .soft(lost.until > cost.at ? " in \(span)" : ""), at: changed)
    }
    return parts
  }

  /// Whether all of the harmed requests were in flight when the next fault ended the period.
  private static func isHarmOfTheNextFault(_ cost: ActionCost, _ simulation: Simulation) -> Bool {
    let harmed = Harm.Kind.failedOrWaited.count
    let last = simulation.metrics.outcomes.outcomes(
      in: cost.period.suffix(min(2, cost.period.count / 4)))[keyPath: harmed]
    return last > 0 && last == cost.actual[keyPath: harmed]
      && simulation.faults.contains { Diagnosis.slice(at: $0.at) == cost.period.upperBound }
  }

  /// Whether the requests that a later fault hit in flight are much of either run's harm.
  private static func includesLaterFault(_ cost: ActionCost, _ simulation: Simulation) -> Bool {
    let later = simulation.faults.filter {
      $0.at > cost.at && simulation.fault(repeatedBy: $0) == nil
    }.map(\.number)
    let part = simulation.share(ofHarmIn: cost.period) { $0.fault.map(later.contains) == true }
    let share = part * cost.actual.share(\.unserved)
    let baseline = cost.baseline.share(\.unserved)
    let isMuch = part > 0.5 || baseline >= Diagnosis.failingThreshold / 2 && 5 * share > baseline
    return isMuch && cost.actual.differs(from: cost.baseline, in: \.unserved)
      && share >= Diagnosis.failingThreshold / 2
  }

  /// Whether the runs have both failures and waits. Which of the two a request ends in can depend on its
  /// age or on a later action, so either share alone would mislead. For a setting such as a timeout,
  /// that exchange is the point.
  private static func mixesWaitsAndFailures(_ cost: ActionCost) -> Bool {
    func occurs(_ count: KeyPath<Outcomes, Int>) -> Bool {
      // In a total outage, even `waited 100% → 99.6%` would say that some were served.
      let least = cost.actual.unserved == cost.actual.total ? 0 : Diagnosis.failingThreshold
      return max(cost.baseline.share(count), cost.actual.share(count)) > least
    }
    return !cost.actions[0].isSetting && occurs(\.failed) && occurs(\.waited)
  }

  /// A smaller share that is alike in both runs is mostly of requests that the next action hit.
  private static let minUnchanged = 0.05

  /// How much an action changes a share. A narrow row keeps the large changes.
  private enum Change { case large, small, unclear }

  private struct Pair {
    let kind: Harm.Kind
    let phrase: Phrase
    let change: Change
    let difference: Double
    var isGain: Bool { difference < 0 }
  }

  /// The pairs for a harm that is frequent in either run, or that the action clearly changes.
  ///
  /// - Parameter isMet: Whether requests ran into the action's fault, so that a small rise is no chance.
  private static func pairs(
    _ kind: Harm.Kind, _ word: String, _ cost: ActionCost, isMet: Bool, note: String
  ) -> [Pair] {
    // A narrow row keeps only the first, which must not be that of a few writes among many reads.
    cost.actual.harms(kind).sorted { $0.count > 30 * $1.count }.compactMap { after in
      let (without, with) = (cost.baseline.of(after.requests), cost.actual.of(after.requests))
      let before = without.share(kind.count)
      let isChanged =
        with.differs(from: without, in: kind.count)
        || isMet && after.count >= WhatIfRuns.fewestRequests && after.share > before
      // A harm that was rare anyway becomes rarer when other requests fail, which is no gain.
      let isTrifle = after.share < before && before < kind.threshold
      guard min(without.total, with.total) > 0, !isTrifle,
        isChanged || max(before, after.share) >= minUnchanged
      else { return nil }
      let whose = kind == .stale ? "" : after.requests.map { $0.plural + " " } ?? ""
      let style = after.share >= kind.threshold ? kind.style : .strong
      let figures = [without, with].map {
        with.total < Harm.fewestForShare
          ? "\($0[keyPath: kind.count])/\($0.total)" : NumberFormat.percent($0.share(kind.count))
      }
      let phrase = Phrase("\(whose)\(word) \(figures[0]) → ") + Phrase(figures[1], style)
      return Pair(
        kind: kind, phrase: phrase + .soft(note),
        change: !isChanged ? .unclear : abs(after.share - before) < 0.05 ? .small : .large,
        difference: after.share - before
      )
    }
  }

  /// Words a change in latency, such as `p99 2.9ms → 19ms`.
  private static func phrase(_ change: LatencyChange) -> Phrase {
    let times = [change.baseline, change.actual].map {
      NumberFormat.duration(nanoseconds: $0.nanoseconds)
    }
    return Phrase("\(change.statistic.rawValue) \(times[0]) → ") + .strong(times[1])
  }
}
