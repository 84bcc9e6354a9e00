// Generates client requests. At each location, requests arrive as a Poisson process. The load is
// open-loop: clients don't wait for a response before sending the next request.
extension Clients {
  mutating func scheduleArrival(location: Int, _ world: inout World) {
    let rate = rate(at: location, &world)
    let gap = rate > 0 ? world.clients[location].arrivals.exponential() * 1e9 / rate : 0
    scheduleArrival(after: gap, rate: rate, location: location, &world)
  }

  /// Moves each location's next request if its rate has changed. Scaling the remaining wait keeps
  /// the arrivals a Poisson process, and needs no random number, so a fork stays comparable to its
  /// baseline.
  mutating func retimeArrivals(_ world: inout World) {
    for location in world.clients.indices {
      let (next, rate) = (world.clients[location].nextArrival, rate(at: location, &world))
      guard rate != next.rate else { continue }
      if rate > 0, next.rate > 0 {
        let gap = Double(next.time - world.now.nanoseconds) * next.rate / rate
        scheduleArrival(after: gap, rate: rate, location: location, &world)
      } else {
        scheduleArrival(location: location, &world)
      }
    }
  }

  @inline(__always)
  private func scheduleArrival(after gap: Double, rate: Double, location: Int, _ world: inout World)
  {
    let time = rate > 0 ? world.now.nanoseconds + Int64(min(gap, 3.6e12)) : .max
    world.clients[location].nextArrival = (time, rate)
    if rate > 0 { world.queue.push(time: time, kind: .arrival, a: UInt32(location)) }
  }

  /// The requests per second that a location's clients send now.
  @inline(__always)
  private func rate(at location: Int, _ world: inout World) -> Double {
    let share = world.clients[location].weight / world.clients.reduce(0) { $0 + $1.weight }
    return traceIsOver(&world) || share.isNaN ? 0 : totalRate(world.settings.workload) * share
  }

  /// Sets each location's share of the client requests. Locations that have no weight in the
  /// scenario split `workload.remote_share` equally. The other locations split the rest in
  /// proportion to their weights.
  static func distributeUsers(_ world: inout World) {
    let weights = world.locations.map(\.weight)
    let remoteCount = weights.count { $0 == 0 }
    guard remoteCount > 0 else { return }
    let share = world.settings.workload.remoteShare
    let remoteWeight = weights.reduce(0, +) * share / Double(remoteCount)
    for (index, weight) in zip(world.clients.indices, weights) {
      world.clients[index].weight = weight == 0 ? remoteWeight : weight * (1 - share)
    }
  }

  /// The total request rate per second, including the extra load from misbehaving ("greedy")
  /// clients.
  @inline(__always)
  private func totalRate(_ workload: Settings.Workload) -> Double {
    workload.rate * burst + workload.greedyRate
  }

  @inline(__always)
  mutating func beginNextOperation(
    location: Int, _ groups: inout ReplicaGroups, _ world: inout World
  ) {
    // A change of the rate leaves the event of the earlier arrival time in the queue.
    guard world.now.nanoseconds == world.clients[location].nextArrival.time else { return }
    if world.settings.workload.queryShare > 0,
      queries.stream.unit() < world.settings.workload.queryShare
    {
      beginQuery(location: location, &groups, &world)
    } else if !traceIsOver(&world) {
      let isRead = workloadStream.unit() < world.settings.workload.readShare
      var key = world.configuration.trace == nil ? drawKey() : tracedKey(&world)
      if let hotShare, workloadStream.unit() < hotShare { key = Self.hotKey }
      let greedyRate = world.settings.workload.greedyRate
      let isGreedy =
        greedyRate > 0 && workloadStream.unit() * totalRate(world.settings.workload) < greedyRate
      let isStatic = isRead && world.settings.tiers.cdn.staticShare > 0 && readsStaticFile(&world)
      guard key != mutedKey else { return scheduleArrival(location: location, &world) }
      let location = world.settings.workload.homeShare > 0 ? origin(of: key, &world) : location
      if !isRead, world.settings.workload.readModifyWrite,
        !splits.contains(where: { $0.key == key })
      {
        beginOperation(
          .read, key: key, location: location, via: nil, isGreedy: isGreedy, item: Items.unnamed,
          &groups, &world)
      } else if splits.isEmpty || isStatic {
        beginOperation(
          isRead ? .read : .write, key: key, location: location, via: nil, isGreedy: isGreedy,
          isStatic: isStatic, &groups, &world)
      } else {
        beginSplit(isRead ? .read : .write, key: key, location: location, &groups, &world)
      }
    }
    scheduleArrival(location: location, &world)
  }

