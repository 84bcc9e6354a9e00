// Applies actions, which are the only way to change a running cluster. An invalid action is
// rejected and has no effect. A valid action is logged and applied.
extension Simulation.State {
  mutating func inject(_ action: Action) throws(ActionError) {
    let action = try resolvingLeader(in: action)
    prepareForChange()
    let loss = loss
    try warningOfObstacles { run throws(ActionError) in try run.perform(action, by: .you) }
    runDeferred()
    recordPastAction(action, isPlanned: false, loss: loss)
    injected.actionLog.append(TimedAction(at: world.now, action: action))
    world.hash.mix(UInt64(bitPattern: world.now.nanoseconds))
    world.hash.mix(UInt64(injected.actionLog.count))
  }

  /// Applies an action without recording it, because measuring the cluster for the record would
  /// take most of an order search's time.
  mutating func injectUnrecorded(_ action: Action) throws(ActionError) {
    prepareForChange()
    try perform(action, by: .you)
    runDeferred()
  }

  /// Applies a planned action that is due. If that fails, the failure is logged and the run
  /// continues.
  mutating func performPlanned(_ index: Int) {
    injected.plannedDone += 1
    guard !injected.ignoresPlan else { return }
    let planned = world.configuration.actions[index]
    guard let action = planned.timing == .ends ? endOfDueFault : planned.action else { return }
    do {
      let action = try resolvingLeader(in: action)
      let (loss, number) = (loss, injected.nextFault)
      try warningOfObstacles { run throws(ActionError) in try run.perform(action, by: .plan) }
      recordPastAction(action, isPlanned: true, loss: loss)
      guard let length = planned.length else { return }
      // Wiping a dead host begins no fault, so the length is that of its crash.
      let begun = injected.activeFaults.lastIndex {
        $0.timeline.number == number || $0.timeline.action.ending == action.ending && action.isWipe
      }
      if let begun { injected.activeFaults[begun].plannedEnd = world.now + length }
    } catch {
      world.note(.plan, "not done: \(action.text): \(error.message)", milestone: .refused)
      guard injected.refusedActions.count < RefusedAction.maxCount else { return }
      injected.refusedActions.append(
        RefusedAction(at: world.now, action: action.text, reason: error.message))
    }
  }

  /// The action that ends a fault whose planned time is up, and no other fault.
  private var endOfDueFault: Action? {
    guard let fault = injected.activeFaults.first(where: { $0.plannedEnd == world.now })?.timeline
    else { return nil }
    return fault.action.stopsHost ? fault.action.ending : .heal(fault: fault.number)
  }

  private mutating func perform(_ action: Action, by source: LogEntry.Kind) throws(ActionError) {
    let issued = IssuedAction(action: action, source: source)
    switch action {
    case .kill(let host): try kill(host, issued)
    case .restart(let host):
      try endHostFault(host, in: [.killed], issued, otherwise: "is not dead")
    case .freeze(let host): try freeze(host, issued)
    case .thaw(let host):
      try endHostFault(host, in: [.frozen], issued, otherwise: "is not frozen")
    case .fault(_, let host, let amounts): try begin(host, amounts, issued)
    case .recover(let host): try recover(host, issued)
    case .partition(let shape): try partition(shape, issued)
    case .wipe(let host): try wipe(host, issued)
    case .outage(let location): try outage(location, issued)
    case .heal(let number): try heal(number, issued)
    case .coldCache(let location): try emptyCaches(location, issued)
    case .burst(let factor, let length): try startBurst(factor, length, issued)
    case .hotKey(let share, let length): try startHotKey(share, length, issued)
    case .join(let node, let location, let weight, let position):
      try atomically(issued) { run throws(ActionError) in
        try run.join(node, in: location, weight: weight, at: position)
      }
    case .decommission(let node):
      try atomically(issued) { run throws(ActionError) in try run.decommission(node) }
    case .reshard: try reshard(issued)
    case .transfer(let node, let group):
      guard var raft = groups.raft else {
        throw ActionError("`transfer` needs storage.engine to be raft")
      }
      try raft.transfer(to: node, group: group, issued, &groups.servers, &world)
      groups.engine = raft
    case .split(let key, let replicas):
      try clients.split(key, replicas, issued, &groups, &world)
    case .splitShard where groups.engine == nil, .moveShard where groups.engine == nil:
      throw ActionError(
        "a leaderless cluster has no shards; use `join`, `decommission` or `split` instead")
    case .splitShard(let shard):
      try groups.engine!.splitShard(shard, issued, &groups.servers, &world)
    case .moveShard(let shard, let group):
      try groups.engine!.moveShard(shard, group, issued, &groups.servers, &world)
    case .add(let kind, let count, let location):
      try atomically(issued) { run throws(ActionError) in
        try run.add(kind, count: count, in: location)
      }
    case .remove(let host):
      try atomically(issued) { run throws(ActionError) in try run.remove(host) }
    case .resize(let host, let size):
      try atomically(issued) { run throws(ActionError) in try run.resize(host, to: size) }
    case .tier(let verb): try actOnTier(verb, issued)
    case .ramp(let rate, let length): try startRamp(to: rate, over: length, issued)
    case .set(let path, let value): try change(path, to: value, issued)
    case .promote(let node, let group):
      guard var engine = groups.primaryReplica else {
        throw ActionError("`promote` needs storage.engine to be primary-replica")
      }
      try engine.promote(node, group, issued, &groups.servers, &world)
      groups.engine = engine
    case .read(let key, let via, let script):
      try sendByHand(.read, key, via: via, script, issued)
    case .write(let key, let via, let script):
      try sendByHand(.write, key, via: via, script, issued)
    case .append(let key, let item, let via, let script):
      guard Items.isName(item) else { throw ActionError("expected \(Items.nameRule)") }
      try sendByHand(.read, key, adding: item, via: via, script, issued)
    case .release: try release(issued)
    case .releaseMessage(let number): try release(message: number, issued)
    case .dropMessage(let number): try drop(message: number, issued)
    }
  }

