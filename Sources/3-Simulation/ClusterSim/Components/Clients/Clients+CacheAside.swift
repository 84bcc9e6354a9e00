// With cache-aside, the client reads the database after a miss and fills the cache itself.
extension Clients {
  /// Handles a cache-aside miss. The client reads the database itself, and later stores the result
  /// in the cache.
  mutating func readAside(_ message: Message, _ groups: inout ReplicaGroups, _ world: inout World) {
    guard world.operations.contains(message.operation) else { return }
    guard message.coordinator != .max else {
      finishOperation(
        Message(
          kind: .clientReply, from: message.from, to: message.to,
          failure: FailureReason.noCoordinator.rawValue + 1, tag: message.operation,
          key: message.key),
        &groups, &world)
      return
    }
    world.closeCacheRequest(world.operations[message.operation])
    world.operations[message.operation].openAt = .max
    world.operations[message.operation].missedAt = message.from
    world.operations[message.operation].server = message.coordinator
    world.send(
      Message(
        kind: .clientRead, from: message.to, to: message.coordinator,
        handle: world.operations[message.operation].trace, tag: message.operation, key: message.key)
    )
  }

  /// Fills the cache with the value that the client just read from the database (cache-aside). If
  /// the key has been written since that read, this caches a stale value.
  mutating func fillCacheAside(
    _ operation: Operation, _ entry: Versioned, at cache: UInt16, _ world: inout World
  ) {
    world.send(
      Message(
        kind: .cacheSet, from: world.clients[Int(operation.location)].host.rawValue, to: cache,
        handle: operation.trace, key: operation.key, entry: entry))
  }

  /// Whether a cache caused a stale read. This is true if the response was a cache hit, or if it
  /// came from a shared database fetch, which may have begun before the read did. It is also true
  /// if a write-back cache, rather than the database, acknowledged the key's latest write.
  func isCausedByCache(_ operation: Operation, _ message: Message, _ world: inout World) -> Bool {
    message.isCacheHit || message.isShared
      || world.hosts[Int(operation.frontier.node)].kind == .cache
  }
}
