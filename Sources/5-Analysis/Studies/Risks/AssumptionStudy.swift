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
  public private(set) var measured: [Reversal] = []
  private var untried: [Reversal] = []
  private let risks: [Risk]
  /// The cluster that each alternative continues, if a new one would lack the past that they are about.
  private let history: Simulation?
  private let start: Instant
  private let span: SimDuration
  /// The alternatives, each with the failures to repeat on it.
  private var pending: ArraySlice<(alternative: Alternative, risks: [Risk])>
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
    (self.risks, self.span) = (losses, span)
    self.history = aboutPast.isEmpty ? nil : history
    // A continued cluster gets as long to settle as a new one.
    self.start = (self.history?.now ?? .zero) + (start - .zero)
    pending =
      (self.history == nil ? all : aboutPast).map { ($0, $0.affected(losses, after: past)) }
      .filter { !$0.1.isEmpty }[...]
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

  /// Leaves one of `count` consecutive parts of the trials, so that `count` such studies measure the
  /// same reversals as the whole, in the same order.
  public mutating func keep(part: Int, of count: Int) {
    let trials = pending.indices.flatMap { index in pending[index].risks.map { (index, $0) } }
    let kept = trials[trials.count * part / count..<trials.count * (part + 1) / count]
    for index in pending.indices { pending[index].risks = kept.filter { $0.0 == index }.map(\.1) }
    pending.removeAll(where: \.risks.isEmpty)
  }

  /// Ends the study with what all of its parts have measured.
  public mutating func adopt(_ reversals: [Reversal]) { (measured, pending) = (reversals, []) }

  /// Simulates about `events` more events. Returns false if there was nothing left to try.
  public mutating func advance(events: Int) -> Bool {
    guard let (alternative, tried) = pending.first else { return false }
    if study != nil {
      if !study!.advance(events: events) { finish(alternative) }
    } else if simulation == nil {
      simulation =
        if let history { alternative.continuing(history) } else {
          try? Simulation(alternative.configuration)
        }
      if simulation == nil { pending.removeFirst() }
    } else if simulation!.run(until: start, maxEvents: events) {
      study = RiskStudy(simulation.take()!, repeating: tried, for: span)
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

extension Alternative {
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
