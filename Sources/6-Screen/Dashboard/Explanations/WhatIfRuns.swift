import ClusterSim
import Formatting
import Studies

/// Names the what-if runs of a `BlameStudy`, and judges which of them matter.
struct WhatIfRuns {
  /// A run, and what sets it apart from the real one, such as `without kill n2`.
  struct Named {
    let name: String
    let run: Blame.Run
  }

  let scene: Scene
  let blame: Blame
  var diagnosis: Diagnosis { scene.diagnosis }
  var simulation: Simulation { scene.simulation }

  /// From this part of the present harm on, what remains in another run is worth explaining.
  private static let largePart = 0.3

  /// With fewer harmed requests, the runs differ mostly by chance.
  static let fewestRequests = 5

  /// With fewer reads, a stale share of 10% can halve by chance.
  private static let fewestSteadyReads = 200

  /// Nil unless the what-if runs are about the requests that the dashboard describes.
  init?(_ scene: Scene) {
    let blame = scene.diagnosis.blame
    guard !scene.hidesCause, blame.window.overlaps(scene.diagnosis.window) else { return nil }
    self.scene = scene
    self.blame = blame
  }

  /// The runs without each fault that the requests had or ran into, without the changes that matter, without
  /// faults that stand in for each other, and without any fault.
  var notable: [Named] {
    let met = (diagnosis.mainFailures + diagnosis.mainStaleReads).flatMap {
      $0.faults + scene.faults(behind: $0)
    }.map(\.number)
    let current = simulation.faultsAndRestarts.filter { $0.endedAt ?? scene.now > diagnosis.start }
      .map(\.number)
    // If each of two ended faults was enough to set off an overload, only both rows show that.
    let isUnexplained = diagnosis.measures.contains { measure in
      blame.withoutFaults.map { blame.remainder(of: measure, in: $0) < 0.7 } == true
        && !(blame.omissions + [blame.joint].compactMap { $0 }).contains {
          blame.isNeeded($0, for: measure)
        }
    }
    let single = blame.omissions.filter { omission in
      isUnexplained && !omission.faults.isEmpty
        || omission.faults.contains(where: current.contains) && !isOnDeadHost(omission)
        || omission.faults.contains(where: met.contains)
        || diagnosis.measures.contains { matters(omission, for: $0) }
    }
    let joint = blame.joint.flatMap { joint -> Named? in
      // Two faults that hide each other would look harmless, even if they cause only a part of the harm.
      let isNeeded = diagnosis.measures.contains { measure in
        let remainder = blame.remainder(of: measure, in: joint.run)
        return blame.isNeeded(joint, for: measure)
          || blame.parts(of: joint).allSatisfy {
            blame.remainder(of: measure, in: $0.run) > remainder + 0.1
          }
      }
      return isNeeded && !omitsEveryFault(joint) && blame.parts(of: joint).count <= 3
        ? named(joint) : nil
    }
    let faultless = single.contains { $0.run == blame.withoutFaults } ? nil : faultless
    // A fault that a cause names or that takes replicas away keeps its row, however noisy.
    let essential = met + scene.blockingFaults.map(\.number)
    let kept = single.filter { !isChance($0.run) || $0.faults.contains(where: essential.contains) }
    return kept.map(named) + [joint, faultless].compactMap { $0 }.filter { !isChance($0.run) }
  }

  /// The run without any fault. A promotion fails some requests even there, and a new replica can serve
  /// stale reads.
  var faultless: Named? {
    blame.withoutFaults.map { run in
      if run.staleness != nil, let change = changeBehindStaleReads {
        return Named(name: "with \(change) but no fault", run: run)
      }
      // A fault can have prevented a planned promotion, which this run has.
      let planned = simulation.configuration.actions.last {
        $0.action.handsOverLeadership && $0.at < diagnosis.end
          && diagnosis.end - $0.at < .seconds(4)
      }
      guard let handover = scene.recentHandover?.action ?? planned?.action,
        run.failure?.kind == .noLeader
      else {
        return Named(name: "without any fault", run: run)
      }
      return Named(name: "with \(handover.noun(simulation)) but no fault", run: run)
    }
  }

  /// No run omits a change from before the first fault, but its own cost can have shown stale reads.
  private var changeBehindStaleReads: String? {
    let omission = blame.omissions.last {
      $0.actions[0].changesMembers && blame.isNeeded($0, for: .stale)
    }
    let cost = scene.counterfactuals.costs.last {
      $0.actions[0].changesMembers && $0.baseline.stale == 0
        && $0.actual.stale >= Self.fewestRequests
    }
    return omission.map(noun) ?? cost.map { "'\($0.actions[0].label(simulation))'" }
  }

