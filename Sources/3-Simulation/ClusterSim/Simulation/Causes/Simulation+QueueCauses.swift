// Determines why a queue is full. If the host's workers are busy processing, the host is
// overloaded. If they are blocked, the cause is whatever most of them are waiting for.
extension Simulation.State {
  /// A request that occupies a worker. `server` is the host that the request is waiting for, or nil
  /// if it is not waiting for one.
  private typealias Wait = (server: NodeID?, key: UInt32, kind: Operation.Kind)

  /// The maximum number of requests that are sampled from a host's queue to find out why they are
  /// waiting.
  private static var sampleSize: Int { 24 }

  /// The utilization at which a host counts as saturated.
  private static var saturation: Double { 0.85 }

  mutating func hasQueue(_ host: NodeID) -> Bool {
    switch world.hosts[host.index].kind {
    case .storage: !world.hosts[host.index].coordinators.waiting.isEmpty
    case .cache, .web: !world.hosts[host.index].workers.waiting.isEmpty
    case .tier: isSaturated(host)
    default: false
    }
  }

  /// Whether the host is saturated by its own work. A host whose workers are only waiting for other
  /// hosts is not saturated.
  mutating func isSaturated(_ host: NodeID) -> Bool {
    let isBusy = world.hosts[host.index].utilization >= Self.saturation
    guard world.hosts[host.index].kind == .storage else { return isBusy }
    // A storage node's workers never wait for another host, so a long queue means that the node is
    // saturated.
    let workers = world.hosts[host.index].workers
    let waiting = workers.waiting.count + workers.urgent.count
    return waiting > 0 && (isBusy || waiting * 2 >= world.settings.host.queue)
  }

  /// Returns the cause of a host's backlog, or nil if it has no backlog. The result is cached
  /// briefly in `recentCauses`.
  mutating func backlog(at host: NodeID) -> Cause? {
    if let known = recentCauses.backlogs[host] { return known }
    let cause = findBacklog(at: host)
    recentCauses.backlogs[host] = cause
    return cause
  }

  private mutating func findBacklog(at host: NodeID) -> Cause? {
    let turn = UInt64(recentCauses.slice)
    let since = (world.now - world.settings.client.timeout).nanoseconds
    if host == world.writeQueue?.host { return consumerBacklog(at: host, since: since, turn: turn) }
    let own = overload(of: host, Inquiry(key: 0, kind: .read, since: since, turn: turn))
    if isSaturated(host) { return own }
    let waits = waits(at: host)
    var causes: [Cause] = []
    for wait in waits {
      let inquiry = Inquiry(key: wait.key, kind: wait.kind, since: since, turn: turn)
      if let cause = cause(of: wait, at: host, inquiry) { causes.append(cause) }
    }
    let behind = causes.filter { $0.kind != .distance }
    let utilization = world.hosts[host.index].utilization
    if behind.count * 2 > waits.count {
      // If the system was already overloaded when a fault began, blame that fault only if it blocks
      // most of the workers.
      let later = faultsAfterOverloadBegan
      let earlier = behind.filter { $0.kind == .overloaded || $0.fault.map(later.contains) != true }
      let likely = earlier.count * 3 >= behind.count ? earlier : behind
      var cause = likely[Int(turn) % likely.count]
      cause.traits.insert(.queued)
      return cause
    }
    if let busier = behind.first(where: {
      $0.kind == .overloaded && world.hosts[$0.host!.index].utilization > utilization
    }) {
      return busier
    }
    // Most of this server's workers may be waiting for a saturated storage node. Detect that from
    // the node's utilization, because its queue may happen to be empty right now.
    let needed = waits.filter { $0.server.map { world.hosts[$0.index].kind != .tier } ?? false }
      .map { groups.servers.replicaNodes(of: $0.key, world) }
    if world.hosts[host.index].kind == .web, needed.count * 2 > waits.count,
      let busy = needed.joined().first(where: {
        world.hosts[$0.index].utilization >= Self.saturation
      })
    {
      return overload(of: busy, Inquiry(key: 0, kind: .read, since: since, turn: turn))
    }
    guard hasQueue(host) else { return nil }
    let distant = causes.count - behind.count
    return distant > behind.count && causes.count * 2 > waits.count ? own.with(.distance) : own
  }

