import ClusterSim
import Formatting
import ScenarioFiles

/// What an `ImprovementStudy` has found so far, as the dashboard and `clustertop improve` say it.
public struct Advice: Equatable, Sendable {
  public static let maxRows = 5

  /// The changes that help, best first. The unchanged system leads if it needs no change, and stands
  /// alone if nothing helps.
  public let rows: [Improvement]
  /// The changes that were tried and have no row.
  public let others: [Improvement]
  /// What is wrong with the system, in one sentence.
  public let problem: String
  private let baseline: Improvement
  private let changes: [Improvement]
  private let unit: String

  /// Returns nil until the unchanged system has been measured.
  public init?(_ study: ImprovementStudy) {
    guard let baseline = study.baseline else { return nil }
    let changes = study.ranking.filter { $0.change != nil }
    let useful = changes.filter(\.isUseful)
    let rows = Array(
      ((study.needsNoChange || useful.isEmpty ? [baseline] : []) + useful).prefix(Self.maxRows))
    (self.baseline, self.changes, self.rows) = (baseline, changes, rows)
    unit = study.unit
    others = changes.filter { !rows.contains($0) }
    problem = Self.problem(study, baseline, useful)
  }

  private static func problem(
    _ study: ImprovementStudy, _ baseline: Improvement, _ useful: [Improvement]
  ) -> String {
    if study.needsNoChange {
      let isLagging = baseline.catches.contains(.growingLag(isAtDemand: true))
      let isIdle = useful.contains { $0.change?.kind == .saving }
      return "The system meets the demand"
        + (isLagging
          ? ", but replica lag keeps growing."
          : isIdle ? ", and is far larger than it needs to be." : ".")
    }
    if useful.first?.change?.kind == .repair { return "The problem is a fault, not the load." }
    let window = study.baselineOutcome!.atDemand.window
    if let jobs = study.baselineOutcome!.jobs, study.isJudgedByJobs {
      let backlog = "The queue's backlog of \(counted(jobs.waiting, "job"))"
      return jobs.capacity > jobs.demand
        ? "\(backlog) hardly shrinks: the consumers have little to spare."
        : "\(backlog) keeps growing: the consumers can't keep up."
    }
    if study.isRetryStorm {
      let attempts = Double(window.clients.attempts) / Double(max(1, window.clients.begun))
      return "A retry storm keeps the system overloaded: "
        + "\(NumberFormat.fixed(attempts)) attempts per request."
    }
    if let key = study.hotKey {
      let nodesHelp = useful.contains {
        $0.change!.additions.contains { $0 == .shard || $0 == .replica }
      }
      return "The bottleneck is a hot key, \(key)."
        + (nodesHelp ? "" : " More nodes won't share its load.")
    }
    if baseline.limit == .queueBacklog {
      let entering = NumberFormat.rate(window.queuedWriteRate, of: "writes")
      let leaving = Int(window.queuedWriteRate * (1 - window.queueBacklog.share))
      return "The backlog keeps growing: \(entering) enter the queue, "
        + "and \(NumberFormat.count(leaving)) leave."
    }
    if baseline.limit == .replicaLag {
      let throughput = NumberFormat.rate(Double(baseline.throughput))
      return "Clients get \(throughput), but \(Catch.limited(.replicaLag).text)."
    }
    if study.bottleneck == .tier(.database), let hitRatio = window.clients.hitRatio,
      useful.first?.change?.additions == [.cache]
    {
      return "The cache is too small: at \(NumberFormat.percent(hitRatio)) hits, "
        + "its misses overload the database."
    }
    if let bottleneck = study.bottleneck { return "The bottleneck is \(bottleneck.title)." }
    return "The system misses its goal" + (baseline.catches.first.map { ": \($0.text)." } ?? ".")
  }

