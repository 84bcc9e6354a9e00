// The methods below apply the log entries of a shard move. Such an entry tells a server to store
// the keys of an incoming shard, or to drop the keys of an outgoing one.
extension PrimaryReplicaEngine {
  /// Whether the key has since moved to another replica group that also has a server on this host.
  /// The servers on a host share one disk, so the key's value there now belongs to the other group.
  @inline(never)
  func isSuperseded(
    _ key: UInt32, _ generation: UInt32, by server: Int, _ servers: inout GroupServers,
    _ world: inout World
  )
    -> Bool
  {
    servers.on(servers[server].host).contains {
      guard $0 != server, let held = served(key, by: $0, &world) else { return false }
      return held.generation > generation
    }
  }

  /// Returns the state of the key's shard as of the last log entry that the server has replayed.
  /// Returns nil if the server doesn't have the whole shard.
  private func served(_ key: UInt32, by server: Int, _ world: inout World) -> GroupShards.Entry? {
    let disk = nodes[server].disk
    guard !disk.isBlank else { return nil }
    let held = disk.log.holding(of: Int(world.sharded!.shardOfKey[Int(key)]), at: disk.applied)
    switch held.ownership {
    case .owned, .frozen: return held
    case .away, .receiving: return nil
    }
  }

  /// Whether any server on the host has the whole shard that contains the key.
  func isServed(_ key: UInt32, on host: NodeID, _ servers: inout GroupServers, _ world: inout World)
    -> Bool
  {
    servers.on(host).contains { served(key, by: $0, &world) != nil }
  }

  /// Applies a log record that belongs to a shard move. The record holds either a step of the move
  /// or one of the moved keys. The server's `applied` index has already advanced to include this
  /// record.
  mutating func applyShardRecord(
    _ entry: LogRecord, at position: UInt64, _ server: Int, _ servers: inout GroupServers,
    _ world: inout World
  ) {
    let host = servers[server].host
    if let adopted = entry.adopted {
      staged[server, default: ReplicaStore()].apply(adopted, to: entry.key)
      world.hosts[host.index].writesServed += 1
      return
    }
    guard case .shard(let step) = entry.kind else { return }
    switch step.step {
    case .receive: staged[server] = nil
    case .own: applyStaged(step.generation, server, &servers, &world)
    case .release: dropUnserved(by: server, &servers, &world)
    case .cancel:
      staged[server] = nil
      dropUnserved(by: server, &servers, &world)
    case .mark, .freeze: break
    }
    // This step of the shard move may have changed many keys without logging each change. Sync the
    // disk so that a crash cannot undo those changes.
    syncDisk(with: server, appliedTo: position, &servers, &world)
  }

  /// Writes the keys that were staged during a shard move to the host's disk. Called once the
  /// replica group has received the whole shard.
  private mutating func applyStaged(
    _ generation: UInt32, _ server: Int, _ servers: inout GroupServers, _ world: inout World
  ) {
    let host = servers[server].host
    var staged: [(key: UInt32, entry: Versioned)] = []
    self.staged[server]?.visit { staged.append(($0, $1)) }
    for item in staged where !isSuperseded(item.key, generation, by: server, &servers, &world) {
      world.replaceOnDisk(item.entry, key: item.key, at: host)
    }
  }

  /// Drops the keys that no server on this host owns, except those that the shard directory assigns
  /// to one of the host's other servers. That server will own them as soon as it replays the shard
  /// move from its log.
  private mutating func dropUnserved(
    by server: Int, _ servers: inout GroupServers, _ world: inout World
  ) {
    let host = servers[server].host
    for key in 0..<UInt32(world.keys.count) where !isServed(key, on: host, &servers, &world) {
      let owner = servers.server(of: world.shardGroup(of: key), on: host)
      if owner == nil || owner == server { world.hosts[host.index].store.remove(key) }
    }
  }

  // MARK: Snapshots

  /// Returns the replica group's keys as of the last log entry that the server has applied. This
  /// includes keys of shards that are still moving into the group.
  func shardContents(of server: Int, _ servers: inout GroupServers, _ world: inout World) -> [(
    key: UInt32, entry: Versioned
  )] {
    let staged = self.staged[server] ?? ReplicaStore()
    let disk = nodes[server].disk
    let store = world.hosts[servers[server].host.index].store
    return (0..<UInt32(world.keys.count)).compactMap { key in
      let shard = Int(world.sharded!.shardOfKey[Int(key)])
      switch disk.log.holding(of: shard, at: disk.applied).ownership {
      case .owned, .frozen: return (key, store.get(key))
      case .receiving:
        return staged.get(key).version == .none ? nil : (key, staged.get(key))
      case .away: return nil
      }
    }
  }

  /// Installs a snapshot of the group's keys. Skips keys that have since moved to another group on
  /// this same host.
  mutating func installShardContents(
    _ contents: [(key: UInt32, entry: Versioned)], _ server: Int, _ servers: inout GroupServers,
    _ world: inout World
  ) {
    let host = servers[server].host
    let disk = nodes[server].disk
    staged[server] = nil
    for item in contents {
      let held = disk.log.holding(
        of: Int(world.sharded!.shardOfKey[Int(item.key)]), at: disk.applied)
      switch held.ownership {
      case .owned, .frozen:
        guard !isSuperseded(item.key, held.generation, by: server, &servers, &world) else {
          continue
        }
        world.hosts[host.index].store.replace(item.entry, at: item.key)
      case .receiving:
        staged[server, default: ReplicaStore()].apply(item.entry, to: item.key)
      case .away: break
      }
    }
    dropUnserved(by: server, &servers, &world)
  }
}

extension World {
  fileprivate mutating func replaceOnDisk(_ entry: Versioned, key: UInt32, at host: NodeID) {
    if !settings.storage.fsync {
      hosts[host.index].unsynced.record(
        hosts[host.index].store.get(key), key: key, interval: syncInterval(of: host))
    }
    hosts[host.index].store.replace(entry, at: key)
  }
}
