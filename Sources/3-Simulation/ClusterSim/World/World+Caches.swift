// Finds the cache server for a key. The cache servers of a location share keys by consistent
// hashing.
extension World {
  /// The hash ring for a location's cache servers, or nil if a single server holds every key.
  func cacheRing(of servers: [NodeID]) -> HashRing? {
    guard servers.count > 1 else { return nil }
    let vnodes = (configuration.hasGivenRing ? Settings() : settings).ring.vnodes
    return HashRing(
      servers.map { .init(node: $0, name: name($0), virtualNodes: vnodes) },
      depth: servers.count)
  }

  /// Divides a location's keys among the cache servers that are now serving.
  mutating func updateCacheRing(location: Int) {
    let servers = serving(.cache, in: location)
    clients[location].activeCaches = servers
    clients[location].cacheRing = cacheRing(of: servers)
    settings.cache.servers = max(1, installedPerLocation(.cache))
  }

  /// Returns how many objects a cache server can hold. `cache.capacity` is the capacity of a small
  /// server.
  @inline(__always)
  func capacity(ofCache server: NodeID) -> Int {
    settings.cache.capacity * hosts[server.index].workerCount / MachineSize.small.workers
  }

  /// Returns the first cache server clockwise from the key on the ring. Skips servers that the
  /// location's clients consider down, and returns nil if that leaves none.
  @inline(__always)
  func cacheServer(for key: UInt32, location: Int) -> NodeID? {
    guard let ring = clients[location].cacheRing else {
      guard let only = clients[location].activeCaches.first else { return nil }
      return clients[location].isUp[only.index] ? only : nil
    }
    let position = ring.index(of: keys.tokens[Int(key)])
    for rank in clients[location].activeCaches.indices {
      let server = ring.replica(at: position, rank: rank)
      if clients[location].isUp[server.index] { return server }
    }
    return nil
  }

  /// Returns the cache server that owns the key in a location, regardless of which servers are up.
  @inline(__always)
  func ownerCache(for key: UInt32, location: Int) -> NodeID {
    guard let ring = clients[location].cacheRing else {
      return clients[location].activeCaches.first ?? clients[location].caches[0]
    }
    return ring.replica(at: ring.index(of: keys.tokens[Int(key)]), rank: 0)
  }

  // MARK: Bounded loads

  /// Whether the per-server load limit `cache.bound` applies. It doesn't apply to write-back
  /// caches, because a dirty key must be read from the server that has it, however busy that server
  /// is.
  var boundsCacheLoads: Bool {
    settings.cache.bound > 0 && settings.cache.mode != .writeBack
      && settings.cache.servers > 1
  }

  /// Returns the cache server to which a location's clients send their next request for a key, or
  /// nil if no cache server is up. A read then counts as a miss.
  @inline(__always)
  mutating func chooseCache(for key: UInt32, location: Int, isRead: Bool = false) -> NodeID? {
    let server =
      boundsCacheLoads
      ? boundedCache(for: key, location: location) : cacheServer(for: key, location: location)
    if server == nil, isRead, !clients[location].activeCaches.isEmpty {
      metrics.caches.countBypass(in: location, at: now)
    }
    return server
  }

  /// Whether a location's clients take the cache server that owns the key to be down.
  mutating func isOwnerCacheDown(for key: UInt32, location: Int) -> Bool {
    !clients[location].isUp[ownerCache(for: key, location: location).index]
  }

  private mutating func boundedCache(for key: UInt32, location: Int) -> NodeID? {
    guard let ring = clients[location].cacheRing else {
      return cacheServer(for: key, location: location)
    }
    let servers = clients[location].activeCaches
    let up = servers.count { clients[location].isUp[$0.index] }
    guard up > 0 else { return nil }
    let maxLoad = clients[location].loads.maxLoad(bound: settings.cache.bound, servers: up)
    let position = ring.index(of: keys.tokens[Int(key)])
    for rank in servers.indices {
      let server = ring.replica(at: position, rank: rank)
      guard clients[location].isUp[server.index] else { continue }
      let index = localCacheIndex(of: server)
      if clients[location].loads[index] < maxLoad { return server }
    }
    preconditionFailure("all cache servers of a location are over the average")
  }

  /// Counts the operation as a request in flight at a cache server. The count is used to enforce
  /// the server's load limit.
  @inline(never)
  mutating func openCacheRequest(_ operation: inout Operation, at server: NodeID) {
    operation.openAt = server.rawValue
    openCacheLoad(at: server, for: operation.key, location: Int(operation.location))
  }

  mutating func openCacheLoad(at server: NodeID, for key: UInt32, location: Int) {
    clients[location].loads.begin(
      localCacheIndex(of: server),
      isOverflow: server != cacheServer(for: key, location: location))
  }

  /// Removes the operation from its cache server's count of requests in flight. Does nothing if the
  /// operation is not in that count.
  @inline(__always)
  mutating func closeCacheRequest(_ operation: Operation) {
    guard operation.openAt != .max else { return }
    endCacheLoad(at: NodeID(operation.openAt), location: Int(operation.location))
  }

  mutating func endCacheLoad(at server: NodeID, location: Int) {
    clients[location].loads.end(localCacheIndex(of: server))
  }

  func localCacheIndex(of server: NodeID) -> Int { hosts[server.index].tierIndex }

  // MARK: Writes

  /// Drops the key from caches after a client's write was acknowledged.
  mutating func invalidate(_ operation: Operation) {
    // If the request went through a web server, that server has already sent the cache
    // invalidations.
    if settings.path.isEnabled, hosts[Int(operation.server)].kind != .storage, !operation.holds {
      return
    }
    let location = Int(operation.location)
    invalidate(
      operation.key, location: location, excluding: operation.server,
      from: clients[location].host.rawValue, trace: operation.trace)
  }

  /// Sends invalidations from the writer to every cache except `server`, which handled the write.
  /// If a partition drops an invalidation, the stale object stays in that cache.
  mutating func invalidate(
    _ key: UInt32, location own: Int, excluding server: UInt16, from writer: UInt16,
    trace: UInt64 = 0
  ) {
    let locations: Range<Int> =
      switch settings.cache.invalidate {
      case .none: 0..<0
      case .own: own..<own + 1
      case .all: clients.indices
      }
    for location in locations where !clients[location].activeCaches.isEmpty {
      if boundsCacheLoads {
        // With bounded-load consistent hashing, any of the location's cache servers may hold the
        // key, so invalidate it on all of them.
        for cache in clients[location].activeCaches where cache.rawValue != server {
          send(
            Message(
              kind: .cacheInvalidate, from: writer, to: cache.rawValue, handle: trace, key: key))
        }
        continue
      }
      let cache =
        cacheServer(for: key, location: location) ?? ownerCache(for: key, location: location)
      // The write went through this cache server, so its entry is already fresh.
      if cache.rawValue == server { continue }
      send(
        Message(kind: .cacheInvalidate, from: writer, to: cache.rawValue, handle: trace, key: key))
    }
  }
}