  /// Returns why the message queue's consumers are falling behind: they are down, the database is
  /// delaying the oldest write, or there are too few consumers.
  private mutating func consumerBacklog(at host: NodeID, since: Int64, turn: UInt64) -> Cause? {
    guard let queue = messageQueue, let key = queue.oldestWrite?.key else { return nil }
    let inquiry = Inquiry(key: key, kind: .write, since: since, turn: turn)
    let consumers = queue.consumers.map(\.host).filter { world.hosts[$0.index].state != .left }
    let faults = consumers.compactMap { obstacle(from: host, to: $0, inquiry) }
    let blocked = faults.filter(\.isBlocking).map(\.host)
    guard let consumer = consumers.first(where: { !blocked.contains($0) }) else {
      return inquiry.pick(faults) ?? Cause(.noServer)
    }
    let location = Int(world.hosts[consumer.index].location)
    guard let coordinator = world.clients[location].coordinators.first else {
      return noServer(among: world.storageNodes, from: consumer, inquiry)
    }
    if let cause = cause(of: (NodeID(coordinator), key, .write), at: consumer, inquiry) {
      return cause.host == nil ? Cause(cause.kind, host: consumer, fault: cause.fault) : cause
    }
    // Check utilization instead of queue length. Consumers send only a few writes at a time, so
    // even a saturated node may have an empty queue.
    let busy = groups.servers.replicaNodes(of: key, world).first {
      world.hosts[$0.index].utilization >= Self.saturation
    }
    return busy.map { overload(of: $0, inquiry) } ?? inquiry.pick(faults)
      ?? overload(of: consumer, inquiry)
  }

  /// Returns the cause of a stale read that missed a queued write. `since` is when the write was
  /// queued, in nanoseconds.
  mutating func queueLagCause(since: Int64) -> Cause {
    let queue = world.writeQueue!.host
    // Every write waits briefly in the queue, even without a fault. So if the wait is short, blame
    // the queue itself.
    guard world.now.nanoseconds - since > Outcomes.grace.nanoseconds else {
      return Cause(.queue, host: queue)
    }
    // Also consider faults that have already ended, because a backlog can outlast the fault that
    // caused it.
    let earlier = faults(since: since).first { fault in
      if case .burst(let factor, _) = fault.timeline.action {
        factor > 1
      } else {
        fault.down?.contains { world.hosts[$0.index].kind == .storage || isInMessageQueue($0) }
          ?? false
      }
    }
    return Cause(.queue, host: queue, fault: backlog(at: queue)?.fault ?? earlier?.timeline.number)
  }

  private mutating func isInMessageQueue(_ host: NodeID) -> Bool {
    world.hosts[host.index].kind == .tier
      && tiers[Int(world.hosts[host.index].tier)] is MessageQueue
  }

