/// The acknowledged writes of a group with one primary, until every member has them on disk.
///
///     1s  n1 logs A and B, and acknowledges both. n2 has only A.
///     2s  n1 dies, and n2 is promoted.                 B is stranded: only n1 has it
///     5s  n1 returns, and rewinds its log.             B is destroyed
///
/// B counts as lost from 2s on. Had n1 been promoted again instead, it would no longer count.
struct WriteAudit {
  typealias Loss = (write: LostWrite, key: UInt32)

  /// Each checkpoint has a copy of that many.
  private static let outOfOrderLimit = 2048

  /// In the order in which they were acknowledged.
  private var writes: ArraySlice<LoggedWrite> = []
  var loggedRetries = LoggedRetries()
  /// The latest write that is no longer followed. A log that has it has all the earlier ones too.
  private var newestReleased: LoggedWrite?
  /// The released writes that `AcknowledgedWrites` lacks, and the latest that was dropped from them.
  private var outOfOrder: ArraySlice<LoggedWrite> = []
  private var forgottenOutOfOrder: LoggedWrite?
  /// Nil if the writes have to be compared with the logs again.
  var continuation: GroupLogs.Continuation?
  /// Why some writes are in no log. They are not lost for as long as a message carries them.
  private(set) var doubt: LostWrite.Cause?
  /// Why a log last lost entries. It is the fate of a write whose acknowledgment was still under way.
  private(set) var lastLoss = LostWrite.Cause.failover

  /// The writes that crashes have discarded since the group last had a running primary.
  var unsynced: [LostWrite] = []
  /// When each server last discarded unsynced entries.
  var crashes: [Int: Instant] = [:]

  var isFull: Bool { writes.count == BoundedRecord.unreplicatedWrites.limit }

  mutating func follow(_ write: LoggedWrite) { writes.append(write) }

  mutating func followInDoubt(_ write: LoggedWrite) {
    writes.append(write)
    doubt = doubt ?? lastLoss
  }

  /// Stops following the oldest writes for as long as they are safe.
  mutating func release(while isSafe: (LoggedWrite) -> Bool) {
    while let write = writes.first, isSafe(write) {
      release(write)
      writes.removeFirst()
    }
    loggedRetries.release(while: isSafe)
  }

  private mutating func release(_ write: LoggedWrite) {
    if write.isOutOfOrder {
      if outOfOrder.count == Self.outOfOrderLimit { forgottenOutOfOrder = outOfOrder.removeFirst() }
      outOfOrder.append(write)
    }
    if let newest = newestReleased,
      (write.timeline, write.position) < (newest.timeline, newest.position)
    {
      return
    }
    newestReleased = write
  }

  mutating func forget(where hasLeft: (LoggedWrite) -> Bool) {
    writes.removeAll(where: hasLeft)
    outOfOrder.removeAll(where: hasLeft)
  }

  /// Forgets the oldest quarter, because a failover loses the newest writes. Returns how many those
  /// were, and the stranded ones among them, which count for good.
  mutating func makeRoom(_ logs: GroupLogs, _ retries: RetriedWrites) -> (count: Int, lost: [Loss])
  {
    let oldest = Array(writes.prefix(writes.count / 4))
    writes.removeFirst(oldest.count)
    var lost: [Loss] = []
    for write in oldest {
      if stranded(write, logs, retries) == nil {
        release(write)
      } else {
        lost.append(loss(of: write, .failover, logs))
      }
    }
    return (oldest.count, lost)
  }

  func missing(fromAll logs: [ReplicationLog], _ retries: RetriedWrites) -> [LoggedWrite] {
    writes.filter { write in logs.allSatisfy { $0.place(of: write, retries) == nil } }
  }

  /// The writes that were left behind by a group's shards, which took along the continuing log.
  func leftBehind(_ logs: GroupLogs) -> [Loss] {
    guard let log = continuation.map({ logs.servers[$0.server].disk.log }) else { return [] }
    return writes.filter { !log.contains($0) }.map { loss(of: $0, .failover, logs) }
  }

  /// Once the group has a running primary, returns the unsynced writes that it never had. A synced disk on
  /// the former primary would not have saved them.
  mutating func takeUnreplicated(_ logs: GroupLogs) -> [LostWrite] {
    guard logs.continuation.isRunningPrimary, let first = unsynced.first else { return [] }
    defer { unsynced = [] }
    let hasCrashed = crashes[logs.continuation.server].map { $0 >= first.acknowledged } ?? false
    return hasCrashed ? [] : unsynced
  }

  // MARK: Comparing with the logs

  /// Removes and returns the writes that are in no log, and whose values are not being `shipped`.
  mutating func takeDestroyed(
    by cause: LostWrite.Cause, _ logs: GroupLogs, shipped: Set<UInt64>, _ retries: RetriedWrites,
    _ acknowledged: AcknowledgedWrites
  ) -> [Loss] {
    var kept = ArraySlice<LoggedWrite>()
    var gone: [LoggedWrite] = []
    doubt = nil
    lastLoss = cause
    for write in writes {
      if let held = logs.place(of: write, retries) {
        kept.append(held)
      } else if shipped.contains(write.value) {
        kept.append(write)
        doubt = cause
      } else {
        gone += Self.writes(behind: write, logs, acknowledged)
      }
    }
    writes = kept
    loggedRetries.forget { retry in
      !logs.members.contains { logs.servers[$0.server].disk.log.contains(retry) }
        && !shipped.contains(retry.value)
    }
    continuation = logs.continuation
    return gone.map { loss(of: $0, cause, logs) }
  }

