/// The `multi-primary` storage engine, in which every server accepts writes.
package struct MultiPrimaryEngine: GroupEngine {
  var nodes: ContiguousArray<MultiPrimaryNode> = []
  /// For each server, the last log index that it had received from each other primary as of its
  /// last disk sync. A crash rolls back to these indexes. See `GroupServers.Server.interval`.
  var syncedReceived: [Int: [UInt64]] = [:]
  package var payloads = SharedSlab<GroupServers.Payload<PeerMessage>>()
  var effects: [PeerEffect] = []
  /// A round-robin counter for choosing a primary. It is used when a request arrives at a node that
  /// is not a primary itself.
  var turn = 0

  var entriesShipped = 0
  var snapshotsSent = 0

  init(_ servers: inout GroupServers, _ world: inout World) {
    for server in servers.indices {
      nodes.append(
        MultiPrimaryNode(
          me: UInt8(servers[server].slot),
          peers: SlotSet(below: servers.groups[servers[server].group].count), disk: .init(),
          options: world.settings.replication.options, now: 0))
    }
  }

  mutating func boot(_ server: Int, now: Int64, _ world: inout World) {
    let previous = nodes[server]
    nodes[server] = MultiPrimaryNode(
      me: previous.me, peers: previous.peers, disk: previous.disk, options: previous.options,
      now: now)
  }

  /// Wipes the server's disk. Log indexes continue from where they were, so that no index is
  /// reused.
  mutating func wipe(_ server: Int, _ servers: inout GroupServers, _ world: inout World) {
    nodes[server].disk = MultiPrimaryNode.Disk(
      base: nodes[server].last, isBlank: true, snapshotSources: nodes[server].peers,
      lostThrough: nodes[server].last)
  }

  /// Saves the state that the server would roll back to in a crash. Call this before every disk
  /// write. Only the first call after a disk sync saves anything.
  mutating func noteDiskChange(
    _ server: Int, _ servers: inout GroupServers, _ world: inout World
  ) {
    guard !world.settings.storage.fsync, servers.beginsInterval(server, &world) else { return }
    servers[server].syncedLast = nodes[server].last
    syncedReceived[server] = nodes[server].disk.received
  }

  /// Handles a crash that lost unsynced writes. The server empties its log but never reuses a log
  /// index. It later recovers from the other primaries' snapshots.
  mutating func loseUnsynced(_ server: Int, _ servers: inout GroupServers, _ world: inout World) {
    nodes[server].disk.lostThrough = nodes[server].last
    nodes[server].disk.base = nodes[server].last
    nodes[server].disk.entries.removeAll()
    nodes[server].disk.received = syncedReceived[server]!
    nodes[server].disk.snapshotSources = nodes[server].peers
  }

  mutating func applySettings(
    _ settings: Settings, _ servers: inout GroupServers, _ world: inout World
  ) {
    for server in nodes.indices {
      nodes[server].options = settings.replication.options
      arm(server, &servers, &world)
    }
  }

  func mix(into hash: inout StateHash) {
    for node in nodes {
      hash.mix(node.last)
      for received in node.disk.received { hash.mix(received) }
    }
  }
}

extension ReplicaGroups {
  package var multiPrimary: MultiPrimaryEngine? { engine as? MultiPrimaryEngine }
}
