import Formatting

extension Simulation.State {
  /// Records the acknowledged writes that were lost during the current simulation event. A write is
  /// lost when its last replica is destroyed.
  mutating func settleLosses() {
    let losses = world.deferred.losses
    world.deferred.losses = []
    for loss in losses { noteLosses(of: loss.keys, loss.cause) }
  }

  /// Records the writes that were lost when replicas of these keys were destroyed. An acknowledged
  /// write is lost if no copy of it or of a newer version remains. If the only copy is in a message
  /// in flight or in the queue, the key is checked again later.
  mutating func noteLosses(of affected: ContiguousArray<UInt32>, _ cause: LostWrite.Cause) {
    guard !affected.isEmpty, groups.engine?.reportsLogs != true else { return }
    let keys = keysNotOnDisks(Set(affected).sorted())
    guard !keys.isEmpty else { return }
    guard world.settings.storage.versions != .vector else {
      return noteLostSiblings(of: keys, cause)
    }
    let stored = latestVersions(in: .stored, of: keys)
    let endangered = keys.filter { stored[Int($0)] < world.ledger.acknowledged.frontier($0) }
    guard !endangered.isEmpty else { return }
    let inTransit = latestVersions(in: .transit, of: endangered)
    var queued = Set<UInt64>()
    visitCopies(in: .jobs, of: []) { queued.insert($1.value) }
    for key in endangered {
      let left = max(stored[Int(key)], inTransit[Int(key)])
      if left >= world.ledger.acknowledged.frontier(key) {
        world.ledger.doubt(key, cause.ifMessageIsLost)
      } else if world.ledger.acknowledged.latest(key).map({ queued.contains($0.write.value) })
        == true
      {
        world.ledger.doubt(key, cause)
      } else {
        world.lose(newerThan: left, key: key, cause)
        // An earlier write may be left only in a message.
        if !world.ledger.acknowledged.newer(than: stored[Int(key)], key: key).isEmpty {
          world.ledger.doubt(key, cause.ifMessageIsLost)
        }
      }
    }
  }

  /// The keys with an acknowledged write that no disk has or has superseded. Disks have an index, so this is
  /// much quicker than a search of the hints, which pile up while a node is down.
  private func keysNotOnDisks(_ keys: [UInt32]) -> [UInt32] {
    if world.settings.storage.versions == .vector {
      let sets = siblingSets(in: .disks, of: keys)
      return keys.filter { !world.uncovered($0, by: sets[$0] ?? []).isEmpty }
    }
    return keys.filter { key in
      let frontier = world.ledger.acknowledged.frontier(key)
      return !world.storageNodes.contains {
        frontier <= world.hosts[$0.index].store.get(key).version
      }
    }
  }

  private mutating func noteLostSiblings(of keys: [UInt32], _ cause: LostWrite.Cause) {
    let stored = siblingSets(in: .stored, of: keys)
    let endangered = keys.filter { !world.uncovered($0, by: stored[$0] ?? []).isEmpty }
    guard !endangered.isEmpty else { return }
    let remaining = siblingSets(in: [.stored, .transit], of: endangered)
    for key in endangered {
      let lost = world.uncovered(key, by: remaining[key] ?? [])
      if lost.count < world.uncovered(key, by: stored[key] ?? []).count {
        world.ledger.doubt(key, cause.ifMessageIsLost)
      }
      for sibling in lost {
        world.vector.table.change(world.vector.acknowledged(key), value: sibling.write.value) {
          $0.isLost = true
        }
        let write = world.lostWrite(
          sibling.write, key: key, acknowledged: sibling.acknowledged!, cause)
        world.lose([write], key: key)
      }
    }
  }

  private func siblingSets(in places: CopyPlaces, of keys: [UInt32])
    -> [UInt32: ContiguousArray<UInt32>]
  {
    var sets: [UInt32: ContiguousArray<UInt32>] = [:]
    visitCopies(in: places, of: keys) { key, copy in
      if copy.set != 0 { sets[key, default: []].append(copy.set) }
    }
    return sets
  }

  /// Rechecks the acknowledged writes whose only remaining copy was in a network message or in the
  /// queue. Such a write is lost if that copy never reached a disk.
  mutating func recheckKeysInDoubt() {
    let keys = world.ledger.takeKeysInDoubt()
    for cause in LostWrite.Cause.allCases {
      noteLosses(of: ContiguousArray(keys.filter { $0.cause == cause }.map(\.key)), cause)
    }
  }

  /// Decides on the writes that the queue has lost. One that the database has after all is an ordinary
  /// acknowledged write, and one that is still on its way there is judged at the next sample.
  mutating func settleDroppedWrites() {
    let dropped = world.queuedWrites.dropped
    (world.queuedWrites.dropped, world.deferred.hasDroppedWrites) = ([], false)
    let (keys, values) = (Set(dropped.map(\.key)).sorted(), Set(dropped.map(\.value)))
    var (versions, underWay) = ([UInt64: Version](), Set<UInt64>())
    visitCopies(in: .stored, of: keys) { _, copy in
      guard values.contains(copy.value) else { return }
      versions[copy.value] = max(versions[copy.value] ?? .none, copy.version)
    }
    visitCopies(in: .transit, of: keys) { underWay.insert($1.value) }
    world.messages.visit { if $1.kind.isWriteRequest { underWay.insert($1.entry.value) } }
    var lost: [(write: LostWrite, key: UInt32)] = []
    for var write in dropped {
      let acknowledged = write.acknowledgment!.at
      if let version = versions[write.value], version > .none {
        write.storage = .init(
          version: version, consumer: NodeID(version.node), began: acknowledged,
          at: world.now.nanoseconds)
        world.finishIfComplete(write)
      } else if versions[write.value] != nil || underWay.contains(write.value) {
        world.queuedWrites.dropped.append(write)
      } else {
        let entry = LostWrite(
          cause: .queue, value: write.value, key: world.keyName(write.key),
          coordinator: world.writeQueue!.host, acknowledged: Instant(nanoseconds: acknowledged),
          at: world.now, winner: nil, winnerCoordinator: nil)
        lost.append((entry, write.key))
      }
    }
    world.ledger.destroyed(lost)
  }

