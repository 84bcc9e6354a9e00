@testable import ClusterSim

// Checks that a cluster serves again once its faults are healed. It keeps the settings that the run
// drew, except for the workload. An outage is excused only if the product names its reason, or if a
// new cluster with these settings fails too.
extension Swarm {
  /// A cluster serves if all requests succeed in several windows in a row.
  static var window: SimDuration { .seconds(5) }
  static var maxWindows: Int { 60 }
  private static var goodWindows: Int { 4 }

  mutating func checkRecovery() {
    for fault in simulation.activeFaultTimelines {
      try? simulation.inject(.heal(fault: fault.number))
    }
    set([
      "workload.rate": "10", "workload.greedy_rate": "0", "workload.distribution": "uniform",
      "workload.read_share": "50%",
    ])
    var recovers = waitFor(Self.serves)
    if !recovers, isInRetryStorm {
      set(["workload.rate": "0"])
      simulation.run(until: simulation.now + .seconds(1200))
      set(["workload.rate": "10"])
      recovers = waitFor(Self.serves)
    }
    run(until: simulation.now)
    outcome.checkedRecovery = recovers || !isOutageExplained && newClusterServes
    expect(recovers || !outcome.checkedRecovery, "requests still fail after healing")
    guard recovers else { return }
    checkProgress()
    checkRest()
  }

  /// Runs until `isGood`, which runs one window, has held several times in a row. The wait allows for
  /// the failover timers that the run drew. A copy of data extends it while it makes progress, or
  /// tells the user that it waits for a timeout.
  mutating func waitFor(_ isGood: (inout Simulation) -> Bool) -> Bool {
    var (good, waited) = (0, 0)
    let timer = max(simulation.settings.replication.lease, simulation.settings.raft.electionMax)
    let patience = Self.maxWindows + Int(2 * timer.seconds / Self.window.seconds)
    // Followers that keep missing a short log get snapshots forever, which is no progress.
    let needed = simulation.copyProgress + maxCopiedKeys
    while good < Self.goodWindows, waited < patience, outcome.violations.isEmpty {
      let copied = simulation.copyProgress
      good = isGood(&simulation) ? good + 1 : 0
      let isCopying = copied < min(needed, simulation.copyProgress)
      if !isCopying, simulation.ring.move?.isHeldUp != true { waited += 1 }
      checkCosts()
    }
    return good == Self.goodWindows || !outcome.violations.isEmpty
  }

  /// Whether retries keep a host overloaded. Where the workload is near the capacity, that rightly
  /// lasts until the traffic stops.
  private var isInRetryStorm: Bool {
    simulation.settings.client.retries > 0
      && simulation.world.hosts.contains {
        $0.workers.waiting.count > 0 || $0.coordinators.waiting.count > 0
      }
  }

  /// Whether the user is told why the healed cluster doesn't serve. Only lost data may leave a group
  /// without a primary.
  var isOutageExplained: Bool {
    !simulation.state.obstacles.isEmpty || mayHaveLostDisks && hasFailoverObstacle
  }

  var mayHaveLostDisks: Bool {
    let stopsSyncing = played.actions.contains {
      $0.action == .set(path: "storage.fsync", value: "false")
    }
    return played.actions.contains { $0.action.verb == "wipe" } || stopsSyncing
      || !played.configuration.settings.storage.fsync
  }

  /// Whether some group has no primary, and the screen says why it won't get one.
  var hasFailoverObstacle: Bool {
    guard simulation.settings.storage.engine == .primaryReplica else { return false }
    return simulation.replicaGroups.enumerated().contains { group, servers in
      guard !servers.contains(where: \.isServing) else { return false }
      let last = simulation.leaderships.last { $0.group == group + 1 }
      return !simulation.settings.replication.failsOverByItself
        || last.flatMap(simulation.failoverObstacle) != nil
    }
  }

  /// Runs for one window, and returns whether no request failed in it and few are left waiting.
  private static func serves(_ simulation: inout Simulation) -> Bool {
    let before = simulation.metrics.total
    simulation.run(until: simulation.now + window)
    let after = simulation.metrics.total
    return after.ok > before.ok && after.operations - before.operations == after.ok - before.ok
      && after.ok - before.ok >= (after.begun - before.begun) * 9 / 10
  }

  private var newClusterServes: Bool {
    guard var fresh = newCluster else { return false }
    fresh.run(until: .zero + .seconds(30))
    return (0..<12).allSatisfy { _ in Self.serves(&fresh) }
  }

  /// A cluster that has just started with the run's final machines and settings.
  var newCluster: Simulation? {
    var configuration = simulation.configuration
    let names = simulation.locationNames
    configuration.settings = simulation.settings
    configuration.locations += names.dropFirst(configuration.locations.count).map {
      .init(name: $0)
    }
    configuration.nodes = simulation.storageViews.filter { $0.ringRole == .member }.map {
      .init(name: $0.name, location: names[$0.location], weight: $0.weight)
    }
    if !configuration.isValid { configuration.shards = [] }
    guard var fresh = try? Simulation(configuration) else { return nil }
    for host in simulation.world.hosts where host.kind != .tier {
      guard let same = fresh.hostID(named: host.name) else { continue }
      fresh.state.world.hosts[same.index].workerCount = host.workerCount
    }
    // Settings say how many machines a tier has, but not where they are.
    for kind in MachineKind.allCases where ![.replica, .shard, .dataCenter].contains(kind) {
      let surplus = names.indices.flatMap { location in
        let wanted = simulation.world.staying(kind, in: location).count
        let present = fresh.world.staying(kind, in: location)
        if wanted > present.count {
          try? fresh.inject(.add(kind, count: wanted - present.count, location: names[location]))
        }
        return present.dropFirst(wanted)
      }
      for host in surplus { try? fresh.inject(.remove(host: fresh.host(host).name)) }
    }
    return fresh
  }

  mutating func set(_ values: KeyValuePairs<String, String>) {
    for (path, value) in values {
      do throws(ActionError) { try simulation.inject(.set(path: path, value: value)) } catch {
        expect(false, "can't set \(path): \(error.message)")
      }
    }
  }
}
