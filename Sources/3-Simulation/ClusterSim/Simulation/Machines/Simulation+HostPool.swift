// The life cycle that machines of all tiers share: they start, serve, restart, drain and leave.
extension Simulation.State {
  /// Connects a host that was added during the run. In a network partition, the host is on the same
  /// side as `neighbor`, which defaults to the clients in the host's location. The host gets the
  /// same size as the newest machine of its kind.
  mutating func admit(_ host: NodeID, beside neighbor: NodeID? = nil) {
    let neighbor = neighbor ?? world.clientHosts[Int(world.hosts[host.index].location)]
    world.network.admit(host, beside: neighbor)
    for index in injected.activeFaults.indices {
      injected.activeFaults[index].admit(host, beside: neighbor)
    }
    for location in world.clients.indices { world.learnServer(host, location: location) }
    if let kind = world.hosts[host.index].machineKind,
      let newest = world.machines(kind).last(where: { $0 < host })
    {
      world.hosts[host.index].workerCount = plannedWorkers(of: newest)
    }
  }

  /// The number of workers that a machine will have once a pending resize is done.
  func plannedWorkers(of host: NodeID) -> Int {
    world.hosts[host.index].lifecycle.plannedSize?.workers ?? world.hosts[host.index].workerCount
  }

  /// Starts a lifecycle step, such as draining or rebooting, on a machine. The step replaces any
  /// step that the machine was in.
  mutating func begin(_ step: Lifecycle.Step, at host: NodeID) {
    world.transition(host, .begin(step))
    switch step {
    case .awaitingTurn, .steppingDown, .steppingUp: return
    case .stopping(let size): recordRestart(of: host, as: size)
    default: break
    }
    phaseChanged(host)
  }

  /// Moves each machine that is being added, removed or resized to its next lifecycle step, if that
  /// step is due. Called whenever metrics are sampled.
  mutating func advanceMachines() {
    // Machines that wait for their turn come last, so that they see a restart that has just ended.
    // Among equals the newest goes first: the oldest database node is usually the primary, and
    // restarting it last saves a failover.
    func rank(_ host: NodeID) -> (Int, Instant, Int) {
      let lifecycle = world.hosts[host.index].lifecycle
      guard case .awaitingTurn = lifecycle.step else { return (0, lifecycle.since, host.index) }
      return (1, lifecycle.since, -host.index)
    }
    for host in world.changingMachines.sorted(by: { rank($0) < rank($1) }) { advance(host) }
  }

  private mutating func advance(_ host: NodeID) {
    let lifecycle = world.hosts[host.index].lifecycle
    let (state, elapsed) = (lifecycle.state, world.now - lifecycle.since)
    guard state != .left else { return }
    let waitsForDatabase = elapsed < Lifecycle.databaseTimeout
    switch lifecycle.step {
    case .serving: break
    case .starting:
      if elapsed >= Lifecycle.startUpTime, state == .up { startServing(host) }
    case .awaitingData:
      if elapsed < Lifecycle.startUpTime || waitsForDatabase && isDatabaseChanging { return }
      if state == .killed, !isInOutage(host) { endFaults(on: host) }
      if world.hosts[host.index].isRunning { startServing(host) }
    case .draining:
      if hasDrained(host, after: elapsed) { leave(host) }
    case .awaitingTurn(let size):
      let tier = systemTier(of: host)
      let mustWait = world.changingMachines.contains {
        world.hosts[$0.index].lifecycle.isBeingResized && systemTier(of: $0) == tier
      }
      if mustWait || tier == .database && waitsForDatabase && isDatabaseChanging { return }
      begin(.steppingDown(size), at: host)
      if !stepDown(host) { begin(.stopping(size), at: host) }
    case .steppingDown(let size):
      if elapsed < Lifecycle.stepDownTimeout, stepDown(host) { return }
      begin(.stopping(size), at: host)
    case .stopping(let size):
      if hasDrained(host, after: elapsed) { reboot(host, as: size) }
    case .rebooting:
      guard elapsed >= Lifecycle.startUpTime else { return }
      begin(.catchingUp, at: host)
      if !injected.activeFaults.contains(where: { $0.down?.contains(host) == true }) {
        bringUp(host)
      }
      guard world.hasGroups, world.hosts[host.index].kind == .storage else {
        return startServing(host)
      }
      groups.engine!.markLogs(&groups.servers, &world)
    case .catchingUp:
      if elapsed >= Lifecycle.catchUpTimeout || state != .up
        || groups.engine!.hasRecovered(&groups.servers, &world)
      {
        startServing(host)
        if stepUp(host) { begin(.steppingUp, at: host) } else { finishResize(of: host) }
      }
    case .steppingUp:
      if waitsForDatabase, stepUp(host) { return }
      begin(.serving, at: host)
      finishResize(of: host)
    }
  }

  private mutating func finishResize(of node: NodeID) {
    for server in groups.servers.on(node) { groups.servers[server].hasSteppedDown = false }
    let isLast = !world.changingMachines.contains { world.hosts[$0.index].kind == .storage }
    if isLast { groups.balanceLeaders(&world) }
  }

  /// Starts or continues returning a resized node's leaderships to it. Returns true while one is
  /// still to return.
  private mutating func stepUp(_ host: NodeID) -> Bool {
    guard var engine = groups.engine as? any LeaderEngine else { return false }
    defer { groups.engine = engine }
    return engine.stepUp(host, &groups.servers, &world)
  }