  /// Decides whether a new read is for a static file. The decision uses a hash of the current time
  /// instead of a random number, so that runs with and without a CDN get the same requests.
  @inline(never)
  private func readsStaticFile(_ world: inout World) -> Bool {
    guard world.settings.tiers.cdn.edges > 0, world.settings.path.isEnabled else { return false }
    var hash = StateHash()
    hash.mix(UInt64(bitPattern: world.now.nanoseconds))
    hash.mix(StreamPurpose.workload.rawValue)
    let unit = Double(hash.value >> 11) * 0x1p-53
    return unit * world.settings.workload.readShare < world.settings.tiers.cdn.staticShare
  }

  @inline(__always)
  private mutating func drawKey() -> UInt32 {
    UInt32(truncatingIfNeeded: sampler.draw(&workloadStream))
  }

  /// Returns the key of the next request in the workload trace. Must not be called once a
  /// non-repeating trace has ended.
  private mutating func tracedKey(_ world: inout World) -> UInt32 {
    let requests = world.configuration.trace!.requests
    defer { tracePosition += 1 }
    return requests[tracePosition % requests.count]
  }

  /// Whether the workload trace has ended and does not repeat.
  private func traceIsOver(_ world: inout World) -> Bool {
    guard let trace = world.configuration.trace, !trace.repeats else { return false }
    return tracePosition >= trace.requests.count
  }

  /// Begins a client operation. If `via` names a coordinator, the operation goes straight to that
  /// node and skips the cache. A read with an `item` is the first half of an append.
  @inline(__always)
  mutating func beginOperation(
    _ kind: Operation.Kind, key: UInt32, location: Int, via: NodeID?, isGreedy: Bool = false,
    isStatic: Bool = false, item: UInt32? = nil, basis: WriteBasis? = nil,
    sender: RequestSender = RequestSender(),
    _ groups: inout ReplicaGroups, _ world: inout World
  ) {
    let process =
      sender.client == 0
      ? world.clients[location].acquireProcess(new: &nextProcess)
      : world.namedClients.acquireProcess(for: sender.client, new: &nextProcess)
    if kind == .write { nextWrite += 1 }
    var operation = Operation(
      kind: kind, location: UInt8(location), phase: world.metrics.currentPhase, process: process,
      key: key, invoked: world.now.nanoseconds,
      frontier: kind == .read ? world.ledger.acknowledged.frontier(key) : .none,
      acknowledgedSet: kind == .read ? world.vector.acknowledged(key) : 0,
      value: kind == .write ? nextWrite : 0, server: 0)
    (operation.client, operation.holds) = (sender.client, sender.holds)
    if kind == .read { operation.outranked = world.ledger.acknowledged.lastOutranked(key) }
    if kind == .write { operation.context = world.vector.context(operation.contextOwner, key) }
    operation.isGreedy = isGreedy
    operation.isStatic = isStatic
    operation.item = item
    if kind == .write, basis != nil || !world.items.isEmpty {
      build(&operation, on: basis ?? .nothing, &world)
    }
    world.metrics.began(
      operation, servable: groups.isAvailable(kind, key: key, location: location, &world))
    if readRecorder != nil, kind == .read, via == nil, !isStatic { readRecorder!.append(key) }
    observeInvocation(&operation, &world)
    if world.settings.path.isEnabled, via == nil {
      beginThroughPath(operation, &world)
      return
    }
    let cache =
      (via == nil || sender.usesCache) && world.settings.cache.enabled
        && (kind == .read || world.settings.cache.mode.acceptsWrites)
      ? world.chooseCache(for: key, location: location, isRead: kind == .read) : nil
    let isDirect = via == nil && world.settings.client.routing == .direct
    operation.isPinned = via != nil
    if world.settings.client.retries > 0, via == nil {
      retries.earn(location, world.settings.client)
    }
    if isDirect, cache == nil { return route(world.operations.insert(operation), &groups, &world) }
    let coordinator =
      via?.rawValue
      ?? (isDirect
        ? nodeBehindCache(for: operation, &groups, &world)
        : world.clients[location].chooseCoordinator())
    operation.coordinator = coordinator ?? .max
    guard cache != nil || coordinator != nil else {
      if !scheduleRetry(operation, .noCoordinator, &world) {
        fail(operation, .noCoordinator, &world)
      }
      return
    }
    operation.server = cache?.rawValue ?? coordinator!
    if let cache, world.settings.cache.servers > 1 { world.openCacheRequest(&operation, at: cache) }
    world.traces.sent(operation.trace, to: NodeID(operation.server), isCache: cache != nil)
    let handle = world.operations.insert(operation)
    setDeadline(of: handle, &world)
    if world.settings.client.retries > 0 { scheduleAttemptTimeout(handle, &world) }
    sendRequest(operation, handle, toCache: cache != nil, coordinator ?? .max, &world)
  }

