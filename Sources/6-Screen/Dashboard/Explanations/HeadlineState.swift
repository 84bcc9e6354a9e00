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
    faults = scene.disruptions.filter { scene.simulation.fault(repeatedBy: $0)?.isActive != true }
  }

  /// The wordings, from long to short.
  var wordings: [String] {
    if scene.hidesCause {
      // A cluster can serve some stale reads before anything has happened to it.
      let isWrong = diagnosis.isDisrupted || scene.experience.isHarmed && !faults.isEmpty
      return isWrong ? ["Something is wrong"] : []
    }
    return faults.isEmpty ? withoutFaults : activeFaults
  }

  /// Wordings for several faults that have no room for all of their names, such as `3 faults`.
  var counts: [String] {
    guard !scene.hidesCause else { return [] }
    // A host's other faults end with it.
    let stopped = self.faults.filter(\.action.stopsHost).map(\.host)
    let faults = self.faults.filter { $0.action.degradation == nil || !stopped.contains($0.host) }
    return faults.count > 1 ? [counted(faults.count, "fault")] : []
  }

  private var activeFaults: [String] {
    let partitioned = simulation.hasSplitBrain ? "Split brain" : "Partitioned"
    let others = faults.filter { !$0.action.isPartition }
    guard !others.isEmpty else { return [partitioned] }
    let brief = simulation.hasSplitBrain ? partitioned : FaultText.brief(faults)
    if others.count == 1, faults.count > 1 || simulation.hasSplitBrain {
      return ["\(partitioned), and \(FaultText.state(of: others, simulation))", brief]
    }
    guard FaultText.canName(faults, simulation), !simulation.hasSplitBrain else { return [brief] }
    return [FaultText.state(of: faults, simulation, capitalized: true), brief]
  }

  private var withoutFaults: [String] {
    if simulation.hasSplitBrain { return ["Split brain"] }
    if case let diverged = scene.divergedNodes.map(scene.name), !diverged.isEmpty {
      let verb = plural(diverged.count, "has", "have")
      return ["\(FaultText.list(diverged, of: "node")) \(verb) diverged"]
    }
    if scene.situation.isRepaired { return ["Healed"] }
    if diagnosis.outcomes.total == 0 { return [simulation.isQuiet ? "No traffic" : "Starting"] }
    let loss = scene.settings.network.loss
    if loss > 0 { return [NumberFormat.percent(loss) + " packet loss"] }
    if diagnosis.mainFailures.first?.kind == .distance, scene.experience.isHarmed {
      return ["Slow link"]
    }
    let isHealthy = !scene.experience.isHarmed && !diagnosis.hasBacklog && !isDelayed
    let isElecting = scene.leaders.groupsWithKeys.contains { scene.leaders.groupLeaders[$0] == nil }
    let faultless = simulation.faults.isEmpty ? "No faults" : "No active fault"
    let state = isHealthy && !isElecting && !scene.hasLostWork ? "Healthy" : faultless
    guard scene.state.focus == .path || !isHealthy, scene.marksBottleneck,
      let bottleneck = scene.bottleneck
    else { return [state] }
    return [bottleneck.title.capitalizedFirst + " is the bottleneck", state]
  }
}
