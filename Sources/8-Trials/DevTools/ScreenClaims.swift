import ClusterSim
import Formatting
import Studies

/// Checks that what one dashboard screen says is true. It compares the screen's text with the run's
/// actual requests and with the results of other runs.
struct ScreenClaims {
  let headline: String
  /// The screen rows of the cost panel, which shows each action's cost, the causes of failures and
  /// the comparison bars.
  let explanation: [String]
  /// The rows of numbers beside the chart.
  private let numbers: [String]
  private let simulation: Simulation
  private let diagnosis: Diagnosis
  private let costs: [ActionCost]
  private let window: Range<Int>
  private let outcomes: Outcomes

  /// The screen must explain failures, stalls or stale reads once they affect this share of the requests or
  /// reads.
  private static let threshold = 0.05

  init(_ lines: [String], _ simulation: Simulation, _ diagnosis: Diagnosis, _ costs: [ActionCost]) {
    self.costs = costs
    self.simulation = simulation
    self.diagnosis = diagnosis
    window = Diagnosis.window(simulation)
    outcomes = simulation.metrics.requests.outcomes(in: window).afterOneSecond
    let clients = lines.firstIndex { $0.contains(" 1 ") && $0.contains("─") } ?? 1
    (headline, numbers) = Self.clientsPanel(lines[clients...])
    let title = lines.lastIndex { $0.contains("─ 6 ") } ?? lines.count - 1
    explanation = Array(lines[title...].dropLast())
  }

  /// Reads panel 1, whose title is in the first line.
  private static func clientsPanel(_ lines: ArraySlice<String>) -> (
    headline: String, numbers: [String]
  ) {
    // With the map, the panel has a legend in its title or is a frame, and its last row has all figures.
    let isFrame = lines.first!.hasPrefix("╭")
    let rows = lines.dropFirst().prefix { !"─╭╰".contains($0.first ?? " ") }.map {
      isFrame ? String($0.dropFirst().prefix { $0 != "│" }) : $0
    }
    guard !isFrame, !lines.first!.contains(" stale  ") else {
      return (rows.dropLast().joined().split(separator: " ").joined(separator: " "), [rows.last!])
    }
    let above = rows.prefix { !$0.dropFirst(2).hasPrefix(" failed ") }
    // A short panel has its headline in the title row.
    return (above.first ?? lines.first!, rows.dropFirst(above.count).map { String($0.prefix(32)) })
  }

  var violations: [String] {
    let invariants = [
      namesTheLargestCause, claimsNoFalseSuccess, costsNoMoreThanWasLost, labelsOnlyATradeoff,
      countsAsTheReportDoes, describesThisCluster,
      suggestsOnlyWhatHappened, reportsLostThroughput, showsTheTable,
    ]
    return invariants.enumerated().compactMap { index, problem in
      problem.map { "invariant \(index + 1): \($0)" }
    }
  }

  /// Whether a fault has begun or ended since the diagnosed requests. They then aren't reported.
  private var isOutdated: Bool {
    simulation.faultsAndRestarts.contains { diagnosis.end <= $0.endedAt ?? $0.at }
      && headline.contains("Measuring.")
  }
  private var isFailing: Bool { !isOutdated && outcomes.share(\.unserved) >= Self.threshold }
  private var isStale: Bool { !isOutdated && outcomes.staleShare ?? 0 >= Self.threshold }
  private var bars: [String] {
    explanation.dropFirst().filter {
      $0.hasPrefix(" without ") || $0.contains("a switch") || Self.isReal($0)
    }
  }
  private static func isReal(_ bar: String) -> Bool {
    bar.hasPrefix(" now ") || bar.contains("◀ now") || bar.prefix(16).contains("  now ")
  }
  private var why: String {
    explanation.drop { !$0.hasPrefix(" Why ") }.prefix {
      $0.hasPrefix(" Why ") || $0.hasPrefix("   ") && !bars.contains($0)
    }
    .joined(separator: " ")
  }

  // MARK: Causes

  /// Why begins with the cause that most stale reads have recorded if they are the largest harm, and
  /// otherwise with that of most unserved requests.
  private var namesTheLargestCause: String? {
    guard isFailing || isStale,
      let harm = diagnosis.experience.harms.max(by: { $0.share < $1.share })
    else { return nil }
    let record = simulation.metrics.outcomes
    let causes = record.causesAfterOneSecond(in: window)
    func count(_ finding: Diagnosis.Finding) -> Int {
      let tier = finding.hosts.first.map(simulation.tierName)
      return causes.filter {
        $0.cause.kind == finding.kind
          && (finding.kind != .overloaded || $0.cause.host.map(simulation.tierName) == tier)
      }.reduce(0) { $0 + $1.count }
    }
    let findings = harm.kind == .stale ? diagnosis.staleReads : diagnosis.failures
    guard let largest = findings.max(by: { count($0) < count($1) }) else {
      return "no cause was counted"
    }
    let names = [
      largest.title(simulation), "\(largest.kind.source) in front", largest.kind.summary,
    ]
    return names.contains(where: why.contains) ? nil : "Why doesn't name \(largest.kind.rawValue)"
  }

