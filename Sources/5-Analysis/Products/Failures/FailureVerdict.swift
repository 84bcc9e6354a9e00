import ClusterSim
import Formatting
import Studies

/// What a cluster can lose, in one conclusion and the measurement that supports it.
public struct FailureVerdict: Equatable, Sendable {
  public enum Tone: Sendable { case reassuring, unknown, bad }

  public let conclusion: String
  public let support: String
  public let tone: Tone
  /// The text of the loss that most needs a fix, if one does.
  var culprit: String?
  /// What to say in place of `support` above a table that tells each failure: what the conclusion
  /// assumes, and the worst loss of data. Nil if `support` is about no single failure.
  public var briefSupport: String?
}

extension FailureResults {
  /// A sentence that warns against trusting a count of 0 lost writes, or none if it can be trusted.
  public var lossCaveat: [String] {
    failures.contains { $0.risk.cost?.overwritesAnyway == true }
      ? ["Some writes overwrite each other even without a failure. Those are not counted."] : []
  }

  /// Says what is wrong with the cluster before any failure, if anything is.
  public var verdictOnPresentTrouble: FailureVerdict? {
    if let outage {
      return FailureVerdict(
        conclusion: "Already down: \(outage.extent).", support: outage.explanation, tone: .bad)
    }
    if let doubt = scenario.currentAssumptions.first(where: { $0.doubt?.concernsEverything == true }
    ) {
      return FailureVerdict(conclusion: "Not simulated:", support: doubt.note, tone: .bad)
    }
    guard healthyFailedShare >= RiskStudy.notableFailedShare else { return nil }
    let share = NumberFormat.percent(min(1, healthyFailedShare + healthyLateShare))
    let verb = healthyLateShare > 0 ? "fail or wait" : "fail"
    return FailureVerdict(
      conclusion: "\(share) of requests \(verb) without a further fault.",
      support: "Each failure is counted on top of that.", tone: .bad)
  }
}

extension FailureVerdict {
  /// Returns nil until every loss of a host or a location has been measured.
  init?(_ results: FailureResults) {
    // Whatever else can be lost, a cluster that is failing now gets no reassuring verdict.
    if let trouble = results.verdictOnPresentTrouble {
      self = trouble
      return
    }
    let losses = results.failures.filter { $0.risk.isLoss && !$0.risk.isRefused }.worstFirst(\.risk)
    let nodes = losses.filter(\.kind.subject.isDatabaseNode).gravestFirst
    guard !nodes.isEmpty, losses.allSatisfy({ $0.risk.cost != nil }) else { return nil }
    let fatal = nodes.filter(\.takesClusterDown)
    let worst = fatal.first ?? nodes[0]
    // A row may join the crash with a freeze or a wipe of about the same cost, and shows the worst.
    let cost = results.rows.first { $0.has(worst) }?.worst.cost ?? worst.risk.cost!
    let peers = nodes.count { $0.kind == worst.kind }
    let name = peers == 1 ? "the \(worst.kind.noun)" : worst.risk.victim
    let subject = fatal.isEmpty && peers > 1 ? "a \(worst.kind.noun)" : name
    let deciding = fatal.isEmpty ? nodes : [worst]
    let doubts = results.reversals.filter { deciding.map(\.risk.text).contains($0.failure) }
    let caveats =
      doubts.uniqued(by: \.assuming).map { "this holds " + $0.text }
      + deciding.compactMap(\.evidence?.difference).uniqued
    let isGeneric = deciding.contains { $0.evidence?.basis == .generic }
    let stuck = Self.stuckClients(results)
    support =
      "\(isGeneric ? "In the generic model, if" : "If") \(subject) dies, \(cost.consequence)."
      + caveats.map { " \($0.capitalizedFirst)." }.joined()
      + (stuck + Self.worstLoss(results, besides: worst) + results.lossCaveat).map { " " + $0 }
      .joined()
    let loss = Self.worstLoss(results, besides: nil) + results.lossCaveat
    let noLoss = results.isMeasured ? ["No single failure lost a write."] : []
    briefSupport =
      (doubts.map { "This holds assuming \($0.assuming)." }.uniqued + stuck
      + (loss + noLoss).prefix(1))
      .joined(separator: " ")
    let isBad = !fatal.isEmpty || cost.loss.writes > 0
    culprit = (isBad ? worst : losses.first { $0.risk.cost!.isLasting })?.risk.text
    let others = Self.indispensable(losses.filter { !$0.kind.subject.isDatabaseNode })
    if !fatal.isEmpty {
      let which = fatal.count == nodes.count ? "even one node" : name
      (conclusion, tone) = ("You can't lose \(which).", .bad)
    } else if isGeneric {
      conclusion = "Losing a node was simulated with a generic model."
      tone = .unknown
    } else {
      let which = results.hasDeadNode ? "one more node" : "any one node"
      let verb =
        !stuck.isEmpty
        ? "The cluster survives losing"
        : isBad || cost.mayMissLoss ? "It recovers from losing" : "You can lose"
      conclusion =
        "\(verb) \(which)" + (stuck.isEmpty ? Self.price(cost) : "")
        + (others.map { ", but not \($0)." } ?? ".")
      tone = isBad ? .bad : .reassuring
    }
  }

