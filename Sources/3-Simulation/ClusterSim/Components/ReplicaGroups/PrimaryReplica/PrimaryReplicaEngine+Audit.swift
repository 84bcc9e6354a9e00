import Formatting

// Detects acknowledged writes that are lost in a failover. Each acknowledged write is tracked until
// every server in its group has logged it. The tracking doesn't affect the simulation.
extension PrimaryReplicaEngine {
  var detectsLostWrites: Bool { true }

  /// Starts tracking an acknowledged write. If the write is already missing from every log, it is
  /// reported as lost immediately.
  mutating func acknowledged(
    _ operation: Operation, _ write: Versioned, _ servers: inout GroupServers,
    _ world: inout World
  ) {
    let logPosition = LogPosition(time: write.version.time)
    let shard = Int(world.sharded!.shardOfKey[Int(operation.key)])
    // Find the replica group that handled the write. During a shard move, the target group may
    // already serve the shard before the shard directory lists that group as the owner.
    let isMovingIn = Int(logPosition.generation) > world.sharded!.generation(of: shard)
    let group =
      isMovingIn
      ? servers.moves.current!.target
      : world.sharded!.owner(of: shard, generation: Int(logPosition.generation))
    // Skip a group that has been removed. All of its keys had already moved to other groups.
    guard group < audits.count else { return }
    let entry = WriteAudit.Entry(
      timeline: logPosition.timelineID, position: logPosition.position, key: operation.key,
      coordinator: operation.server, value: operation.value, at: world.now.nanoseconds)
    // Skip the write if its shard has since moved to another group and the write was copied along
    // with it.
    if Int(logPosition.generation) < world.sharded!.generation(of: shard),
      located(entry, at: leading(group, servers), world) != nil
    {
      return
    }
    track(entry, in: group, &servers, &world)
  }

  private mutating func track(
    _ entry: WriteAudit.Entry, in group: Int, _ servers: inout GroupServers, _ world: inout World
  ) {
    if audits[group].entries.count == BoundedRecord.unreplicatedWrites.limit {
      forgetOldest(in: group, servers, &world)
    }
    // An outdated continuation is noticed at the next sample, which compares all entries again.
    if let server = audits[group].continuation?.server, !servers[server].isRetired,
      nodes[server].disk.log.contains(entry)
    {
      return audits[group].entries.append(entry)
    }
    let continuation = continuation(of: group, servers, world)
    guard let held = located(entry, in: group, continuation, servers, world) else {
      return reportLost([entry], group, .failover, &world)
    }
    audits[group].entries.append(held)
    if let write = stranded(held, group, continuation, servers, world) {
      world.ledger.stranded(write)
    }
  }

  /// Makes room for more entries. A failover loses the newest writes, so the oldest are forgotten.
  /// Those that are stranded stay in the ledger for good.
  private mutating func forgetOldest(in group: Int, _ servers: GroupServers, _ world: inout World) {
    let continuation = continuation(of: group, servers, world)
    let oldest = Array(audits[group].entries.prefix(audits[group].entries.count / 4))
    audits[group].entries.removeFirst(oldest.count)
    var lost: [WriteAudit.Entry] = []
    for entry in oldest {
      if stranded(entry, group, continuation, servers, world) == nil {
        audits[group].untrack(entry)
      } else {
        lost.append(entry)
      }
    }
    auditDropped += oldest.count
    world.noteOverflow(of: .unreplicatedWrites)
    guard !lost.isEmpty else { return }
    reportLost(lost, group, .failover, &world)
    auditContinuation(of: group, servers, &world)
  }

  /// The entry as this server's log has it, or nil if the log lacks the write.
  private func located(_ entry: WriteAudit.Entry, at server: Int, _ world: World)
    -> WriteAudit.Entry?
  {
    if nodes[server].disk.log.contains(entry) { return entry }
    return world.ledger.isRepeated(entry.value) ? nodes[server].disk.log.twin(of: entry) : nil
  }

  /// The entry as the continuing log has it, or else as any other log of the group does.
  private func located(
    _ entry: WriteAudit.Entry, in group: Int, _ continuation: WriteAudit.Continuation,
    _ servers: GroupServers, _ world: World
  ) -> WriteAudit.Entry? {
    if let held = located(entry, at: continuation.server, world) { return held }
    for server in servers.groups[group] where !servers[server].isRetired {
      if let held = located(entry, at: server, world) { return held }
    }
    return nil
  }

