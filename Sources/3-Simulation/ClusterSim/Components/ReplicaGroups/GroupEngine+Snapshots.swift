/// A replica group's snapshot on its way to a server that cannot catch up from the log. It is sent
/// at `ring.move_rate` keys per second (`storage.clone_rate` during an `add` or `remove`), one chunk
/// at a time.
///
/// The chunks only model the transfer time. The actual keys are in a single message, which is
/// delivered when the last chunk has arrived.
struct SnapshotTransfer {
  /// The snapshot's handle in the engine's `payloads`, or nil once it has been delivered.
  var payload: UInt64?
  let sender: Int
  let receiver: Int
  let total: Int
  var receivedKeys: Int
  /// The number of keys that the sender knows to have arrived.
  var acknowledgedKeys: Int
  var stream = CopyStream()
  var pace: CopyPace
}

extension GroupEngine {
  /// Starts sending a snapshot of the group's keys. The chunks that the receiver has stored of an
  /// interrupted snapshot are not sent again. `size` is the number of keys to transfer, if that is
  /// not all of them.
  mutating func sendSnapshot(
    _ payload: GroupServers.Payload<Content>, size: Int? = nil, from server: Int, to slot: UInt8,
    _ servers: inout GroupServers, _ world: inout World
  ) {
    let receiver = servers.groups[servers[server].group][Int(slot)]
    // A replica follows one leader at a time, whereas each of several primaries sends its own.
    for handle in servers.snapshots.handles(where: {
      $0.receiver == receiver && ($0.sender == server || Self.self is any LeaderEngine.Type)
    }) {
      let replaced = removeSnapshot(handle, &servers)
      if replaced.sender != server { snapshotEnded(from: replaced.sender, to: Int(slot)) }
    }
    let total = size ?? payload.keys.count
    let stored = min(total, servers[receiver].partialSnapshot)
    servers[receiver].partialSnapshot = 0
    let handle = servers.snapshots.insert(
      SnapshotTransfer(
        payload: payloads.insert(payload), sender: server, receiver: receiver, total: total,
        receivedKeys: stored, acknowledgedKeys: stored, pace: CopyPace(now: world.now.nanoseconds)))
    servers.sendChunk(of: handle, &world)
  }

  mutating func endSnapshots(
    _ servers: inout GroupServers, where isOver: (SnapshotTransfer) -> Bool
  ) {
    for handle in servers.snapshots.handles(where: isOver) { endSnapshot(handle, &servers) }
  }

  private mutating func endSnapshot(_ handle: UInt64, _ servers: inout GroupServers) {
    let transfer = removeSnapshot(handle, &servers)
    snapshotEnded(from: transfer.sender, to: servers[transfer.receiver].slot)
  }

  private mutating func removeSnapshot(_ handle: UInt64, _ servers: inout GroupServers)
    -> SnapshotTransfer
  {
    let transfer = servers.snapshots.remove(handle)
    if let payload = transfer.payload {
      release(payload)
      servers[transfer.receiver].partialSnapshot = transfer.receivedKeys
    }
    return transfer
  }

  /// Sends the next chunk, unless the sender no longer wants to or has waited too long.
  mutating func snapshotChunkDue(
    _ event: Event, _ servers: inout GroupServers, _ world: inout World
  ) {
    guard servers.snapshots.contains(event.b) else { return }
    let transfer = servers.snapshots[event.b]
    let silence = transfer.stream.silentSince.map { world.now.nanoseconds - $0 } ?? 0
    if silence < CopyStream.patience,
      isSendingSnapshot(from: transfer.sender, to: servers[transfer.receiver].slot)
    {
      servers.sendChunk(of: event.b, &world)
    } else {
      endSnapshot(event.b, &servers)
    }
  }