  /// Starts or continues transferring a database node's leaderships to other nodes. Returns true
  /// while a transfer is still in progress.
  private mutating func stepDown(_ host: NodeID) -> Bool {
    guard world.hosts[host.index].kind == .storage, var engine = groups.engine as? any LeaderEngine
    else { return false }
    defer { groups.engine = engine }
    return engine.stepDown(host, &groups.servers, &world)
  }

  func isInOutage(_ host: NodeID) -> Bool {
    injected.activeFaults.contains {
      if case .outage(let hosts) = $0.effect { hosts.contains(host) } else { false }
    }
  }

  private mutating func startServing(_ host: NodeID) {
    if world.hosts[host.index].kind == .clients {
      world.transition(host, .begin(.serving))
      return moveUsers(to: Int(world.hosts[host.index].location))
    }
    if world.hosts[host.index].kind == .cache, world.hosts[host.index].phase == .starting {
      world.settings.cache.enabled = true
    }
    if world.hosts[host.index].isRunning { world.note(.path, "\(world.name(host)) is serving") }
    for location in world.clients.indices { world.trustServer(host, location: location) }
    begin(.serving, at: host)
  }

  private mutating func reboot(_ host: NodeID, as size: MachineSize) {
    world.hosts[host.index].workerCount = size.workers
    // If a fault has stopped the machine, don't reboot it now. It comes back with the new size when
    // the fault ends.
    guard world.hosts[host.index].isRunning else { return startServing(host) }
    world.note(.path, "\(world.name(host)) restarts as \(size.rawValue)")
    if world.hosts[host.index].kind == .storage { groups.servers.syncDisk(of: host, &world) }
    stop(host)
    begin(.rebooting, at: host)
  }

  private func hasDrained(_ id: NodeID, after elapsed: SimDuration) -> Bool {
    let host = world.hosts[id.index]
    // The last consumer stays until the queue is empty, because removing that consumer also removes
    // the queue and its jobs.
    let isNeeded = host.machineKind == .consumer && world.staying(.consumer).isEmpty
    guard host.state != .killed, isNeeded || elapsed < Lifecycle.drainTime.upperBound else {
      return true
    }
    guard elapsed >= Lifecycle.drainTime.lowerBound else { return false }
    switch host.kind {
    case .web: return webTier.isIdle(host.webIndex)
    case .cache: return host.workers.busy == 0 && caches.servers[host.cacheIndex].dirty.count == 0
    case .tier: return (tiers[Int(host.tier)] as? any ScalableTier)?.isIdle(id, world) ?? true
    // Treat these hosts as idle. A database node or load balancer receives requests for as long as
    // it runs, so waiting for it to become idle would never end.
    case .storage, .balancer, .clients, .voter: return true
    }
  }

  /// Stops a machine permanently. Removing a location's last web server also removes its load
  /// balancer. Removing the last consumer also removes the message queue.
  mutating func leave(_ host: NodeID) {
    if world.hosts[host.index].state != .killed { stop(host) }
    world.transition(host, .leave)
    world.hosts[host.index].utilization = 0
    endFaults(on: host)
    if world.hosts[host.index].kind == .storage {
      world.note(.ring, host, .left)
    } else {
      world.note(.path, "\(world.name(host)) has left")
    }
    phaseChanged(host)
    let location = Int(world.hosts[host.index].location)
    if world.hosts[host.index].kind == .web, world.machines(.web, in: location).isEmpty {
      leave(world.balancerHosts[location])
    }
    if world.hosts[host.index].machineKind == .consumer, world.machines(.consumer).isEmpty {
      leave(messageQueue!.queue)
    }
  }

  // MARK: Routing

  private mutating func phaseChanged(_ host: NodeID) {
    if world.hosts[host.index].phase != .restarting { recordEndOfRestart(of: host) }
    updateRouting(to: host)
    world.topologyChanged()
  }

  /// Starts or stops sending requests to a machine, according to its phase, and updates the
  /// settings that describe its tier.
  mutating func updateRouting(to id: NodeID) {
    let host = world.hosts[id.index]
    switch host.kind {
    case .web:
      let wasEnabled = world.settings.path.isEnabled
      webTier.updateRotation(of: id, &world)
      if let workers = commonWorkerCount(.web) { world.settings.path.workers = workers }
      if !wasEnabled { startTiers() }
    case .cache: world.updateCacheRing(location: Int(host.location))
    case .storage:
      if let workers = commonWorkerCount(.replica) { world.settings.host.workers = workers }
      world.chooseCoordinators()
    case .tier:
      world.updateEntryPoint(of: id)
      changeTier(Int(host.tier)) { tier, world in tier.machinesChanged(&world) }
    case .balancer, .clients, .voter: break
    }
  }

  /// Returns the worker count shared by all machines of a kind, or nil if their counts differ.
  private func commonWorkerCount(_ kind: MachineKind) -> Int? {
    let counts = Set(world.machines(kind).map { world.hosts[$0.index].workerCount })
    return counts.count == 1 ? counts.first : nil
  }

  /// Immediately sets the worker count of every machine of this kind. This has the same effect as
  /// changing the worker count setting.
  mutating func setWorkerCount(_ count: Int, of kind: MachineKind) {
    for host in world.machines(kind) { world.hosts[host.index].workerCount = count }
  }

  mutating func changeTier(_ index: Int, _ change: (inout any ScalableTier, inout World) -> Void) {
    guard var tier = tiers[index] as? any ScalableTier else { return }
    tiers[index] = nil
    world.currentTier = UInt16(index)
    tier.flow.count(to: world.now)
    change(&tier, &world)
    tiers[index] = tier
  }
}