  /// Reports each tracked write that is no longer in any server's log as lost. Called after a disk
  /// in the replica group loses data. A write that is still on its way to a replica is judged again at
  /// the next sample.
  mutating func auditLosses(
    group: Int, _ cause: LostWrite.Cause, _ servers: inout GroupServers, _ world: inout World
  ) {
    let continuation = continuation(of: group, servers, world)
    var (kept, lost) = (ArraySlice<WriteAudit.Entry>(), [WriteAudit.Entry]())
    var shipped: Set<UInt64> = []
    payloads.visit { shipped.formUnion($0.content.entries.lazy.map(\.value)) }
    audits[group].pendingCause = nil
    for entry in audits[group].entries {
      if let held = located(entry, in: group, continuation, servers, world) {
        kept.append(held)
      } else if shipped.contains(entry.value) {
        kept.append(entry)
        audits[group].pendingCause = cause
      } else {
        lost.append(entry)
      }
    }
    (audits[group].entries, audits[group].continuation) = (kept, continuation)
    let host = servers[continuation.server].host
    reportLost(lost.flatMap { writes(behind: $0, missingOn: host, world) }, group, cause, &world)
    auditContinuation(of: group, servers, &world)
  }

  /// The writes that are lost with an entry. If a shard's move is lost, the host may still have the key
  /// from the shard's former group: then it lacks none of the writes, or all since it last had the shard.
  private func writes(behind entry: WriteAudit.Entry, missingOn host: NodeID, _ world: World)
    -> [WriteAudit.Entry]
  {
    guard entry.cameWithShard else { return [entry] }
    let acknowledged = world.ledger.acknowledged
    let held = world.hosts[host.index].store.get(entry.key).version
    let moved = acknowledged.newestVersion(of: entry.key) { $0.write.value == entry.value }
    guard held <= moved else { return [entry] }
    return acknowledged.newer(than: held, key: entry.key).filter { $0.version <= moved }.reversed()
      .map {
        var write = entry
        (write.value, write.coordinator) = ($0.write.value, $0.version.node)
        return write
      }
  }

  func reportLost(
    _ entries: [WriteAudit.Entry], _ group: Int, _ cause: LostWrite.Cause, _ world: inout World
  ) {
    guard !entries.isEmpty else { return }
    let writes = entries.map { (lostWrite($0, group, cause, at: world.now, world), $0.key) }
    world.ledger.destroyed(writes)
    world.note(
      .storage,
      "group \(group + 1): \(counted(entries.count, "acknowledged write")) lost (not in any log)")
  }

  /// Called before a primary applies a write, once any write has been repeated. If this one was lost, its
  /// retry brings it back, and it is tracked again.
  mutating func auditApplying(
    _ write: Versioned, key: UInt32, at server: Int, _ servers: GroupServers, _ world: inout World
  ) {
    let (host, group) = (servers[server].host, servers[server].group)
    guard world.ledger.isRepeated(write.value) else {
      return world.noteApplying(write, key: key, at: host)
    }
    if world.ledger.lost.stranded.suffix(LostWrites.kept).contains(where: {
      $0.value == write.value
    }) {
      audits[group].continuation = nil
    }
    if let found = world.noteStoredAgain(write, key: key) {
      let place = LogPosition(time: write.version.time)
      audits[group].entries.append(
        WriteAudit.Entry(
          timeline: place.timelineID, position: place.position, key: key,
          coordinator: found.coordinator.rawValue, value: write.value,
          at: found.acknowledged.nanoseconds))
    }
    let held = world.hosts[host.index].store.get(key).value
    let wasReplaced = nodes[server].disk.log.contains(value: write.value, before: held)
    world.noteApplying(write, key: key, at: host, wasReplaced: wasReplaced)
  }

  private func lostWrite(
    _ entry: WriteAudit.Entry, _ group: Int, _ cause: LostWrite.Cause, at time: Instant,
    _ world: World
  ) -> LostWrite {
    let isWiped =
      audits[group].continuation.map { nodes[$0.server].disk.log.beginsAfter(entry) } == true
    return LostWrite(
      cause: isDivergent(entry, group) ? .splitBrain : isWiped ? .wiped : cause, value: entry.value,
      key: world.keys.names[Int(entry.key)], coordinator: NodeID(entry.coordinator),
      acknowledged: Instant(nanoseconds: entry.at), at: time, winner: nil, winnerCoordinator: nil,
      group: group)
  }

