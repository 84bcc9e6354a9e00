import ClusterSim
import Formatting
import ScenarioFiles

/// Finds the verdicts that hold only because of an assumption. It tries the losses of hosts
/// and links again on each `Alternative`, and attaches the doubts that can't be tried. Each call to
/// `advance` does a small part of the work.
public struct AssumptionStudy {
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

  /// The reversals that were measured come first.
  public var reversals: [Reversal] { measured.uniqued { [$0.failure, $0.assuming] } + untried }
  private var measured: [Reversal] = []
  private var untried: [Reversal] = []
  private let risks: [Risk]
  /// The actions before the failures.
  private let past: [Action]
  /// The cluster that each alternative continues, if a new one would lack the past that they are about.
  private let history: Simulation?
  private let start: Instant
  private let span: SimDuration
  private var pending: ArraySlice<Alternative>
  /// The first pending alternative on its way to `start`, and then the study of its failures.
  private var simulation: Simulation?
  private var study: RiskStudy?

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
    self.risks = risks.filter { risk in
      risk.cost != nil
        && (risks.count == 1
          || risk.action.stopsHost || risk.action.isOutage || risk.action.isPartition)
    }
    let past = history?.pastActions.map(\.action) ?? configuration.actions.map(\.action)
    let failures = self.risks.filter { risks.count == 1 || $0.hitsLocation }.flatMap(\.actions)
    let all = Alternative.all(of: scenario, configuration, failures: failures).filter {
      alternative in
      risks.contains { alternative.doubt.concerns(past + $0.actions) }
    }
    let aboutPast = all.filter { !$0.doubt.verbs.isEmpty && $0.doubt.concerns(past) }
    (self.past, self.span) = (past, span)
    self.history = aboutPast.isEmpty ? nil : history
    // A continued cluster gets as long to settle as a new one.
    self.start = (self.history?.now ?? .zero) + (start - .zero)
    pending = (self.history == nil ? all : aboutPast)[...]
    for risk in risks {
      let isReassuring = risk.cost?.recoveryTime != nil
      untried += scenario.openDoubts(after: risk.actions)
        .filter { isReassuring || !$0.concernsEverything }
        .map { Reversal(failure: risk.text, text: $0.text(), assuming: $0.assuming) }
    }
  }

  public var progress: Double {
    (Double(pending.startIndex) + (study?.progress ?? 0)) / Double(max(1, pending.endIndex))
  }

  /// Simulates about `events` more events. Returns false if there was nothing left to try.
  public mutating func advance(events: Int) -> Bool {
    guard let alternative = pending.first, !risks.isEmpty else { return false }
    if study != nil {
      if !study!.advance(events: events) { finish(alternative) }
    } else if simulation == nil {
      simulation =
        if let history { alternative.continuing(history) } else {
          try? Simulation(alternative.configuration)
        }
      if simulation == nil { pending.removeFirst() }
    } else if simulation!.run(until: start, maxEvents: events) {
      let ready = simulation.take()!
      // Whatever the usual other settings do to a wipe or a pause, they also do to a crash.
      let tried = risks.filter { alternative.doubt.concerns(past + $0.actions) }.filter {
        if alternative.kind == .otherLeader { return risks.count == 1 || $0.hitsLocation }
        return risks.count == 1 || !alternative.doubt.changes.isEmpty
          || !($0.action.isWipe || $0.action.isFreeze)
      }
      study = RiskStudy(ready, repeating: tried, for: span)
    }
    return true
  }

  private mutating func finish(_ alternative: Alternative) {
    for other in study.take()!.risks {
      guard let cost = other.cost, let usual = risks.first(where: { $0.text == other.text })?.cost
      else { continue }
      let outcome: String
      if (cost.recoveryTime == nil) != (usual.recoveryTime == nil) {
        outcome = cost.effect
      } else if alternative.reverses(lostWrites: usual.loss.writes, to: cost.loss.writes) {
        outcome = "\(counted(max(0, cost.loss.writes), "write")) lost"
      } else if alternative.kind != .usual, !alternative.doubt.hasActions,
        cost.isHarmful != usual.isHarmful
      {
        // An action of the alternative doesn't count here: killing a dead node is harmless anyway.
        outcome = cost.summary(isShort: true)
      } else {
        continue
      }
      measured.append(
        Reversal(
          failure: other.text, text: alternative.doubt.text(outcome: outcome),
          assuming: alternative.doubt.assuming))
    }
    pending.removeFirst()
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
