import ClusterSim
import Formatting
import Studies

/// Explains one diagnosed cause of failures or stale reads in terms of this cluster's hosts and
/// settings.
struct CauseText {
  let finding: Diagnosis.Finding
  let faults: [FaultTimeline]
  let scene: Scene
  var simulation: Simulation { scene.simulation }
  var settings: Settings { scene.settings }

  init(_ finding: Diagnosis.Finding, _ scene: Scene) {
    self.finding = finding
    // A request meets a partition first, but the leader behind it may have died since.
    let leaders = finding.kind == .noLeader ? finding.hosts.map(scene.name) : []
    let crashes = scene.disruptions.filter {
      $0.action.isCrash && leaders.contains($0.host!) && $0.at < scene.diagnosis.end
    }
    // A request records only one of the faults that overload a server or hold up a replica together.
    // The texts on a hot key and on a partition have no place for the others.
    let isGeneral =
      finding.kind == .overloaded && !finding.isHotKey
      || finding.kind == .replica && !finding.faults.contains(where: \.action.isPartition)
    let behind = isGeneral ? scene.diagnosis.actions(behind: finding) : []
    let known = finding.faults + scene.diagnosis.faults(of: behind, besides: finding.faults)
    faults = (known.map(scene.simulation.continuation) + crashes).uniqued(by: \.number)
    self.scene = scene
  }

  /// Alternative phrasings of the details shown after a cause's title, from longest to shortest.
  var details: [String] { completeDetails + (finding.wasOnlyQueued ? specifics ?? general : []) }

  /// The details that don't leave out the queues, if those are all that most of the requests met.
  var completeDetails: [String] {
    let clauses = specifics ?? general
    guard finding.fillsQueues else {
      return clauses.flatMap { clause in additions(to: clause).map { clause + $0 } } + clauses
    }
    // The queues matter more than the details of the longest clause.
    let named = scene.queuedTier.map { ["; the \($0)'s queues fill up", "; \($0) queues fill"] }
    let endings = named ?? ["; full queues delay or reject other requests", "; queues fill up"]
    let complete = clauses.map { $0 + additions(to: $0).last! }
    return (complete + clauses).uniqued.flatMap { clause in endings.map { clause + $0 } }
      + (finding.wasOnlyQueued ? [] : clauses)
  }

  /// What must follow a clause so that it leaves out no fault that matters, from long to short.
  func additions(to clause: String) -> [String] {
    guard otherFaults.isEmpty else { return otherFaults }
    let missing = neededFaults.filter { !FaultText.mentions($0, in: clause) }
    guard !missing.isEmpty else { return [""] }
    let hasOthers = (scene.blockingFaults + faults).contains { FaultText.mentions($0, in: clause) }
    return [" (\(hasOthers ? "also " : "")\(FaultText.brief(missing)))"]
  }

  /// Among several active faults, those without which the what-if runs have clearly less of this cause.
  private var neededFaults: [FaultTimeline] {
    let kinds: [Cause.Kind] = [.noQuorum, .noReplica, .noLeader, .noServer, .packetLoss, .slow]
    guard scene.disruptions.count > 1, kinds.contains(finding.kind) else { return [] }
    let needed = scene.diagnosis.actions(behind: finding).filter {
      $0 != scene.diagnosis.blame.joint
    }
    .flatMap(\.faults)
    return scene.disruptions.filter { needed.contains($0.number) && scene.isBlocking($0) }
  }