  /// The run without the active fault that does the most harm, or else without any, if omitting
  /// `latest` helps little.
  func cure(insteadOfOmitting latest: FaultTimeline?) -> Named? {
    guard let measure = diagnosis.measures.first else { return nil }
    let candidates = blame.omissions.filter { !failsMore($0.run) }
    let helpful = candidates.filter { omission in
      isActive(omission) && diagnosis.measures.contains { matters(omission, for: $0) }
    }
    if let own = latest.flatMap(blame.omission), candidates.contains(own),
      diagnosis.measures.contains(where: { blame.remainder(of: $0, in: own.run) < 0.9 })
    {
      return nil
    }
    // Harms count in tenths, so that similar runs don't take turns by chance.
    func harm(_ omission: Blame.Omission) -> Int {
      Int(10 * blame.remainder(of: measure, in: omission.run))
    }
    return helpful.min { harm($0) < harm($1) }.map(named)
      ?? faultless.flatMap {
        simulation.faults.count > 1 && !remains(measure, in: $0.run) ? $0 : nil
      }
  }

  // MARK: Verdicts

  func isActive(_ omission: Blame.Omission) -> Bool {
    scene.disruptions.contains { omission.faults.contains($0.number) }
  }

  private func hasJustEnded(_ omission: Blame.Omission) -> Bool {
    simulation.faults.contains {
      omission.faults.contains($0.number) && $0.endedAt ?? .zero > diagnosis.start - .seconds(5)
    }
  }

  /// Whether the omitted fault degraded a host that has been killed since.
  private func isOnDeadHost(_ omission: Blame.Omission) -> Bool {
    omission.actions.allSatisfy { action in
      action.degradation != nil
        && scene.disruptions.contains {
          $0.action.isCrash && $0.host == action.host && $0.at < diagnosis.start
        }
    }
  }

  private func omitsEveryFault(_ omission: Blame.Omission) -> Bool {
    omission.run == blame.withoutFaults
      && blame.omissions.flatMap(\.faults).allSatisfy(omission.faults.contains)
  }

  /// Whether clearly more requests fail or wait in a run. Its fewer stale reads are then no gain.
  func failsMore(_ run: Blame.Run) -> Bool {
    run.outcomes.share(\.unserved) >= diagnosis.outcomes.share(\.unserved) + 0.05
  }

  /// Whether two runs can differ widely by chance. The real run may be in a lull of such a fault.
  func isNoisy(_ measure: Blame.Measure) -> Bool {
    guard measure != .stale else { return diagnosis.outcomes[.read].total < Self.fewestSteadyReads }
    let isLull =
      scene.disruptions.contains(where: simulation.isErratic)
      && blame.omissions.contains { blame.remainder(of: measure, in: $0.run) > 2 }
    return isLull || simulation.isNoisy(in: diagnosis.window)
  }

  /// Whether a run differs from the real one only by chance. One that still has an erratic fault can be
  /// in a lull. And one with another load has other queries, each of which fails many reads at once.
  func isChance(_ run: Blame.Run) -> Bool {
    let omission = (blame.omissions + [blame.joint].compactMap { $0 }).first { $0.run == run }
    guard let omission, run != blame.withoutFaults else { return false }
    // The real run may be in a lull, and there is no longer period yet that would show it.
    let isYoung = scene.disruptions.contains { diagnosis.end - $0.at < .seconds(4) }
    if isYoung, scene.disruptions.contains(where: simulation.isErratic),
      diagnosis.mainFailures.first?.kind == .packetLoss,
      blame.remainder(of: .failedOrWaited(nil), in: run) > 1.5
    {
      return true
    }
    // An earlier flush only shifts the moment at which a gray node's first stuck fetches fill the queues.
    if omission.actions.allSatisfy(\.isColdCache), !isActive(omission),
      scene.disruptions.contains(where: {
        $0.action.degradation == .gray && diagnosis.end - $0.at < .seconds(4)
      })
    {
      return true
    }
    if scene.settings.workload.queryShare > 0, omission.actions.contains(where: \.isBurst),
      diagnosis.mainFailures.first?.kind != .overloaded
    {
      return true
    }
    let isErratic = scene.disruptions.contains {
      simulation.isErratic($0) && !omission.faults.contains($0.number)
    }
    return isErratic && isNoisy(.failedOrWaited(nil)) && !blame.isSteady(run)
  }

