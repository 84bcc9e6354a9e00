// These methods inject faults that affect a single host.
extension Simulation.State {
  mutating func kill(_ host: String, _ issued: IssuedAction) throws(ActionError) {
    let id = try liveHost(host)
    if world.hosts[id.index].state == .frozen { endFaults(on: id) }
    explainStalls()
    world.note(issued)
    stop(id)
    beginFault(issued.action, .down(id))
  }

  /// Kills a host and wipes its disk, including the hints that it kept for other nodes.
  mutating func wipe(_ host: String, _ issued: IssuedAction) throws(ActionError) {
    let id = try world.server(host)
    if world.hosts[id.index].state == .left { throw ActionError("\(host) has left the cluster") }
    if world.hosts[id.index].state == .frozen { endFaults(on: id) }
    explainStalls()
    world.note(issued)
    let wasKilled = world.hosts[id.index].state == .killed
    if !wasKilled { stop(id) }
    noteLostDisk(of: id)
    wipeDisk(id)
    noteWipedMember(id)
    if !wasKilled { beginFault(issued.action, .down(id)) }
  }

  /// Kills every running host in a location or zone. The whole outage is recorded as a single
  /// fault.
  mutating func outage(_ location: String, _ issued: IssuedAction) throws(ActionError) {
    let zones = world.zoneNames
    let locationIndex = world.locationNames.firstIndex(of: location)
    let zone = zones.firstIndex(of: location)
    guard locationIndex != nil || zone != nil else {
      throw ActionError(Nearest.message("location", location, among: world.locationNames + zones))
    }
    let servers = (world.storageNodes + otherServers).filter {
      let host = world.hosts[$0.index]
      if host.kind == .tier, TierCatalog.types[Int(host.tier)].isExternal { return false }
      return Int(host.location) == locationIndex || zone.map { Int(host.zone) == $0 + 1 } ?? false
    }
    let running = servers.filter {
      let host = world.hosts[$0.index]
      return host.state == .up || host.state == .frozen || host.phase == .restarting
    }
    guard !running.isEmpty else { throw ActionError("nothing is running in \(location)") }
    explainStalls()
    world.note(issued)
    for id in running where world.hosts[id.index].state == .frozen { endFaults(on: id) }
    for id in servers where world.hosts[id.index].state != .left {
      world.hosts[id.index].isPoweredOff = true
    }
    for id in running where world.hosts[id.index].state != .killed { stop(id) }
    world.breakConnections(from: NodeSet(servers))
    if world.settings.storage.pageCache { for id in servers { loseUnsynced(id) } }
    beginFault(issued.action, .outage(running))
  }

  mutating func freeze(_ host: String, _ issued: IssuedAction) throws(ActionError) {
    let id = try liveHost(host)
    guard world.hosts[id.index].state == .up else { throw ActionError("\(host) is already frozen") }
    explainStalls()
    world.note(issued)
    world.transition(id, .freeze)
    if let member = world.members[id.index] {
      world.census.leave(member.table, now: world.now.nanoseconds)
    }
    beginFault(issued.action, .down(id))
  }

  /// Starts a generic host fault or link fault, whose effect is specified by its `FaultDefinition`.
  mutating func begin(
    _ host: String, _ amounts: [Amount], _ issued: IssuedAction
  ) throws(ActionError) {
    let id = try world.server(host)
    let record = issued.action.record
    guard let effect = record.effect,
      record.amounts.count == amounts.count
    else { throw ActionError("unknown fault '\(issued.action.text)'") }
    for case let problem? in amounts.map(\.problem) { throw ActionError("expected \(problem)") }
    let numbers = amounts.map(\.number)
    switch effect {
    case .host(let refusal, let begin, let end):
      if let refusal = refusal(world.hosts[id.index], numbers) { throw ActionError(refusal) }
      if let last = replaced(by: issued.action) { endFault(number: last.number) }
      world.note(issued)
      let now = world.now.nanoseconds
      begin(&world.hosts[id.index], numbers, now)
      beginFault(issued.action, .degraded(id, end: end))
    case .links(let effect):
      if let last = replaced(by: issued.action) { endFault(number: last.number) }
      world.note(issued)
      let one: NodeSet = [id]
      let others = world.everyServerAndClient.subtracting(one)
      applyLinkFault(world.bothWays((one, others)), effect(numbers), issued.action)
    }
  }

