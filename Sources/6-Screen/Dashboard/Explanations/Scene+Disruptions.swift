import ClusterSim
import Studies

extension Scene {
  /// The active faults and the planned restarts that are under way, oldest first.
  var disruptions: [FaultTimeline] {
    (simulation.activeFaultTimelines + simulation.restarts.filter(\.isActive)).sorted {
      $0.at < $1.at
    }
  }

  /// The disruptions that take replicas away, as opposed to slowing them down.
  var blockingFaults: [FaultTimeline] { disruptions.filter(isBlocking) }

  var isDatabaseDown: Bool { !nodes.contains { $0.state == .up } }

  func isBlocking(_ fault: FaultTimeline) -> Bool {
    switch fault.action {
    case .outage: true
    // A partition around dead nodes separates nothing.
    case .partition:
      !nodes.contains { $0.name == fault.host && $0.state == .killed }
        && !separatesOnlyDeadNodes(from: simulation.clientHosts)
    case .fault("gray", let host, _): nodes.contains { $0.name == host && $0.state == .up }
    case .kill(let host), .wipe(let host), .freeze(let host), .resize(let host, _):
      simulation.hostID(named: host).map(simulation.storageNodes.contains) ?? false
    default: false
    }
  }

  /// Whether all running nodes and these clients reach each other, despite a partition.
  private func separatesOnlyDeadNodes(from clients: [NodeID]) -> Bool {
    guard nodes.count <= 16, nodes.contains(where: { $0.state == .killed }), situation.isPartitioned
    else { return false }
    let running = nodes.filter { $0.state == .up }.map(\.id) + clients
    return running.allSatisfy { one in running.allSatisfy { simulation.reachable(one, $0) } }
  }

  /// Whether a location's clients use other data centers, because all of its nodes are down or removed.
  func usesRemoteNodes(in location: Int) -> Bool {
    let own = simulation.storageViews.filter { $0.location == location }
    guard usable[location] > 0, !own.isEmpty else { return false }
    return own.allSatisfy { $0.state == .left }
      || settings.client.remoteFailover && !own.contains { $0.state == .up }
  }

  /// Whether clients send their requests to any node, which passes them on to the key's leader.
  var forwardsRequests: Bool {
    settings.client.routing == .roundRobin
      && [.raft, .primaryReplica].contains(settings.storage.engine)
  }

  /// The crashes of a group's voters, if they leave it without a majority.
  func crashesOfMajority(of group: QuorumRules, among faults: [FaultTimeline]) -> [FaultTimeline] {
    let voters = group.votingMembers.map(name)
    let crashes = faults.filter { $0.action.isCrash && voters.contains($0.host!) }
    return group.voters - crashes.uniqued(by: \.host).count < group.votesNeeded ? crashes : []
  }

  /// The tier beside the database, if it has a fault. The bank's transfers are not among the requests.
  var disruptedTier: String? {
    let hosts = disruptions.compactMap { $0.host.flatMap(simulation.hostID) }.map(simulation.host)
    return hosts.contains { $0.kind == .tier } ? OtherServerPanel.tier(simulation)?.name : nil
  }

  /// The first tier on the requests' way whose queues are filling, such as `web tier`.
  var queuedTier: String? {
    let hosts = (simulation.otherServers.map(simulation.host) + nodes).filter {
      $0.state == .up && !$0.gray && $0.queue > 0
    }
    let first = [HostKind.web, .cache, .storage].lazy.compactMap { kind in
      hosts.first { $0.kind == kind }
    }.first
    return first.map { simulation.tierName(of: $0.id) }
  }

  /// Whether so many reads fail on their way to the cache that fewer succeed than its hit ratio suggests.
  var failsReadsDespiteHits: Bool {
    let hitRatio = simulation.metrics.caches.counts(in: diagnosis.window).hitRatio ?? 0
    return hitRatio + diagnosis.outcomes[.read].share(\.unserved) > 1.05
  }

  /// The requests of a period up to as long as the present one, just before a fault. Nil if they are no
  /// longer on record.
  func diagnosis(before time: Instant) -> Diagnosis? {
    // The fault also hit the requests that were in flight when it began.
    let end = Diagnosis.slice(at: time - Outcomes.stallAfter)
    let start = max(0, end - diagnosis.window.count)
    let oldest = max(0, simulation.metrics.outcomes.current - OutcomeRecord.capacity + 1)
    return start >= oldest && start < end ? Diagnosis(simulation, slices: start..<end) : nil
  }

  /// The main causes of the failures before an unmeasured change. A new fault also hits the requests in
  /// flight, which were sent before it, but didn't fail before it.
  var failuresBeforeTheChange: [Diagnosis.Finding] {
    diagnosis.mainFailures.filter { !$0.faults.contains { $0.at >= diagnosis.end } }
  }

  /// Whether the diagnosed harm was there before the change, which also hits the requests in flight.
  var wasHarmedBeforeTheChange: Bool {
    let later = simulation.faults.filter { $0.at >= diagnosis.end }.map(\.number)
    return simulation.share(ofHarmIn: diagnosis.window) { $0.fault.map(later.contains) == true }
      < 0.1
  }

  var isMeasuring: Bool { unmeasuredChange != nil }

  /// Whether many requests have failed since an unmeasured change, before which none was harmed.
  var isFailingUnmeasured: Bool {
    isMeasuring && lesson == nil && diagnosis.harms.isEmpty && diagnosis.isWorsening
  }

  /// When a fault has begun or ended since the diagnosed requests, so that they say nothing about the
  /// present state.
  var unmeasuredChange: Instant? {
    guard !hidesCause, lesson?.stage != .concluding else { return nil }
    // Caches refill gradually, so nothing changes at the moment when that counts as done.
    // And when a harmless load ends, or the fault of a host that no request needs, the other faults go on
    // doing what they did.
    let last = simulation.lastEndedFault?.endedAt
    let ended = simulation.faults.first {
      guard last != nil, $0.endedAt == last else { return false }
      let host = $0.host.flatMap(simulation.hostID).map(simulation.host)
      let isAside =
        host?.state == .left || host?.kind == .tier && OtherServerPanel.tier(simulation) != nil
      let isHarmlessLoad =
        $0.action.record?.group == .load
        && !diagnosis.blamedFaults.map(\.number).contains($0.number)
      let isMinor = (isHarmlessLoad || isAside) && !disruptions.isEmpty
      return !isMinor && !$0.action.isColdCache
    }?.endedAt
    let begun = disruptions.last { simulation.fault(repeatedBy: $0) == nil }?.at
    return [begun, ended].compactMap { $0 }.filter { diagnosis.end <= $0 }.min()
  }
}
