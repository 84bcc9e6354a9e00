// Reports to the ledger where each acknowledged write is logged, and when logs change. The ledger
// never affects the simulation.
extension PrimaryReplicaEngine {
  var reportsLogs: Bool { true }

  mutating func acknowledged(
    _ operation: Operation, _ write: Versioned, _ servers: inout GroupServers,
    _ world: inout World
  ) {
    if world.settings.replication.deduplicates, !world.ledger.isRepeated(write.value) {
      loggedAttempts.forget(write.value)
    }
    let place = LogPosition(time: write.version.time)
    let shard = Int(world.sharded!.shardOfKey[Int(operation.key)])
    let (generation, current) = (Int(place.generation), world.sharded!.generation(of: shard))
    // During a move, the target may serve the shard before the directory lists it as the owner.
    let group =
      generation > current
      ? servers.moves.current!.target : world.sharded!.owner(of: shard, generation: generation)
    // A group that has been removed had handed over all of its keys.
    guard group.index < addresses.count else { return }
    let logged = LoggedWrite(
      timeline: place.timelineID, position: place.position, key: operation.key,
      coordinator: operation.server, value: operation.value, at: world.now.nanoseconds,
      isOutOfOrder: write.version < world.ledger.acknowledged.frontier(operation.key))
    let hasMovedWithShard =
      generation < current && world.ledger.has(logged, nodes[leading(group, servers)].disk.log)
    if !hasMovedWithShard { report(logged, in: group, servers, &world) }
  }

  private func report(
    _ write: LoggedWrite, in group: GroupID, _ servers: GroupServers, _ world: inout World
  ) {
    // An outdated continuation is noticed at the next sample, which compares all writes again.
    if let server = world.ledger.continuation(of: group)?.server, !servers[server].isRetired,
      nodes[server].disk.log.contains(write), world.ledger.logged(write, inContinuationOf: group)
    {
      return
    }
    let logs = logs(of: group, servers, world)
    world.report { $0.logged(write, logs, isShipped: shippedValues.contains(write.value)) }
  }

  /// Call this after a disk of the group has lost data, or has left the group.
  func reportLostEntries(
    of group: GroupID, _ cause: LostWrite.Cause, _ servers: GroupServers, _ world: inout World
  ) {
    let logs = logs(of: group, servers, world)
    world.report { $0.entriesLost(cause, logs, shipped: shippedValues) }
  }

  func reportContinuation(of group: GroupID, _ servers: GroupServers, _ world: inout World) {
    let logs = logs(of: group, servers, world)
    world.report { $0.groupContinued(logs) }
  }

  /// Called before a primary applies a write, once any write has been repeated.
  func reportApplying(
    _ write: Versioned, key: UInt32, at server: Int, _ servers: GroupServers, _ world: inout World
  ) {
    let (host, group) = (servers[server].host, servers[server].group)
    guard world.ledger.isRepeated(write.value) else {
      return world.noteApplying(write, key: key, at: host)
    }
    world.noteStoredAgain(write, key: key, inLogOf: group)
    let held = world.hosts[host.index].store.get(key).value
    let wasReplaced = nodes[server].disk.log.contains(value: write.value, before: held)
    world.noteApplying(write, key: key, at: host, wasReplaced: wasReplaced, inLogOf: group)
  }

  /// Called once a shard has been copied from the old group's primary. The new group has all of the
  /// shard's writes at one place in its log: that of the entry that made it the owner.
  mutating func handOver(
    shard: Int, from source: GroupID, to target: GroupID, _ servers: inout GroupServers,
    _ world: inout World
  ) {
    let shardOfKey = world.sharded!.shardOfKey
    world.ledger.keysLeft(source, with: nodes[leading(source, servers)].disk.log) {
      shardOfKey[Int($0)] == shard
    }
    let owner = leading(target, servers)
    let log = nodes[owner].disk.log
    for key in 0..<UInt32(world.keys.count) where shardOfKey[Int(key)] == shard {
      let entry = world.hosts[servers[owner].host.index].store.get(key)
      guard entry.version > .initial, entry.version == world.ledger.acknowledged.frontier(key)
      else { continue }
      let write = LoggedWrite(
        timeline: log.timeline(at: log.shardsChangedAt), position: log.shardsChangedAt, key: key,
        coordinator: entry.version.node, value: entry.value, at: world.now.nanoseconds,
        cameWithShard: true)
      report(write, in: target, servers, &world)
    }
  }