  /// The active fault that `action` replaces. A host has at most one fault of each kind, such as
  /// `slow` or `lossy`.
  func replaced(by action: Action) -> FaultTimeline? {
    guard case .fault(let kind, let host, _) = action else { return nil }
    return activeFaultTimelines.first {
      if case .fault(kind, host, _) = $0.action { true } else { false }
    }
  }

  /// Implements `restart` and `thaw` by ending the fault that keeps the host from running.
  mutating func endHostFault(
    _ host: String, in states: [HostState], _ issued: IssuedAction,
    otherwise: String
  ) throws(ActionError) {
    let id = try world.server(host)
    let state = world.hosts[id.index].state
    guard states.contains(state) else {
      throw ActionError("\(host) \(state == .left ? "has left the cluster" : otherwise)")
    }
    world.note(issued)
    endFaults(on: id) { fault in if case .down = fault.effect { true } else { false } }
    bringUpAlone(id)
  }

  /// Brings one host up. If it was the last host still down in an outage, the outage ends.
  private mutating func bringUpAlone(_ id: NodeID) {
    bringUp(id)
    for fault in injected.activeFaults {
      if case .outage(let down) = fault.effect,
        down.allSatisfy({ [.up, .left].contains(world.hosts[$0.index].state) })
      {
        endFault(number: fault.timeline.number)
      }
    }
    world.topologyChanged()
  }

  mutating func recover(_ host: String, _ issued: IssuedAction) throws(ActionError) {
    let id = try world.server(host)
    guard
      injected.activeFaults.contains(where: { affectsOnly($0, id) })
        || world.hosts[id.index].state == .killed
    else { throw ActionError("\(host) has no fault to recover from") }
    world.note(issued)
    endFaults(on: id)
    bringUpAlone(id)
  }

  /// Looks up a host by name. Throws unless it exists and has not been killed.
  private func liveHost(_ name: String) throws(ActionError) -> NodeID {
    let id = try world.server(name)
    if let whyUnavailable = world.hosts[id.index].whyUnavailable {
      throw ActionError(whyUnavailable)
    }
    return id
  }

  /// Whether the fault affects this host alone.
  private func affectsOnly(_ fault: ActiveFault, _ id: NodeID) -> Bool {
    switch fault.effect {
    case .down(let host), .degraded(let host, _): return host == id
    case .links: return fault.timeline.action.host == world.hosts[id.index].name
    case .outage(let hosts): return hosts == [id]
    case .load, .cold: return false
    }
  }

  mutating func endFaults(
    on id: NodeID, where wanted: (ActiveFault) -> Bool = { _ in true }
  ) {
    for fault in injected.activeFaults where affectsOnly(fault, id) && wanted(fault) {
      endFault(number: fault.timeline.number)
    }
  }