  /// Compares the log that the group continues from with the acknowledged writes. A tracked write
  /// that it lacks is stranded for as long as some server has it. Any other is lost for good.
  mutating func auditContinuation(of group: Int, _ servers: GroupServers, _ world: inout World) {
    let continuation = continuation(of: group, servers, world)
    audits[group].continuation = continuation
    var writes: [LostWrite] = []
    for index in audits[group].entries.indices {
      let entry = audits[group].entries[index]
      if let held = located(entry, at: continuation.server, world) {
        audits[group].entries[index] = held
      } else if let write = stranded(entry, group, continuation, servers, world) {
        writes.append(write)
      }
    }
    world.ledger.groupContinued(group, without: writes)
    if let newest = audits[group].newestUntracked,
      !nodes[continuation.server].disk.log.contains(newest),
      hasMovedOn(from: newest, continuation) || nodes[continuation.server].disk.isBlank
    {
      auditUntracked(upTo: newest, group, continuation.server, servers, &world)
    }
  }

  /// Reports the writes that a server's log lacks, although they are no longer tracked. That takes a
  /// wiped disk, or a replica that lags by more writes than the audit holds.
  private mutating func auditUntracked(
    upTo newest: WriteAudit.Entry, _ group: Int, _ server: Int, _ servers: GroupServers,
    _ world: inout World
  ) {
    let log = nodes[server].disk.log
    let isWiped = log.beginsAfter(newest)
    let (tracked, before) = (Set(audits[group].entries.map(\.value)), world.ledger.lost.count)
    let generations = world.sharded!.directory.shards.indices.map {
      generation(of: $0, in: group, servers, world)
    }
    for key in 0..<UInt32(world.keys.count) {
      guard let generation = generations[Int(world.sharded!.shardOfKey[Int(key)])] else { continue }
      let held = world.ledger.acknowledged.newestVersion(of: key) {
        let entry = LogPosition(time: $0.version.time)
        // A write from before the shard's last move came into this log with the shard.
        return Int(entry.generation) == generation
          ? log.contains(entry.timelineID, entry.position) : !isWiped
      }
      let lost = world.ledger.acknowledged.newer(than: held, key: key).filter {
        !tracked.contains($0.write.value)
      }
      let cause: LostWrite.Cause = isWiped ? .wiped : .failover
      let writes = lost.reversed().map {
        (world.lostWrite($0.write, key: key, acknowledged: $0.at, cause), key)
      }
      world.ledger.destroyed(writes)
      if world.ledger.acknowledged.hasForgotten(newerThan: held, key: key) {
        world.noteOverflow(of: .writeHistory)
      }
    }
    // What remains of the untracked writes ends where the log that lacked the others does.
    var last = newest
    (last.timeline, last.position) = (log.lastTimeline, log.last)
    if let promotion = log.timelines.last, promotion.id > newest.timeline {
      (last.timeline, last.position) = (log.timeline(at: promotion.from - 1), promotion.from - 1)
    }
    audits[group].newestUntracked = isWiped ? nil : last
    world.note(
      .storage,
      "group \(group + 1) continues without "
        + counted(world.ledger.lost.count - before, "earlier acknowledged write"))
  }

  /// How often a shard has moved, or nil if another group has it. During a move, the target has the
  /// shard before the directory says so.
  private func generation(of shard: Int, in group: Int, _ servers: GroupServers, _ world: World)
    -> Int?
  {
    let generation = world.sharded!.generation(of: shard)
    if let move = servers.moves.current, move.shard == shard {
      let held = nodes[leading(move.target, servers)].disk.log.holding(of: shard)
      if held.ownership == .owned { return move.target == group ? Int(held.generation) : nil }
    }
    return world.sharded!.directory.shards[shard].group == group ? generation : nil
  }

  /// Whether the group has settled on its log. Until a failover, a replica that has the write may yet
  /// take over.
  private func hasMovedOn(from entry: WriteAudit.Entry, _ continuation: WriteAudit.Continuation)
    -> Bool
  {
    entry.timeline < continuation.timeline || continuation.isRunningPrimary
  }

  /// Describes the entry if the group continues without it, although some server has it.
  private func stranded(
    _ entry: WriteAudit.Entry, _ group: Int, _ continuation: WriteAudit.Continuation,
    _ servers: GroupServers, _ world: World
  ) -> LostWrite? {
    guard located(entry, at: continuation.server, world) == nil,
      hasMovedOn(from: entry, continuation),
      let holder = servers.present(group).first(where: { located(entry, at: $0, world) != nil })
    else { return nil }
    let promotion = failovers.first { $0.group == group && $0.timeline > entry.timeline.number }
    let time = max(Instant(nanoseconds: entry.at), promotion?.promotedAt ?? world.now)
    var write = lostWrite(entry, group, .failover, at: time, world)
    write.strandedOn = servers[holder].host
    return write
  }