  /// Starts `client.timeout` for a first attempt. A retry keeps the deadline of that attempt.
  @inline(__always)
  func setDeadline(of handle: UInt64, _ world: inout World) {
    guard world.operations[handle].attempt == 0 else { return }
    world.operationDeadlines.insert(
      due: world.now.nanoseconds + world.settings.client.timeout.nanoseconds, handle: handle)
    world.operationDeadlines.arm(.operations, of: world.operations, &world.queue, at: world.now)
  }

  @inline(__always)
  mutating func sendRequest(
    _ operation: Operation, _ handle: UInt64, toCache: Bool, _ coordinator: UInt16,
    _ world: inout World
  ) {
    world.send(
      Message(
        kind: Self.requestKind(operation.kind, toCache: toCache),
        from: world.clients[Int(operation.location)].host.rawValue, to: operation.server,
        handle: operation.trace, tag: handle, key: operation.key, other: coordinator,
        entry: Versioned(version: .none, set: operation.context, value: operation.value)
      ) { $0.isForLeader = operation.needsLeader && !toCache })
  }

  private static func requestKind(_ kind: Operation.Kind, toCache: Bool) -> MessageKind {
    switch kind {
    case .read: toCache ? .cacheGet : .clientRead
    case .write: toCache ? .cachePut : .clientWrite
    }
  }

  /// Handles a response at a client. Responses that arrive after the client's timeout are dropped.
  @inline(__always)
  mutating func finishOperation(
    _ message: Message, _ groups: inout ReplicaGroups, _ world: inout World
  ) {
    if !world.hasGroups, world.settings.client.routing == .direct { world.noteResponse(message) }
    guard world.operations.contains(message.operation) else { return }
    if message.failure != 0, reconnect(after: message, &groups, &world) { return }
    let operation = world.operations.remove(message.operation)
    world.closeCacheRequest(operation)
    if message.failure != 0 {
      finishFailed(operation, message, &world)
      return
    }
    world.metrics.succeeded(
      operation, fromCache: operation.kind == .read && message.isCacheHit, at: world.now.nanoseconds
    )
    if operation.succeedsLate(at: world.now.nanoseconds) { world.report(.late, of: operation) }
    defer {
      // By then, the query knows whether this read was stale.
      if operation.query != 0 {
        endSubquery(operation, ok: true, hops: Int(message.messageCount) + 1, &world)
      }
    }
    if operation.isGreedy { queries.greedy.count(ok: true, phase: operation.phase) }
    if world.settings.workload.families { countFamily(operation, ok: true, &world) }
    if let waited = message.waited {
      world.metrics.waited(
        operation, latency: world.now.nanoseconds - operation.invoked,
        for: waited)
    }
    observeCompletion(operation, .ok, found: operation.isStatic ? .none : message.entry, &world)
    world.releaseProcess(of: operation)
    if operation.isStatic { return }
    if operation.kind == .write {
      if !splits.isEmpty { noteFilled(operation.key) }
      if !world.items.isEmpty {
        world.items.acknowledge(operation.value, at: world.now.nanoseconds)
      }
    }
    defer {
      if operation.item != nil, operation.kind == .read {
        continueAppend(operation, message.entry, &groups, &world)
      }
    }
    if world.settings.storage.versions == .vector {
      finishSiblings(operation, message, &groups, &world)
      return
    }
    switch operation.kind {
    case .read:
      if let cache = operation.missedAt {
        fillCacheAside(operation, message.entry, at: cache, &world)
      }
      // A replica that lacks the key responds with no version. Treat that response as the initial
      // version.
      let version = max(world.effectiveVersion(message.entry, operation.key), .initial)
      if !world.queuedWrites.isEmpty, noteMissedQueuedWrites(operation, message.entry, &world) {
        return
      }
      if operation.hasMissedWrite(returning: version) {
        noteStale(operation, message, &world)
      } else if let since = world.ledger.acknowledged.overtaken(version, key: operation.key),
        since < operation.invoked
      {
        noteStale(operation, message, since: since, behind: 1, isOvertaken: true, &world)
      }
    case .write where message.isQueued: world.acknowledgeQueuedWrite(operation)
    case .write:
      finishWrite(operation, message.entry.version, &groups, &world)
      guard !world.queuedWrites.isEmpty else { return }
      let write = Versioned(version: message.entry.version, value: operation.value)
      world.noteWritePastQueue(write, operation)
    }
  }