  /// Such as `, with 26s of failures`. Empty if no request fails, waits or is stale.
  private static func price(_ cost: Risk.Cost) -> String {
    guard let harm = cost.harms.first(where: \.kind.isOutage) ?? cost.harms.first,
      harm.kind != .slow
    else { return "" }
    let noun = harm.kind == .stale ? "stale reads" : harm.kind == .waited ? "waits" : "failures"
    return ", with "
      + (harm.until == nil ? "" : NumberFormat.duration(seconds: harm.duration.seconds) + " of ")
      + noun
  }

  /// Names the worst failure that the cluster survives while its clients stay with the failed node.
  private static func stuckClients(_ results: FailureResults) -> [String] {
    let rows = results.rows.filter { $0.worst.cost?.usesSilentNode == true }
    guard let row = rows.first, let cost = row.worst.byRequest.cost else { return [] }
    let share = NumberFormat.percent(cost.endShare, decimals: 0)
    return ["But if \(results.event(of: row)), clients go on sending it \(share) of requests."]
  }

  /// Names what the cluster can't do without, apart from its nodes and its only data center.
  private static func indispensable(_ losses: [KnownFailure]) -> String? {
    let names = losses.filter(\.takesClusterDown).compactMap { loss -> String? in
      let peers = losses.filter { $0.kind == loss.kind }
      guard peers.count > 1 || loss.kind.subject != .dataCenter else { return nil }
      guard peers.allSatisfy(\.takesClusterDown) else {
        return (loss.kind.subject == .dataCenter ? "all of " : "") + loss.risk.victim
      }
      return loss.kind.name(peers.map(\.risk.victim), of: peers.count, areAlike: false)
        .lowercasedFirst
    }
    return names.isEmpty ? nil : Array(names.uniqued.prefix(2)).listed(with: "or")
  }

  /// Names the failure that loses the most writes, unless the verdict is about it already. If none
  /// loses any, says whether a series of crashes and partitions does.
  private static func worstLoss(_ results: FailureResults, besides named: KnownFailure?)
    -> [String]
  {
    func lost(_ row: FailureRow) -> Int {
      row.worst.cost.map { $0.losesAllData ? .max : $0.loss.writes } ?? 0
    }
    if let row = results.rows.max(by: { lost($0) < lost($1) }), lost(row) > 0 {
      guard named.map(row.has) != true else { return [] }
      return ["Worst for data: \(row.worst.cost!.lossText) if \(row.briefTitle.lowercasedFirst)."]
    }
    let isFound = results.sequences.contains {
      $0.harm == .lostWrites && $0.example?.need == .crashesOrPartitions
    }
    return isFound ? ["Several faults in a row do lose writes."] : []
  }
}

extension KnownFailure {
  /// Whether the harm lasts, and not only because of the way in which clients choose a node.
  fileprivate var takesClusterDown: Bool {
    risk.cost.map { $0.isLasting && !$0.usesSilentNode } ?? false
  }
}