  /// What to do about the problem: the first row, its worst catch, and a fix without that catch.
  public var recommendation: String {
    guard let best = rows.first?.change else {
      if let saving = rows.first(where: { $0.change?.kind == .saving }) {
        return "`\(saving.change!.commands)` saves \(NumberFormat.dollars(-saving.price)) a month"
          + (saving.sacrifices.first.map { ", but \($0.clause)." } ?? ".")
      }
      if baseline.meetsDemand, baseline.missedObjectives == 0 { return "" }
      return changes.first { $0.catches.contains(.staysOverloaded) }?.change.map {
        "No change ends this overload. `\($0.commands)` would be enough once the traffic has dropped."
      } ?? "No change helps."
    }
    guard rows[0].meetsDemand else {
      return "No change that was tried is enough; `\(best.commands)` helps most."
    }
    let cheaper = changes.filter { $0.isFix && $0.price < rows[0].price }
    let proviso =
      cheaper.contains(where: \.addsShards)
      ? " short of sharding"
      : cheaper.contains(where: \.needsLongOutage) ? " without a long outage" : ""
    let fix = "The cheapest fix\(proviso) is `\(best.commands)`"
    guard let sacrifice = rows[0].sacrifices.first else { return fix + "." }
    let first = "\(fix), but \(sacrifice.clause). "
    guard let alternative else { return first + "No other fix that was tried avoids that." }
    let offer = "is `\(alternative.change!.commands)`, for \(alternative.priceText) a month"
    return first
      + (alternative.sacrifices.first.map {
        "The next without that catch \(offer), but \($0.clause)."
      }
        ?? "The cheapest that gives up nothing \(offer).")
  }

  /// The best fix that doesn't have the first row's worst catch, if that row has any.
  public var alternative: Improvement? {
    guard let best = rows.first, best.change != nil, best.meetsDemand,
      let worst = best.sacrifices.first
    else { return nil }
    return changes.first { change in
      change.isFix && !change.sacrifices.contains { $0.rulesOutAlternative(to: worst) }
    }
  }

  /// Why a change has no row, in sentences, from what its trial measured.
  public func reason(against other: Improvement) -> String {
    if other.catches.contains(.needsStaticFiles) {
      return "The workload has no static files for a CDN to serve."
    }
    let verdict =
      if other.isUseful {
        other.meetsDemand ? "Also enough" : "Helps, but is not enough"
      } else if other.helps {
        "Over budget"
      } else if other.change?.kind == .saving {
        other.price < 0 ? "Leaves too little in reserve" : "Saves nothing"
      } else {
        other.catches.contains(.staysOverloaded) ? "Doesn't end the overload" : "No help"
      }
    var facts = other.catches.prefix(2).map(\.text)
    if let hitRatio = other.hitRatio {
      facts.insert("the hit ratio is \(NumberFormat.percent(hitRatio))", at: 0)
    }
    let capacity =
      "\(verdict): capacity \(other.capacityText) \(unit)/s, now \(baseline.capacityText)."
    return facts.isEmpty
      ? capacity : "\(capacity) \(facts.joined(separator: "; ").capitalizedFirst)."
  }

  /// One line about the changes that have no row; empty if there are none.
  public func remainder(isBrief: Bool = false) -> String {
    let isConditional = { (other: Improvement) in other.catches.contains(.needsStaticFiles) }
    let tried = others.filter { !isConditional($0) }
    let counts =
      isBrief
      ? ["\(tried.count) rank lower"]
      : [
        (tried.count(where: \.isUseful), "also helps", "also help"),
        (tried.count { $0.helps && $0.isOverBudget }, "is over budget", "are over budget"),
        (tried.count { !$0.helps }, "doesn't help", "don't help"),
      ].filter { $0.0 > 0 }.map { counted($0, $1, $2) }
    let sentences = [
      counts.isEmpty ? nil : "Others: \(counts.joined(separator: ", ")).",
      others.contains(where: isConditional) ? "A CDN \(Catch.needsStaticFiles.text)." : nil,
    ]
    return sentences.compactMap { $0 }.joined(separator: " ")
  }
}
