import ClusterSim
import Formatting
import Studies

/// The headline's first sentence, which gives the state of the cluster.
struct HeadlineState {
  private let scene: Scene
  /// Whether every request succeeds, but something is slow or behind.
  private let isDelayed: Bool
  private let faults: [FaultTimeline]
  private var diagnosis: Diagnosis { scene.diagnosis }
  private var simulation: Simulation { scene.simulation }

  init(_ scene: Scene, isDelayed: Bool) {
    self.scene = scene
    self.isDelayed = isDelayed
    let all = scene.disruptions.uniqued { $0.action.label(scene.simulation) }
    // A flush counts as active long after the popular keys are back.
    let lasting = all.filter { !($0.action.isColdCache && scene.diagnosis.isCleared($0)) }
    faults = lasting.isEmpty ? all : lasting
  }

  /// The wordings, from long to short.
  var wordings: [String] {
    if scene.hidesCause {
      // A cluster can serve some stale reads before anything has happened to it.
      let isWrong = diagnosis.isDisrupted || !diagnosis.harms.isEmpty && !faults.isEmpty
      return isWrong ? ["Something is wrong"] : []
    }
    if !scene.promises.isQuorumPossible, diagnosis.mainFailures.first?.kind == .noQuorum {
      return ["Too few replicas"]
    }
    if !scene.isMeasuring, let wordings = withEndedFaults ?? ownBottleneck { return wordings }
    if endedCauses.contains(where: {
      $0.action.record?.group == .load && $0.endedAt == scene.unmeasuredChange
    }),
      let withEndedFaults
    {
      return withEndedFaults
    }
    return faults.isEmpty ? withoutFaults : activeFaults
  }

  /// Wordings for several faults that have no room for all of their names, such as `3 faults`.
  var counts: [String] {
    guard !scene.hidesCause else { return [] }
    // A host's other faults end with it.
    let stopped = self.faults.filter(\.action.stopsHost).map(\.host)
    let faults = self.faults.filter { $0.action.degradation == nil || !stopped.contains($0.host) }
    let count = counted(faults.count, "fault")
    if !scene.isMeasuring, !faults.isEmpty, !endedCauses.isEmpty {
      let ended = FaultText.brief(endedCauses, capitalized: true)
      return [
        "\(ended), \(counted(faults.count, "active fault"))",
        "\(count), \(endedCauses.count) more ended",
      ]
    }
    guard faults.count > 1 else { return [] }
    let blamed = faults.filter { fault in
      diagnosis.blamedFaults.contains { $0.number == fault.number }
    }
    guard !scene.isMeasuring, (1..<faults.count).contains(blamed.count) else { return [count] }
    return [
      "\(FaultText.brief(blamed, capitalized: true)), \(counted(faults.count - blamed.count, "more fault"))",
      count,
    ]
  }

  private var activeFaults: [String] {
    // A deposed primary that no client reaches does no harm, and one whose successor isn't ready
    // has no rival.
    let isSplitBrain =
      scene.settings.storage.engine == .primaryReplica
      && !scene.leaders.groupLeaders.allSatisfy { $0 == nil }
      && scene.leaders.nodes(claims: true).contains { simulation.host($0).servedPerSecond > 0 }
    let partitioned = isSplitBrain ? "Split brain" : "Partitioned"
    let others = faults.filter { !$0.action.isPartition }
    guard !others.isEmpty else { return [partitioned] }
    guard others.count == 1, faults.count > 1 else { return naming(faults) }
    return [
      "\(partitioned), and \(FaultText.state(of: others, simulation))",
      FaultText.brief(faults, capitalized: true),
    ]
  }

  private var blamed: [FaultTimeline] {
    diagnosis.blamedFaults.map(simulation.continuation).uniqued(by: \.number)
  }

