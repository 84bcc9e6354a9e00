import Formatting

// Detects lost writes in multi-primary replication, without affecting the simulation. A write that
// disappears was either overwritten by a later write that had seen it, which is normal, or lost to
// a concurrent write.
//
// The versions of a key form a tree. A write's parent is the version that the receiving primary
// held when the write arrived. Last-write-wins eventually keeps only one leaf of the tree. All
// other leaves are lost writes, even if they were acknowledged.
extension MultiPrimaryEngine {
  func detectsLostWrites(_ versions: Settings.Versions) -> Bool { versions != .vector }

  mutating func auditWrite(
    _ written: PeerEntry, replaced: Versioned, _ server: Int, coordinator: UInt16,
    _ servers: inout GroupServers, _ world: inout World
  ) {
    let group = servers[server].group
    let node = nodes[server]
    // If the primary's clock is behind, a new write can get a lower timestamp than the version that
    // it should replace. The new write is then discarded.
    let isKept =
      world.hosts[servers[server].host.index].store.get(written.key) == written.entry
    if isKept,
      let parent = open[group].lastIndex(where: { $0.key == written.key && $0.entry == replaced })
    {
      if !world.retriedWrites.contains(written.entry.value) {
        open[group][parent].isReplaced = true
      } else if replaced.value == written.entry.value {
        // The new write is a duplicate of the one that it replaces, so nothing was overwritten or
        // lost.
      } else if wasReplaced(written, group) {
        open[group][parent].isOverwritten = true
      } else {
        open[group][parent].isReplaced = true
      }
    }
    if open[group].count >= Self.openLimit {
      open[group].removeFirst(Self.openLimit / 4)
      untrackedWrites += Self.openLimit / 4
    }
    open[group].append(
      OpenWrite(
        key: written.key, entry: written.entry, origin: node.me, position: node.last,
        writtenAt: world.now.nanoseconds, coordinator: coordinator))
  }

  /// Whether this write is a retry whose earlier attempt has already been overwritten by another
  /// write.
  private func wasReplaced(_ written: PeerEntry, _ group: Int) -> Bool {
    replacedValues.contains(written.entry.value)
      || open[group].contains {
        $0.key == written.key && $0.entry.value == written.entry.value && $0.isReplaced
      }
  }

  /// Records that a write was acknowledged to its client.
  mutating func acknowledged(
    _ operation: Operation, _ write: Versioned, byClocks: Bool, _ servers: inout GroupServers,
    _ world: inout World
  ) {
    let group = world.shardGroup(of: operation.key)
    guard
      let index = open[group].lastIndex(where: {
        $0.key == operation.key && $0.entry == write
      })
    else { return }
    open[group][index].acknowledgedAt = world.now.nanoseconds
    open[group][index].location = operation.location
    open[group][index].phase = operation.phase
    open[group][index].isByClocks = byClocks
  }

  /// Called when a primary's disk loses the writes after log index `position`. A write is
  /// permanently lost if no other primary has received it.
  mutating func auditGone(
    _ server: Int, after position: UInt64, _ cause: LostWrite.Cause, _ servers: inout GroupServers,
    _ world: inout World
  ) {
    if keepsSiblings(world) { return }
    let group = servers[server].group
    for index in open[group].indices {
      let write = open[group][index]
      guard write.origin == nodes[server].me, write.position > position,
        !isReplicated(write, except: server, servers)
      else { continue }
      open[group][index].gone = cause
    }
    settle(group, &servers, &world)
  }

  /// Whether another primary has received the write.
  private func isReplicated(
    _ write: OpenWrite, except server: Int, _ servers: GroupServers
  ) -> Bool {
    servers.present(servers[server].group).contains {
      $0 != server
        && nodes[$0].disk.received[Int(write.origin)] >= write.position
    }
  }

  mutating func sampled(_ servers: inout GroupServers, _ world: inout World) {
    guard !keepsSiblings(world) else { return }
    for group in servers.groups.indices { settle(group, &servers, &world) }
  }