  /// Reports the writes that every member has on disk, which neither a failover nor a power failure can
  /// lose, and whatever else has changed since the last sample.
  func reportLogs(of group: GroupID, _ servers: GroupServers, _ world: inout World) {
    if let cause = world.ledger.doubt(inGroup: group) {
      reportLostEntries(of: group, cause, servers, &world)
    }
    let (members, synced) = (servers.present(group), syncedPosition(of: group, servers, world))
    world.ledger.replicated(in: group) { write in
      write.position <= synced && members.allSatisfy { nodes[$0].disk.log.contains(write) }
    }
    if world.ledger.continuation(of: group) != continuation(of: group, servers, world) {
      reportContinuation(of: group, servers, &world)
    }
  }

  /// The log index up to which no server of the group has unsynced entries.
  private func syncedPosition(of group: GroupID, _ servers: GroupServers, _ world: World) -> UInt64
  {
    servers.present(group).map { servers[$0] }
      .filter { $0.interval == world.syncInterval(of: $0.host) }.map(\.syncedLast).min() ?? .max
  }

  // MARK: What the ledger sees

  func logs(of group: GroupID, _ servers: GroupServers, _ world: World) -> GroupLogs {
    let continuation = continuation(of: group, servers, world)
    return GroupLogs(
      group: group, members: servers.present(group).map { ($0, servers[$0].host) }, servers: nodes,
      continuation: continuation, store: world.hosts[servers[continuation.server].host.index].store,
      promotions: failovers.filter { $0.group == group }.map { ($0.timeline, $0.promotedAt) },
      generation: generations(in: group, servers, world), keyNames: world.keys.names, now: world.now
    )
  }

  /// The values of the writes that are on their way to a replica.
  private var shippedValues: Set<UInt64> {
    var values: Set<UInt64> = []
    payloads.visit { values.formUnion($0.content.entries.lazy.map(\.value)) }
    return values
  }

  /// The log that the group continues from. That is not the log of a primary that was deposed or that
  /// left the in-sync set, even if it doesn't know yet.
  func continuation(of group: GroupID, _ servers: GroupServers, _ world: World)
    -> GroupLogs.Continuation
  {
    var server = leading(group, servers)
    let newest = servers.present(group).max { nodes[$0].logStatus.isBefore(nodes[$1].logStatus) }!
    if nodes[server].disk.timeline < nodes[newest].disk.log.lastTimeline
      || voterState != nil && hasLostData(server, in: group, world)
    {
      server = newest
    }
    let isPrimary = nodes[server].role == .primary
    return GroupLogs.Continuation(
      server: server, timeline: nodes[server].disk.timeline,
      isRunningPrimary: isPrimary && world.hosts[servers[server].host.index].isRunning,
      last: isPrimary ? nil : nodes[server].last)
  }

  /// During a move, the target has the shard before the directory says so.
  private func generations(in group: GroupID, _ servers: GroupServers, _ world: World)
    -> (_ key: UInt32) -> Int?
  {
    let (sharded, move) = (world.sharded!, servers.moves.current)
    let held = move.map { nodes[leading($0.target, servers)].disk.log.holding(of: $0.shard) }
    return { key in
      let shard = Int(sharded.shardOfKey[Int(key)])
      if let move, let held, move.shard == shard, held.ownership == .owned {
        return move.target == group ? Int(held.generation) : nil
      }
      return sharded.directory.shards[shard].group == group ? sharded.generation(of: shard) : nil
    }
  }

  func visitCopies(
    in places: CopyPlaces, _ servers: GroupServers, _ body: (UInt32, Versioned) -> Void
  ) {
    guard places.contains(.logs) else { return }
    for (server, node) in nodes.enumerated() where !servers[server].isRetired {
      let log = node.disk.log
      for index in stride(from: max(node.applied, log.base) + 1, through: log.last, by: 1)
      where log[index].kind == .put {
        body(log[index].key, Versioned(version: .none, value: log[index].value))
      }
    }
  }
}