  /// Returns the latest version of each of `keys` in these places. The array is indexed by key, and its
  /// entries for other keys are meaningless.
  private func latestVersions(in places: CopyPlaces, of keys: [UInt32]) -> ContiguousArray<Version>
  {
    let world = world
    var latest = ContiguousArray(repeating: Version.none, count: world.keys.count)
    visitCopies(in: places, of: keys) { key, copy in
      // A retried write may have been acknowledged with another version than this copy has.
      latest[Int(key)] = max(latest[Int(key)], copy.version, world.effectiveVersion(copy, key))
    }
    return latest
  }

  /// Searches all disks for acknowledged writes that are gone, but that the ledger doesn't list.
  func missingWrites() -> Int {
    if groups.engine?.reportsLogs == true {
      return max(0, unservedWrites - world.ledger.lost.stranded.count)
    }
    let (cutoff, keys) = (world.ledger.lost.cutoff, Array(0..<UInt32(world.keys.count)))
    if world.settings.storage.versions == .vector {
      let sets = siblingSets(in: .stored, of: keys)
      return keys.reduce(0) { sum, key in
        sum + world.uncovered(key, by: sets[key] ?? []).count { $0.acknowledged! <= cutoff }
      }
    }
    let onDisk = latestVersions(in: .stored, of: keys)
    return keys.reduce(0) { sum, key in
      guard onDisk[Int(key)] < world.ledger.acknowledged.frontier(key) else { return sum }
      let missing = world.ledger.acknowledged.newer(than: onDisk[Int(key)], key: key)
      return sum + missing.count { $0.at <= cutoff }
    }
  }

  // MARK: Siblings

  /// Periodically frees the sibling sets that are no longer referenced.
  mutating func sweepSiblings() {
    guard world.settings.storage.versions == .vector, world.vector.table.isDue else { return }
    var used = ContiguousArray(repeating: false, count: world.vector.table.limit)
    func use(_ set: UInt32) { used[Int(set)] = true }
    world.vector.visit(use)
    visitCopies(in: .all) { use($1.set) }
    for host in world.hosts {
      host.unsynced.visit { use($0.set) }
      host.hints.visitLatest { use($0.set) }
      for hint in host.hints.removedWithItems { use(hint.entry.set) }
    }
    webTier.calls.visit { use($1.entry.set) }
    world.operations.visit {
      use($1.acknowledgedSet)
      use($1.context)
    }
    quorum.antiEntropy.exchanges.visit { _, exchange in
      for entry in exchange.listing { use(entry.entry.set) }
    }
    world.vector.table.sweep(keeping: used)
  }

  // MARK: Disks

  /// Syncs all disks. Called when the disk settings change.
  mutating func syncAll() {
    for node in world.storageNodes { groups.servers.syncDisk(of: node, &world) }
  }

  /// Discards the unsynced writes and hints of a node that crashed.
  mutating func loseUnsynced(_ node: NodeID) {
    guard !world.settings.storage.fsync, world.hosts[node.index].kind == .storage else { return }
    noteUnsyncedLoss()
    var unsynced = world.hosts[node.index].unsynced
    let writes = unsynced.rollBack(
      &world.hosts[node.index].store, interval: world.syncInterval(of: node))
    world.hosts[node.index].unsynced = unsynced
    let hints = world.hosts[node.index].hints.dropUnsynced(since: world.lastSync(of: node))
    if !hints.isEmpty { world.rebuildHintVersions(node) }
    unsyncedWritesLost += writes.count
    world.hintsLost += hints.count
    if !writes.isEmpty || !hints.isEmpty {
      let lost = [(writes.count, "unsynced write"), (hints.count, "unsynced hint")]
        .filter { $0.0 > 0 }.map { counted($0, $1) }
      world.note(.storage, "\(world.name(node)) loses its copy of \(lost.listed)")
    }
    world.noteReplicasLost(writes + hints, .unsynced)
    groups.engine?.loseUnsynced(on: node, &groups.servers, &world)
  }

  /// Wipes a disk, including all its replicas and hints.
  mutating func wipeDisk(_ node: NodeID) {
    let hints = world.hosts[node.index].hints.count
    world.hosts[node.index].store.removeAll()
    world.hosts[node.index].hints.wipe()
    world.hosts[node.index].unsynced.sync()
    groups.engine?.wipe(node, &groups.servers, &world)
    world.hintsLost += hints
    if hints > 0 {
      world.note(
        .storage,
        "\(world.name(node)) loses \(counted(hints, "hint")) that it stored for other nodes")
    }
    world.noteReplicasLost(ContiguousArray(0..<UInt32(world.keys.count)), .wiped)
  }

}

extension LostWrite.Cause {
  /// The cause if the write outlives this one in a message that never arrives. An fsync would have saved
  /// an unsynced write even then.
  fileprivate var ifMessageIsLost: Self { self == .unsynced ? self : .message }
}