  /// The writes that are lost with an entry. If a shard's move is lost, the host may still have the key
  /// from the shard's former group: then it lacks none of the writes, or all since it last had the shard.
  private static func writes(
    behind entry: LoggedWrite, _ logs: GroupLogs, _ acknowledged: AcknowledgedWrites
  ) -> [LoggedWrite] {
    guard entry.cameWithShard else { return [entry] }
    let held = logs.store.get(entry.key).version
    let moved = acknowledged.newestVersion(of: entry.key) { $0.write.value == entry.value }
    guard held <= moved else { return [entry] }
    return acknowledged.newer(than: held, key: entry.key).filter { $0.version <= moved }.reversed()
      .map {
        var write = entry
        (write.value, write.coordinator) = ($0.write.value, $0.version.node)
        return write
      }
  }

  /// Returns all writes that are stranded now.
  mutating func compare(with logs: GroupLogs, _ retries: RetriedWrites) -> [LostWrite] {
    continuation = logs.continuation
    let log = logs.continuingLog
    var found: [LostWrite] = []
    for index in writes.indices {
      if let held = log.place(of: writes[index], retries) {
        writes[index] = held
      } else if let write = stranded(writes[index], logs, retries) {
        found.append(write)
      }
    }
    return found
  }

  /// The retries that have overwritten a write in the log which the group continues from.
  func lateAttempts(in logs: GroupLogs, _ acknowledged: AcknowledgedWrites)
    -> [(attempt: LateAttempts.Attempt, key: UInt32)]
  {
    loggedRetries.lateAttempts(in: logs, writes, acknowledged)
  }

  /// Describes the write if the group continues without it, although some server has it.
  func stranded(_ write: LoggedWrite, _ logs: GroupLogs, _ retries: RetriedWrites) -> LostWrite? {
    guard logs.continuingLog.place(of: write, retries) == nil,
      logs.continuation.hasMovedOn(from: write), let holder = logs.holder(of: write, retries)
    else { return nil }
    let time = max(Instant(nanoseconds: write.at), logs.deposition(after: write) ?? logs.now)
    var lost = loss(of: write, .failover, logs, at: time).write
    lost.strandedOn = holder.host
    return lost
  }

  /// Finds the released writes that the continuing log lacks, or returns nil if it has them all. That
  /// takes a wiped disk, or a replica that lags by more writes than the audit holds. `isExact` is false
  /// if some of them are no longer on record.
  mutating func takeReleasedLosses(
    _ logs: GroupLogs, _ acknowledged: AcknowledgedWrites, _ retries: RetriedWrites
  )
    -> (lost: [Loss], isExact: Bool)?
  {
    let log = logs.continuingLog
    guard let newest = newestReleased, !log.contains(newest),
      logs.continuation.hasMovedOn(from: newest)
        || logs.servers[logs.continuation.server].disk.isBlank
    else { return nil }
    let isWiped = log.beginsAfter(newest)
    let followed = Set(writes.map(\.value))
    var lost: [Loss] = []
    var isExact = true
    for key in 0..<UInt32(logs.keyNames.count) {
      guard let generation = logs.generation(key) else { continue }
      let held = acknowledged.newestVersion(of: key) {
        let place = LogPosition(time: $0.version.time)
        // A write from before the shard's last move came into this log with the shard.
        return Int(place.generation) == generation
          ? log.contains(place.timelineID, place.position) : !isWiped
      }
      for gone in acknowledged.newer(than: held, key: key).reversed()
      where !followed.contains(gone.write.value) {
        let write = LostWrite(
          cause: isWiped ? .wiped : .failover, value: gone.write.value,
          key: logs.keyNames[Int(key)], coordinator: NodeID(gone.version.node),
          acknowledged: Instant(nanoseconds: gone.at), at: logs.now, winner: nil,
          winnerCoordinator: nil, group: logs.group)
        lost.append((write, key))
      }
      if acknowledged.hasForgotten(newerThan: held, key: key) { isExact = false }
    }
    for write in outOfOrder where log.place(of: write, retries) == nil {
      lost.append(loss(of: write, isWiped ? .wiped : .failover, logs))
    }
    outOfOrder.removeAll { log.place(of: $0, retries) == nil }
    if forgottenOutOfOrder.map(log.contains) == false { isExact = false }
    // What remains of the released writes ends where the log that lacked the others does.
    var last = newest
    (last.timeline, last.position) = (log.lastTimeline, log.last)
    if let promotion = log.timelines.last, promotion.id > newest.timeline {
      (last.timeline, last.position) = (log.timeline(at: promotion.from - 1), promotion.from - 1)
    }
    newestReleased = isWiped ? nil : last
    return (lost, isExact)
  }

  /// Whatever destroyed the write, a split brain is to blame if a deposed primary acknowledged it.
  func loss(
    of write: LoggedWrite, _ cause: LostWrite.Cause, _ logs: GroupLogs, at time: Instant? = nil
  )
    -> Loss
  {
    let isDivergent = logs.deposition(after: write).map { $0.nanoseconds <= write.at } == true
    let isWiped = continuation.map { logs.servers[$0.server].disk.log.beginsAfter(write) } == true
    // Without a successor, the primary lacks the write because it restarted from an older state.
    let cause = cause == .failover && logs.hasKeptPrimary(since: write) ? .unsynced : cause
    let lost = LostWrite(
      cause: isDivergent ? .splitBrain : isWiped ? .wiped : cause, value: write.value,
      key: logs.keyNames[Int(write.key)], coordinator: NodeID(write.coordinator),
      acknowledged: Instant(nanoseconds: write.at), at: time ?? logs.now, winner: nil,
      winnerCoordinator: nil, group: logs.group)
    return (lost, write.key)
  }
}