  private var claimsNoFalseSuccess: String? {
    let claims = [
      "Healthy", "No requests are failing", "Every key", "routed around",
      "delayed but succeed", "No requests have finished",
    ]
    if isFailing, headline.contains(" served"), !headline.contains(/refused|no answer/) {
      return "says that all are served"
    }
    return isFailing ? claims.first { (headline + why).contains($0) }.map { "says '\($0)'" } : nil
  }

  private var costsNoMoreThanWasLost: String? {
    let (all, lost) = (simulation.metrics.outcomes.total, simulation.loss.writes)
    return costs.first {
      $0.actual.failed > all.failed || $0.actual.stale > all.stale || $0.actual.late > all.late
        || $0.lostWrites?.actual ?? 0 > lost
    }.map {
      "\($0.actions[0].text) cost \($0.actual), but the run had \(all) and lost \(lost) writes"
    }
  }

  /// If faults have cost a tenth of the successes in the diagnosed seconds, the headline must say
  /// so, unless it has room only for a larger harm. The check compares two runs' counts of successes.
  private var reportsLostThroughput: String? {
    let (now, faults) = (simulation.now, simulation.faultsAndRestarts)
    guard let latest = faults.map(\.at).max(), now - latest >= .seconds(2),
      faults.allSatisfy({ $0.endedAt.map { now - $0 >= .seconds(3) } ?? true }),
      simulation.settings.workload.rate >= 100
    else { return nil }
    let complaints = [
      "% of requests", "% of reads", "% of writes", "% fail", " waiting", "no answer", "refused",
    ]
    let (record, own) = (simulation.metrics.outcomes, diagnosis.outcomes)
    let stale = own[.read].share(\.stale)
    let namesLarger = headline.contains("% stale") && stale > own.share(\.unserved)
    guard !namesLarger, !complaints.contains(where: headline.contains) else { return nil }
    let successes = record.outcomes(in: window).succeeded
    // The other run can't answer many more requests than clients sent, which saves running it.
    guard successes * 100 < record.begun(in: window) * 97 else { return nil }
    let expected = rerun(without: faults).outcomes(in: window).succeeded
    return successes * 10 > expected * 9
      ? nil : "\(successes) successes, and \(expected) without the faults"
  }

  /// On the map, each share of panel 1 is that of a harm. Elsewhere it always has the shares of failed requests and of stale reads, and that of any requests without
  /// an answer.
  private var showsTheTable: String? {
    guard numbers.count > 1 else {
      let figures = [Harm.Kind.failed, .noAnswer, .stale].flatMap(shares).map(\.figure) + ["-"]
      let wrong = numbers[0].matches(of: /[\d.]+%/).first { !figures.contains(String($0.0)) }
      return wrong.map { "no harm has the share \($0.0)" }
    }
    for (kind, word) in [(Harm.Kind.failed, "failed"), (.stale, "stale")] {
      let isUnmeasured = outcomes.of(kind == .stale ? .read : nil).total == 0
      let figures = isUnmeasured ? ["-"] : shares(of: kind).map(\.figure)
      let shown = numbers.map { $0.split(separator: " ") }.first {
        $0.dropFirst().first == word[...]
      }
      if shown.map({ figures.contains(String($0[2])) }) != true {
        return "\(word) isn't \(figures[0])"
      }
    }
    let harms = shares(of: .noAnswer)
    let shown = numbers.lazy.compactMap { $0.firstMatch(of: /no answer +(\S+)/) }.first
    return outcomes.stalled == 0 || harms.contains { $0.figure == shown.map { String($0.1) } }
      ? nil : "no figure of the \(outcomes.stalled) requests without an answer"
  }

  /// The harm's share of each kind of request that a screen may word it for.
  private func shares(of kind: Harm.Kind) -> [Harm] {
    (kind == .stale ? [.read] : [nil, .write, .read]).map { Harm(kind, of: $0, in: outcomes) }
  }

