@testable import ClusterSim

// Checks that a cluster serves again once its faults are healed. It keeps the settings that the run
// drew, except for the workload. No warning excuses an outage: the healed cluster must serve within ten
// points of its control, which is the same run without the faults.
extension Swarm {
  /// The shares of reads and of writes that succeeded in a period. Nil for a kind that wasn't sent.
  struct Service {
    var reads: Double? = 1
    var writes: Double? = 1

    static let full = Service()

    /// Whether nothing failed. One request may still be on its way when a period ends.
    var isFlawless: Bool { [reads, writes].compactMap { $0 }.min() ?? 0 >= 0.98 }

    func isClose(to other: Service) -> Bool {
      let gaps = [(reads, other.reads), (writes, other.writes)].compactMap { own, others in
        own.flatMap { own in others.map { $0 - own } }
      }
      return (reads ?? writes) != nil && gaps.allSatisfy { $0 <= 0.1 }
    }
  }

  static var window: SimDuration { .seconds(5) }
  static var maxWindows: Int { 60 }
  /// Under the light load, this is long enough for about 100 requests of each kind.
  static var period: SimDuration { window * 4 }
  static var lightLoad: KeyValuePairs<String, String> {
    [
      "workload.rate": "10", "workload.greedy_rate": "0", "workload.distribution": "uniform",
      "workload.read_share": "50%",
    ]
  }

  mutating func checkRecovery() {
    heal()
    set(Self.lightLoad)
    simulation.run(until: simulation.now + Self.window)
    var (served, expected) = (Service.full, Service.full)
    var recovers = waitForService(expected, &served, periods: 2)
    // Each round repairs what the last one has shown to be broken. The leaders may have moved since, so
    // the control is measured again.
    for round in 0..<3 where !recovers {
      if round > 0 { drainRetryStorm() }
      promoteWhereNeeded()
      let control = control.simulation
      expected = measure(control)
      replaceMembers(upTo: control.world.stayingNodes.count)
      repairLeaderTimers()
      recovers = waitForService(expected, &served)
    }
    run(until: simulation.now)
    expect(recovers, "requests still fail after healing")
    // Writes that can't succeed hold up a move, a change of members or a queue.
    guard recovers, [expected, served].allSatisfy({ $0.writes ?? $0.reads ?? 0 >= 0.9 }) else {
      return
    }
    promoteWhereNeeded()
    if served.isClose(to: .full) { checkProgress() }
    checkRest()
  }

  private mutating func waitForService(
    _ expected: Service, _ served: inout Service, periods: Int? = nil
  ) -> Bool {
    waitFor(periods: periods) {
      served = $0.service(for: Self.period)
      guard served.isClose(to: expected) else { return false }
      // Of many periods, one looks good by chance even if 15% of the requests keep failing.
      if !served.isFlawless { served = $0.service(for: Self.period * 5) }
      return served.isClose(to: expected)
    }
  }

  /// Runs until `isGood`, which runs one period, holds. Unless `periods` limits it, the wait allows for
  /// the failover timers that the run drew. A copy of data extends it while it makes progress, or tells
  /// the user that it waits for a timeout.
  mutating func waitFor(periods: Int? = nil, _ isGood: (inout Simulation) -> Bool) -> Bool {
    let timer = max(simulation.settings.replication.lease, simulation.settings.raft.electionMax)
    var patience =
      periods ?? Int((Self.window * Self.maxWindows + timer * 2).seconds / Self.period.seconds)
    // Followers that keep missing a short log get snapshots forever, which is no progress.
    let needed = simulation.copyProgress + maxCopiedKeys
    while patience > 0, outcome.violations.isEmpty {
      let copied = simulation.copyProgress
      if isGood(&simulation) { return true }
      let isCopying = copied < min(needed, simulation.copyProgress)
      if periods != nil || !isCopying && simulation.ring.move?.isHeldUp != true { patience -= 1 }
      checkCosts()
    }
    return !outcome.violations.isEmpty
  }

  // MARK: An operator's repairs

  mutating func heal() {
    act(.release)
    // This stands for the operator who rebuilds the replicas that have diverged.
    if !simulation.settings.replication.rejoinsDiverged {
      set(["replication.rejoin_diverged": "true"])
    }
    healFaults()
    replaceWipedMembers()
    repairTimers()
  }

  private mutating func healFaults() {
    for fault in simulation.activeFaultTimelines { act(.heal(fault: fault.number)) }
  }

  /// Follows etcd's advice for the members that can't return with an empty disk. Without a majority that
  /// is refused, and an operator would restore a backup. Letting the members rejoin stands for that.
  private mutating func replaceWipedMembers() {
    let wiped = simulation.storageNodes.filter(simulation.state.cannotRejoin)
    let size = simulation.settings.storage.n
    guard wiped.allSatisfy({ act(.remove(host: simulation.host($0).name)) }) else {
      set(["raft.rejoin_after_wipe": "true"])
      return healFaults()
    }
    let missing = size - simulation.settings.storage.n
    if missing > 0 { act(.add(.replica, count: missing)) }
  }