  /// Endings that name the lesser faults of requests that found no leader, from long to short. The
  /// details are only about the main ones. Empty if they harm under 3% of all requests.
  private var otherFaults: [String] {
    guard finding.kind == .noLeader, !faults.isEmpty else { return [] }
    let candidates = faults.count == 1 ? simulation.faults : simulation.activeFaultTimelines
    let others = candidates.filter { other in
      !faults.contains {
        $0.action == other.action || $0.action.isPartition && other.action.isPartition
      }
        && Double(finding.count(dueTo: other))
          >= max(10, 0.03 * Double(scene.diagnosis.outcomes.total))
    }
    guard !others.isEmpty else { return [] }
    if others.count == 1, others[0].action.isCrash, let end = others[0].endedAt,
      end <= scene.diagnosis.start
    {
      let restart = "; also, \(others[0].host!) restarted"
      return ["\(restart) at \(NumberFormat.clock(wholeSeconds: end))", restart]
    }
    if others.count == 1, others[0].action.isCrash, others[0].isActive {
      return ["; others went to the dead " + others[0].host!]
    }
    return [FaultText.reason(others, simulation), FaultText.brief(others)].map { " (also: \($0))" }
  }

  /// The cause in general terms, with the faults that explain it.
  private var general: [String] {
    if finding.kind == .overloaded, host != nil, !finding.isHotKey { return plainOverload }
    let summary = finding.summary(simulation)
    // A request records only one of the faults that took its quorum.
    let named =
      finding.kind.isLackOfReplicas
      ? scene.diagnosis.faults(scene.blockingFaults(at: scene.diagnosis.end), addingTo: finding)
      : faults
    guard fault != nil, !finding.kind.isStale, !named.isEmpty else { return [summary] }
    let reason = FaultText.reason(named, simulation)
    if finding.wasOnlyQueued { return [reason, summary] }
    return ["\(summary) (\(reason))", reason, summary]
  }

  /// The details that are particular to this cluster, if there are any.
  var specifics: [String]? {
    // They are about the present cluster, which an action may have changed since these requests.
    let last = simulation.pastActions.last {
      switch $0.action {
      case .moveShard, .splitShard: false
      default: !$0.action.isOperation
      }
    }
    return last.map { $0.at >= scene.diagnosis.end && !$0.action.endsFault } == true ? nil : present
  }

  private var present: [String]? {
    switch finding.kind {
    case _ where finding.isMostly(.moving) || waitsForMovingKeys:
      ["keys are moving, so writes also need \(hosts)\(because)", "moving keys need \(hosts)"]
    case .noQuorum: noQuorum
    case .noReplica: noReplica
    case .noLeader: finding.isMostly(.replaying) ? replaying : noLeader
    case .syncReplica: syncReplica
    case .tooFewInSync: nil
    case .falseSuspicion:
      [
        "the failure detector had marked \(hosts) as down\(because)",
        "\(hosts) had been marked down",
      ]
    case .unresponsive: unresponsive
    case .unreachable
    where isPartition && settings.actsOnGossip && fault?.agreement == nil
      && scene.now - fault!.at < .seconds(5):
      [
        "requests are sent across the partition until it is detected",
        "nodes have yet to detect the partition",
      ]
    case .unreachable where isActive && finding.hosts.count > 3:
      ["requests were sent across the partition"]
    case .unreachable:
      isActive
        ? ["requests waited for \(hosts), across the partition", "the partition blocked requests"]
        : inFlight
    case .noServer: noServer
    case .packetLoss where fault != nil && !isActive && settings.network.transport == .tcp:
      [
        "\(state), but requests waited for TCP retransmissions",
        "requests waited for TCP retransmissions", "TCP was retransmitting",
      ]
    case .packetLoss, .slow:
      isActive ? delayed : fault == nil ? nil : inFlight
    case .overloaded: overloaded
    case .distance where finding.isMostly(.leadership):
      [
        "a majority is too far away to answer within the \(settings.storage.engine == .raft ? "election timeout" : "primary's lease")",
        "a majority is too far away",
      ]
    case .distance where finding.hosts.isEmpty:
      ["round trips to another data center outlast the timeout", "the round trips take too long"]
    case .distance:
      [
        "all workers on \(hosts) wait for another data center",
        "workers wait for another data center",
      ]
    case .cache: cache
    case .cdn: cdn
    case .queue:
      [
        "writes are acknowledged when queued, and reach the database later",
        "writes wait in the queue",
      ]
    case .replica: replica
    case .clockSkew:
      isActive
        ? ["\(state), so last-write-wins keeps older writes", "last-write-wins keeps older writes"]
        : fault == nil ? nil : ["writes with skewed timestamps still win over newer ones"]
    case .lostWrite:
      (finding.forcedPromotion(simulation).map { ["\($0.text) discarded acknowledged writes"] }
        ?? []) + (areAllLossesStranded ? simulation.strandedWritesClauses : []) + [
          "a lost write's key stays stale until it is written again",
          "their keys stay stale",
        ]
    case .shardMove, .rateLimited, .serviceError, .timeout, .proxy: nil
    }
  }

