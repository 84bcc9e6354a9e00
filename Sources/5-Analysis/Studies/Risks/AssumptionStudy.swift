import ClusterSim
import Formatting
import ScenarioFiles

/// Finds the verdicts that hold only because of an assumption. It tries the losses of hosts
/// and links again on each `Alternative`, and attaches the doubts that can't be tried.
public struct AssumptionStudy: Sendable {
  /// A failure from which the cluster recovers, or which does no harm, under an assumption but not under
  /// its alternative, or the other way around.
  public struct Reversal: Equatable, Sendable {
    /// The failure, as in `Risk.text`.
    public let failure: String
    /// Words to follow the failure's outcome, such as `assuming dedicated voters (on the data nodes:
    /// 100% fail from then on)`.
    public let text: String
    /// What is assumed, such as `dedicated voters`.
    public let assuming: String
  }

  /// The doubts that can't be tried.
  public private(set) var untried: [Reversal] = []
  /// The cluster that each alternative continues, if a new one would lack the past that they are about.
  private let history: Simulation?
  private let start: Instant
  private let span: SimDuration
  /// The alternatives, each with the failures to repeat on it.
  private let trials: [(alternative: Alternative, risks: [Risk])]

  /// - Parameters:
  ///   - risks: the failures as measured on the scenario.
  ///   - start: the time at which they were injected. Later planned actions are left out.
  ///   - history: the cluster on which they were measured, if it is no plain run of the scenario.
  public init(
    _ scenario: Scenario, risks: [Risk], at start: Instant, for span: SimDuration,
    history: Simulation? = nil
  ) {
    var configuration = scenario.configuration
    configuration.actions.removeAll { $0.at >= start }
    let losses = risks.filter { risk in
      risk.cost != nil
        && (risks.count == 1
          || risk.action.stopsHost || risk.action.isOutage || risk.action.isPartition)
    }
    let past = history?.pastActions.map(\.action) ?? configuration.actions.map(\.action)
    let failures = losses.filter { risks.count == 1 || $0.hitsLocation }.flatMap(\.actions)
    let all = Alternative.all(of: scenario, configuration, failures: failures).filter {
      alternative in
      risks.contains { alternative.doubt.concerns(past + $0.actions) }
    }
    let aboutPast = all.filter { !$0.doubt.verbs.isEmpty && $0.doubt.concerns(past) }
    self.span = span
    self.history = aboutPast.isEmpty ? nil : history
    // A continued cluster gets as long to settle as a new one.
    self.start = (self.history?.now ?? .zero) + (start - .zero)
    trials =
      (self.history == nil ? all : aboutPast).map { ($0, $0.affected(losses, after: past)) }
      .filter { !$0.1.isEmpty }
    for risk in risks {
      let isReassuring = risk.cost?.recoveryTime != nil
      untried += scenario.openDoubts(after: risk.actions)
        .filter { isReassuring || !$0.concernsEverything }
        .map { Reversal(failure: risk.text, text: $0.text(), assuming: $0.assuming) }
    }
  }

  /// The reversals that were measured come first.
  public func reversals(_ work: Work) throws -> [Reversal] {
    try work.map(trials) { try reversals(of: $0.risks, under: $0.alternative, $1) }
      .joined().uniqued { [$0.failure, $0.assuming] } + untried
  }

  private func reversals(of risks: [Risk], under alternative: Alternative, _ work: Work) throws
    -> [Reversal]
  {
    let cluster =
      if let history { alternative.continuing(history) } else {
        try? Simulation(alternative.configuration)
      }
    guard var cluster else { return [] }
    try work.run(&cluster, until: start)
    var study = RiskStudy(cluster, repeating: risks, for: span)
    try study.measure(work)
    return zip(risks, study.risks).compactMap { usual, other in
      guard let cost = other.cost, let outcome = alternative.outcome(cost, unlike: usual.cost!)
      else { return nil }
      return Reversal(
        failure: other.text, text: alternative.doubt.text(outcome: outcome),
        assuming: alternative.doubt.assuming)
    }
  }
}

extension Alternative {
  /// Words for a failure's cost under this alternative, if its verdict is not the usual one.
  fileprivate func outcome(_ cost: Risk.Cost, unlike usual: Risk.Cost) -> String? {
    if (cost.recoveryTime == nil) != (usual.recoveryTime == nil) { return cost.effect }
    if reverses(lostWrites: usual.loss.writes, to: cost.loss.writes) {
      return "\(counted(max(0, cost.loss.writes), "write")) lost"
    }
    // An action of the alternative doesn't count here: killing a dead node is harmless anyway.
    return kind != .usual && !doubt.hasActions && cost.isHarmful != usual.isHarmful
      ? cost.summary(isShort: true) : nil
  }

  /// The failures that may end otherwise under this alternative, if they follow the `past` actions.
  fileprivate func affected(_ risks: [Risk], after past: [Action]) -> [Risk] {
    risks.filter { doubt.concerns(past + $0.actions) }.filter {
      if kind == .otherLeader { return risks.count == 1 || $0.hitsLocation }
      // Whatever the usual other settings do to a wipe or a pause, they also do to a crash.
      return risks.count == 1 || !doubt.changes.isEmpty || !($0.action.isWipe || $0.action.isFreeze)
    }
  }
}

extension Risk {
  /// In a list of all failures, only these depend on who leads. The others are known by their target's role.
  fileprivate var hitsLocation: Bool {
    switch action {
    case .outage, .partition(.dataCenter): true
    default: false
    }
  }
}