  /// Returns a sample of the requests that the host is serving or coordinating.
  private mutating func waits(at host: NodeID) -> [Wait] {
    var waits: [Wait] = []
    switch world.hosts[host.index].kind {
    case .storage:
      world.coordinations.visit { _, request in
        guard request.coordinator == host.rawValue, !request.replied else { return }
        waits.append((host, request.key, request.kind == .read ? .read : .write))
      }
    case .cache:
      caches.fetches.visit { _, fetch in
        guard fetch.cache == host.rawValue, fetch.coordinator != .max else { return }
        waits.append((NodeID(fetch.coordinator), fetch.key, fetch.kind == .put ? .write : .read))
      }
      // A coalesced read shares an earlier fetch of the same key, so it is waiting for the
      // coordinator of that fetch.
      let cache = world.hosts[host.index].cacheIndex
      for (index, wait) in waits.enumerated() where wait.kind == .read {
        guard let leader = caches.servers[cache].leader(of: wait.key),
          caches.fetches.contains(leader)
        else { continue }
        waits[index].server = NodeID(caches.fetches[leader].coordinator)
      }
      // The other busy workers are processing requests, and wait for no host.
      let working = max(0, world.hosts[host.index].workers.busy - waits.count)
      waits += repeatElement((nil, 0, .read), count: working)
    case .web:
      var working = webTier.servers[world.hosts[host.index].webIndex].working
      let services = world.tierHosts.last { world.calledTiers.contains(world.hosts[$0.index].tier) }
      webTier.calls.visit { _, call in
        guard call.web == host.rawValue, call.began > 0 else { return }
        // A request that hasn't been forwarded yet is either being processed here or waiting for
        // the services tier. `working` is the number being processed. Assume that those are the
        // first ones visited, and that the rest are waiting.
        if call.sentTo == .max { working -= 1 }
        let server = call.sentTo != .max ? NodeID(call.sentTo) : working < 0 ? services : nil
        waits.append((server, call.key, call.isRead ? .read : .write))
      }
    default: break
    }
    return stride(from: 0, to: waits.count, by: waits.count / Self.sampleSize + 1).map { waits[$0] }
  }

  private mutating func cause(of wait: Wait, at host: NodeID, _ inquiry: Inquiry) -> Cause? {
    guard let server = wait.server else { return nil }
    if server == world.writeQueue?.host { return obstacle(from: host, to: server, inquiry) }
    if world.hosts[server.index].kind == .tier {
      for tier in world.calledTiers {
        guard let first = world.tierHosts.first(where: { world.hosts[$0.index].tier == tier }),
          let cause = tierCause(inquiry, at: first, caller: host), cause.kind != .serviceError
        else { continue }
        return cause
      }
      return nil
    }
    let obstacle = obstacle(from: host, to: server, inquiry, isCoordinating: true)
    if let obstacle, obstacle.isBlocking { return obstacle }
    guard world.hosts[server.index].kind == .storage else { return backlog(at: server) ?? obstacle }
    if let cause = databaseCause(inquiry, at: server) ?? obstacle { return cause }
    if server != host, hasQueue(server) { return backlog(at: server) }
    let isRemote = world.hosts[server.index].location != world.hosts[host.index].location
    return isRemote || needsRemoteReplica(inquiry, at: server) ? Cause(.distance) : nil
  }

  // MARK: The fault behind an overload

  /// The time at which the current period of overload began. Nil if no queue has been full in the
  /// last 2s.
  var overloadStart: Instant? {
    recentCauses.overload.flatMap { world.now - $0.upperBound < .seconds(2) ? $0.lowerBound : nil }
  }

  /// The numbers of the active faults that began more than 1s after the current overload did, and
  /// so can't have caused it.
  private var faultsAfterOverloadBegan: [Int] {
    guard let start = overloadStart else { return [] }
    return injected.activeFaults.filter { $0.timeline.at > start + .seconds(1) }.map(
      \.timeline.number)
  }