  /// Whether only writes wait for a silent replica, and would not without a change of members.
  private var waitsForMovingKeys: Bool {
    finding.kind == .unresponsive && settings.storage.engine == .leaderless
      && simulation.movement != nil
      && finding.count(with: .write) == finding.count
      && scene.diagnosis.actions(behind: finding).contains(where: \.actions[0].movesKeys)
  }

  private var areAllLossesStranded: Bool {
    simulation.lostWrites.stranded.count == simulation.lostWrites.count
  }

  var fault: FaultTimeline? {
    faults.first(where: \.isActive) ?? faults.first
  }
  var isActive: Bool { fault?.isActive ?? false }
  var isPartition: Bool { isActive && fault!.action.isPartition }
  var isWaiting: Bool { finding.isMostly(.stalled) }
  var isLoad: Bool { fault?.action.record?.group == .load }
  var state: String { FaultText.state(of: faults, simulation) }
  var because: String { fault == nil ? "" : " (\(FaultText.reason(faults, simulation)))" }
  /// Like `because`, with only the names of the faulty hosts.
  var whereabouts: String {
    let names = faults.filter(\.isActive).compactMap(\.host).uniqued
    return names.isEmpty ? "" : " (\(FaultText.list(names, of: "server")))"
  }
  var host: HostView? { finding.hosts.first.map(simulation.host) }
  var hosts: String {
    let areDead = finding.hosts.allSatisfy { simulation.host($0).state == .killed }
    let names = finding.hosts.sorted().map(scene.name)
    return FaultText.list(names, of: areDead ? "dead server" : "server")
  }
  /// The locations whose clients have this finding's requests. Nil if all do.
  var affectedLocations: String? {
    list(locations: scene.usable.indices.filter { scene.diagnosis.count(of: finding, in: $0) > 0 })
  }
  /// Names some of the locations. Nil for all or none of them.
  func list(locations: [Int]) -> String? {
    let names = simulation.shortLocationNames
    return (1..<names.count).contains(locations.count)
      ? FaultText.list(locations.map { names[$0] }, of: "data center") : nil
  }
  /// The locations that lack the servers for some keys, and whose clients have this finding's requests.
  /// That leaves out those that fail for another reason, such as having no server at all.
  var lackingLocations: [Int] {
    scene.usable.indices.filter {
      scene.usable[$0] < 1 && scene.diagnosis.count(of: finding, in: $0) > 0
    }
  }
  var inFlight: [String] {
    [
      "\(state), but these requests were sent earlier", "\(state), but these were sent earlier",
      "these requests began before \(NumberFormat.clock(wholeSeconds: fault?.endedAt ?? scene.now))",
    ]
  }

  /// Says what servers do in gray failure, and what follows from it. Heartbeats matter
  /// only if all nodes watch and reach them.
  func grayFailure(of servers: [HostView], consequence: String) -> String {
    let names = FaultText.list(servers.map(\.name), of: "server")
    let ending = servers.count > 1 ? "" : "s"
    if servers[0].kind == .storage, settings.storage.engine == .raft, scene.situation.isPartitioned
    {
      return
        "\(names) vote\(ending) but store\(ending) and serve\(ending) nothing, and \(consequence)"
    }
    return servers[0].kind == .storage && scene.detection.exists && !scene.situation.isPartitioned
      ? "\(names) send\(ending) heartbeats but no responses, so \(consequence)"
      : "\(names) accept\(ending) requests but never respond\(ending), and \(consequence)"
  }
}
