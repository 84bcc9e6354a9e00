import ClusterSim
import Consistency
import Formatting
import ScenarioFiles
import Studies

// What qualifies the figures of a run. Its report and the table of `compare` both take it from here.
extension ScenarioRun {
  /// Whether the measured hit ratio is not that of the long run. Without a forecast, whether it may not be.
  var isCacheFilling: Bool {
    guard let longRun, let measured = simulation.metrics.total.hitRatio else {
      return simulation.isWarmUpNotable
    }
    return abs(longRun.hitRatio - measured) >= Simulation.notableWarmUp
  }

  /// Says that the hit ratio includes a warm-up, and why it has no long run beside it.
  var unknownLongRunNote: String? {
    guard longRun == nil, isCacheFilling else { return nil }
    let limit = NumberFormat.count(CacheForecast.maxRequests)
    return "the caches started empty, and hits and stale reads include that warm-up; "
      + (simulation.isTTLTooLongToForecast
        ? "the long run isn't measured, because two TTLs hold over \(limit) requests"
        : "only a longer run can tell the long run of this scenario")
  }

  var repeatedTraceNote: String? {
    guard let passes = simulation.tracePasses, passes > 1 else { return nil }
    return "the trace was played \(NumberFormat.fixed(passes, 1)) times, so its keys repeat, which "
      + "adds hits; `trace_end: stop` plays it once"
  }

  var cacheWorkersNote: String? {
    let longest =
      simulation.cacheServers.indices.map { simulation.cache($0).longestQueue }.max() ?? 0
    guard longest > 0 else { return nil }
    return "up to \(counted(longest, "request")) waited for one of a cache's "
      + "\(simulation.settings.cache.workers) workers (cache.workers), which limits concurrent misses"
  }

  var assumptions: [Assumption] {
    let isHarmed =
      simulation.metrics.total.stale > 0 || simulation.lostWrites.causes.contains(.conflict)
    return scenario.currentAssumptions + (isHarmed ? Assumption.sharedKeys(in: simulation) : [])
  }

  var refusals: [String] {
    simulation.refusedActions.map {
      "planned action refused at \($0.at): \($0.action): \($0.reason)"
    }
  }

  /// What the review and the product's evidence add to the verdict.
  var reservations: [String] {
    let outage = review?.outage.map {
      "At the end, and until it is repaired: \($0.extent). \($0.explanation)"
    }
    return [outage].compactMap { $0 } + (review?.reversals ?? []).map { "All this is \($0)." }
      + caveats
  }

  /// Everything that a table must say besides its rows.
  var notes: [String] {
    let isSettled = simulation.areLostWritesSettled && simulation.areLostItemsSettled
    let facts = [
      unknownLongRunNote, repeatedTraceNote, cacheWorkersNote,
      isSettled ? nil : simulation.unsettledLossText,
      simulation.promisesOfRun.database.freshReads.unmodeled?.reason, simulation.strandedWritesText,
      simulation.lostWrites.causes.contains(.conflict)
        ? "\(LostWrite.Cause.conflict.summary) \(LostWrite.Cause.conflictCaveat)" : nil,
    ]
    // The first warning has the first refusal.
    var notes = warnings + refusals.dropFirst() + objectives.filter { $0.isMet != true }.map(\.text)
    notes +=
      facts.compactMap { $0 } + TierCatalog.all.compactMap { simulation.emptyStartNote(of: $0) }
    notes += simulation.workLostInTiers.map { "\(NumberFormat.count($0.count)) \($0.text)." }
    return notes + reservations + assumptions.map(\.text)
  }

  /// What the run shows of linearizability.
  enum Linearizability: Equatable {
    case notModeled, noReads
    /// No violation was seen, but the settings allow one.
    case notGuaranteed
    case judged(Answer)
  }

  func linearizability(given answer: Answer) -> Linearizability {
    if simulation.promisesOfRun.database.freshReads.unmodeled != nil { return .notModeled }
    if simulation.metrics.outcomes.total.reads == 0 { return .noReads }
    let isLuck = answer == .yes && !simulation.promises.clients.linearizability.holdsInModel
    return isLuck ? .notGuaranteed : .judged(answer)
  }
}

extension ScenarioRun.ObjectiveOutcome {
  var text: String {
    let measured = status.clauses.map(\.measured).joined(separator: ", ")
    let outcome = isMet.map { $0 ? "met" : "MISSED" } ?? "NOT JUDGED"
    let reason = notCheckedReason.map { " so far): \($0)" } ?? ")"
    return "objective \(outcome): \(condition.text) (\(measured)\(reason)"
  }
}

extension Simulation {
  /// Nil unless the tier has a cache.
  func emptyStartNote(of tier: TierCatalog.Record) -> String? {
    tierCacheTTLs.first { $0.tier == tier.name }.map {
      "the \($0.tier)'s cache started empty, and its figures include that warm-up (TTL \($0.ttl))"
    }
  }
}
