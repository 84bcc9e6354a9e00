import Formatting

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

// Reports to the ledger what happens to each write.
extension World {
  /// Called when a write has been given its timestamp, before any replica has it.
  @inline(__always)
  mutating func beginWrite(
    _ entry: Versioned, key: UInt32, coordination: UInt64, waitsForMajority: Bool
  ) {
    if ledger.followsWrites || !waitsForMajority || settings.client.retries > 0 || ledger.hasRepeats
    {
      follow(entry, key: key, coordination, waitsForMajority)
    }
  }

  @inline(never)
  private mutating func follow(
    _ entry: Versioned, key: UInt32, _ coordination: UInt64, _ waitsForMajority: Bool
  ) {
    guard settings.storage.versions == .lastWriteWins else { return }
    var write = OpenWrites.Write(
      entry: entry, waitsForMajority: waitsForMajority, progress: .waiting(coordination))
    if isFromCache(entry.version),
      let at = ledger.acknowledged.acknowledgedAt(entry.value, key: key)
    {
      write.acknowledgment = acknowledgment(of: entry, at: at)
    }
    var latest: OpenWrites.Acknowledged?
    if let advance = ledger.acknowledged.latest(key), !advance.isLost, !isFromCache(advance.version)
    {
      latest = (advance.write, acknowledgment(of: advance.write, at: advance.at))
    }
    ledger.began(write, key: key, after: latest)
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
  private mutating func isFromCache(_ version: Version) -> Bool {
    hosts[Int(version.node)].kind == .cache
  }

  /// Called just before a node stores a version, on its disk or as a hint in a replica's place.
  @inline(never)
  mutating func noteArrival(of entry: Versioned, key: UInt32, at node: NodeID) {
    var held = hosts[node.index].store.get(key)
    if settings.storage.quorum == .sloppy {
      // A coordinator stores its hints before its own copy of the write arrives.
      let hinted = hosts[node.index].hints.latest(key)
      if hinted.version != entry.version { held = merged(held, hinted) }
    }
    // An attempt that never reaches its quorum still spreads from this node.
    if ledger.isRepeated(entry.value), ledger.lost.cause(of: entry.value)?.isOverwrite == false,
      max(held.version, ledger.acknowledged.frontier(key)) < entry.version
    {
      noteStoredAgain(entry, key: key)
    }
    ledger.stored(entry, key: key, over: held, on: node, at: now.nanoseconds)
  }

  /// Called when a write has reached its quorum.
  @inline(never)
  mutating func completeWrite(_ entry: Versioned, key: UInt32, waited: [NodeID]) {
    if ledger.isRepeated(entry.value), entry.version > ledger.acknowledged.frontier(key) {
      noteStoredAgain(entry, key: key)
    }
    ledger.completed(
      entry, key: key, waited: waited, clientsRetry: settings.client.retries > 0,
      at: now.nanoseconds)
  }

  /// Called just before the leader of a log applies a write, once any write has been repeated.
  @inline(never)
  mutating func noteApplying(
    _ entry: Versioned, key: UInt32, at leader: NodeID, wasReplaced: Bool = false,
    inLogOf group: GroupID? = nil
  ) {
    let held = hosts[leader.index].store.get(key)
    ledger.applied(
      entry, key: key, over: held, wasReplaced: wasReplaced, inLogOf: group, at: now.nanoseconds)
  }

  /// Called when a retry stores a write again.
  mutating func noteStoredAgain(_ entry: Versioned, key: UInt32, inLogOf group: GroupID? = nil) {
    let client = acknowledgment(of: entry, at: now.nanoseconds)
    ledger.storedAgain(entry, key: key, by: client, inLogOf: group)
    guard settings.storage.versions == .vector else { return }
    vector.table.change(vector.acknowledged(key), value: entry.value) { $0.isLost = false }
  }
}

// Reports lost writes to the ledger and to the event log.
extension World {
  func lostWrite(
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
  mutating func lostToClocks(_ entry: Versioned, key: UInt32, winner: Versioned) {
    let write = lostWrite(entry, key: key, acknowledged: now.nanoseconds, .clocks, to: winner)
    if ledger.outranked(entry, key: key, by: winner, as: write) { noteLoss(of: write) }
  }

  /// Called when the last copies of some writes to a key are gone.
  mutating func lose(_ writes: [LostWrite], key: UInt32) {
    ledger.destroyed(writes.map { ($0, key) })
    for write in writes { noteLoss(of: write) }
  }

  mutating func lose(newerThan version: Version, key: UInt32, _ cause: LostWrite.Cause) {
    let writes = ledger.acknowledged.newer(than: version, key: key).reversed().map {
      lostWrite($0.write, key: key, acknowledged: $0.at, cause)
    }
    ledger.survived(version, key: key)
    lose(writes, key: key)
    if ledger.acknowledged.hasForgotten(newerThan: version, key: key) {
      noteOverflow(of: .writeHistory)
    }
  }

  private mutating func noteLoss(of write: LostWrite) {
    let reason =
      write.winner.map { "write \($0) by \(name(write.winnerCoordinator!)) has a later timestamp" }
      ?? "no replica has the write (\(write.cause.name))"
    note(
      .storage,
      "acknowledged write \(write.value) of \(write.key) by \(name(write.coordinator)) is lost: "
        + reason)
  }

  /// Call this when a record forgets something that could have been lost.
  mutating func noteOverflow(of record: BoundedRecord) {
    ledger.overflowed(record, at: now)
    logNotices()
  }

  /// Reports a fact to the ledger, and logs what that concludes.
  mutating func report(_ fact: (inout WriteLedger) -> Void) {
    fact(&ledger)
    logNotices()
  }

  mutating func logNotices() {
    for notice in ledger.takeNotices() {
      switch notice {
      case .inNoLog(let group, let writes):
        note(inGroup: group, "\(counted(writes, "acknowledged write")) lost (not in any log)")
      case .missingFromLog(let group, let writes):
        note(
          inGroup: group,
          "the log continues without \(counted(writes, "earlier acknowledged write"))")
      case .overflow(let record):
        if record == .items { items.isExact = false }
        note(.storage, "warning: \(record.warning)")
      }
    }
  }
}
