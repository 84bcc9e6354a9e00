import Consistency

/// A whole simulated cluster as one value. A copy of it is a checkpoint, and a copy that keeps
/// running is a fork. The same build, configuration and actions always give the same run, event for
/// event.
///
/// This file has the state and the only event loop. The event handlers are in the
/// `Simulation+….swift` files, grouped by topic.
public struct Simulation {
  /// The state that all components share: hosts, network, keys and requests.
  var world: World
  var members = Detectors()
  var quorum: QuorumStore
  var groups = ReplicaGroups()
  var ring = RingMoves()
  var caches: CacheTier
  /// The load balancers and web servers. The tier is empty if `path.web.servers` is 0.
  var webTier: WebTier
  /// The tiers in `TierCatalog` order, with nil for those that are disabled.
  var tiers: [(any Tier)?] = []
  var trafficHistory = TrafficHistory()
  /// The requests that have reached the database since the run began.
  var databaseTraffic = TierTraffic()
  /// The machines that are being added, removed or resized, in the order in which the changes were
  /// requested.
  var machineChanges: [MachineChange] = []
  var clients: Clients
  var ramp: TrafficRamp?
  var injected = InjectedFaults()
  var recentCauses = RecentCauses()

  /// The limit on requests and messages in flight. Beyond it, the run stops with an error.
  var maxInFlight = 1 << 20
  /// A record of which nodes have recently received heartbeats from which peers.
  public internal(set) var heartbeats = HeartbeatRecord()
  public internal(set) var work = WorkRecord()
  /// The keys whose latest acknowledged write is no longer on any disk, but was still in a message
  /// in flight when last checked.
  var atRiskKeys: ContiguousArray<UInt32> = []
  /// The number of writes that were lost because a node was killed before it synced them to disk.
  public internal(set) var unsyncedWritesLost = 0
  var steadyStart = SteadyPeriod()

  /// Processes every event up to and including `until`, and advances the clock to `until`.
  public mutating func run(until: Instant) {
    _ = run(until: until, maxEvents: .max)
  }

  /// Like `run(until:)`, but handles at most `maxEvents` events. Returns false if it hit that limit
  /// first. In that case the clock stays at the last handled event, and no event is skipped.
  public mutating func run(until: Instant, maxEvents: Int) -> Bool {
    makeTablesUnique()
    var budget = maxEvents
    while budget > 0, !mustStop(), let event = world.queue.pop(ifAtOrBefore: until.nanoseconds) {
      process(event)
      budget -= 1
    }
    if budget == 0, !mustStop(), let next = world.queue.nextTime, next <= until.nanoseconds {
      return false
    }
    world.now = max(world.now, until)
    return true
  }

  /// Whether the simulation must stop because too much work is in flight. To keep the cost
  /// negligible, the check runs only once every 65,536 events.
  ///
  /// Although the method changes nothing, it is marked `mutating`. Otherwise the compiler might
  /// copy the whole simulation to make the call.
  @inline(__always)
  private mutating func mustStop() -> Bool {
    guard world.eventsProcessed & 0xFFFF == 0 else { return false }
    return isOverloaded
  }

  /// Copies the tables that this simulation still shares with other forks. Call this before
  /// mutating a copied simulation, because those tables skip the usual copy-on-write check.
  mutating func makeTablesUnique() {
    if !world.deferred.isEmpty { runDeferred() }
    world.queue.makeUnique()
    world.hosts.makeUnique()
    world.messages.makeUnique()
    world.coordinations.makeUnique()
    world.operations.makeUnique()
    caches.fetches.makeUnique()
    webTier.makeUnique()
    world.traces.makeUnique()
  }

  /// Processes events up to and including the next user-visible one, such as a message arrival, a
  /// finished job, a client operation or a gossip round.
  public mutating func stepEvent() { _ = step(describing: false) }

  /// Like `stepEvent()`, but returns a description of the event, or nil if there are no more
  /// events.
  public mutating func stepAndDescribe() -> StepView? { step(describing: true) }

  private mutating func step(describing: Bool) -> StepView? {
    makeTablesUnique()
    while !world.queue.isEmpty {
      let event = world.queue.popMin()
      // Describe the event before processing it, because processing a delivery frees the message.
      let description = describing && event.kind.isVisible ? describe(event) : nil
      process(event)
      if event.kind.isVisible { return description }
    }
    return nil
  }

  /// A hash of every event so far and of the contents of every disk, as 16 hex digits.
  public var stateHash: String { stateHashValue.hex }

  var stateHashValue: StateHash {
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
  private mutating func process(_ event: Event) {
    handle(event)
    if !world.deferred.isEmpty { runDeferred() }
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
    case .pingRound: world.pingServers(location: Int(event.a))
    case .deadline: expireDeadlines(DeadlineQueue.Kind(rawValue: event.a)!)
    case .coordinationDue: timeOutCoordination(event.b)
    case .actionDue: performPlanned(Int(event.a))
    case .faultEnds: endFault(number: Int(event.a))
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
