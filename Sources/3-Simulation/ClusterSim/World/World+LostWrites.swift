extension Settings.Storage {
  /// Whether a write waits for its full quorum, and no other node may stand in for a replica.
  @inline(__always)
  var writesAreStrict: Bool { (quorum == .strict || writeLevel.isLocationAware) && !partialQuorum }

  /// Whether timestamps decide between two writes to a key. In a replicated log, its order does.
  @inline(__always)
  public var lastWriteWins: Bool {
    versions == .lastWriteWins && (engine == .leaderless || engine == .multiPrimary)
  }
}

// Follows each write through the replicas, to find those that last-write-wins overwrites.
extension World {
  /// Called when a write has been given its version, before any replica has it.
  @inline(__always)
  mutating func beginWrite(
    _ entry: Versioned, key: UInt32, coordination: UInt64, waitsForMajority: Bool
  ) {
    if overwrites.isOn || !waitsForMajority || settings.client.retries > 0 || !retriedWrites.isEmpty
    {
      follow(entry, key: key, coordination, waitsForMajority)
    }
  }

  @inline(never)
  private mutating func follow(
    _ entry: Versioned, key: UInt32, _ coordination: UInt64, _ waitsForMajority: Bool
  ) {
    guard settings.storage.versions == .lastWriteWins else { return }
    overwrites.isOn = true
    if !waitsForMajority { overwrites.hasMinorityWrites = true }
    if overwrites.byKey[key] == nil {
      overwrites.byKey[key] = OpenWrites()
      overwrites.keys.append(key)
    }
    if overwrites.byKey[key]!.writes.isEmpty { restoreLatestWrite(of: key) }
    var write = OpenWrites.Write(
      entry: entry, waitsForMajority: waitsForMajority, progress: .waiting(coordination))
    if isFromCache(entry.version), let at = acknowledged.acknowledgedAt(entry.value, key: key) {
      write.acknowledgment = acknowledgment(of: entry, at: at)
    }
    overwrites.byKey[key]!.begin(write, isRetried: retriedWrites.contains(entry.value))
  }

  /// A key whose only open write is its latest acknowledged one has no record. This makes it again.
  private mutating func restoreLatestWrite(of key: UInt32) {
    guard let latest = acknowledged.latest(key), !latest.isLost, !isFromCache(latest.version) else {
      return
    }
    let write = OpenWrites.Write(
      entry: latest.write, waitsForMajority: !overwrites.hasMinorityWrites,
      progress: .completed(at: latest.at),
      acknowledgment: acknowledgment(of: latest.write, at: latest.at), isRestored: true)
    overwrites.byKey[key]!.begin(write, isRetried: false)
  }

  /// Stands in for an acknowledgment whose client is no longer on record.
  private mutating func acknowledgment(of write: Versioned, at time: Int64)
    -> OpenWrites.Acknowledgment
  {
    .init(
      at: time, location: UInt8(hosts[Int(write.version.node)].location),
      phase: metrics.currentPhase)
  }

  /// Whether a write-back cache acknowledged the version before the database had it.
  mutating func isFromCache(_ version: Version) -> Bool { hosts[Int(version.node)].kind == .cache }

  /// Called just before a node stores a version, on its disk or as a hint in a replica's place.
  @inline(never)
  mutating func noteArrival(of entry: Versioned, key: UInt32, at node: NodeID) {
    var held = hosts[node.index].store.get(key)
    if settings.storage.quorum == .sloppy {
      // A coordinator stores its hints before its own copy of the write arrives.
      let hinted = hosts[node.index].hints.latest(key)
      if hinted.version != entry.version { held = merged(held, hinted) }
    }
    overwrites.byKey[key]?.receive(entry.version, at: node, holding: held)
    // The attempt that was acknowledged may still be reaching replicas, and is not a late one.
    if let time = acknowledgedRetries.time(of: entry.value),
      entry.version > acknowledged.frontier(key)
    {
      overwrites.byKey[key]?.overwrite(held, with: entry, acknowledgedAt: time)
    }
  }

