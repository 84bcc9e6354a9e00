/// The current state of the one-way links from one location's storage nodes to another location's
/// storage nodes. The two locations may be the same.
public struct LinksView: Sendable, Equatable {
  /// The number of one-way links, one for each (sender, receiver) pair of nodes.
  public let pairs: Int
  /// The number of (sender, receiver) pairs in which the sender's messages are blocked.
  public let blocked: Int
  /// The number of host pairs whose link loses, delays, duplicates or reorders messages.
  public let degraded: Int
  /// The one-way latency without faults, in nanoseconds. It is the base latency plus the mean
  /// jitter. Nil if delays come from published measurements instead of the link settings.
  public let latency: Double?
  /// The largest extra delay caused by faults, in nanoseconds.
  public let added: Int64
}

// Read-only views for screens and reports.
extension Simulation {
  public var messageCounts: MessageCount { world.messageCount }

  public func host(_ id: NodeID) -> HostView {
    // Counting the pending hints for a host means visiting every storage node. Skip the count
    // unless the host is itself a storage node, because hints are addressed only to storage nodes.
    let isStorage = world.hosts[id.index].kind == .storage
    return host(
      id,
      hintsAwaited: isStorage
        ? world.storageNodes.reduce(0) { $0 + world.hosts[$1.index].hints.count(for: id) } : 0)
  }

  /// All storage nodes, in id order.
  public var storageViews: [HostView] {
    var awaited = [Int](repeating: 0, count: world.hosts.count)
    for node in world.storageNodes { world.hosts[node.index].hints.addCounts(to: &awaited) }
    return world.storageNodes.map { host($0, hintsAwaited: awaited[$0.index]) }
  }

  /// How many storage nodes are running.
  public var nodesUp: Int { world.storageNodes.count { world.hosts[$0.index].state == .up } }

  private func host(_ id: NodeID, hintsAwaited: Int) -> HostView {
    let host = world.hosts[id.index]
    let keysHeld: Int =
      switch host.kind {
      case .storage: host.store.count
      case .cache: caches.servers[host.cacheIndex].store.count
      case .clients, .balancer, .web, .tier, .voter: 0
      }
    return HostView(
      id: id, name: host.name, kind: host.kind, location: Int(host.location), state: host.state,
      phase: host.phase,
      slowFactor: host.slowFactor, gray: host.gray,
      clockAhead: SimDuration(
        nanoseconds: host.clock.read(at: world.now.nanoseconds) - world.now.nanoseconds),
      ringRole: host.ringRole, zone: host.zone == 0 ? nil : Int(host.zone) - 1, weight: host.weight,
      ringShare: world.ringShare(of: id), keys: keysHeld, hintsHeld: host.hints.count,
      hintsAwaited: hintsAwaited,
      queue: host.workers.waiting.count + host.coordinators.waiting.count,
      busy: host.workers.busy, utilization: host.utilization,
      messagesIn: host.messagesIn, messagesOut: host.messagesOut,
      reads: host.readsServed, writes: host.writesServed, servedPerSecond: host.lastServed,
      operationsPerSecond: host.lastRate)
  }

  /// What `observer` believes about `subject`. Nil if the observer has no membership table, because
  /// it was killed or is not a member.
  public func belief(of observer: NodeID, about subject: NodeID) -> BeliefView? {
    world.members[observer.index]?.table.view(
      of: subject, by: world.settings.membership.detector, at: world.now)
  }

  /// The N replicas of a key, in preference order. The key doesn't have to exist.
  public func replicas(ofKey key: String) -> [NodeID] { state.replicas(ofKey: key) }

  /// The timestamp of the key's version on a node's disk, or nil if the node doesn't have the key.
  public func versionTime(ofKey key: String, on node: NodeID) -> Instant? {
    guard let number = world.keys.number(of: key) else { return nil }
    let version = world.hosts[node.index].store.get(number).version
    return version == .none ? nil : Instant(nanoseconds: version.time)
  }

  /// The active faults and the last 64 faults that ended, oldest first.
  public var faults: [FaultTimeline] {
    (injected.endedFaults + injected.activeFaults).map(\.timeline).sorted { $0.number < $1.number }
  }

  /// The planned restarts of machines, oldest first. Restarts have negative ID numbers, so that
  /// they never clash with the numbers of faults.
  public var restarts: [FaultTimeline] { injected.restarts.map(\.timeline) }

  /// The timelines of all faults and of all restarts after a resize. A `Cause` can blame any of
  /// these.
  public var faultsAndRestarts: [FaultTimeline] { faults + restarts }

  public var lastEndedFault: FaultTimeline? { injected.endedFaults.last?.timeline }

  public var activeFaultTimelines: [FaultTimeline] { state.activeFaultTimelines }

  /// The number of undelivered hints on all nodes.
  public var hintsWaiting: Int { state.hintsWaiting }

  /// Whether the location's clients use this server.
  public func clientsUse(_ server: NodeID, location: Int) -> Bool {
    world.clients[location].isUp[server.index]
  }

  /// Returns the storage nodes that this location's clients can actually reach. During a network
  /// partition, these are the nodes on the clients' side.
  public func side(ofLocation location: Int) -> NodeSet { world.reach[location] }

