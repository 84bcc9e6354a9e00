import CellUI
import ClusterSim
import Sessions
import Studies
import Testing

@testable import Dashboard

/// Checks the explanation on an 80x24 dashboard against other runs, and against the cluster itself.
struct ExplanationCheck {
  private let simulation: Simulation
  private let explanation: Explanation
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

  var whatIfs: WhatIfs? { explanation.whatIfs }
  var mechanisms: [Mechanism] { explanation.reasons.map(\.mechanism) }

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
      let added = run.variant == .oppositeTradeoff ? simulation.settings.oppositeCAPSettings : []
      let actions =
        log.filter { !omitted.contains($0.action) }
        + added.map { TimedAction(at: log.last!.at, action: $0) }
      let history = try ExportedHistory(
        simulation.configuration, actions, until: .zero + .seconds(period.upperBound + 1))
      let unserved = history.percent("failed or waited", of: "requests", in: period)
      let stale = history.percent("stale", of: "reads", in: period)
      let shown = [
        run.outcomes.share(Harm.Kind.failedOrWaited.count), run.outcomes.staleShare ?? 0,
      ]
      // In a split brain, a read of a write that will be discarded is stale too. Its version doesn't show that.
      let excess = 100 * shown[1] - stale
      #expect(
        abs(100 * shown[0] - unserved) < 0.5 && excess > -0.5
          && (excess < 0.5 || run.extraLosses > 0),
        "\(run.variant): \(shown), not \(unserved)% and \(stale)%. \(note)")
    }
  }

  func expectTrueMechanisms() {
    let promises = simulation.promises
    for reason in explanation.reasons {
      switch reason.mechanism {
      case .tooFewReplicas(let requests, let reached, let needed, let replicas):
        guard simulation.settings.storage.engine == .leaderless else {
          #expect(2 * needed > replicas && needed <= replicas, note)
          continue
        }
        #expect(
          needed == (requests == .read ? promises.r : promises.w) && replicas == promises.n, note)
        if let reached {
          #expect(shortfalls(of: needed, reason.finding).isSubset(of: [reached]), note)
        }
      case .silent(let hosts, _):
        #expect(hosts.map(simulation.host).allSatisfy { $0.gray && $0.state == .up }, note)
      case .stopped(let hosts):
        let stops = simulation.activeFaultTimelines.filter {
          $0.action.stopsHost || $0.action.isOutage
        }
        let isExplained =
          !stops.isEmpty || simulation.pastActions.contains(where: \.action.changesMembers)
        #expect(isExplained && hosts.allSatisfy { simulation.host($0).state != .up }, note)
      case .noLeader(.electing), .noLeader(.awaitingOperator), .noLeader(.awaitingPromotion),
        .noLeader(.tooFewVotes), .noLeader(.unreplicated):
        let latest = Dictionary(simulation.leaderships.map { ($0.group, $0) }) { $1 }
        // A frozen leader keeps its role until it is replaced.
        let working = latest.values.filter {
          $0.until == nil && simulation.host($0.host).state == .up
        }
        #expect(latest.isEmpty || working.count < latest.count, note)
      case .noLeader(.fenced(let host)):
        #expect(simulation.leaderships.contains { $0.host == host && $0.fencedAt != nil }, note)
      case .leaderOutOfReach(let leaders, let locations):
        for client in locations.map({ simulation.clientHosts[$0] }) {
          #expect(leaders.contains { !simulation.reachable(client, $0) }, note)
        }
      default: break
      }
    }
  }

  /// How many replicas each coordinator of these clients reaches, for the keys of which it reaches too few.
  private func shortfalls(of needed: Int, _ finding: Diagnosis.Finding) -> Set<Int> {
    let working = simulation.storageViews.filter { $0.state == .up && !$0.gray }.map(\.id)
    let clients = simulation.clientHosts.indices.filter { diagnosis.count(of: finding, in: $0) > 0 }
    let coordinators = working.filter { node in
      clients.contains { simulation.reachable(simulation.clientHosts[$0], node) }
    }
    let counts = (1...50).flatMap { key in
      let replicas = simulation.replicas(ofKey: "user:\(key)").filter(working.contains)
      return coordinators.map { node in replicas.count { simulation.reachable(node, $0) } }
    }
    return Set(counts.filter { $0 < needed })
  }

  /// The causes add up to the outcomes, and the bars are of the headline's requests.
  func expectOnePeriod() {
    let outcomes = simulation.metrics.outcomes.outcomes(in: diagnosis.window)
    for (kind, requests) in [(Harm.Kind.failedOrWaited, nil), (.stale, RequestKind.read)] {
      let reasons = explanation.reasons.filter { $0.finding.kind.isStale == (kind == .stale) }
      #expect(reasons.map(\.finding.count).reduce(0, +) == outcomes[keyPath: kind.count], note)
      let share = reasons.map(\.share).reduce(0, +)
      #expect(abs(share - outcomes.of(requests).share(kind.count)) < 1e-9, note)
    }
    guard let bars = explanation.comparison else { return }
    #expect(bars.period == diagnosis.window && bars.real.outcomes == outcomes, note)
  }

  /// Panel 6 has its four rows, no two of them equal, and one with the mechanism of the largest harm.
  func expectTheMechanismOnTheScreen() {
    guard screen.line(18).contains("─ 6 ") else { return }
    let rows = panel.filter { !$0.isEmpty }
    #expect(Set(rows).count == rows.count, note)
    // A cluster without faults and with little harm has the list of faults to try instead.
    let isCalm = simulation.faults.isEmpty && !diagnosis.affectsClients
    guard explanation.isCurrent, !diagnosis.harms.isEmpty, !isCalm else { return }
    let clauses = explanation.mainReasons.prefix(1).flatMap {
      MechanismText(Scene(simulation, AppState())).clauses($0.mechanism) + ["in front of it"]
    }
    #expect(rows.contains { $0.hasPrefix(" Why ") && clauses.contains(where: $0.contains) }, note)
  }
}
