import Formatting

// Handles the writes that clients send to a cache server, in write-through and write-back mode.
extension CacheTier {
  /// Serves a write at a cache server. Returns false if the server's worker must stay busy until
  /// the database responds.
  mutating func serveCachePut(_ message: Message, _ world: inout World) -> Bool {
    let index = world.hosts[Int(message.to)].cacheIndex
    let hasCapacity =
      servers[index].dirty[message.key] != nil
      || servers[index].dirty.count < world.settings.cache.dirtyLimit
    if world.settings.cache.mode == .writeBack, hasCapacity {
      acceptDirty(message, index, &world)
      return true
    }
    guard let coordinator = liveCoordinator(for: message, &world) else {
      world.reply(to: message, failure: .noCoordinator)
      return true
    }
    let fetch = beginFetch(.put, for: message, via: coordinator, &world)
    world.send(
      Message(
        kind: .clientWrite, from: message.to, to: coordinator, handle: message.trace,
        tag: fetch,
        key: message.key, entry: message.entry))
    return false
  }

  /// Acknowledges a write immediately, as a write-back cache does. The write's version comes from
  /// the cache server's own clock.
  private mutating func acceptDirty(_ message: Message, _ index: Int, _ world: inout World) {
    let host = NodeID(message.to)
    var entry = Versioned(version: world.nextVersion(at: host), value: message.entry.value)
    if world.settings.storage.versions == .vector {
      // The buffer has room for one value per key, so the write supersedes the one that waits there.
      let context = world.vector.table.join(
        message.entry.set, servers[index].dirty[message.key]?.entry.set ?? 0)
      entry = world.newSibling(entry, key: message.key, context: context, at: host)
    }
    if servers[index].dirty.count == 0 { armFlush(index, &world) }
    servers[index].store.recordsEvictions = true
    servers[index].dirty.put(message.key, entry)
    fillCache(index, message.key, entry, &world)
    world.send(
      Message(
        kind: .cacheReply, from: message.to, to: message.from, tag: message.operation,
        key: message.key, entry: entry))
  }

  /// Handles the database's response to a write-through. After a failure, the key's value is
  /// unknown, so the cached object is dropped.
  mutating func finishWriteThrough(
    _ fetch: CacheFetch, _ index: Int, _ message: Message, _ world: inout World
  ) {
    guard message.failure == 0 else {
      servers[index].store.invalidate(fetch.key)
      return
    }
    // If the write buffer holds an older write of the same key, drop that write. The database now
    // has a newer one, so the older write no longer needs flushing.
    if let dirty = servers[index].dirty[fetch.key], dirty.entry.version < message.entry.version {
      servers[index].dirty.remove(fetch.key)
    }
    if !world.has(.cacheKeepsOverwritten) { fillCache(index, fetch.key, message.entry, &world) }
  }

  // MARK: Flushing

  private mutating func armFlush(_ index: Int, _ world: inout World) {
    guard !servers[index].flushArmed else { return }
    servers[index].flushArmed = true
    world.setTimer(
      servers[index].host, .cacheFlush, after: world.settings.cache.flushInterval.nanoseconds)
  }

  /// Called when a server's flush timer fires. Sends all dirty keys to the database in one batch.
  mutating func flushDue(_ host: NodeID, epoch: UInt32, _ world: inout World) {
    guard world.hosts[host.index].isRunning(in: epoch) else { return }
    let index = world.hosts[host.index].cacheIndex
    servers[index].flushArmed = false
    for dirty in servers[index].dirty.all { flush(dirty.key, index, &world) }
    if servers[index].dirty.count > 0 { armFlush(index, &world) }
  }

  /// Sends a dirty key to the database, unless it is already being flushed or no coordinator is
  /// available.
  mutating func flush(_ key: UInt32, _ index: Int, _ world: inout World) {
    guard servers[index].dirty[key] != nil else { return }
    let host = servers[index].host
    let location = Int(world.hosts[host.index].location)
    guard servers[index].dirty[key]!.flushing == nil,
      let coordinator = world.clients[location].chooseCoordinator(),
      let entry = servers[index].dirty.beginFlush(key)
    else { return }
    servers[index].flushes += 1
    let fetch = beginFetch(
      .flush, for: Message(kind: .cachePut, from: host.rawValue, to: host.rawValue, key: key),
      via: .max, &world)
    world.send(
      Message(
        kind: .clientWrite, from: host.rawValue, to: coordinator, tag: fetch, key: key,
        entry: entry))
  }

  /// Flushes the dirty objects that a full cache has just evicted. The write buffer keeps each
  /// object until the database has stored it.
  mutating func flushEvicted(_ index: Int, _ world: inout World) {
    while let key = servers[index].store.popEvicted() { flush(key, index, &world) }
    if servers[index].dirty.count == 0 { servers[index].store.recordsEvictions = false }
  }

  // MARK: Loss

  /// Discards the contents of a cache server that was killed.
  mutating func loseCache(_ index: Int, _ world: inout World) {
    let dirty = ContiguousArray(servers[index].dirty.all.map(\.key))
    servers[index].clear()
    guard !dirty.isEmpty else { return }
    world.note(
      .cache, "\(world.name(servers[index].host)) dies with \(counted(dirty.count, "dirty key"))")
    world.noteReplicasLost(dirty, .cache)
  }
}