  /// Whether the location's clients can read and write a key now, given the actual topology.
  public func availability(key: String, location: Int) -> (reads: Bool, writes: Bool)? {
    guard let number = world.keys.number(of: key) else { return nil }
    var world = world
    return (
      groups.isAvailable(.read, key: number, location: location, &world),
      groups.isAvailable(.write, key: number, location: location, &world)
    )
  }

  // MARK: Audits over all disks

  /// The number of keys whose replicas don't all have the same version.
  public func divergentKeys() -> Int { state.divergentKeys() }

  /// Whether `differingKeys` looks at every key.
  public var comparesAllKeys: Bool { state.comparesAllKeys }

  /// Like `divergentKeys()`, but estimated from an evenly spaced sample if there are very many
  /// keys.
  public var differingKeys: Int { state.differingKeys }

  /// Whether every key's replicas have the same version. Keys with a write that began in the last
  /// second are ignored, since it may have reached only some replicas so far.
  public var replicasConverged: Bool { state.differingKey(runningOnly: false) == nil }

  /// Counts the messages in flight by scanning the queues. The result is used to verify the running
  /// count in `messageCounts`.
  public func countMessagesInFlight() -> Int { world.messagesUnderWay.count }

  // MARK: Queries

  public var queryMetrics: QueryMetrics { clients.queries.metrics }

  /// The outcomes of the multi-key queries, each as one read that is never stale. A query fails or waits
  /// if any of its parts does. Nil if none has begun.
  public var queryOutcomes: OutcomeRecord? {
    guard queryMetrics.begun > 0 else { return nil }
    var record = clients.queries.outcomes ?? OutcomeRecord(locations: 1)
    record.advance(to: now.nanoseconds)
    let limit = (now - Outcomes.stallAfter).nanoseconds
    clients.queries.inFlight.visit { _, query in
      if query.invoked <= limit { record.countStall(1, 0, isRead: true, invoked: query.invoked) }
    }
    return record
  }

  /// Returns the metrics of one family of keys, such as users or orders. Returns nil if the
  /// workload has no families.
  public func familyMetrics(of family: KeyFamily) -> FamilyMetrics? {
    world.settings.workload.families ? clients.queries.families[family.rawValue] : nil
  }

  /// The metrics of the greedy client, which sends the extra load set by `workload.greedy_rate`.
  public var greedyMetrics: FamilyMetrics { clients.queries.greedy }

  /// The anti-entropy metrics, summed over all nodes.
  public var antiEntropyMetrics: AntiEntropyMetrics { quorum.antiEntropy.total }
}

extension Simulation.State {
  /// A call that is not inlined would copy the whole state.
  @inline(__always)
  var activeFaultTimelines: [FaultTimeline] { injected.activeFaults.map(\.timeline) }

  var hintsWaiting: Int {
    world.storageNodes.reduce(0) { $0 + world.hosts[$1.index].hints.count }
  }

  func divergentKeys() -> Int {
    let world = world
    return (0..<UInt32(world.keys.count)).count { replicasDiffer(on: $0, world) }
  }

  /// With more keys than this, `differingKeys` compares only a sample.
  private static let keysCompared = 20_000
  private static let keysSampled = 5_000

  var comparesAllKeys: Bool { world.keys.count <= Self.keysCompared }

  var differingKeys: Int {
    guard !comparesAllKeys else { return divergentKeys() }
    let world = world
    let found = (0..<Self.keysSampled).count {
      replicasDiffer(on: UInt32($0 * world.keys.count / Self.keysSampled), world)
    }
    return found * world.keys.count / Self.keysSampled
  }

  /// The first key whose replicas differ, or nil if there is none. The search begins at `start` and
  /// wraps around. With `runningOnly`, only replicas on running nodes are compared.
  func differingKey(runningOnly: Bool, from start: UInt32 = 0) -> UInt32? {
    let world = world
    var beingWritten = ContiguousArray(repeating: false, count: world.keys.count)
    let recently = (world.now - Outcomes.stallAfter).nanoseconds
    world.coordinations.visit { _, request in
      if request.kind == .write, request.began > recently { beingWritten[Int(request.key)] = true }
    }
    func differs(_ key: UInt32) -> Bool {
      !beingWritten[Int(key)] && replicasDiffer(on: key, world, runningOnly: runningOnly)
    }
    return (start..<UInt32(world.keys.count)).first(where: differs)
      ?? (0..<start).first(where: differs)
  }

  /// Whether the key's replicas have different versions. `world` is a parameter because reading it
  /// from `self` would copy it for every key.
  private func replicasDiffer(on key: UInt32, _ world: World, runningOnly: Bool = false) -> Bool {
    var replicas = groups.servers.replicaNodes(of: key, world)
    if runningOnly { replicas.removeAll { world.hosts[$0.index].state != .up } }
    guard let first = replicas.first else { return false }
    // A key that was first named during the run is empty until it is written, whether or not a
    // replica has heard of it.
    let isNew = key >= world.settings.workload.keys
    func entry(on replica: NodeID) -> Versioned {
      let held = world.hosts[replica.index].store.get(key)
      return isNew && held.version == .none ? .initial : held
    }
    let firstEntry = entry(on: first)
    return replicas.contains { entry(on: $0) != firstEntry }
  }
}