  /// Reruns the scenario without the given faults, and returns its request outcomes.
  private func rerun(without faults: [FaultTimeline]) -> OutcomeRecord {
    var configuration = simulation.configuration
    configuration.actions = []
    guard var other = try? Simulation(configuration) else { return simulation.metrics.outcomes }
    for past in simulation.pastActions {
      other.run(until: past.at)
      var action = past.action
      if faults.contains(where: { begins($0, past) }) {
        // A burst or a hot key ends the previous one. That earlier fault must still end here, or
        // it would take the omitted fault's place.
        guard action.isBurst || action.isHotKey,
          let replaced = simulation.faults.first(where: {
            $0.endedAt == past.at && $0.action.verb == action.verb
          })
        else { continue }
        action = .heal(fault: replaced.number)
      }
      // Translate the ID of the fault to heal. The rerun omits some faults, so the same fault may
      // have a different ID there.
      if case .heal(let number?) = action {
        let healed = simulation.faults.first { $0.number == number }
        guard let same = other.activeFaultTimelines.first(where: { $0.action == healed?.action })
        else { continue }
        action = .heal(fault: same.number)
      }
      try? other.inject(action)
    }
    other.run(until: simulation.now)
    return other.metrics.outcomes
  }

  /// Whether the action `past` started the fault. Most actions match a fault by time. A resize
  /// matches by machine and size instead, because it may restart machines long after it was
  /// requested.
  private func begins(_ fault: FaultTimeline, _ past: PastAction) -> Bool {
    guard case .resize(let host, let size) = fault.action,
      case .resize(let target, size) = past.action
    else { return fault.at == past.at && fault.action == past.action }
    return target == host || simulation.hostID(named: target) == nil
  }

  // MARK: Bars and rows

  private var labelsOnlyATradeoff: String? {
    let isPartitioned = simulation.activeFaultTimelines.contains(where: \.action.isPartition)
    for bar in bars {
      let words = bar.split { " ,:".contains($0) }
      func percent(_ outcome: Substring) -> Int {
        zip(words, words.dropFirst()).first { $0.hasSuffix("%") && $1 == outcome }.flatMap {
          Int($0.0.dropLast())
        } ?? 0
      }
      let isCP = words.contains("CP") || words.first == "refuse"
      let isAP = words.contains("AP") || words.first == "answer"
      if isCP || isAP, !isPartitioned { return "CP or AP without a partition" }
      if percent("stale") > 2, bar.contains("prefers errors") { return "CP beside stale reads" }
      if isCP, Self.isReal(bar), percent("stale") > 2,
        diagnosis.staleReads.allSatisfy(\.kind.isStaleInDatabase)
      {
        return "CP beside the database's stale reads"
      }
    }
    return Set(bars).count < bars.count ? "two bars are the same" : nil
  }

  private var countsAsTheReportDoes: String? {
    let report = simulation.metrics.total
    let counted = simulation.metrics.outcomes.totalCauses
    let stale = counted.filter(\.cause.kind.isStale).reduce(0) { $0 + $1.count }
    let stalled = counted.filter { $0.cause.traits.contains(.stalled) }.reduce(0) { $0 + $1.count }
    let explained = [counted.reduce(0) { $0 + $1.count } - stale - stalled, stalled, stale]
    let reported = [report.fail + report.info, report.stalled, report.stale]
    guard explained == reported else {
      return "causes for \(explained) failed, stalled and stale requests, of \(reported)"
    }
    let harms = [Harm.Kind.failed, .noAnswer, .stale].map(shares)
    guard !isOutdated, let largest = harms.map(\.[0]).max(by: { $0.share < $1.share }),
      largest.share >= Self.threshold
    else { return nil }
    let said =
      headline.contains(/served|refused|gets? no answer[.,]/)
      ? headline + numbers.joined() : headline
    let isNamed = harms.joined().contains {
      $0.share >= largest.share && said.contains($0.figure.prefix { $0 != "/" })
    }
    return isNamed ? nil : "the headline doesn't say \(largest.subject)"
  }

  // MARK: Words

  private var describesThisCluster: String? {
    let storage = simulation.settings.storage
    var foreign =
      switch storage.engine {
      case .leaderless: ["primary", "leader ", "election"]
      case .raft: ["primary", "R=", "sloppy", "hinted"]
      case .primaryReplica: ["leader", "R=", "sloppy", "hinted", "election"]
      default: ["leader", "R=", "sloppy", "hinted", "one primary", "quorum"]
      }
    if storage.engine == .primaryReplica {
      foreign.removeAll { $0 == simulation.settings.replication.decider.leaderWord }
    }
    if storage.quorum == .strict { foreign.append("sloppy") }
    if !simulation.settings.cache.enabled { foreign.append("invalidation") }
    let nodes = simulation.storageViews.count { $0.state != .left }
    foreign += (nodes + 1...nodes + 16).map { "of \($0) replicas" }
    return foreign.first { why.lowercased().contains($0.lowercased()) }.map { "Why says '\($0)'" }
  }

  private var suggestsOnlyWhatHappened: String? {
    let wasPartitioned = simulation.faults.contains(where: \.action.isPartition)
    let namesCAP = explanation.contains { $0.contains("CAP trade-off") }
    return namesCAP && !wasPartitioned ? "suggests 'CAP trade-off'" : nil
  }
}