  /// Corrects timers that contradict each other. A cluster can live with them until its first fault, but
  /// then never elects a leader or trusts a node again.
  private mutating func repairTimers() {
    var raft = simulation.settings.raft
    if simulation.settings.storage.engine == .raft,
      raft.heartbeat >= raft.electionMin || raft.ticks && raft.options.shortestTicks == 1
    {
      set(["raft.heartbeat": "\(max(.milliseconds(1), raft.electionMin / 4))"])
      raft = simulation.settings.raft
    }
    if simulation.settings.storage.engine == .raft, raft.options.hasFixedTimeout {
      set(["raft.election_max": "\(raft.electionMin + max(raft.electionMin, raft.heartbeat))"])
    }
    if raft.stepDown > .zero, raft.stepDown < raft.heartbeat { set(["raft.step_down": "0s"]) }
    let options = simulation.settings.primaryReplicaOptions
    if simulation.settings.storage.engine == .primaryReplica, options.heartbeat >= options.leaseHeld
    {
      set(["replication.heartbeat": "\(SimDuration.microseconds(options.leaseHeld / 4000))"])
    }
  }

  /// Lengthens the leaders' timers if the run's own diagnosis is that a majority is too far away.
  mutating func repairLeaderTimers() {
    let keys = 0..<UInt32(simulation.world.keys.count)
    guard keys.contains(where: { simulation.state.isTooFarToLead(for: $0) }) else { return }
    let raft = simulation.settings.raft
    guard simulation.settings.storage.engine == .raft else {
      return set(["replication.lease": "\(simulation.settings.replication.lease * 4)"])
    }
    set(["raft.election_max": "\(raft.electionMax * 4)"])
    set(["raft.election_min": "\(raft.electionMin * 4)"])
    if raft.stepDown > .zero { set(["raft.step_down": "\(raft.stepDown * 4)"]) }
  }

  /// Refills a ring that has fewer nodes than N, because it let go of one that was down or joining.
  private mutating func replaceMembers(upTo count: Int) {
    guard !simulation.world.hasGroups else { return }
    let missing = min(count, simulation.settings.storage.n) - simulation.world.stayingNodes.count
    for _ in 0..<max(0, missing) {
      let name = "spare\(simulation.storageNodes.count)"
      act(.join(node: name, location: nil, weight: 1))
    }
  }

  /// Stops the traffic for a while if retries keep a host overloaded. Where the workload is near the
  /// capacity, nothing else would end that.
  private mutating func drainRetryStorm() {
    let hasQueue = simulation.world.hosts.contains {
      $0.workers.waiting.count > 0 || $0.coordinators.waiting.count > 0
    }
    guard simulation.settings.client.retries > 0, hasQueue else { return }
    set(["workload.rate": "0"])
    simulation.run(until: simulation.now + .seconds(1200))
    set(["workload.rate": "10"])
  }

  /// Promotes the most advanced member of each group that waits for an operator: it has no primary and
  /// can't elect one, or its primary is to leave and may hand over to nobody.
  mutating func promoteWhereNeeded() {
    guard let engine = simulation.groups.engine as? PrimaryReplicaEngine else { return }
    let servers = simulation.groups.servers
    for group in servers.groups.groupIDs {
      var candidates = servers.present(group).filter { servers[$0].counts }
      if let primary = candidates.first(where: { engine.nodes[$0].role == .primary }) {
        candidates = candidates.filter(servers.isWanted)
        guard !candidates.contains(where: { $0 == primary || engine.maySucceed($0) }) else {
          continue
        }
      } else if simulation.settings.replication.failsOverByItself {
        let last = simulation.leaderships.last { $0.group == group }
        guard last.flatMap({ simulation.failoverObstacle(of: $0) }) != nil else { continue }
      }
      let best = candidates.max { engine.nodes[$0].logStatus.isBefore(engine.nodes[$1].logStatus) }
      guard let best else { continue }
      let name = simulation.host(servers[best].host).name
      act(.promote(node: name, group: group))
    }
  }

  mutating func set(_ values: KeyValuePairs<String, String>) {
    for (path, value) in values {
      expect(act(.set(path: path, value: value)), "can't set \(path) to \(value)")
    }
  }
}

extension Simulation {
  /// Runs for `span`, and returns the shares of the requests that succeeded meanwhile.
  mutating func service(for span: SimDuration) -> Swarm.Service {
    let before = metrics.total
    run(until: now + span)
    let period = metrics.total.since(before)
    func share(_ succeeded: Int, of sent: Int) -> Double? {
      sent == 0 ? nil : min(1, Double(succeeded) / Double(sent))
    }
    let reads = share(period.readLatency.count, of: period.reads)
    let writes = share(period.writeLatency.count, of: period.writes)
    // A workload may have only one kind, and an append sends no write if its read fails.
    return Swarm.Service(reads: reads, writes: writes)
  }
}