  /// Classifies each tracked write that has disappeared as either overwritten normally or lost. A
  /// write has disappeared once every primary has received it and none still stores it.
  private mutating func settle(_ group: Int, _ servers: inout GroupServers, _ world: inout World) {
    let present = servers.present(group)
    var left = ContiguousArray<OpenWrite>()
    var vanished: [OpenWrite] = []
    for write in open[group] {
      // Don't check a recent write for loss yet, because its acknowledgment may still be on its way
      // to the client.
      let isYoung =
        write.acknowledgedAt == nil
        && world.now.nanoseconds - write.writtenAt < 2 * world.settings.client.timeout.nanoseconds
      let everywhere = present.allSatisfy {
        let node = nodes[$0]
        return node.me == write.origin || node.disk.received[Int(write.origin)] >= write.position
      }
      let isHeld = present.contains {
        world.hosts[servers[$0].host.index].store.get(write.key) == write.entry
      }
      if write.gone == nil && (isHeld || !everywhere) || isYoung && !write.isReplaced {
        left.append(write)
      } else if !write.isReplaced || write.gone != nil {
        vanished.append(write)
      } else if world.settings.client.retries > 0 {
        // Remember the overwritten value, because the client may still retry the write that
        // produced it.
        replacedValues.insert(write.entry.value)
      }
    }
    var reported = 0
    for write in vanished where !survivesAsDuplicate(write, present, &left, &servers, &world) {
      // Don't count the write as lost while a retry is in flight, because the retry may write the
      // value again.
      if write.acknowledgedAt != nil, isRetryInFlight(write, &world) {
        left.append(write)
        continue
      }
      if write.gone == nil, !write.isOverwritten { conflicts += 1 }
      guard let acknowledged = write.acknowledgedAt else { continue }
      reported += 1
      reportLostWrite(write, acknowledged, &servers, &world)
    }
    open[group] = left
    // To avoid flooding the event log, report only the run's first batch of lost writes and later
    // batches of 10 or more.
    if reported >= 10 || reported > 0 && world.lostWrites.count == reported {
      world.note(
        .storage,
        "group \(group + 1): \(counted(reported, "acknowledged write")) lost to concurrent writes")
    }
  }

  /// Whether a write that has disappeared from every primary survives as a duplicate, created by a
  /// client's retry. Such a write is not lost. The duplicate must be still stored, still tracked by
  /// the audit, or overwritten by a later write.
  ///
  /// If the original write was acknowledged and the audit still tracks the duplicate, this also
  /// marks the duplicate as acknowledged.
  private mutating func survivesAsDuplicate(
    _ write: OpenWrite, _ present: [Int],
    _ left: inout ContiguousArray<OpenWrite>, _ servers: inout GroupServers, _ world: inout World
  ) -> Bool {
    let value = write.entry.value
    guard world.retriedWrites.contains(value) else { return false }
    if replacedValues.contains(value) { return true }
    if let duplicate = left.lastIndex(where: { $0.key == write.key && $0.entry.value == value }) {
      left[duplicate].acknowledgedAt = left[duplicate].acknowledgedAt ?? write.acknowledgedAt
      return true
    }
    let replica = servers[present[0]].host
    return world.hosts[replica.index].store.get(write.key).value == value
  }

  private func isRetryInFlight(_ write: OpenWrite, _ world: inout World) -> Bool {
    let value = write.entry.value
    guard world.retriedWrites.contains(value) else { return false }
    var found = false
    world.messages.visit { _, message in
      let isRequest = message.kind == .clientWrite || message.kind == .logWrite
      if isRequest, message.key == write.key, message.entry.value == value { found = true }
    }
    return found
  }

  private mutating func reportLostWrite(
    _ write: OpenWrite, _ acknowledged: Int64, _ servers: inout GroupServers, _ world: inout World
  ) {
    let winner = world.hosts[servers.hosts(ofGroup: world.shardGroup(of: write.key))[0].index].store
      .get(
        write.key)
    let cause =
      write.gone ?? (write.isOverwritten ? .repeated : write.isByClocks ? .clocks : .conflict)
    if cause == .conflict {
      world.metrics.discarded(location: Int(write.location), phase: write.phase)
    }
    world.lostWrites.append(
      LostWrite(
        cause: cause, value: write.entry.value,
        key: world.keys.names[Int(write.key)], coordinator: NodeID(write.coordinator),
        acknowledged: Instant(nanoseconds: acknowledged), at: world.now,
        winner: write.gone == nil ? winner.value : nil,
        winnerCoordinator: write.gone == nil ? NodeID(winner.version.node) : nil,
        group: world.shardGroup(of: write.key)))
  }
}
