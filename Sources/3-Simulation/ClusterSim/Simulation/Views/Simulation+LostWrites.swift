// Reports lost writes, and the siblings that version vectors keep instead of losing a write.
extension Simulation {
  /// The number of acknowledged writes lost to clock skew: last-write-wins discarded them in favor
  /// of a write that was acknowledged before they began.
  public var writesLostToClocks: Int { world.ledger.lost.count(.clocks) }

  /// The number of keys that lost an acknowledged write when a network partition healed, summed
  /// over the run. Such a loss happens when both sides wrote the key, and one side's latest
  /// acknowledged write is discarded.
  public var overwrittenWrites: Int { world.divergentWrites.overwritten }

  /// Whether some acknowledged write will be overwritten when the replicas have converged.
  public var hasUnsettledConflicts: Bool { world.ledger.hasDoomedWrites }

  /// Whether the counts of lost writes and of lost items are final. One is not while hints or a fault
  /// delay a conflict whose loser is already certain, while a retry has overwritten a write on only some
  /// replicas, or while writes are in doubt. Finding that out for the items is slow.
  public var areLostWritesSettled: Bool {
    !(state.isConvergenceDelayed && hasUnsettledConflicts) && !world.ledger.hasVictimsOfRetries
      && !hasWritesInDoubt
  }
  public var areLostItemsSettled: Bool { !state.hasDoomedItems }

  /// Whether the only copy of an acknowledged write is still under way, and may yet reach a disk.
  public var hasWritesInDoubt: Bool {
    !world.queuedWrites.dropped.isEmpty || world.ledger.hasWritesInDoubt
  }

  /// A warning for each record that has forgotten something which could have been lost.
  public var overflowWarnings: [String] {
    world.ledger.overflows.map { "at \($0.at): \($0.record.warning)" }
  }

  /// The writes that were not checked for loss, because too many were open at once.
  public var untrackedWrites: Int { world.ledger.untrackedWrites }

  /// Returns the versions of a key that are stored on a node's disk. A version with an empty vector
  /// clock is the initial value.
  public func siblings(ofKey key: String, on node: NodeID) -> [SiblingView] {
    guard let number = world.keys.number(of: key) else { return [] }
    return world.vector.table.members(world.hosts[node.index].store.get(number).set).map {
      sibling in
      var clock = sibling.past
      clock.add(sibling.node, sibling.counter, at: sibling.write.version.time)
      return SiblingView(value: sibling.write.value, coordinator: sibling.node, clock: clock)
    }
  }

  public var siblingMetrics: SiblingMetrics { world.vector.metrics }

  /// How many keys have more than one version on some disk now.
  public func keysWithSiblings() -> Int {
    guard world.settings.storage.versions == .vector else { return 0 }
    return (0..<UInt32(world.keys.count)).count { key in
      world.storageNodes.contains {
        world.vector.table.size(world.hosts[$0.index].store.get(key).set) > 1
      }
    }
  }
}
