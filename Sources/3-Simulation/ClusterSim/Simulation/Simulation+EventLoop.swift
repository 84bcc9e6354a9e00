import Consistency

// The only event loop.
extension Simulation.State {
  mutating func run(until: Instant, maxEvents: Int) -> Bool {
    prepareForChange()
    var budget = maxEvents
    while budget > 0, !mustStop(), let event = world.queue.pop(ifAtOrBefore: until.nanoseconds) {
      handle(event)
      if !world.deferred.isEmpty { runDeferred() }
      budget -= 1
    }
    defer { world.metrics.advance(to: world.now) }
    if budget == 0, !mustStop(), let next = world.queue.nextTime, next <= until.nanoseconds {
      return false
    }
    world.now = max(world.now, until)
    countStalls()
    return true
  }

  /// Whether the simulation must stop because too much work is in flight or the clock stands still.
  /// To keep the cost negligible, the check runs only once every 65,536 events.
  @inline(__always)
  private mutating func mustStop() -> Bool {
    guard world.eventsProcessed & 0xFFFF == 0 else { return false }
    world.standstill.note(now: world.now, events: world.eventsProcessed)
    return isOverloaded
  }

  /// Makes a state ready for events and actions. A caller may still hold a part of it, such as the
  /// hosts, which must stay as they were.
  mutating func prepareForChange() {
    makeTablesUnique()
    if !world.deferred.isEmpty { runDeferred() }
  }

  /// Copies the tables that this state shares, because they skip the usual copy-on-write check.
  mutating func makeTablesUnique() {
    world.queue.makeUnique()
    world.hosts.makeUnique()
    world.messages.makeUnique()
    world.coordinations.makeUnique()
    world.operations.makeUnique()
    caches.fetches.makeUnique()
    webTier.makeUnique()
    world.traces.makeUnique()
  }

  mutating func step(describing: Bool) -> StepView? {
    prepareForChange()
    defer { world.metrics.advance(to: world.now) }
    while !world.queue.isEmpty {
      let event = world.queue.popMin()
      // Describe the event before processing it, because processing a delivery frees the message.
      let isVisible = event.kind.isVisible && hasEffect(event)
      let description = describing && isVisible ? describe(event) : nil
      handleAlone(event)
      runDeferred()
      if isVisible { return description }
    }
    return nil
  }

  /// Handles one event outside the main loop. The caller must then run the deferred work.
  @inline(never)
  mutating func handleAlone(_ event: Event) { handle(event) }

  var hash: StateHash {
    var hash = world.hash
    for host in world.hosts {
      host.store.mix(into: &hash)
      host.hints.mix(into: &hash)
    }
    if world.settings.storage.versions == .vector {
      for host in world.hosts { host.store.visit { hash.mix(world.vector.table.hash($1.set)) } }
    }
    if let sharded = world.sharded, sharded.directory.epoch > 1 {
      sharded.directory.mix(into: &hash)
    }
    groups.engine?.mix(into: &hash)
    for tier in tiers { tier?.mix(into: &hash) }
    hash.mix(UInt64(world.metrics.counted(\.ok)))
    hash.mix(UInt64(world.metrics.counted(\.stale)))
    return hash
  }

  @inline(__always)
  private mutating func handle(_ event: Event) {
    world.now = Instant(nanoseconds: event.time)
    world.eventsProcessed += 1
    world.hash.mix(UInt64(bitPattern: event.time))
    world.hash.mix(UInt64(event.kind.rawValue) << 48 | UInt64(event.node) << 32 | UInt64(event.a))
    if event.kind.runsOnHost, world.hosts[Int(event.node)].state == .frozen {
      world.hosts[Int(event.node)].inbox.append(event)
      return
    }
    switch event.kind {
    case .deliver: deliver(event)
    case .jobDone: finishJob(event)
    case .arrival: clients.beginNextOperation(location: Int(event.a), &groups, &world)
    case .clientRetry: clients.retryDue(event, &groups, &world)
    case .pingRound: clients.checkServers(location: Int(event.a), &groups, &world)
    case .deadline: expireDeadlines(DeadlineQueue.Kind(rawValue: event.a)!)
    case .coordinationDue: timeOutCoordination(event.b)
    case .actionDue: performPlanned(Int(event.a))
    case .faultEnds: if !injected.holdsLoad { endFault(number: Int(event.a)) }
    case .sample: takeSample()
    case .recoveryCheck: checkRecovery()
    case .gossip:
      members.gossipRound(NodeID(event.node), epoch: event.a, generation: event.b, &world)
      observe(by: NodeID(event.node))
    case .swim:
      members.swimDue(NodeID(event.node), epoch: event.a, marked: event.b, &world)
      observe(by: NodeID(event.node))
    case .hintDrain: quorum.drainHints(NodeID(event.node), epoch: event.a, &world)
    case .antiEntropy:
      quorum.antiEntropyDue(NodeID(event.node), epoch: event.a, marked: event.b, &world)
    case .serverTimer, .groupRetry, .replay, .logAnnounce, .addressMoves, .snapshotStep, .shardMove:
      groups.due(event, &world)
    case .movement:
      if world.hasGroups { groups.due(event, &world) } else { ring.continueMovement(&world) }
    case .cleanup:
      ring.cleanupsArmed -= 1
      if world.hasGroups { groups.due(event, &world) } else { ring.cleanUp(&world) }
    case .cacheFlush: caches.flushDue(NodeID(event.node), epoch: event.a, &world)
    case .healthRound: webTier.checkHealth(NodeID(event.node), epoch: event.a, &world)
    case .healthDue:
      webTier.finishHealthRound(
        NodeID(event.node), epoch: event.a, round: UInt32(truncatingIfNeeded: event.b), &world)
    case .webDue: webTier.webDue(event, &world)
    case .tier: tierDue(event)
    case .hold, .benchHeartbeat: preconditionFailure("a bench event in a cluster")
    }
  }
}
