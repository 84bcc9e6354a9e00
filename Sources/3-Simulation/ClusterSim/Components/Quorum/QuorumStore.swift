/// The leaderless store, in which any node can coordinate a request. Hinted handoff, read repair
/// and anti-entropy bring replicas up to date.
struct QuorumStore {
  var targetStream: RandomStream
  var antiEntropy = AntiEntropy()
  var readRepairs = 0
  /// The number of reads that wrote their value back to the replicas before responding
  /// (`storage.read_write_back`).
  var readsWrittenBack = 0

  init(seed: UInt64) {
    targetStream = RandomStream(seed: seed, for: .targets)
  }
}

// The replica's side of leaderless replication: serving reads and writes.
extension QuorumStore {
  /// Serves a read from the node's disk. If the node also holds a hint for the key on behalf of
  /// another replica, the hinted value is merged into the result.
  @inline(__always)
  mutating func serveRead(_ message: Message, _ world: inout World) {
    world.hosts[Int(message.to)].readsServed += 1
    var found = world.hosts[Int(message.to)].store.get(message.key)
    if !world.hosts[Int(message.to)].hints.isEmpty {
      let hinted = world.hosts[Int(message.to)].hints.latest(message.key)
      found = world.merged(found, hinted)
    }
    world.sampleWork(.read, message)
    world.send(
      Message(
        kind: .replicaReadReply, from: message.to, to: message.from, handle: message.coordination,
        key: message.key, slot: message.slot, entry: found
      ) { $0.repliedAt = world.now.nanoseconds })
  }

  /// Serves a write. If this node is only a fallback for another replica, it stores the write as a
  /// hint for that replica.
  @inline(__always)
  mutating func serveWrite(_ message: Message, _ world: inout World) {
    world.hosts[Int(message.to)].writesServed += 1
    if world.ledger.followsWrites, message.intendedReplica != message.to {
      world.noteArrival(of: message.entry, key: message.key, at: NodeID(message.to))
    }
    if message.intendedReplica == message.to {
      world.storeVersion(message.entry, key: message.key, at: NodeID(message.to))
    } else if !world.storeHint(
      message.entry, key: message.key, for: NodeID(message.intendedReplica), at: NodeID(message.to),
      of: message.writeTrace)
    {
      // The hint store is full. The write is not stored, so it must not be acknowledged.
      return
    }
    world.sampleWork(.write, message)
    world.send(
      Message(
        kind: .replicaWriteAck, from: message.to, to: message.from, handle: message.coordination,
        key: message.key, slot: message.slot
      ) { $0.repliedAt = world.now.nanoseconds })
  }
}