  /// Whether a deposed primary acknowledged the write after its successor had been promoted (split
  /// brain).
  private func isDivergent(_ entry: WriteAudit.Entry, _ group: Int) -> Bool {
    failovers.contains {
      $0.group == group && $0.timeline > entry.timeline.number
        && $0.promotedAt.nanoseconds <= entry.at
    }
  }

  /// Makes a shard's new replica group responsible for detecting the loss of the shard's
  /// acknowledged writes. Called once all of the shard's data has been copied from the old group's
  /// primary. The new group tracks all of these writes at one log index: that of the entry that
  /// made it the shard's owner.
  mutating func handOver(
    shard: Int, from source: Int, to target: Int, _ servers: inout GroupServers,
    _ world: inout World
  ) {
    let leading = leading(source, servers)
    audits[source].entries = audits[source].entries.filter {
      Int(world.sharded!.shardOfKey[Int($0.key)]) != shard || located($0, at: leading, world) == nil
    }
    let owner = self.leading(target, servers)
    let log = nodes[owner].disk.log
    for key in 0..<UInt32(world.keys.count) where Int(world.sharded!.shardOfKey[Int(key)]) == shard
    {
      let entry = world.hosts[servers[owner].host.index].store.get(key)
      guard entry.version > .initial, entry.version == world.ledger.acknowledged.frontier(key)
      else {
        continue
      }
      track(
        WriteAudit.Entry(
          timeline: log.timeline(at: log.shardsChangedAt), position: log.shardsChangedAt, key: key,
          coordinator: entry.version.node, value: entry.value, at: world.now.nanoseconds,
          cameWithShard: true),
        in: target, &servers, &world)
    }
  }

  /// Returns the number of acknowledged writes that are missing from this server's log but are
  /// still in the log of another server in the group.
  func missingAcknowledgements(group: Int, at server: Int, _ world: World) -> Int {
    audits[group].entries.count { located($0, at: server, world) == nil }
  }

  /// Returns the number of acknowledged writes that some log still has, but not the log that the
  /// group continues from.
  func unservedWrites(group: Int, _ servers: GroupServers, _ world: World) -> Int {
    let (server, cutoff) = (
      continuation(of: group, servers, world).server, world.ledger.lost.cutoff
    )
    return audits[group].entries.count { $0.at <= cutoff && located($0, at: server, world) == nil }
  }

  /// The log that the group continues from. That is not the log of a primary that was deposed or that
  /// left the in-sync set, even if it doesn't know yet.
  private func continuation(of group: Int, _ servers: GroupServers, _ world: World)
    -> WriteAudit.Continuation
  {
    var server = leading(group, servers)
    let newest = servers.present(group).max { nodes[$0].logStatus.isBefore(nodes[$1].logStatus) }!
    if nodes[server].disk.timeline < nodes[newest].disk.log.lastTimeline
      || voterState != nil && hasLostData(server, in: group, world)
    {
      server = newest
    }
    let isPrimary = nodes[server].role == .primary
    return WriteAudit.Continuation(
      server: server, timeline: nodes[server].disk.timeline,
      isRunningPrimary: isPrimary && world.hosts[servers[server].host.index].isRunning,
      last: isPrimary ? nil : nodes[server].last)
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

  /// Stops tracking each acknowledged write once every server in its group has it on disk, because
  /// neither a failover nor a power failure can lose it then. Also runs the failover voters' periodic
  /// checks.
  mutating func sampled(_ servers: inout GroupServers, _ world: inout World) {
    for group in audits.indices {
      if let cause = audits[group].pendingCause {
        auditLosses(group: group, cause, &servers, &world)
      }
      trimAudit(group, upTo: syncedPosition(of: group, servers, world), servers)
      if audits[group].continuation != continuation(of: group, servers, world) {
        auditContinuation(of: group, servers, &world)
      }
    }
    updateFailBack(servers, &world)
    pollVoters(&servers, &world)
  }

  /// The log index up to which no server of the group has unsynced entries.
  private func syncedPosition(of group: Int, _ servers: GroupServers, _ world: World) -> UInt64 {
    servers.present(group).map { servers[$0] }
      .filter { $0.interval == world.syncInterval(of: $0.host) }.map(\.syncedLast).min() ?? .max
  }

  private mutating func trimAudit(_ group: Int, upTo position: UInt64, _ servers: GroupServers) {
    let present = servers.present(group)
    while let entry = audits[group].entries.first, entry.position <= position,
      present.allSatisfy({ nodes[$0].disk.log.contains(entry) })
    {
      audits[group].untrack(entry)
      audits[group].entries.removeFirst()
    }
  }
}
