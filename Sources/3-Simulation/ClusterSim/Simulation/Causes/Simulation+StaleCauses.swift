extension StaleRead {
  /// Whether the read was too stale to be explained by normal replication or cache lag. Staleness
  /// is measured from the acknowledgment of the missed write to `time`.
  fileprivate func isLong(at time: Int64) -> Bool { time - since > Outcomes.grace.nanoseconds }
}

extension [ActiveFault] {
  /// The matching fault that began first. If several faults could have destroyed a write, the first
  /// one did, and the later ones found it already gone.
  fileprivate func oldest(where matches: (ActiveFault) -> Bool) -> ActiveFault? {
    filter(matches).min { $0.timeline.at < $1.timeline.at }
  }
}

// These methods find out why a read returned a stale value.
extension Simulation.State {
  mutating func staleCause(of operation: Operation, _ read: StaleRead) -> Cause {
    let faults = faults(since: read.since)
    let cause = staleCause(of: operation, read, faults)
      .adding(.partitioned, if: isPartitioned(operation, from: read.writer, faults))
    guard cause.fault == nil else { return cause }
    // A burst or a hot key makes a read more likely to race with a recent write, so either can be
    // blamed for such a race. A hot key can also be blamed for a stale CDN hit, because frequent
    // writes soon make the cached value stale.
    let isRace = !read.isLong(at: operation.invoked)
    var (hotKey, burst): (Int?, Int?)
    for fault in faults {
      switch fault.timeline.action {
      case .burst(let factor, _) where factor > 1 && isRace: burst = fault.timeline.number
      case .hotKey where operation.key == Clients.hotKey && (isRace || cause.kind == .cdn):
        hotKey = fault.timeline.number
      default: break
      }
    }
    return Cause(cause.kind, host: cause.host, fault: hotKey ?? burst).adding(cause.traits)
  }

  /// Whether a partition separated a host from the read's client or server when the read began.
  private mutating func isPartitioned(_ read: Operation, from host: NodeID, _ faults: [ActiveFault])
    -> Bool
  {
    let client = world.clients[Int(read.location)].host
    let server = read.route.hosts.last ?? NodeID(read.server)
    return faults.contains { fault in
      fault.timeline.at.nanoseconds <= read.invoked
        && read.invoked < fault.timeline.endedAt?.nanoseconds ?? .max
        && (fault.obstacle(from: host, to: client) == .unreachable
          || fault.obstacle(from: host, to: server) == .unreachable)
    }
  }

  /// Whether a deposed primary can be serving now. A dead one can't.
  private func allowsSplitBrain(_ faults: [ActiveFault]) -> Bool {
    !world.settings.replication.fencesInTime
      && faults.contains { $0.isDetectable && $0.timeline.isActive && $0.down == nil }
  }

  /// Whether the key's group has replaced a primary during a partition, and is back to one.
  private mutating func isSplitBrainOver(_ key: UInt32, _ faults: [ActiveFault]) -> Bool {
    let group = world.shardGroup(of: key)
    guard !allowsSplitBrain(faults), let engine = groups.primaryReplica,
      let start = faults.oldest(where: \.isDetectable)?.timeline.at
    else { return false }
    return groups.servers.leaderships.contains { $0.group == group && $0.from > start }
      && groups.servers.present(group).count { engine.nodes[$0].role == .primary } == 1
  }