  /// An ended fault must account for most of the harm, because omitting anything changes a run a little.
  /// Under packet loss, or for slow requests long after it, even that can be chance.
  func matters(_ omission: Blame.Omission, for measure: Blame.Measure) -> Bool {
    blame.isNeeded(omission, for: measure) && !isChance(omission.run)
      && (isActive(omission) && !isOnDeadHost(omission) || omission.faults.isEmpty
        || blame.remainder(of: measure, in: omission.run) < 0.4 && !isNoisy(measure)
          && (measure != .slow || hasJustEnded(omission)))
  }

  func remains(_ measure: Blame.Measure, in run: Blame.Run) -> Bool {
    blame.remainder(of: measure, in: run) > Self.largePart
  }

  // MARK: Names

  func named(_ omission: Blame.Omission) -> Named {
    let parts = omission == blame.joint ? blame.parts(of: omission) : [omission]
    let partitions = blame.omissions.filter(\.actions[0].isPartition)
    if parts.count == 2, parts == partitions {
      return Named(name: "without both partitions", run: omission.run)
    }
    let kill = scene.disruptions.first { omission.faults == [$0.number] }
    let name = kill.flatMap(simulation.conditionWithout) ?? "without " + parts.map(noun).listed
    return Named(name: name, run: omission.run)
  }

  /// Such as `No response (n2)`. A cause that the real run has too keeps its title.
  func name(of cause: Blame.MainCause, withHost: Bool = true) -> String {
    let same = (diagnosis.failures + diagnosis.staleReads).first { $0.measure == cause.measure }
    var title = cause.kind == .overloaded ? same?.title(simulation) ?? cause.title : cause.title
    // The run without the hot key must not name the workload's most popular key the same.
    if case .cause(.overloaded, let tier?) = cause.measure, !cause.hasInjectedHotKey,
      simulation.faults.contains(where: \.action.isHotKey)
    {
      title = tier.capitalizedFirst + " overloaded"
    }
    guard withHost, let host = cause.host else { return title }
    return "\(title) (\(host))"
  }

  func noun(of omission: Blame.Omission) -> String {
    let actions = omission.actions.uniqued
    // The run lacks a planned or repeated kill of the same host too, unlike that of panel 6.
    let faults = simulation.faults.filter { omission.faults.contains($0.number) }
    let isRepeated = actions[0].isCrash && actions.count < omission.actions.count
    if isRepeated || faults.contains(where: { simulation.plannedTime(of: $0) != nil }) {
      return "any kill of " + faults.compactMap(\.host).uniqued.listed(with: "or")
    }
    let name =
      switch actions.last! {
      case .partition where blame.omissions.count(where: \.actions[0].isPartition) > 1:
        actions[0].label(simulation) + (omission.actions.count > 1 ? " and its repeat" : "")
      case .partition where actions.count > 1: "the partitions"
      case .wipe(let host) where actions.count > 1: "the kill and wipe of " + host
      case .partition, .hotKey, .outage: actions.last!.definiteNoun(simulation)
      case .burst where actions.count > 1: "the bursts"
      case .set: actions.map { $0.label(simulation) }.joined(separator: " ")
      case let action
      where omission.faults.isEmpty && action.noun(simulation) == action.label(simulation):
        "'\(action.label(simulation))'"
      default: ActionRows.combined(actions.uniqued(by: \.host)).noun(simulation)
      }
    if faults.count == 1,
      let planned = simulation.plannedAction(preventedBy: faults[0].action, at: faults[0].at)
    {
      // The run lacks a planned crash too, but it has a planned degradation.
      return planned.action.degradation.map { "\(name) (then \($0))" }
        ?? "\(faults[0].action.verb) or \(planned.action.shortLabel)"
    }
    let hadEnded = !faults.isEmpty && faults.allSatisfy { $0.endedAt ?? scene.now < diagnosis.end }
    return hadEnded ? name + " (ended)" : name
  }
}

extension Simulation {
  /// Names the run without the kill of a gray or lossy node, which can be the worse run: `if n2
  /// stayed gray`. Nil for any other fault.
  func conditionWithout(_ kill: FaultTimeline) -> String? {
    guard let earlier = fault(replacedBy: kill), earlier != .slow, plannedTime(of: kill) == nil
    else { return nil }
    return "if \(kill.host!) stayed \(earlier)"
  }
}