  /// Stores a chunk and acknowledges it. After the last chunk, the server installs the snapshot.
  mutating func receiveSnapshotChunk(
    _ message: Message, _ servers: inout GroupServers, _ world: inout World
  ) {
    guard servers.snapshots.contains(message.snapshot) else { return }
    let transfer = servers.snapshots[message.snapshot]
    if message.chunkEnd > transfer.receivedKeys {
      servers.snapshots[message.snapshot].receivedKeys = message.chunkEnd
      servers.recordCopy(
        of: message.chunkEnd - transfer.receivedKeys, to: transfer.receiver, &world)
    }
    if message.chunkEnd == transfer.total, !message.isProbe, let payload = transfer.payload {
      servers.snapshots[message.snapshot].payload = nil
      let group = servers[transfer.receiver].group
      receive(
        Message(kind: .log, from: message.from, to: message.to, tag: payload) {
          $0.logGroup = group
        }, &servers, &world)
    }
    world.send(message.acknowledgment(.snapshotAck))
  }

  mutating func receiveChunkAck(
    _ message: Message, _ servers: inout GroupServers, _ world: inout World
  ) {
    guard servers.snapshots.contains(message.snapshot) else { return }
    var transfer = servers.snapshots[message.snapshot]
    let (sentAt, now) = (message.chunkSentAt, world.now.nanoseconds)
    if message.isProbe {
      _ = transfer.stream.acknowledgeProbe(sentAt: sentAt, now: now)
    } else {
      transfer.stream.acknowledge(message.chunkEnd, sentAt: sentAt, now: now)
      transfer.acknowledgedKeys = max(transfer.acknowledgedKeys, message.chunkEnd)
    }
    servers.snapshots[message.snapshot] = transfer
    if !message.isProbe, message.chunkEnd == transfer.total {
      endSnapshot(message.snapshot, &servers)
    }
  }
}

extension GroupServers {
  /// Returns the fraction of a snapshot's keys that has arrived at the host, or nil if the host is
  /// not receiving a snapshot of this group.
  func snapshotProgress(_ group: GroupID, to host: NodeID) -> Double? {
    let receiver = server(of: group, on: host)
    let incoming = snapshots.handles { $0.receiver == receiver && $0.payload != nil }
    guard let handle = incoming.last else { return nil }
    return Double(snapshots[handle].receivedKeys) / Double(max(1, snapshots[handle].total))
  }

  /// Whether a running server is sending a snapshot to this one, over a link that isn't blocked.
  func isReceivingSnapshot(_ server: Int, _ world: inout World) -> Bool {
    snapshots.contains {
      let from = self[$0.sender].host
      return $0.receiver == server && $0.payload != nil && world.hosts[from.index].state == .up
        && world.reachable(from, self[server].host)
    }
  }

  /// Sends a chunk or a probe if one is due, and sets the timer for the next.
  fileprivate mutating func sendChunk(of handle: UInt64, _ world: inout World) {
    var transfer = snapshots[handle]
    let (from, to) = (self[transfer.sender].host, self[transfer.receiver].host)
    let isClone = reconciliation?.cloneTargets.contains(to) == true
    let rate = isClone ? world.settings.storage.cloneRate : world.settings.ring.moveRate
    let now = world.now.nanoseconds
    var message = Message(
      kind: .snapshotChunk, from: from.rawValue, to: to.rawValue, handle: handle)
    message.chunkSentAt = now
    if transfer.stream.takeProbe(now: now) {
      message.isProbe = true
      world.send(message)
    } else if transfer.stream.hasRoom(), transfer.pace.due <= now {
      let count = min(
        transfer.total - transfer.acknowledgedKeys,
        transfer.pace.allowance(rate: rate, roundTrip: transfer.stream.roundTrip, now: now))
      message.chunkEnd = transfer.acknowledgedKeys + count
      transfer.pace.spend(count, rate: rate)
      transfer.stream.send(message.chunkEnd, now: now)
      world.send(message)
    }
    snapshots[handle] = transfer
    world.queue.push(
      time: now + CopyPace.period, kind: .snapshotStep, node: from.rawValue, b: handle)
  }

  fileprivate mutating func recordCopy(of keys: Int, to server: Int, _ world: inout World) {
    let (receiver, bytes) = (self[server], keys * world.settings.workload.valueSize)
    snapshotKeys += keys
    snapshotBytes += bytes
    let arrival = arrivalIndex(of: server)
    if let arrival {
      arrivals[arrival].keys += keys
      arrivals[arrival].bytes += bytes
    }
    guard arrival != nil || !receiver.counts else { return }
    world.keysMoved += keys
    world.bytesMoved += bytes
  }
}