  /// Called when a write has reached its quorum. If it was lost, this attempt has brought it back.
  @inline(never)
  mutating func completeWrite(_ entry: Versioned, key: UInt32, waited: [NodeID]) {
    if retriedWrites.contains(entry.value), entry.version > acknowledged.frontier(key),
      let found = lostWrites.remove(entry.value)
    {
      let client = acknowledgment(of: entry, at: found.acknowledged.nanoseconds)
      overwrites.byKey[key]?.acknowledge(entry, client, isRetried: true)
    }
    let isLateRetry =
      retriedWrites.contains(entry.value) && overwrites.replacedValues.contains(entry.value)
    guard
      let replaced = overwrites.byKey[key]?.complete(
        entry.version, waited: waited, isLateRetry: isLateRetry,
        acknowledgedAt: acknowledgedRetries.time(of: entry.value), at: now.nanoseconds)
    else { return }
    if retriedWrites.contains(replaced.value)
      || !replaced.isAcknowledged && settings.client.retries > 0
    {
      overwrites.replacedValues.insert(replaced.value)
    }
  }

  @inline(never)
  mutating func noteAcknowledgment(of write: Versioned, _ operation: Operation) {
    overwrites.byKey[operation.key]?.acknowledge(
      write, .init(at: now.nanoseconds, location: operation.location, phase: operation.phase),
      isRetried: retriedWrites.contains(write.value))
  }
}

// Enters lost writes in the ledger.
extension World {
  mutating func lostWrite(
    _ write: Versioned, key: UInt32, acknowledged: Int64, _ cause: LostWrite.Cause,
    to winner: Versioned? = nil
  ) -> LostWrite {
    LostWrite(
      cause: cause, value: write.value, key: keys.names[Int(key)],
      coordinator: NodeID(write.version.node), acknowledged: Instant(nanoseconds: acknowledged),
      at: now, winner: winner?.value, winnerCoordinator: winner.map { NodeID($0.version.node) },
      group: hasGroups ? shardGroup(of: key) : nil)
  }

  /// Called when a write is acknowledged although an earlier one has a later timestamp.
  @inline(never)
  mutating func lostToClocks(_ write: Versioned, key: UInt32, winner: Versioned) {
    // Another attempt of the write may have had a better clock.
    if retriedWrites.contains(write.value),
      winner.value == write.value || overwrites.replacedValues.contains(write.value)
        || overwrites.byKey[key]?.writes.contains(where: {
          $0.entry.value == write.value && winner.version < $0.entry.version
        }) == true
    {
      return
    }
    lose(lostWrite(write, key: key, acknowledged: now.nanoseconds, .clocks, to: winner), key: key)
  }

  mutating func lose(_ write: LostWrite, key: UInt32) {
    lostWrites.append(write)
    overwrites.byKey[key]?.removeAll { $0.entry.value == write.value }
    let reason =
      write.winner.map { "write \($0) by \(name(write.winnerCoordinator!)) has a later timestamp" }
      ?? "no replica has the write (\(write.cause.name))"
    note(
      .storage,
      "acknowledged write \(write.value) of \(write.key) by \(name(write.coordinator)) is lost: "
        + reason)
  }

  mutating func lose(newerThan version: Version, key: UInt32, _ cause: LostWrite.Cause) {
    for advance in acknowledged.newer(than: version, key: key).reversed() {
      lose(lostWrite(advance.write, key: key, acknowledged: advance.at, cause), key: key)
    }
    if acknowledged.hasForgotten(newerThan: version, key: key) { noteOverflow(of: .writeHistory) }
    acknowledged.markLost(newerThan: version, key: key)
  }

  /// Call this when a record forgets something that could have been lost.
  mutating func noteOverflow(of record: BoundedRecord) {
    guard !overflows.contains(where: { $0.record == record }) else { return }
    overflows.append((record, now))
    if record == .items { items.isExact = false } else { lostWrites.isExact = false }
    note(.storage, "warning: \(record.warning)")
  }
}