  // MARK: Settings

  private mutating func change(
    _ path: String, to value: String, _ issued: IssuedAction
  ) throws(ActionError) {
    var changed = world.settings
    do { try changed.set(path, to: value) } catch { throw ActionError(error.message) }
    guard SettingCatalog.find(path)!.live else {
      throw ActionError("\(path) can't be changed during a run; set it before the run starts")
    }
    if let problem = changed.engineContradiction { throw ActionError(problem) }
    var configuration = world.configuration
    configuration.settings = world.settings
    configuration.locations = world.locations
    configuration.nodes = world.storageNodes.map { world.hosts[$0.index] }.filter {
      $0.ringRole != .left
    }.map { .init(name: $0.name, location: world.locationNames[Int($0.location)]) }
    // Reject the change only if it causes a new problem. A location may already have fewer nodes
    // than `storage.n` requires, and that must not block changes to other settings.
    let known = configuration.locationProblem?.text
    configuration.settings = changed
    if let problem = configuration.locationProblem, problem.text != known {
      throw ActionError("\(problem.path): \(problem.text)")
    }
    if world.settings.storage.engine != .leaderless,
      world.settings.storage.n != changed.storage.n
        || world.settings.storage.replicasPerLocation != changed.storage.replicasPerLocation
        || world.settings.ring.scheme != changed.ring.scheme
        || world.settings.ring.spread != changed.ring.spread
    {
      throw ActionError(
        "\(path) can't be changed while the cluster runs with storage.engine "
          + world.settings.storage.engine.rawValue)
    }
    guard changed.ring.scheme != .maglev || world.storageNodes.count <= 5000 else {
      throw ActionError("Maglev hashing (ring.scheme) supports at most 5,000 nodes")
    }
    if changed.cache.enabled, !world.settings.cache.enabled, world.staying(.cache).isEmpty {
      throw ActionError("can't enable the cache without a cache server; run `add cache`")
    }
    if let problem = Sessions.whyNot(change: changed.tiers.sessions.mode, world) {
      throw ActionError(problem)
    }
    let previous = world.settings
    world.settings = changed
    if path == "workload.rate" { ramp = nil }
    let ignored = SettingCatalog.find(path)!.ignored(in: changed)
    world.note(issued.source, issued.action.text + (ignored.map { ": no effect, \($0)" } ?? ""))
    if previous.storage.n != changed.storage.n { world.deepenPlacement() }
    // A replica that is no longer needed may be the only one that has a write.
    if previous.storage.n > changed.storage.n { ring.scheduleCleanup(&world) }
    fillNewReplicas(since: previous)
    world.baseLatencies = changed.baseLatencies(between: world.locationNames)
    if previous.ring.scheme != changed.ring.scheme || previous.ring.spread != changed.ring.spread
      || previous.storage.replicasPerLocation != changed.storage.replicasPerLocation
    {
      ring.beginMove(.rearrange, &world)
    }
    if previous.storage.fsync != changed.storage.fsync
      || previous.storage.syncInterval != changed.storage.syncInterval
    {
      syncAll()
    }
    if previous.raft != changed.raft || previous.replication != changed.replication {
      groups.engine?.applySettings(changed, &groups.servers, &world)
    }
    if previous.workload != changed.workload {
      clients.sampler = Clients.sampler(for: changed, world.configuration.trace)
      clients.prepareQueries(&world)
      Clients.distributeUsers(&world)
      clients.retimeArrivals(&world)
    }
    if changed.cache.capacity < previous.cache.capacity {
      for index in caches.servers.indices {
        caches.servers[index].store.shrink(to: world.capacity(ofCache: caches.servers[index].host))
      }
    }
    if previous.host.workers != changed.host.workers {
      setWorkerCount(changed.host.workers, of: .replica)
    }
    if previous.path.workers != changed.path.workers {
      setWorkerCount(changed.path.workers, of: .web)
    }
    if previous.tiers.sessions != changed.tiers.sessions {
      startTiers()
      changeTier(TierCatalog.index(of: .sessionStore)!) { $0.machinesChanged(&$1) }
    }
    if previous.path != changed.path { webTier.changePath(previous.path, &world) }
    if previous.membership.detector != changed.membership.detector {
      members.changeDetector(&world)
    }
    if previous != changed { world.metrics.beginPhase(changed: "\(path) \(value)", at: world.now) }
    world.topologyChanged()
  }

  /// Adds `action` to the list of past actions, with the client outcomes so far. Call this right
  /// after applying the action.
  mutating func recordPastAction(_ action: Action, isPlanned: Bool, loss: Loss) {
    notePromises(after: action)
    if injected.pastActions.count == PastAction.capacity { injected.pastActions.removeFirst() }
    injected.pastActions.append(
      PastAction(
        action: action, at: world.now, isPlanned: isPlanned, before: world.metrics.requests.total,
        differingKeys: differingKeys, pendingHints: hintsWaiting,
        loss: loss, keysMoved: world.keysMoved))
  }

  /// Starts a request from the clients of the first location, without logging an action.
  mutating func beginOperation(_ kind: Operation.Kind, key: UInt32, via coordinator: NodeID? = nil)
  {
    clients.beginOperation(kind, key: key, location: 0, via: coordinator, &groups, &world)
  }
}