  @inline(never)
  private mutating func finishFailed(
    _ operation: Operation, _ message: Message, _ world: inout World
  ) {
    var operation = operation
    let reason = FailureReason(rawValue: message.failure - 1)!
    operation.rejectedAtEntry = message.shortcut == .rejected
    let site = message.failureSite
    if world.settings.client.retries == 0 || !scheduleRetry(operation, reason, at: site, &world) {
      fail(operation, reason, at: site, &world)
    }
  }

  /// Counts a read as stale if it missed a write that was waiting in the message queue. Returns
  /// true if the read was stale.
  @inline(never)
  private mutating func noteMissedQueuedWrites(
    _ read: Operation, _ found: Versioned, _ world: inout World
  ) -> Bool {
    guard let (since, count) = world.queuedWrites.missed(by: read, found: found) else {
      return false
    }
    observeStaleness(read, source: .queue, since: since, versions: count, &world)
    world.report(.missedQueuedWrite(since: since), of: read)
    return true
  }

  private mutating func noteStale(_ operation: Operation, _ message: Message, _ world: inout World)
  {
    let (since, behind) = world.ledger.acknowledged.staleness(
      of: world.effectiveVersion(message.entry, operation.key), frontier: operation.frontier,
      key: operation.key)
    noteStale(operation, message, since: since, behind: behind, &world)
  }

  private mutating func noteStale(
    _ operation: Operation, _ message: Message, since: Int64, behind: Int,
    isOvertaken: Bool = false, _ world: inout World
  ) {
    let isFromCache = isCausedByCache(operation, message, &world)
    observeStaleness(
      operation, source: isFromCache ? .cache : .database, since: since, versions: behind, &world)
    let read = StaleRead(
      returned: message.entry, writer: NodeID(operation.frontier.node), since: since,
      isFromCache: isFromCache, isOvertaken: isOvertaken)
    world.report(.stale(read), of: operation)
  }

  @inline(__always)
  mutating func finishWrite(
    _ operation: Operation, _ version: Version, _ groups: inout ReplicaGroups, _ world: inout World
  ) {
    let write = Versioned(version: version, value: operation.value)
    if operation.invoked >= world.divergentWrites.since {
      world.trackDivergence(
        of: version, key: operation.key,
        replicas: groups.servers.replicaNodes(of: operation.key, world))
    }
    let outcome = world.ledger.acknowledge(write, operation, at: world.now.nanoseconds)
    if world.hasGroups {
      groups.noteAcknowledgment(ofKey: operation.key, by: NodeID(version.node), &world)
    }
    if world.hasGroups, groups.engine!.reportsLogs {
      groups.engine!.acknowledged(operation, write, &groups.servers, &world)
    } else {
      switch outcome {
      case .latest: world.checkAcknowledged(operation)
      case .discarded where world.hasGroups: break
      case .discarded:
        world.metrics.discarded(location: Int(operation.location), phase: operation.phase)
      case .lost(let winner): world.lostToClocks(write, key: operation.key, winner: winner)
      }
    }
    if world.settings.cache.enabled { world.invalidate(operation) }
  }

  private mutating func finishSiblings(
    _ operation: Operation, _ message: Message, _ groups: inout ReplicaGroups, _ world: inout World
  ) {
    switch operation.kind {
    case .read: finishSiblingRead(operation, message, &groups, &world)
    case .write:
      finishSiblingWrite(operation, message.entry, &world)
      if world.settings.cache.enabled { world.invalidate(operation) }
    }
  }

  /// Records a failed operation. A write that may have been applied is recorded in the history as
  /// `info` (outcome unknown), and the client's process ID is not reused.
  mutating func fail(
    _ operation: Operation, _ reason: FailureReason, at site: FailureSite? = nil,
    _ world: inout World
  ) {
    dropConnection(of: operation, after: reason, &world)
    world.report(.failed(reason, site, retry: nil), of: operation)
    let unknown = operation.mayHaveHappened || mayHaveHappened(operation, reason)
    if operation.kind == .write { world.vector.endMerge(operation.contextOwner, operation.key) }
    world.metrics.failed(operation, reason, unknown: unknown, at: world.now.nanoseconds)
    observeCompletion(operation, unknown ? .info : .fail, failure: reason, &world)
    if operation.query != 0 { endSubquery(operation, ok: false, hops: 0, &world) }
    if operation.isGreedy { queries.greedy.count(ok: false, phase: operation.phase) }
    if world.settings.workload.families { countFamily(operation, ok: false, &world) }
    if !unknown { world.releaseProcess(of: operation) }
  }
}