  /// Returns the cause of a host's overload. The first choice is a fault that is slowing the host
  /// or adding load to it now. The second is a fault that was doing so when the overload began,
  /// because a retry storm can outlast its trigger. The third is a key on this host that became hot
  /// after the overload began, and the fourth is a resize that made the host smaller.
  mutating func overload(of host: NodeID, _ inquiry: Inquiry) -> Cause {
    let start = overloadStart ?? world.now
    let kind = world.hosts[host.index].kind
    var (current, triggering, shifting) = ([Cause](), [Cause](), [Cause]())
    var burst: Cause?
    var hotKey: Cause?
    // Only retries and a tier's own backlog can sustain an overload after its trigger has ended.
    let canOutlast = world.settings.client.retries > 0 || kind == .tier
    for fault in faults(since: ((canOutlast ? start : world.now) - .seconds(2)).nanoseconds) {
      let cause = Cause(.overloaded, host: host, fault: fault.timeline.number)
      let isActive = fault.timeline.isActive
      // Allow the triggering fault to begin up to a second after the overload's recorded start. A
      // few unrelated failures just before the fault can make the overload appear to start earlier
      // than it did.
      let isTrigger = fault.timeline.at <= start + .seconds(1)
      switch fault.effect {
      case .degraded:
        guard fault.obstacle(from: host, to: host) == .slow else { continue }
        if isActive { current.append(cause) } else if isTrigger { triggering.append(cause) }
      case .load, .cold:
        if case .burst(let factor, _) = fault.timeline.action {
          guard factor > 1, fault.timeline.endedAt != fault.timeline.at else { continue }
          if isActive { current.append(cause) } else if isTrigger { burst = cause }
        } else if isTrigger, kind == .storage || kind == .cache {
          // The popular keys are back in a cold cache long before it counts as refilled.
          let isCurrent = isActive && !fault.timeline.action.isColdCache
          if isCurrent { current.append(cause) } else { triggering.append(cause) }
        } else if isActive, case .hotKey = fault.timeline.action, servesHotKey(host) {
          hotKey = cause
        }
      case .down, .outage:
        // When a server is down, its load shifts to the other servers. When a cache is down, its
        // load shifts to the database.
        let shiftsLoad = fault.down!.contains {
          world.hosts[$0.index].kind == kind
            || (world.hosts[$0.index].kind == .cache && kind == .storage)
        }
        // Keys that are moving add far more.
        if shiftsLoad, ring.move == nil, fault.timeline.at <= start { shifting.append(cause) }
      case .links:
        // Lost messages are retransmitted in bursts, which can fill a busy host's queue.
        let client = world.clients[Int(world.hosts[host.index].location)].host
        if isTrigger, fault.obstacle(from: client, to: host) == .packetLoss {
          // If the host has time to spare, neither slowness nor load can explain its full queue.
          let isIdle = kind == .storage && world.hosts[host.index].utilization < Self.saturation
          // And when the link heals, all that it has held back arrives at once.
          let isRelease = fault.timeline.endedAt.map { $0 <= start + .seconds(1) }
          if isRelease ?? isIdle, world.settings.network.transport == .tcp { return cause }
          triggering.append(cause)
        }
        // When a partition heals, the replicas catch up on top of the clients' load.
        if fault.timeline.action.isPartition, kind == .storage,
          fault.timeline.endedAt.map({ $0 <= start }) == true
        {
          triggering.append(cause)
        }
        // A faulty link can also add load, because clients retry the requests that fail on it, or
        // have fewer nodes to send them to.
        let hidesNodes =
          kind == .storage && isActive
          && world.storageNodes.contains {
            world.hosts[$0.index].location == world.hosts[host.index].location
              && fault.obstacle(from: client, to: $0) == .unreachable
          }
        if world.settings.client.retries > 0 || hidesNodes, fault.timeline.at <= start {
          shifting.append(cause)
        }
      }
    }
    let trigger = burst ?? inquiry.pick(triggering)
    if let cause = inquiry.pick(current) ?? trigger ?? hotKey { return cause }
    if let resize = injected.restarts.last(where: { $0.down == [host] })?.timeline,
      resize.isDownsize
    {
      return Cause(.overloaded, host: host, fault: resize.number)
    }
    return inquiry.pick(shifting) ?? Cause(.overloaded, host: host)
  }

  private mutating func servesHotKey(_ host: NodeID) -> Bool {
    let location = Int(world.hosts[host.index].location)
    return world.hosts[host.index].kind == .cache
      ? world.ownerCache(for: Clients.hotKey, location: location) == host
      : groups.servers.replicaNodes(of: Clients.hotKey, world).contains(host)
  }
}
