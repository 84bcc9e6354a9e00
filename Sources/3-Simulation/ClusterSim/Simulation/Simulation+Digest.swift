// Tells whether two orders of the same requests have led to the same state.
//
// The digest has everything that decides how the requests go on and how their history is judged, and
// leaves out times, handles and message numbers. Without clock faults, a later write has both the
// higher number and the later timestamp, so its number stands for its version.
extension Simulation.State {
  /// The digest of a settled run, whose only requests are by hand and on these keys.
  func digest(of keys: [UInt32]) -> UInt64 {
    var hash = StateHash()
    mixHistory(into: &hash)
    for key in keys {
      for node in world.storageNodes { hash.mix(digest(world.hosts[node.index].store.get(key))) }
      for index in caches.servers.indices {
        hash.mix(caches.servers[index].store.peek(key).map { digest($0.0) } ?? 0)
      }
      if world.settings.storage.versions == .vector {
        for owner in world.vector.contexts.indices {
          hash.mix(digest(ofSiblings: world.vector.context(owner, key)))
        }
      }
    }
    // A sum doesn't depend on the order in which a table lists its entries.
    var sum: UInt64 = 0
    world.coordinations.visit { sum &+= digest($1) }
    caches.fetches.visit { sum &+= digest($1) }
    for held in world.scripts.heldMessages { sum &+= digest(held) }
    hash.mix(sum)
    return hash.value
  }

  /// A held message's identity, which is the same in all runs with the same digest.
  func digest(_ held: HeldMessage) -> UInt64 {
    let message = world.messages[held.handle]
    return Self.hash(
      held.requests[0], UInt64(message.kind.rawValue), UInt64(message.from), UInt64(message.to),
      digest(message.entry))
  }

  /// Mixes in each operation's result, and which operations had ended before it began.
  private func mixHistory(into hash: inout StateHash) {
    let operations = (0..<world.traces.count).compactMap { world.traces.trace($0 + 1) }
    hash.mix(UInt64(operations.count))
    for operation in operations {
      var predecessors: UInt64 = 0
      for other in operations where other.outcome != .pending && other.ended <= operation.invoked {
        predecessors |= 1 << other.number
      }
      hash.mix(
        Self.hash(
          UInt64(operation.process), UInt64(operation.outcome.rawValue), operation.value,
          predecessors))
    }
    // The trace has only one of the siblings that a read returned.
    hash.mix(UInt64(clients.checker.keysWithSiblings))
  }

  private func digest(_ coordination: Coordination) -> UInt64 {
    Self.hash(
      TraceRing.number(coordination.trace), digest(coordination.entry),
      UInt64(coordination.responded.bits), UInt64(coordination.current.bits),
      coordination.writesBack ? 1 : 0, coordination.replied ? 1 : 0)
  }

  private func digest(_ fetch: CacheFetch) -> UInt64 {
    func request(_ fetch: CacheFetch) -> UInt64 {
      world.operations.contains(fetch.operation)
        ? TraceRing.number(world.operations[fetch.operation].trace) : 0
    }
    let follower = fetch.follower.flatMap { caches.fetches.contains($0) ? caches.fetches[$0] : nil }
    return Self.hash(request(fetch), UInt64(fetch.kind.rawValue), follower.map(request) ?? 0)
  }

  private func digest(_ entry: Versioned) -> UInt64 {
    entry.version == .none ? 1 : Self.hash(entry.value, digest(ofSiblings: entry.set))
  }

  private func digest(ofSiblings set: UInt32) -> UInt64 {
    guard set != 0 else { return 0 }
    return world.vector.table.members(set).reduce(0) { sum, sibling in
      var hash = StateHash()
      hash.mix(Self.hash(sibling.write.value, UInt64(sibling.node.index), UInt64(sibling.counter)))
      for seen in sibling.past.entries {
        hash.mix(Self.hash(0, UInt64(seen.node.index), UInt64(seen.counter)))
      }
      for seen in sibling.past.dots {
        hash.mix(Self.hash(1, UInt64(seen.node.index), UInt64(seen.counter)))
      }
      return sum &+ hash.value
    }
  }

  private static func hash(_ words: UInt64...) -> UInt64 {
    var hash = StateHash()
    for word in words { hash.mix(word) }
    return hash.value
  }
}
