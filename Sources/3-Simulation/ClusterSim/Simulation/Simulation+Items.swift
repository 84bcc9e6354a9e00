// An acknowledged item is lost when no replica, hint, cache entry or request in flight holds it.
extension Simulation.State {
  /// Finds the copies of the keys that may have changed, and counts the items that none of them holds.
  mutating func settleItems() {
    guard !world.items.isEmpty else { return }
    if world.items.forgetOldest() { world.noteOverflow(of: .items) }
    countStrandedItems()
    var unhinted: [UInt32: [UInt64]] = [:]
    for node in world.storageNodes where !world.hosts[node.index].hints.removedWithItems.isEmpty {
      for hint in world.hosts[node.index].hints.removedWithItems {
        unhinted[hint.key, default: []] += world.values(in: hint.entry)
        world.items.unsettled.append(hint.key)
      }
      world.hosts[node.index].hints.removedWithItems = []
    }
    let destroyed = world.ledger.lost.permanent - world.ledger.lost.overwritten
    let keys =
      destroyed == world.items.destroyedWrites
      ? Set(world.items.unsettled).sorted() : world.items.keys
    (world.items.unsettled, world.items.destroyedWrites) = ([], destroyed)
    guard !keys.isEmpty else { return }
    let copies = itemValues(in: CopyPlaces.all.subtracting([.hints, .shippedLogs]), of: keys)
    for (key, newest) in zip(keys, newestEntries(in: .disks, of: keys)) {
      let values = copies[key] ?? []
      if !values.isSubset(of: world.values(in: newest)) { world.items.unsettled.append(key) }
      let lost = world.items.setCopies(values.sorted(), of: key, unhinted: unhinted[key] ?? [])
      for value in lost.suffix(LostWrites.kept) {
        world.items.record(lossOf: value, key: world.keyName(key), to: newest.value)
        guard world.items[value]!.item != Items.unnamed else { continue }
        world.note(
          .storage,
          "the acknowledged \(world.items.name(of: value)!) is lost from \(world.keyName(key))")
      }
    }
  }

  /// Counts the items of stranded writes. While that list only grows, its new entries are enough.
  private mutating func countStrandedItems() {
    let (writes, seen) = (world.ledger.lost.stranded, world.items.strandedSeen)
    let hasGrown = writes.count >= seen.count && writes.prefix(seen.count).last?.value == seen.last
    let count = writes.dropFirst(hasGrown ? seen.count : 0).count {
      world.items[$0.value].map { $0.isAcknowledgedItem && $0.references > 0 } ?? false
    }
    world.items.stranded = count + (hasGrown ? world.items.stranded : 0)
    world.items.strandedSeen = (writes.count, writes.last?.value)
  }

  /// For each of the keys, its values with items in these places.
  private func itemValues(in places: CopyPlaces, of keys: [UInt32]) -> [UInt32: Set<UInt64>] {
    let world = world
    var copies: [UInt32: Set<UInt64>] = [:]
    visitCopies(in: places, of: keys) { key, entry in
      guard world.items[entry.value]?.key == key || entry.set != 0 && entry.version != .none
      else { return }
      copies[key, default: []].formUnion(world.values(in: entry))
    }
    return copies
  }

  private func newestEntries(in places: CopyPlaces, of keys: [UInt32]) -> [Versioned] {
    var newest: [UInt32: Versioned] = [:]
    visitCopies(in: places, of: keys) { key, entry in
      if newest[key, default: .none].version < entry.version { newest[key] = entry }
    }
    return keys.map { newest[$0] ?? .none }
  }

  /// Whether last-write-wins will discard more items once delayed hints and writes have arrived.
  var hasDoomedItems: Bool {
    guard !world.items.isEmpty, world.settings.storage.lastWriteWins, isConvergenceDelayed else {
      return false
    }
    var (items, hinted) = (world.items, [UInt32: [UInt64]]())
    func add(_ hint: Hint) { hinted[hint.key, default: []].append(hint.entry.value) }
    for node in world.storageNodes {
      world.hosts[node.index].hints.visit { if $0.holdsItems { add($0) } }
      world.hosts[node.index].hints.removedWithItems.forEach(add)
    }
    let winners = newestEntries(in: [.stored, .transit], of: items.keys)
    for (key, winner) in zip(items.keys, winners) {
      let values = [winner.value] + world.queuedWrites.pendingValues(of: key)
      _ = items.setCopies(values, of: key, unhinted: hinted[key] ?? [])
    }
    return items.lost > world.items.lost
  }
}

extension Simulation {
  /// The items that appends have added, and those that were lost.
  public var items: Items { world.items }

  /// Whether some client has appended to the key.
  public func hasItems(key: String) -> Bool {
    world.keys.number(of: key).map(world.items.hasItems) ?? false
  }

  /// The newest items that a key's replicas hold together, oldest first.
  public func items(ofKey key: String, limit: Int = 20) -> [String] {
    guard let number = world.keys.number(of: key) else { return [] }
    let entries = groups.servers.replicaNodes(of: number, world).map {
      world.hosts[$0.index].store.get(number)
    }
    return world.items.list(entries.flatMap(world.values), limit: limit)
  }
}

extension World {
  /// An entry as its items, such as `tea milk`, or nil if its key has none. Siblings are merged.
  package func itemsText(_ entry: Versioned, key: UInt32) -> String? {
    guard items.hasItems(key) else { return nil }
    let names = items.list(values(in: entry), limit: 13)
    let whole = names.isEmpty ? "empty" : names.joined(separator: " ")
    // Thirteen names take more than 24 characters, so a list that was cut never counts as whole.
    return names.count <= 4 || whole.count <= 24
      ? whole : "… " + names.suffix(3).joined(separator: " ")
  }

  /// The items that the write with this number stores.
  package func itemsText(ofWrite value: UInt64, key: UInt32) -> String? {
    itemsText(Versioned(version: .none, value: value), key: key)
  }
}