  private mutating func staleCause(
    of operation: Operation, _ read: StaleRead, _ faults: [ActiveFault]
  ) -> Cause {
    if read.isOvertaken, world.settings.storage.engine == .primaryReplica {
      // A replicated log doesn't order writes by timestamp, so clock skew can't explain this stale
      // read. The read must have missed a write that a deposed primary accepted.
      let isSplit = allowsSplitBrain(faults)
      let fault = faults.oldest { $0.isDetectable && (!isSplit || $0.down == nil) }?.timeline
      return Cause(isSplit ? .replica : .lostWrite, fault: fault?.number)
    }
    if read.isOvertaken {
      let skews = faults.filter { fault in
        guard case .degraded(let host, _) = fault.effect else { return false }
        return fault.obstacle(from: host, to: host) == .clockSkew
      }
      let own = skews.first { $0.obstacle(from: read.writer, to: read.writer) != nil }
      return Cause(.clockSkew, fault: (own ?? skews.first)?.timeline.number)
    }
    let last = operation.route.hosts.last ?? NodeID(operation.server)
    let isFromTier = world.hosts[last.index].kind == .tier
    if !isFromTier, isLost(operation, read) {
      // A cache loses its writes only by dying, whatever else separates it from the reader.
      let isCached = world.hosts[read.writer.index].kind == .cache
      let own = faults.oldest {
        isCached ? $0.down?.contains(read.writer) == true : $0.hides(read.writer, from: last)
      }
      let areAllCached = world.ledger.lost.count(.cache) == world.ledger.lost.destroyed
      let fault = own ?? faults.oldest { $0.isDetectable && !areAllCached }
      return Cause(.lostWrite, host: read.writer, fault: fault?.timeline.number)
    }
    guard read.isFromCache || isFromTier else { return replicaCause(of: operation, read, faults) }
    let kind: Cause.Kind =
      !isFromTier ? .cache : tiers[Int(world.hosts[last.index].tier)] is CDN ? .cdn : .proxy
    if wasRefilledStale(operation, read, at: last) {
      return replicaCause(of: operation, read, faults)
    }
    // Even without a fault, a write-back cache may wait up to one flush interval before it sends a
    // write to the database.
    let isUnflushed =
      world.hosts[read.writer.index].kind == .cache
      && operation.invoked - read.since < world.settings.cache.flushInterval.nanoseconds
    if isUnflushed { return Cause(kind).adding(.unflushed) }
    guard !faults.isEmpty else { return Cause(kind) }
    if isStaleInDatabase(operation, read) {
      let cause = replicaCause(of: operation, read, faults)
      if cause.fault != nil { return cause }
    }
    // The only other way for a fault to make a cache stale is to delay an update or invalidation.
    // So don't blame a fault if this cache is configured to receive neither.
    let isUpdated =
      kind == .cdn
      ? world.settings.tiers.cdn.mode == .push
      : kind == .cache && world.settings.cache.invalidate != .none
    guard isUpdated else { return Cause(kind) }
    let sender = world.clients[Int(world.hosts[read.writer.index].location)].host
    let cache =
      kind == .cache && world.settings.cache.enabled
      ? world.ownerCache(for: operation.key, location: Int(operation.location)) : last
    let inquiry = Inquiry(key: operation.key, kind: .read, since: read.since, turn: 0)
    // If the key's usual cache server is down, another server must have served the read.
    let served = world.hosts[cache.index].state == .up ? cache : last
    // A read can race with a recent write by itself, but no invalidation crosses a partition.
    let obstacle = obstacle(from: sender, to: served, inquiry)
    let isToBlame = obstacle?.kind == .unreachable || read.isLong(at: operation.invoked)
    return Cause(kind, fault: isToBlame ? obstacle?.fault : nil)
  }

  /// Whether the read was stale only because the newer acknowledged writes were all lost.
  private mutating func isLost(_ operation: Operation, _ read: StaleRead) -> Bool {
    guard world.ledger.lost.permanent > 0 else { return false }
    if world.ledger.lost.latest.contains(where: {
      $0.acknowledged.nanoseconds == read.since && $0.cause != .conflict
    }) {
      return true
    }
    guard world.settings.storage.versions == .lastWriteWins else { return false }
    return world.ledger.acknowledged.newer(
      than: max(read.returned.version, .initial), key: operation.key
    )
    .isEmpty
  }

