/// The cache servers between the clients and the database.
package struct CacheTier {
  var cacheStream: RandomStream
  var fetches = ExclusiveSlab<CacheFetch>()
  var fetchDeadlines = DeadlineQueue()
  /// The servers, in the order of `World.cacheServers`.
  package var servers: ContiguousArray<CacheServer> = []

  init(seed: UInt64) {
    cacheStream = RandomStream(seed: seed, for: .cacheLifetimes)
  }
}

// Serves reads at cache servers. On a miss, the server fetches the key from the database and caches
// the result.
extension CacheTier {
  /// Serves a read at a cache server. Returns false if the server's worker must stay busy while the
  /// key is fetched from the database.
  mutating func serveCacheGet(_ message: Message, _ world: inout World) -> Bool {
    let index = world.hosts[Int(message.to)].cacheIndex
    let found = cached(message.key, at: index, &world)
    let miss = found == nil ? servers[index].store.missReason(message.key) : nil
    noteLookup(message, miss: miss, &world)
    servers[index].record(miss.map { .miss($0) } ?? .hit, of: message.key, &world)
    if let entry = found {
      world.send(
        Message(
          kind: .cacheReply, from: message.to, to: message.from, shortcut: .cacheHit,
          tag: message.operation,
          key: message.key, entry: entry))
      return true
    }
    if world.settings.cache.mode == .cacheAside {
      world.send(
        Message(
          kind: .cacheMiss, from: message.to, to: message.from, tag: message.operation,
          key: message.key, other: message.coordinator))
      return true
    }
    if world.settings.cache.coalesce, follow(message, at: index, &world) { return false }
    guard let coordinator = liveCoordinator(for: message, &world) else {
      world.reply(to: message, failure: .noCoordinator)
      return true
    }
    let fetch = beginFetch(.get, for: message, via: coordinator, &world)
    if world.settings.cache.coalesce { servers[index].lead(message.key, by: fetch) }
    world.send(
      Message(
        kind: .clientRead, from: message.to, to: coordinator, handle: message.trace,
        tag: fetch,
        key: message.key))
    return false
  }

  /// The node to forward a request to. That is the one that its sender chose, unless clients have
  /// stopped using that node while the request waited for a worker.
  func liveCoordinator(for message: Message, _ world: inout World) -> UInt16? {
    let (chosen, location) = (message.coordinator, Int(world.hosts[Int(message.from)].location))
    guard chosen != .max else { return nil }
    let isLive =
      world.clients[location].isUp[Int(chosen)] && world.hosts[Int(chosen)].state != .left
    return isLive ? chosen : world.clients[location].chooseCoordinator()
  }

  /// Records a cache lookup in the traces and metrics. If the request came from a web server, the
  /// message's `entry.value` identifies the client's operation.
  private mutating func noteLookup(_ message: Message, miss: MissReason?, _ world: inout World) {
    world.traces.lookedUp(message.trace, hit: miss == nil)
    let isFromWeb = world.hosts[Int(message.from)].kind == .web
    let operation = isFromWeb ? message.entry.value : message.operation
    let location = Int(world.hosts[Int(message.from)].location)
    let standsIn =
      miss == .neverCached && world.isOwnerCacheDown(for: message.key, location: location)
    world.metrics.lookedUp(
      phase: world.operations.contains(operation) ? world.operations[operation].phase : nil,
      location: location, miss: standsIn ? .serverDown : miss, at: world.now)
  }

  /// Returns the cached object, or nil on a miss. A write that has not yet been flushed to the
  /// database counts as cached.
  @inline(__always)
  private mutating func cached(_ key: UInt32, at index: Int, _ world: inout World) -> Versioned? {
    if servers[index].dirty.count > 0, let dirty = servers[index].dirty[key] {
      servers[index].store.recordBufferHit(key)
      servers[index].window.append(key, hit: true)
      return dirty.entry
    }
    let entry = servers[index].store.get(
      key, now: world.now.nanoseconds, ttl: world.settings.cache.ttl.nanoseconds,
      policy: world.settings.cache.policy)
    servers[index].window.append(key, hit: entry != nil)
    return entry
  }

  /// Makes a request wait for an in-flight fetch of the same key. The request's worker stays busy
  /// while it waits. Returns false if there is no such fetch.
  private mutating func follow(_ message: Message, at index: Int, _ world: inout World) -> Bool {
    guard let leader = servers[index].leader(of: message.key), fetches.contains(leader) else {
      return false
    }
    servers[index].coalesced += 1
    world.metrics.caches.count(at: world.now) { $0.coalesced += 1 }
    let follower = beginFetch(.follower, for: message, via: message.coordinator, &world)
    fetches[follower].follower = fetches[leader].follower
    fetches[leader].follower = follower
    return true
  }

  /// Starts tracking a request that a cache server can't complete without the database. The request
  /// is either sent to the database, or waits for a fetch that is already in flight. In both cases
  /// it times out after `client.timeout`.
  mutating func beginFetch(
    _ kind: CacheFetch.Kind, for message: Message, via coordinator: UInt16, _ world: inout World
  )
    -> UInt64
  {
    let fetch = fetches.insert(
      CacheFetch(
        kind: kind, cache: message.to, client: message.from, operation: message.operation,
        key: message.key, coordinator: coordinator,
        epoch: world.hosts[Int(message.to)].epoch))
    fetchDeadlines.insert(
      due: world.now.nanoseconds + world.settings.client.timeout.nanoseconds, handle: fetch)
    fetchDeadlines.arm(.fetches, of: fetches, &world.queue, at: world.now)
    return fetch
  }

