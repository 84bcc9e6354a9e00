extension Simulation.State {
  /// Calls `body` for every copy of a value in these places. This is the only list of them, so a new
  /// place that holds a write is added here.
  ///
  /// - Parameter keys: The keys to look up on the disks and in the caches, or nil for all. Other places
  ///   have no index, so `body` gets all that they hold, even the key of a message that isn't about one.
  func visitCopies(
    in places: CopyPlaces, of keys: [UInt32]? = nil, _ body: (_ key: UInt32, Versioned) -> Void
  ) {
    for node in world.storageNodes {
      if places.contains(.disks) {
        let store = world.hosts[node.index].store
        if let keys { for key in keys { body(key, store.get(key)) } } else { store.visit(body) }
      }
      if places.contains(.hints) { world.hosts[node.index].hints.visit { body($0.key, $0.entry) } }
    }
    for cache in caches.servers {
      if places.contains(.dirtyCaches) {
        for dirty in keys?.compactMap({ cache.dirty[$0] }) ?? Array(cache.dirty.all) {
          body(dirty.key, dirty.entry)
        }
      }
      guard places.contains(.requestPath) else { continue }
      for key in keys ?? cache.store.keys {
        if let entry = cache.store.peek(key)?.entry { body(key, entry) }
      }
    }
    groups.engine?.visitCopies(in: places, groups.servers, body)
    if places.contains(.jobs), !world.settings.tiers.queue.idempotent {
      messageQueue?.visitWrites { body($0.key, Versioned(version: .none, value: $0.value)) }
    }
    guard !places.isDisjoint(with: [.transit, .requestPath]) else { return }
    world.messages.visit { _, message in
      // A cache's flush is sent as a client's write, but has a version already.
      let isFlush = message.kind == .clientWrite && message.entry.version != .none
      guard places.contains(message.kind.changesDisk || isFlush ? .transit : .requestPath) else {
        return
      }
      body(message.key, message.entry)
    }
    if places.contains(.transit) { world.coordinations.visit { body($1.key, $1.entry) } }
    guard places.contains(.requestPath) else { return }
    for tier in tiers { tier?.visitHeld { body($0.key, $0.entry) } }
    world.operations.visit { body($1.key, Versioned(version: .none, value: $1.value)) }
    for key in keys ?? [] {
      for value in world.queuedWrites.pendingValues(of: key) {
        body(key, Versioned(version: .none, value: value))
      }
    }
  }
}
