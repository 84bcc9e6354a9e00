// Finishes reads and writes when values are versioned with vector clocks.
extension Clients {
  /// Finishes a read that may return siblings (concurrent versions). The versions read become the
  /// client's causal context, and the client may merge the siblings immediately.
  mutating func finishSiblingRead(
    _ operation: Operation, _ message: Message, _ groups: inout ReplicaGroups, _ world: inout World
  ) {
    let found = message.entry.version == .none ? 0 : message.entry.set
    var missing = world.vector.table.missing(in: found, of: operation.acknowledgedSet)
    if world.ledger.hasRepeats {
      missing.removeAll { world.vector.table.holds(found, value: $0.write.value) }
    }
    if let since = missing.compactMap(\.acknowledged).min() {
      observeStaleness(
        operation, source: message.isCacheHit ? .cache : .database, since: since,
        versions: missing.count, &world)
      let read = StaleRead(
        returned: message.entry, writer: NodeID(missing[0].write.version.node), since: since,
        isFromCache: message.isCacheHit)
      world.report(.stale(read), of: operation)
    }
    let location = Int(operation.location)
    world.vector.learn(found, operation.contextOwner, operation.key)
    let size = world.vector.table.size(found)
    guard size > 1 else { return }
    world.vector.metrics.readsWithSiblings += 1
    world.vector.metrics.maxSiblings = max(world.vector.metrics.maxSiblings, size)
    switch world.settings.storage.merge {
    case .union: break
    case .client:
      // The write of an append merges the siblings anyway.
      if operation.item == nil, world.vector.beginMerge(operation.contextOwner, operation.key) {
        beginOperation(
          .write, key: operation.key, location: location, via: nil, basis: .siblings,
          sender: RequestSender(client: operation.client), &groups,
          &world)
      }
    }
  }

  mutating func finishSiblingWrite(_ operation: Operation, _ write: Versioned, _ world: inout World)
  {
    world.vector.learn(write.set, operation.contextOwner, operation.key)
    world.vector.endMerge(operation.contextOwner, operation.key)
    world.checkAcknowledged(operation)
    if world.vector.acknowledge(write, key: operation.key, at: world.now.nanoseconds) {
      world.metrics.discarded(location: Int(operation.location), phase: operation.phase)
    }
  }
}
