import CellUI
import ClusterSim
import Studies

/// Points from the first screen at the instrument that shows the cause which Why has named for a while.
struct CausePointer {
  let panel: PanelID
  /// The color of the harm.
  let area: Role

  private static let slices = Int(2 / OutcomeRecord.slice.seconds)

  init?(_ scene: Scene) {
    // In a lesson, the digits answer.
    guard !scene.state.isZoomed, scene.lesson == nil, scene.diagnosis.affectsClients,
      case .cause(let key)? = Why(scene).subject,
      let finding = scene.explanation.mainReasons.first(where: { $0.finding.key == key })?.finding,
      let panel = Self.instrument(showing: finding, in: scene.simulation),
      panel != .quorum || Self.harmsFollowedKey(finding, scene)
    else { return nil }
    let window = scene.diagnosis.window
    let hasLasted = [Self.slices / 2, Self.slices].allSatisfy { age in
      let slices = max(0, window.lowerBound - age)..<max(0, window.upperBound - age)
      let earlier = Diagnosis(scene.simulation, slices: slices)
      return (earlier.mainFailures + earlier.mainStaleReads).contains { $0.key == key }
    }
    guard hasLasted else { return nil }
    (self.panel, area) = (panel, finding.kind.isStale ? .staleArea : .failedArea)
  }

  /// Such as `4 see why`.
  var note: Phrase { PanelCatalog.digit(panel).map { .key("\($0)") + .soft(" see why") } ?? "" }

  /// The quorum's panel is about one key, and says nothing of a cause that spares it.
  private static func harmsFollowedKey(_ finding: Diagnosis.Finding, _ scene: Scene) -> Bool {
    let keys = scene.simulation.locationNames.indices.compactMap(scene.availability(in:))
    guard finding.kind.isStale else { return keys.contains { !$0.canRead || !$0.canWrite } }
    return keys.contains(where: \.mayBeStale)
      || scene.settings.storage.engine == .leaderless && !scene.promises.quorumsOverlap
  }

  private static func instrument(showing finding: Diagnosis.Finding, in simulation: Simulation)
    -> PanelID?
  {
    let host = finding.hosts.first.map { simulation.host($0).kind }
    let hasCache = CachePanel.showsHitRatios(simulation)
    // Panel 3 shows a node that has gone silent, but neither a gray one nor a leader that runs.
    let isGray = finding.hosts.contains { simulation.host($0).gray }
    let hasStoppedLeader = simulation.leaderships.contains { simulation.host($0.host).state != .up }
    return switch finding.kind {
    case .noQuorum, .noReplica, .replica, .syncReplica, .tooFewInSync: .quorum
    case .noLeader where hasStoppedLeader, .formerLeader where hasStoppedLeader, .falseSuspicion:
      .nodes
    case .unresponsive where host == .storage, .unreachable where host == .storage:
      isGray ? nil : .nodes
    case .unresponsive where host == .cache && hasCache, .cache where hasCache: .cache
    case .overloaded where host == .storage && finding.isHotKey, .shardMove: .ring
    default: nil
    }
  }
}
