import ClusterSim
import Formatting
import Studies

/// Explains one cause of failures or stale reads in two parts: the faults behind it, and the mechanism
/// by which they harm requests, as in `n1 is down, and failover is manual`.
///
/// `Scene.faults(behind:)` decides which faults those are. A mechanism states a setting, something that
/// the requests recorded, or a fact that an instrument shows, and so holds under any set of faults.
struct CauseText {
  struct Mechanism: ExpressibleByArrayLiteral {
    /// The wordings, from long to short. Empty if the cause's summary says all that is known.
    let clauses: [String]
    /// The faults that the clauses describe, which need not be named again.
    var described: [FaultTimeline] = []

    init(_ clauses: [String], describing faults: [FaultTimeline] = []) {
      self.clauses = clauses
      described = faults
    }

    init(arrayLiteral clauses: String...) { self.clauses = clauses }
  }

  let finding: Diagnosis.Finding
  let faults: [FaultTimeline]
  let scene: Scene
  var simulation: Simulation { scene.simulation }
  var settings: Settings { scene.settings }

  init(_ finding: Diagnosis.Finding, _ scene: Scene) {
    self.finding = finding
    self.scene = scene
    faults = scene.faults(behind: finding)
  }

  /// What follows the cause's title, in wordings from long to short.
  var details: [String] {
    let mechanism = mechanism
    let clauses = mechanism.clauses.isEmpty ? [finding.summary(simulation)] : mechanism.clauses
    guard !faults.isEmpty else { return clauses }
    let brief = FaultText.brief(faults)
    let others = faults.filter { !mechanism.described.map(\.number).contains($0.number) }
    guard !others.isEmpty else { return clauses }
    let isInHeadline = faults.count == 1 && scene.disruptions.map(\.number) == [faults[0].number]
    return clauses.flatMap { clause in
      // One "and" is enough for a sentence.
      let link = (reason + clause).contains(" and ") ? "; " : ", and "
      // In parentheses, another fault would read as the reason for the partition's effect.
      let short =
        clause.hasSuffix("the partition")
        ? "\(clause); also \(FaultText.brief(others))" : "\(clause) (\(brief))"
      // A write is lost at one moment, so it doesn't matter how long the faults lasted.
      let long = finding.kind == .lostWrite ? [] : [reason + link + clause]
      return long + [short] + (isInHeadline ? [clause] : [])
    }
  }

  /// What follows the title if there is no room for a mechanism.
  var faultsOnly: [String] { faults.isEmpty ? [] : [reason, FaultText.brief(faults)] }

  /// Such as `n1 and n2 are down`, or `n1 was slow until 00:20`.
  private var reason: String {
    guard FaultText.canName(faults, simulation) else { return FaultText.brief(faults) }
    let end = faults.count == 1 && !faults[0].isDownsize ? faults[0].ending(in: simulation) : ""
    return FaultText.state(of: faults, simulation) + end
  }

  var mechanism: Mechanism {
    guard !scene.hasChangedSinceDiagnosis else { return [] }
    return switch finding.kind {
    case .packetLoss where finding.wasOnlyQueued, .slow where finding.wasOnlyQueued:
      fullQueues(after: unseating)
    case _ where finding.wasOnlyQueued: fullQueues()
    case _ where finding.isMostly(.moving):
      [
        "keys are moving, so writes need more replicas, such as \(hosts)",
        "moving keys need \(hosts)",
      ]
    case .noQuorum: noQuorum
    case .noReplica: noReplica
    case .noLeader: noLeader
    case .syncReplica: syncReplica
    case .falseSuspicion:
      ["the failure detector had marked \(hosts) as down", "\(hosts) had been marked down"]
    case .unresponsive: unresponsive
    case .unreachable: unreachable
    case .noServer: noServer
    case .packetLoss, .slow: delayed
    case .overloaded: overloaded
    case .distance: distance
    case .cache: cache
    case .cdn: cdn
    case .queue:
      [
        "writes are acknowledged when queued, and reach the database later",
        "writes wait in the queue",
      ]
    case .replica: replica
    case .clockSkew: ["last-write-wins keeps older writes"]
    case .lostWrite: lostWrite
    case .tooFewInSync, .shardMove, .rateLimited, .serviceError, .timeout, .proxy: []
    }
  }

  /// The active partitions among the faults.
  var partitions: [FaultTimeline] { faults.filter { $0.isActive && $0.action.isPartition } }

  /// The host that most of the requests ran into.
  var host: HostView? { finding.hosts.first.map(simulation.host) }
  var hosts: String { names(finding.hosts) }

  func names(_ hosts: [NodeID]) -> String {
    FaultText.list(hosts.uniqued.sorted().map(scene.name), of: "server")
  }

  /// The locations whose clients sent a twentieth of these requests or more.
  var locations: [Int] {
    scene.usable.indices.filter { 20 * scene.diagnosis.count(of: finding, in: $0) >= finding.count }
  }

  /// Such as ` in east`. Empty for all or none of the locations.
  func place(_ locations: [Int]) -> String {
    let names = simulation.shortLocationNames
    guard (1..<names.count).contains(locations.count) else { return "" }
    return " in " + FaultText.list(locations.map { names[$0] }, of: "data center")
  }
}