  /// Whether the cache server was refilled with a stale value, meaning that it read the database
  /// after the key was overwritten but still got the previous value.
  private mutating func wasRefilledStale(_ operation: Operation, _ read: StaleRead, at host: NodeID)
    -> Bool
  {
    guard world.hosts[host.index].kind == .cache, world.hosts[read.writer.index].kind == .storage,
      let storedAt = caches.servers[world.hosts[host.index].cacheIndex].store.storedAt(
        operation.key)
    else { return false }
    return storedAt - read.since > world.settings.storage.timeout.nanoseconds
      && storedAt <= operation.invoked
      && groups.servers.replicaNodes(of: operation.key, world).contains {
        !world.isBehind(read.returned, world.hosts[$0.index].store.get(operation.key))
      }
  }

  /// Whether the database is also stale, meaning that a read that bypassed the caches would succeed
  /// but return nothing newer than `read` did.
  private mutating func isStaleInDatabase(_ operation: Operation, _ read: StaleRead) -> Bool {
    let location = Int(operation.location)
    guard world.hosts[read.writer.index].kind == .storage,
      groups.isAvailable(.read, key: operation.key, location: location, &world)
    else { return false }
    return !groups.servers.replicaNodes(of: operation.key, world).contains {
      world.reach[location].contains($0)
        && world.isBehind(read.returned, world.hosts[$0.index].store.get(operation.key))
    }
  }

  /// Blames the fault that prevented the write from reaching one of the key's replicas, if there is
  /// such a fault.
  private mutating func replicaCause(
    of operation: Operation, _ read: StaleRead, _ faults: [ActiveFault]
  )
    -> Cause
  {
    guard !faults.isEmpty else { return Cause(.replica) }
    // When only primaries serve reads, a stale read means that a write was lost: the primary died
    // or was fenced off before any replica had received the write.
    let replication = world.settings.replication
    if world.settings.storage.engine == .primaryReplica, replication.reads != .any,
      let fault = faults.first(where: { $0.down?.contains(read.writer) == true })
        ?? (replication.fencesInTime || isSplitBrainOver(operation.key, faults)
          ? faults.oldest(where: \.isDetectable) : nil)
    {
      return Cause(.lostWrite, host: read.writer, fault: fault.timeline.number)
    }
    let isLong = read.isLong(at: operation.invoked)
    let reader = world.clients[Int(operation.location)].host
    let replicas = groups.servers.replicaNodes(of: operation.key, world)
    let ahead = replicas.filter {
      world.isBehind(read.returned, world.hosts[$0.index].store.get(operation.key))
    }
    // Whatever held the write back, no replica can catch up while all that have it are down.
    if ahead.allSatisfy({ !world.hosts[$0.index].isRunning }),
      let holder = ahead.first(where: { world.reachable(reader, $0) }),
      let crash = faults.first(where: { $0.timeline.isActive && $0.down?.contains(holder) == true })
    {
      let isStranded = world.ledger.lost.isStranded(
        world.hosts[holder.index].store.get(operation.key).value)
      return Cause(isStranded ? .lostWrite : .replica, host: holder, fault: crash.timeline.number)
    }
    var (outage, lag): (Cause?, Cause?)
    for host in replicas + [reader] {
      let isBehind = host != reader && !ahead.contains(host)
      for fault in faults {
        let cause = Cause(.replica, host: host == reader ? nil : host, fault: fault.timeline.number)
        switch fault.obstacle(from: read.writer, to: host) {
        case .unreachable? where isLong || host == reader || host.rawValue == operation.coordinator:
          return cause
        // A host's downtime matters in two cases: it accepted the write and couldn't pass it on, or
        // it missed the write and is now back to serve reads.
        case .unresponsive? where isLong && (!fault.timeline.isActive || host == read.writer):
          outage = cause
        // Of two faults that delay a replica, the earlier one began its backlog.
        case .packetLoss?, .slow?:
          if isLong, isBehind, fault.timeline.number < lag?.fault ?? .max { lag = cause }
        default: break
        }
      }
    }
    return outage ?? lag ?? Cause(.replica)
  }
}
