@testable import ClusterSim

// Checks that a cluster without traffic comes to rest, under the rates and timers that the run drew.
extension Swarm {
  mutating func checkRest() {
    guard outcome.violations.isEmpty else { return }
    stopTraffic()
    comeToRest()
    outcome.checkedRest = outcome.violations.isEmpty
    // A queue or a write-back cache acknowledges writes even if the database can't take them.
    let hazards = simulation.promisesOfRun.clients.durability.hazards
    if !outcome.checkedRest, hazards.contains(where: \.isInFrontOfDatabase) {
      var control = control
      control.stopTraffic()
      control.comeToRest()
      // A backlog that never drains is retried forever, so one of its requests may be on its way.
      let retries = control.simulation.backlog > 0 ? ["requests are left over"] : []
      excuse(control.outcome.violations + retries)
    }
    if outcome.checkedRest { checkMemberships() }
  }

  mutating func stopTraffic() {
    set(["workload.rate": "0", "workload.greedy_rate": "0"])
    for setting in SettingCatalog.all where setting.isTierRate {
      act(.set(path: setting.path, value: "0"))
    }
  }

  mutating func comeToRest() {
    // The last acknowledged writes may not have been applied yet.
    run(until: simulation.now + Self.window)
    waitForRest { $0.unfinishedWork }
    expect(!lacksReplicas, "a key has fewer than N replicas")
    if outcome.violations.isEmpty { repairReplicas() }
    waitForRest { $0.divergentKeys() == 0 ? [] : ["replicas differ"] }
  }

  private mutating func waitForRest(_ problems: (Simulation) -> [String]) {
    // A ring keeps the keys that have moved away for two timeouts.
    let timeout = max(simulation.settings.client.timeout, simulation.settings.storage.timeout)
    let patience = timeout * 2 + Self.window * Self.maxWindows
    var (end, backlog) = (simulation.now + patience, simulation.backlog)
    // A move that keeps starting over makes no progress.
    var copied = simulation.copyProgress
    let needed = copied + maxCopiedKeys
    while simulation.now < end, outcome.violations.isEmpty, !problems(simulation).isEmpty {
      run(until: simulation.now + Self.window)
      promoteWhereNeeded()
      repairLeaderTimers()
      if min(needed, simulation.copyProgress) > copied || simulation.backlog < backlog {
        (end, backlog) = (simulation.now + patience, min(backlog, simulation.backlog))
        copied = max(copied, simulation.copyProgress)
      }
    }
    guard outcome.violations.isEmpty else { return }
    for problem in problems(simulation) { expect(false, problem) }
  }

  /// Whether a replica on a ring lacks one of the initial keys, although no disk has lost anything.
  private var lacksReplicas: Bool {
    let world = simulation.world
    guard outcome.violations.isEmpty, !world.hasGroups, !mayHaveLostDisks,
      !world.storageNodes.contains(where: world.isWrittenOff),
      !simulation.injected.promiseRecord.incidents.contains(.emptyReplicas)
    else { return false }
    return (0..<UInt32(played.configuration.settings.workload.keys)).contains { key in
      world.ringReplicas(of: key).contains { world.hosts[$0.index].store.get(key).version == .none }
    }
  }

  private var mayHaveLostDisks: Bool {
    let stopsSyncing = played.actions.contains {
      $0.action == .set(path: "storage.fsync", value: "false")
    }
    return played.actions.contains { $0.action.isWipe } || stopsSyncing
      || !played.configuration.settings.storage.fsync
  }

  /// On a ring, only anti-entropy promises that the replicas of a key that nobody reads agree.
  private mutating func repairReplicas() {
    guard !simulation.world.hasGroups, simulation.divergentKeys() > 0 else { return }
    set(["storage.merge": "union", "storage.anti_entropy": "true"])
  }

  /// A timeout may be so short that even the nodes of the control suspect each other.
  private mutating func checkMemberships() {
    // Whole seconds would always meet the same moment of a round of gossip.
    let step = Self.window + .milliseconds(137)
    for _ in 0..<Self.maxWindows {
      if simulation.membershipsAgree { return }
      run(until: simulation.now + step)
    }
    var control = control.simulation
    let isAvoidable = (1...Self.maxWindows).allSatisfy { _ in
      control.run(until: control.now + step)
      return control.membershipsAgree
    }
    expect(!isAvoidable, "running nodes believe each other dead")
  }
}

extension Simulation {
  /// The number of writes that wait in hints, in the queue or in write-back caches.
  fileprivate var backlog: Int {
    caches.servers.reduce(hintsWaiting + queuedWrites) { $0 + $1.dirty.count }
  }

  private var queuedWrites: Int {
    let (keys, queued) = (0..<UInt32(world.keys.count), world.queuedWrites)
    return queued.isEmpty ? 0 : keys.reduce(0) { $0 + queued.pendingValues(of: $1).count }
  }

  /// What keeps a cluster without traffic from being at rest.
  fileprivate var unfinishedWork: [String] {
    let total = metrics.total
    let hasOwnTraffic = SettingCatalog.all.contains {
      $0.isTierRate && $0.ignored(in: settings) == nil && $0.get(settings) != .number(0)
    }
    let moved = shardMoves.count { $0.state == .moved }
    let isHistoryWhole = shardMoves.first?.number ?? 1 == 1
    let checks: [(Bool, String)] = [
      (total.begun == total.operations, "operations never end"),
      (!isChanging && movement == nil, "a change of machines never ends"),
      (groups.servers.snapshots.isEmpty, "a snapshot never ends"),
      (shardMoves.allSatisfy(\.isOver), "a shard move never ends"),
      (unservedShards.isEmpty, "no group serves a shard"),
      (
        !isHistoryWhole || directoryEpoch ?? 1 >= 1 + shardSplits + moved,
        "the directory's epoch misses a change"
      ),
      (ring.cleanupsArmed == 0, "a cleanup never ends"),
      (hintsWaiting == 0, "hints are never delivered"),
      (queuedWrites + world.queuedWrites.dropped.count == 0, "the queue never drains"),
      (caches.servers.allSatisfy { $0.dirty.count == 0 }, "a cache never flushes"),
      (leakedRequests.allSatisfy { $0 == "exchanges" }, "requests are left over"),
      (hasOwnTraffic || requestsBalance, "a tier's requests don't add up"),
    ]
    return checks.filter { !$0.0 }.map(\.1)
  }
}

extension SettingDefinition {
  /// Whether this is the rate of a tier's own requests, which no client sends.
  fileprivate var isTierRate: Bool { path.hasPrefix("path.") && path.hasSuffix(".rate") }
}
