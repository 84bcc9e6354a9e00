@testable import ClusterSim

// Checks that a recovered cluster makes progress while some nodes stay dead, frozen or slow. The seed
// chooses the fault, and the check runs on a fork.
extension Swarm {
  /// The causes that say that a request lacked replicas, rather than time or capacity.
  private static var shortages: [Cause.Kind] {
    [.noQuorum, .noReplica, .noLeader, .syncReplica, .tooFewInSync]
  }

  mutating func checkProgress() {
    guard !simulation.isChanging else { return }
    var fork = self
    switch played.configuration.seed % 8 {
    case 0, 4: fork.checkTolerance(of: Action.kill, byWrites: true)
    case 3, 7: fork.checkTolerance(of: Action.kill, byWrites: false)
    case 2: fork.checkTolerance(of: Action.freeze, byWrites: true)
    case 1, 5: fork.checkSlowJoin()
    default: return
    }
    adoptViolations(of: fork)
    outcome.checkedProgress = fork.outcome.checkedProgress
  }

  /// Requests of one kind must succeed while as many of a key's replicas stay down as `Promises` says
  /// that they tolerate. The leader is one of them.
  private mutating func checkTolerance(of fault: (String) -> Action, byWrites: Bool) {
    let promises = simulation.promises
    let groups = max(1, simulation.groups.servers.groups.count)
    let tolerances = GroupID.all(groups).map(promises.rules(ofGroup:)).map {
      (byWrites ? $0.writeTolerance : $0.readTolerance) ?? 0
    }
    guard let count = tolerances.min(), count > 0 else { return }
    // An append, and a client that merges siblings, would need both kinds.
    guard !simulation.settings.workload.readModifyWrite else { return }
    // Clients that stay in their data center can't use the replicas that are left elsewhere.
    guard simulation.settings.client.remoteFailover || simulation.world.locations.count == 1 else {
      return
    }
    set(["workload.read_share": byWrites ? "0%" : "100%", "workload.query_share": "0"])
    run(until: simulation.now + Self.window)
    var stream = RandomStream(seed: played.configuration.seed, purpose: 93)
    let key = UInt32(stream.below(played.configuration.settings.workload.keys))
    var replicas = simulation.groups.servers.replicaNodes(of: key, simulation.world)
    for turn in 0..<min(count, replicas.count) {
      let leader = turn == 0 ? replicas.firstIndex(where: simulation.leaders.contains) : nil
      let victim = replicas.remove(at: leader ?? stream.below(replicas.count))
      act(fault(simulation.host(victim).name))
    }
    outcome.checkedProgress = true
    let serves = waitFor { simulation in
      let before = simulation.metrics.total
      simulation.run(until: simulation.now + Self.period)
      let period = simulation.metrics.total.since(before)
      // The replicas that are left may be too far away, and the recorded causes then say so.
      return period.ok + period.count(of: .distance) > 0
        && 10 * Self.shortages.reduce(0) { $0 + period.count(of: $1) } <= period.begun
    }
    expect(serves, "\(byWrites ? "writes" : "reads") don't tolerate the promised failures")
  }

  /// A node must finish joining over a slow link. A group must not need it for a write.
  private mutating func checkSlowJoin() {
    let hasGroups = simulation.world.hasGroups
    // A copy starts over with each new leader, so the leaders must last while nothing is wrong.
    let leaderships = simulation.leaderships
    run(until: simulation.now + Self.period)
    guard !hasGroups || simulation.promises.rules.tolerance ?? 0 > 0,
      simulation.leaderships == leaderships,
      act(.join(node: "distant", location: nil, weight: 1)),
      act(.delay(host: "distant", by: .seconds(1)))
    else { return }
    let node = simulation.hostID(named: "distant")!
    outcome.checkedProgress = true
    func hasJoined(_ simulation: inout Simulation) -> Bool {
      simulation.run(until: simulation.now + Self.period)
      return simulation.host(node).ringRole == .member
    }
    if waitFor(hasJoined) { return }
    // The new member may have put the majority out of the leaders' reach.
    repairLeaderTimers()
    expect(waitFor(hasJoined), "a node never joins over a slow link")
  }
}