  /// Handles the database's response by caching the object, responding to the client and freeing
  /// the worker.
  mutating func finishFetch(_ message: Message, _ world: inout World) {
    guard fetches.contains(message.fetch) else { return }
    let fetch = fetches.remove(message.fetch)
    let cache = NodeID(fetch.cache)
    guard fetch.epoch == world.hosts[cache.index].epoch else { return }
    let index = world.hosts[cache.index].cacheIndex
    switch fetch.kind {
    case .flush: servers[index].dirty.endFlush(fetch.key, succeeded: message.failure == 0)
    case .put:
      finishWriteThrough(fetch, index, message, &world)
      respond(fetch, message, shared: false, &world)
    case .get, .follower:
      if servers[index].leader(of: fetch.key) == message.fetch {
        servers[index].lead(fetch.key, by: nil)
      }
      if message.failure == 0, !world.scripts.isHolding || !holdsFill(fetch, message.entry, &world)
      {
        fillCache(index, fetch.key, message.entry, &world)
      }
      respond(fetch, message, shared: false, &world)
      respondToFollowers(of: fetch, message, &world)
    }
  }

  /// If the read behind a fetch holds this cache, turns the fill into a message that the cache sends
  /// to itself, which is held. Returns whether it did.
  @inline(never)
  private func holdsFill(_ fetch: CacheFetch, _ entry: Versioned, _ world: inout World) -> Bool {
    guard world.hosts[Int(fetch.client)].kind == .clients,
      world.operations.contains(fetch.operation),
      case let trace = world.operations[fetch.operation].trace,
      world.scripts[trace: trace]?.held.contains(NodeID(fetch.cache)) == true
    else { return false }
    world.send(
      Message(
        kind: .cacheSet, from: fetch.cache, to: fetch.cache, handle: trace, key: fetch.key,
        entry: entry))
    return true
  }

  private mutating func respondToFollowers(
    of fetch: CacheFetch, _ message: Message, _ world: inout World
  ) {
    var next = fetch.follower
    while let follower = next, fetches.contains(follower) {
      let waiter = fetches.remove(follower)
      respond(waiter, message, shared: true, &world)
      next = waiter.follower
    }
  }

  private mutating func respond(
    _ fetch: CacheFetch, _ message: Message, shared: Bool, _ world: inout World
  ) {
    world.send(
      Message(
        kind: .cacheReply, from: fetch.cache, to: fetch.client, failure: message.failure,
        tag: fetch.operation, key: fetch.key, entry: message.entry
      ) { ($0.isShared, $0.waited) = (shared, shared ? nil : message.waited) })
    world.releaseWorker(at: NodeID(fetch.cache))
  }

  /// Handles a fetch that timed out. The client has given up too, so this only frees the worker.
  mutating func abandonFetch(_ handle: UInt64, _ world: inout World) {
    let fetch = fetches.remove(handle)
    let cache = NodeID(fetch.cache)
    guard fetch.epoch == world.hosts[cache.index].epoch, world.hosts[cache.index].state != .killed
    else {
      return
    }
    let index = world.hosts[cache.index].cacheIndex
    switch fetch.kind {
    case .flush: servers[index].dirty.endFlush(fetch.key, succeeded: false)
    case .put:
      // The database may or may not have applied the write, so drop the cached value.
      servers[index].store.invalidate(fetch.key)
      world.releaseWorker(at: cache)
    case .get, .follower:
      if servers[index].leader(of: fetch.key) == handle { servers[index].lead(fetch.key, by: nil) }
      world.releaseWorker(at: cache)
      release(followersOf: fetch, &world)
    }
  }

  /// Frees the workers of the requests that were waiting to share the result of `fetch`. Called
  /// when that fetch is abandoned.
  private mutating func release(followersOf fetch: CacheFetch, _ world: inout World) {
    var next = fetch.follower
    while let follower = next, fetches.contains(follower) {
      let waiter = fetches.remove(follower)
      world.releaseWorker(at: NodeID(waiter.cache))
      next = waiter.follower
    }
  }

  /// Caches an object. With TTL jitter, its timestamp is backdated so that objects expire at
  /// different times.
  @inline(__always)
  mutating func fillCache(_ index: Int, _ key: UInt32, _ entry: Versioned, _ world: inout World) {
    var since = world.now.nanoseconds
    if world.settings.cache.ttlJitter > 0 {
      let share = world.settings.cache.ttlJitter * cacheStream.unit()
      since -= Int64(Double(world.settings.cache.ttl.nanoseconds) * share)
    }
    if entry.version < world.ledger.acknowledged.frontier(key) { servers[index].staleFills += 1 }
    servers[index].store.fill(
      key, entry, now: since, capacity: world.capacity(ofCache: servers[index].host),
      keepsNewer: world.settings.cache.mode != .cacheAside)
    servers[index].record(.set, of: key, &world)
    if servers[index].store.recordsEvictions { flushEvicted(index, &world) }
  }

  /// Invalidates a cached key on behalf of a writer. If the key is dirty, also flushes it to the
  /// database.
  mutating func invalidateCached(_ key: UInt32, at host: NodeID, _ world: inout World) {
    let index = world.hosts[host.index].cacheIndex
    servers[index].store.invalidate(key)
    servers[index].record(.invalidation, of: key, &world)
    flush(key, index, &world)
  }
}