  /// Kills a host's process. Its memory, queued work and running requests are lost, but its disk
  /// survives.
  mutating func stop(_ id: NodeID) {
    let index = id.index
    while let event = world.hosts[index].inbox.popFirst() { discard(event) }
    dropQueued(at: id)
    if world.hosts[index].state == .up, let member = world.members[index] {
      world.census.leave(member.table, now: world.now.nanoseconds)
    }
    if world.hosts[index].kind == .storage, !world.hosts[index].isPoweredOff {
      closeConnections(of: id)
    }
    world.transition(id, .kill)
    world.hosts[index].epoch += 1
    world.hosts[index].workers.clear()
    world.hosts[index].coordinators.clear()
    world.hosts[index].hintDrainArmed = false
    world.hosts[index].hints.reclaim(before: .max)
    let dead = world.coordinations.handles { $0.coordinator == id.rawValue }
    for handle in dead { world.coordinations.remove(handle) }
    switch world.hosts[index].kind {
    case .storage:
      groups.engine?.stop(id, &groups.servers, at: world.now)
      world.hosts[index].incarnation = world.members[index]!.incarnation
      world.members[index] = nil
    case .cache: caches.loseCache(world.hosts[index].cacheIndex, &world)
    case .balancer: webTier.stopBalancer(id, &world)
    case .web:
      webTier.stopWebServer(id, &world)
      notifyCalledTiers(of: id)
    case .tier: notifyTier(of: id, .killed)
    case .clients, .voter: break
    }
    if !world.settings.storage.pageCache { loseUnsynced(id) }
  }

  /// Tells the clients and peers that watch their connections to a node that its process is ending.
  private mutating func closeConnections(of node: NodeID) {
    if world.settings.client.routing == .direct {
      for handle in world.coordinations.handles(where: { $0.coordinator == node.rawValue }) {
        world.respond(handle, failure: .disconnected)
      }
    }
    members.announceClose(of: node, &world)
  }

  private mutating func dropQueued(at id: NodeID) {
    while let handle = world.hosts[id.index].workers.urgent.popFirst() { drop(handle) }
    while let handle = world.hosts[id.index].workers.waiting.popFirst() { drop(handle) }
    while let handle = world.hosts[id.index].coordinators.waiting.popFirst() {
      world.messages.remove(handle)
    }
  }

  /// Drops an event that was queued for a frozen host. Called when that host is killed.
  private mutating func discard(_ event: Event) {
    switch event.kind {
    case .deliver: world.lose(event.b)
    case .jobDone: drop(event.b)
    default: break
    }
  }

  /// Lets a host run again once the fault that stopped it is over.
  mutating func bringUp(_ id: NodeID) {
    switch world.hosts[id.index].state {
    case .killed where world.hosts[id.index].lifecycle.step == .rebooting: return
    case .killed where cannotRejoin(id): return keepDown(id)
    case .killed: boot(id)
    case .frozen: thaw(id)
    case .up, .left: return
    }
    // Schedule a cleanup of the node's keys, because some may have moved to other replicas while
    // the node was down.
    if world.keysMoved > 0 || ring.hasHadCleanup, world.hosts[id.index].kind == .storage {
      ring.scheduleCleanup(&world)
    }
  }

  /// Restarts a host from its disk. A storage node also gets a higher incarnation number, so that
  /// its peers can tell that it has restarted.
  mutating func boot(_ id: NodeID) {
    let index = id.index
    world.transition(id, .boot)
    (world.hosts[index].isPoweredOff, world.hosts[index].refusesClients) = (false, false)
    world.hosts[index].epoch += 1
    if world.hosts[index].kind == .balancer {
      webTier.checkHealth(id, epoch: world.hosts[index].epoch, &world)
    }
    if world.hosts[index].kind == .tier { notifyTier(of: id, .started) }
    guard world.hosts[index].kind == .storage else { return }
    injected.wipedMembers.remove(id)
    world.hosts[index].incarnation += 1
    world.hosts[index].restart = (world.now, world.hosts[index].incarnation)
    members.addMember(id, incarnation: world.hosts[index].incarnation, &world)
    members.startDetector(id, announce: true, &world)
    world.wakeHints(id)
    groups.engine?.boot(id, &groups.servers, &world)
  }

  /// Resumes a frozen host. The events that arrived while it was frozen are handled in order.
  mutating func thaw(_ id: NodeID) {
    world.transition(id, .thaw)
    if let member = world.members[id.index] {
      world.census.enter(member.table, now: world.now.nanoseconds)
    }
    while let event = world.hosts[id.index].inbox.popFirst() {
      world.queue.push(
        time: world.now.nanoseconds, kind: event.kind, node: event.node, a: event.a, b: event.b)
    }
  }
}