  /// The faults that have ended, but are behind the present harm.
  private var endedCauses: [FaultTimeline] {
    // Omitting an old crash can change a fork by chance, so a request must have run into it.
    let causes = diagnosis.mainFailures + diagnosis.mainStaleReads
    let met = causes.flatMap { diagnosis.main($0.faults, behind: $0) }.map(\.number)
    let overloading = causes.filter { $0.kind == .overloaded }.flatMap(scene.faults(behind:))
    return blamed.filter { fault in
      guard let end = fault.endedAt else { return false }
      // No request runs into a load, which matters while it lasts and in the overload that it leaves.
      let isLoad = fault.action.record?.group == .load
      return met.contains(fault.number)
        || isLoad && (overloading.map(\.number).contains(fault.number) || end > diagnosis.start)
    }
  }

  /// The active faults must not take the blame for one that has just ended.
  private var withEndedFaults: [String]? {
    let ended = endedCauses
    guard !faults.isEmpty, !ended.isEmpty else { return nil }
    let count = counted(ended.count, "earlier fault")
    return naming(faults + ended) + ["\(FaultText.brief(faults, capitalized: true)), \(count)"]
  }

  /// The faults must not take the blame for an overload or a slowness that is there without them.
  private var ownBottleneck: [String]? {
    let blame = diagnosis.blame
    let isOwnOverload =
      blame.withoutFaults.map { blame.remainder(of: .failedOrWaited(nil), in: $0) > 0.8 } == true
      && diagnosis.isDisrupted && diagnosis.mainFailures.allSatisfy { $0.kind == .overloaded }
    guard isOwnOverload || wasAsSlowBefore, let bottleneck = scene.bottleneck else { return nil }
    let limit = bottleneck.title + " is the bottleneck"
    return (faults.isEmpty ? [] : ["\(FaultText.brief(faults, capitalized: true)), but \(limit)"])
      + [limit.capitalizedFirst]
  }

  /// Whether slowness is all that clients suffer, and they had about as much before or without the faults.
  private var wasAsSlowBefore: Bool {
    let share = diagnosis.outcomes.share(\.slow)
    guard diagnosis.harms.isEmpty, scene.lesson == nil, share >= Harm.Kind.slow.threshold,
      let first = faults.first
    else { return false }
    let without = scene.counterfactuals.costs.last { $0.at == first.at }?.baseline
    return [scene.diagnosis(before: first.at)?.outcomes, without].contains {
      $0?.share(\.slow) ?? 0 > 0.8 * share
    }
  }

  private var withoutFaults: [String] {
    if scene.situation.isRepaired { return ["Healed"] }
    if diagnosis.outcomes.total == 0 { return [simulation.isQuiet ? "No traffic" : "Starting"] }
    let loss = scene.settings.network.loss
    if loss > 0 { return [NumberFormat.percent(loss) + " packet loss"] }
    if diagnosis.mainFailures.first?.kind == .distance, !diagnosis.harms.isEmpty {
      return ["Slow link"]
    }
    let isHealthy = diagnosis.harms.isEmpty && !diagnosis.hasBacklog && !isDelayed
    if !isHealthy, !scene.isMeasuring, scene.lesson == nil, !endedCauses.isEmpty {
      return naming(endedCauses)
    }
    let isElecting = scene.leaders.groupsWithKeys.contains { scene.leaders.groupLeaders[$0] == nil }
    let state = isHealthy && !isElecting && !scene.hasLostWork ? "Healthy" : "No faults"
    guard scene.state.focus == .path || !isHealthy, scene.marksBottleneck,
      let bottleneck = scene.bottleneck
    else { return [state] }
    return [bottleneck.title.capitalizedFirst + " is the bottleneck", state]
  }

  private func naming(_ faults: [FaultTimeline]) -> [String] {
    let full = FaultText.state(of: faults, simulation, capitalized: true)
    return (FaultText.canName(faults, simulation) ? [full] : []) + [
      FaultText.brief(faults, capitalized: true)
    ]
  }
}
