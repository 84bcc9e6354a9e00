import CellUI
import ClusterSim
import Sessions
import Studies
import Testing

/// Checks the explanation on an 80x24 dashboard against other runs, and against the cluster itself.
final class ExplanationCheck {
  private let simulation: Simulation
  private let explanation: Explanation
  /// They take another run, which only a check of a mechanism needs.
  private lazy var traces = try! Self.allTraces(of: simulation)
  private let screen: CellGrid
  private let note: Comment
  private var diagnosis: Diagnosis { explanation.diagnosis }

  init(_ dashboard: inout HeadlessDashboard, after keys: String) throws {
    for step in try KeyScript(keys).steps {
      switch step {
      case .press(let key): dashboard.press(key)
      case .wait(let span): dashboard.advance(span)
      }
    }
    dashboard.settle()
    screen = dashboard.draw()
    simulation = dashboard.simulation
    explanation = dashboard.explanation
    note = "\(keys)\n\(screen.text)"
  }

  /// Repeats the run with room for every trace. The dashboard keeps only the latest, and a burst
  /// displaces those before their requests end.
  private static func allTraces(of simulation: Simulation) throws -> TraceRing {
    var configuration = simulation.configuration
    configuration.settings.observe.traces = 1_000_000
    var run = try Simulation(configuration)
    for timed in simulation.actionLog {
      run.run(until: timed.at)
      try run.inject(timed.action)
    }
    run.run(until: simulation.now)
    #expect(run.traces.count == simulation.traces.count)
    return run.traces
  }

  var whatIfs: WhatIfs? { explanation.whatIfs }
  var reasons: [Explanation.Reason] { explanation.reasons }

  /// The rows of panel 6 below its title.
  var panel: [String] { (19...22).map(screen.line) }

  /// Each run has the figures of a new run without those actions. The scenario must plan none.
  func expectTrueFigures(of runs: [WhatIfs.Run]) throws {
    guard let whatIfs else { return }
    let period = Double(whatIfs.period.lowerBound) / 8..<Double(whatIfs.period.upperBound) / 8
    var subjects: [WhatIfs.Subject] = []
    for case .without(let subject) in whatIfs.runs.map(\.variant) { subjects.append(subject) }
    let log = simulation.actionLog
    for run in runs {
      let omitted: [Action] =
        switch run.variant {
        case .real, .oppositeTradeoff: []
        case .without(let subject): subject.actions
        case .only(let subject): subjects.filter { $0 != subject }.flatMap(\.actions)
        case .noFault: simulation.faults.map(\.action)
        }
      let opposite = CAPChoice(of: simulation).opposite(of: simulation.settings)
      let added = run.variant == .oppositeTradeoff ? opposite!.actions : []
      let actions =
        log.filter { !omitted.contains($0.action) }
        + added.map { TimedAction(at: log.last!.at, action: $0) }
      let history = try ExportedHistory(
        simulation.configuration, actions, until: .zero + .seconds(period.upperBound + 1))
      let unserved = history.percent("fail or wait", of: "requests", in: period)
      let stale = history.percent("stale in time", of: "reads", in: period)
      let shown = [
        run.outcomes.share(Harm.Kind.failedOrWaited.count), run.outcomes.staleShare ?? 0,
      ]
      #expect(
        abs(100 * shown[0] - unserved) < 0.5 && abs(100 * shown[1] - stale) < 0.5,
        "\(run.variant): \(shown), not \(unserved)% and \(stale)%. \(note)")
    }
  }

  func evidence(for reason: Explanation.Reason) -> MechanismEvidence {
    MechanismEvidence(reason.finding, diagnosis, simulation, traces)
  }

  func expectTrueMechanisms() {
    for reason in explanation.reasons {
      let evidence = evidence(for: reason)
      #expect(!evidence.requests.isEmpty, "no trace of \(reason.mechanism): \(note)")
      let isTrue = evidence.verdict(on: reason.mechanism).isTrue
      #expect(isTrue, "\(reason.mechanism) of \(reason.finding.count) requests: \(note)")
    }
  }

  /// The causes add up to the outcomes, and the bars are of the headline's requests.
  func expectOnePeriod() {
    let outcomes = simulation.locationNames.indices.reduce(Outcomes()) {
      $0 + simulation.metrics.outcomes.outcomes(in: diagnosis.window, of: $1).afterOneSecond
    }
    // Causes are counted for each key of a query, and shares for the whole query.
    let shown = simulation.metrics.requests.outcomes(in: diagnosis.window).afterOneSecond
    for (kind, requests) in [(Harm.Kind.failedOrWaited, nil), (.stale, RequestKind.read)] {
      let reasons = explanation.reasons.filter { $0.finding.kind.isStale == (kind == .stale) }
      #expect(reasons.map(\.finding.count).reduce(0, +) == outcomes[keyPath: kind.count], note)
      let share = reasons.map(\.share).reduce(0, +)
      #expect(abs(share - shown.of(requests).share(kind.count)) < 1e-9, note)
    }
    guard let bars = explanation.comparison else { return }
    // A stale read that arrives late adds to counts that no bar has.
    func parts(_ outcomes: Outcomes) -> [[Int]] {
      RequestKind.allCases.map { RequestOutcome.allCases.map(outcomes[$0].count) }
    }
    #expect(bars.period == diagnosis.window && parts(bars.real.outcomes) == parts(shown), note)
  }

  /// Panel 6 has its four rows, no two of them equal, and the first has the mechanism of the largest harm.
  func expectTheMechanismOnTheScreen() throws {
    guard screen.line(18).contains("─ 6 ") else { return }
    let rows = panel.filter { !$0.isEmpty }
    #expect(Set(rows).count == rows.count, note)
    // A cluster without faults and with little harm has the list of faults to try instead.
    let isCalm = simulation.faults.isEmpty && !diagnosis.affectsClients
    guard explanation.isCurrent, diagnosis.experience.isHarmed, !isCalm else { return }
    // Writes that are being put at risk come before any harm to requests.
    guard !rows[0].contains("still acknowledges writes") else {
      return #expect(rows[0].hasPrefix(" Why ") && simulation.writesAtRisk.total > 0, note)
    }
    guard !rows[0].hasPrefix(" Why  The lost writes were") else {
      return #expect(simulation.lostWrites.destroyed > 0, note)
    }
    let reason = explanation.mainReasons[0]
    let words = try Regex(
      evidence(for: reason).verdict(on: reason.mechanism).words + "|in front of it")
    #expect(rows[0].hasPrefix(" Why ") && rows[0].dropFirst(5).contains(words), note)
  }
}
