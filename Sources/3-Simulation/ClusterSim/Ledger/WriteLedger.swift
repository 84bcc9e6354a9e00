/// Knows which writes were acknowledged, and which of those are lost, as an outside observer would.
///
/// The rest of the simulation reports facts: a write was repeated, stored or acknowledged, copies were
/// destroyed, a group continued from another log. The ledger decides who was overwritten, by `Conflicts`
/// and `LateAttempts`, and who was left out of a log, by `WriteAudit`.
///
/// The swarm checks these invariants:
///
/// - A write counts at most once, under one cause, and only after its acknowledgment.
/// - In a cluster at rest, no counted write can be read, however many others were lost after it.
/// - In a cluster at rest, the only write to a key is counted if it was acknowledged and can't be read.
/// - Once a `BoundedRecord` has forgotten something that matters, the count is no longer exact.
package struct WriteLedger {
  /// Mistakes that tests plant, to show that the swarm finds them.
  enum Bug: CaseIterable { case dropsEveryOtherLoss, countsLossTwice, countsWriteThatCameBack }

  /// What the event log should say.
  enum Notice {
    case inNoLog(group: GroupID, writes: Int)
    case missingFromLog(group: GroupID, earlierWrites: Int)
    case overflow(BoundedRecord)
  }

  package private(set) var lost = LostWrites()
  package private(set) var acknowledged = AcknowledgedWrites()
  /// The records that have forgotten something, each with the time at which it first did.
  private(set) var overflows: [(record: BoundedRecord, at: Instant)] = []
  /// When and why copies of writes were last destroyed, in nanoseconds.
  private(set) var lastDestruction = (at: Int64.min, cause: LostWrite.Cause.wiped)
  /// The keys with an acknowledged write that is on no disk, but was still in a message or in the queue
  /// when last checked. `cause` applies if that copy is lost too.
  private(set) var keysInDoubt: [(key: UInt32, cause: LostWrite.Cause)] = []
  private var retries = RetriedWrites()
  private var conflicts = Conflicts()
  private var lateAttempts = LateAttempts()
  /// One for each group, if the groups have one primary each.
  private var audits: [WriteAudit] = []
  /// The writes that an audit forgot before every member had them.
  private(set) var unauditedWrites = 0
  private var notices: [Notice] = []
  var bug: Bug?

  /// Whether each write under last-write-wins must be reported as it is stored and completed.
  @inline(__always)
  var followsWrites: Bool { conflicts.isOn }
  @inline(__always)
  var hasRepeats: Bool { retries.hasRepeats }
  @inline(__always)
  func isRepeated(_ value: UInt64) -> Bool { hasRepeats && retries[value].isRepeated }

  /// Whether some acknowledged write will be overwritten when the replicas have converged.
  var hasDoomedWrites: Bool { doomedWrites > 0 || hasVictimsOfRetries }
  /// The losers of conflicts that don't count yet, because some replica still has them.
  var doomedWrites: Int { conflicts.doomedCount }
  var hasVictimsOfRetries: Bool { lateAttempts.hasVictims }
  var conflictCounts: (lost: Int, open: Int) { (conflicts.count, conflicts.openCount) }
  /// The writes that were not checked for loss, because too many were open at once.
  var untrackedWrites: Int { conflicts.untracked + unauditedWrites }
  /// Whether the only copy of some acknowledged write is still under way.
  var hasWritesInDoubt: Bool { !keysInDoubt.isEmpty || audits.contains { $0.doubt != nil } }

  mutating func takeNotices() -> [Notice] {
    defer { notices = [] }
    return notices
  }

  // MARK: The life of a write

  /// A write that may have been stored is sent again. `acknowledgedAt` is given if that happens even
  /// after its acknowledgment.
  mutating func repeated(_ value: UInt64, acknowledgedAt: Int64? = nil) {
    retries.update(value) {
      $0.isRepeated = true
      $0.acknowledgedAt = $0.acknowledgedAt ?? acknowledgedAt
    }
  }

  /// An attempt has been given its timestamp, and no replica has it yet.
  mutating func began(
    _ write: OpenWrites.Write, key: UInt32, after latest: OpenWrites.Acknowledged?
  ) {
    conflicts.begin(write, key: key, isRetried: isRepeated(write.entry.value), after: latest)
  }

  /// An attempt has arrived at a replica that holds `held`. It can spread from there, even if it never
  /// reaches its quorum.
  mutating func stored(
    _ entry: Versioned, key: UInt32, over held: Versioned, on node: NodeID, at now: Int64
  ) {
    conflicts.byKey[key]?.receive(entry.version, at: node, holding: held)
    // The attempt that was acknowledged may still be reaching replicas, and is not a late one.
    guard hasRepeats, retries[entry.value].acknowledgedAt != nil,
      max(held.version, acknowledged.frontier(key)) < entry.version
    else { return }
    addLateAttempt(entry, key: key, over: held.value, wasReplaced: false, at: now)
  }

  /// An attempt has reached its quorum, with the replicas `waited`.
  mutating func completed(
    _ entry: Versioned, key: UInt32, waited: [NodeID], clientsRetry: Bool, at now: Int64
  ) {
    checkIsOnRecord(entry.value, at: now)
    let record = isRepeated(entry.value) ? retries[entry.value] : RetriedWrites.Record()
    switch conflicts.byKey[key]?.complete(entry.version, waited: waited, as: record, at: now) {
    case .undid(let value)?:
      addLateAttempt(entry, key: key, over: value, wasReplaced: record.replacedBy != nil, at: now)
    case .replaced(let value, let isAcknowledged)?:
      lateAttempts.spare(value, key: key, before: entry.version)
      let mayBeRepeated = isRepeated(value) || !isAcknowledged && (clientsRetry || hasRepeats)
      if mayBeRepeated || lateAttempts.hasAttempts(on: key) {
        noteReplaced(value, by: entry.version)
      }
    case nil: break
    }
  }

  /// An attempt can be judged only if the record of its write's other attempts is whole.
  private mutating func checkIsOnRecord(_ value: UInt64, at now: Int64) {
    guard value <= retries.highestForgotten, value > 0 else { return }
    overflowed(.retriedWrites, at: Instant(nanoseconds: now))
  }

  private mutating func noteReplaced(_ value: UInt64, by version: Version) {
    retries.update(value) { $0.replacedBy = max($0.replacedBy ?? .none, version) }
  }

  /// The leader of a log applies an entry. `wasReplaced` is whether the log has the same write before
  /// `held`, and `group` is given if it has a primary. Nothing need be reported until a write is repeated.
  mutating func applied(
    _ entry: Versioned, key: UInt32, over held: Versioned, wasReplaced: Bool,
    inLogOf group: GroupID?,
    at now: Int64
  ) {
    guard held.version < entry.version, held.value != entry.value else { return }
    checkIsOnRecord(entry.value, at: now)
    if let group, isRepeated(entry.value) {
      let attempt = LateAttempts.Attempt(
        entry: entry, storedAt: now, acknowledgedAt: retries[entry.value].acknowledgedAt,
        held: held.value, wasReplaced: wasReplaced)
      if !audits[group].loggedRetries.follow(attempt, key: key, over: held) {
        overflowed(.unreplicatedWrites, at: Instant(nanoseconds: now))
      }
    }
    guard wasReplaced || retries[entry.value].acknowledgedAt != nil,
      acknowledged.frontier(key) < entry.version
    else { return lateAttempts.spare(held.value, key: key, before: entry.version) }
    addLateAttempt(entry, key: key, over: held.value, wasReplaced: wasReplaced, at: now)
  }

  private mutating func addLateAttempt(
    _ entry: Versioned, key: UInt32, over held: UInt64, wasReplaced: Bool, at now: Int64
  ) {
    let open = conflicts.byKey[key] ?? OpenWrites()
    var predecessor = open.lastAcknowledged(before: entry.version).map {
      (entry: $0.entry, at: $0.acknowledgment.at)
    }
    if let value = predecessor?.entry.value,
      let heir = open.writes.last(where: {
        $0.ancestor?.entry.value == value && $0.entry.value != value
      })
    {
      noteReplaced(value, by: heir.entry.version)
    }
    if predecessor == nil, !open.hasCompletedWrite(after: entry.version),
      let latest = acknowledged.latest(key), !latest.isLost, latest.version < entry.version
    {
      predecessor = (latest.write, latest.at)
    }
    let attempt = LateAttempts.Attempt(
      entry: entry, storedAt: now, acknowledgedAt: retries[entry.value].acknowledgedAt, held: held,
      wasReplaced: wasReplaced, predecessor: predecessor)
    lateAttempts.add(attempt, key: key)
  }

  /// The database has stored a write that the queue acknowledged at `acknowledgedAt`, in place of one that
  /// began after that and went past the queue.
  mutating func delivered(
    _ entry: Versioned, key: UInt32, acknowledgedAt: Int64,
    over overtaker: LateAttempts.Acknowledged, at now: Int64
  ) {
    if retries[overtaker.entry.value].replacedBy == entry.version {
      retries.update(overtaker.entry.value) { $0.replacedBy = nil }
    }
    let attempt = LateAttempts.Attempt(
      entry: entry, storedAt: now, acknowledgedAt: acknowledgedAt, held: 0, wasReplaced: false,
      predecessor: overtaker)
    lateAttempts.add(attempt, key: key)
  }

  /// A client has heard that its write succeeded.
  @inline(__always)
  mutating func acknowledge(_ write: Versioned, _ operation: Operation, at now: Int64)
    -> AcknowledgedWrites.Outcome
  {
    let outcome = acknowledged.acknowledge(
      write, key: operation.key, invoked: operation.invoked, at: now)
    return followsWrites || hasRepeats ? follow(write, operation, outcome, at: now) : outcome
  }

  @inline(never)
  private mutating func follow(
    _ write: Versioned, _ operation: Operation, _ outcome: AcknowledgedWrites.Outcome, at now: Int64
  ) -> AcknowledgedWrites.Outcome {
    let (key, isRetried) = (operation.key, isRepeated(write.value))
    if isRetried { repeated(write.value, acknowledgedAt: now) }
    conflicts.byKey[key]?.acknowledge(
      write, .init(at: now, location: operation.location, phase: operation.phase),
      isRetried: isRetried)
    if case .lost = outcome { return outcome }
    lateAttempts.acknowledge((write, now), key: key, invoked: operation.invoked)
    let winner = lateAttempts.attempt(outranking: write, key: key, invoked: operation.invoked)
    return winner.map { .lost(winner: $0) } ?? outcome
  }

  // MARK: Losses

  /// A write was acknowledged although an earlier one has a later timestamp. Returns whether it is
  /// lost, because another attempt of it may have had a better clock.
  mutating func outranked(
    _ entry: Versioned, key: UInt32, by winner: Versioned, as write: LostWrite
  )
    -> Bool
  {
    let record = retries[entry.value]
    if record.isRepeated {
      let isBack = conflicts.byKey[key]?.writes.contains {
        $0.entry.value == entry.value && winner.version < $0.entry.version
      }
      if winner.value == entry.value || record.replacedBy != nil || isBack == true { return false }
    }
    acknowledged.markLost(entry.version, key: key)
    return enter(write, key: key)
  }

  mutating func copiesDestroyed(_ cause: LostWrite.Cause, at now: Int64) {
    lastDestruction = (now, cause)
  }

  /// The last copies of these writes are gone, or were rolled back.
  mutating func destroyed(_ writes: [(write: LostWrite, key: UInt32)]) {
    var values: [UInt32: Set<UInt64>] = [:]
    for (write, key) in writes {
      enter(write, key: key)
      values[key, default: []].insert(write.value)
    }
    for key in values.keys.sorted() { acknowledged.markLost(values: values[key]!, key: key) }
  }

  /// This version is the newest that is left of a key. If it was counted as overwritten while a copy was
  /// still under way, the writes that took its place are gone, and it is not lost after all.
  mutating func survived(_ version: Version, key: UInt32) {
    conflicts.byKey[key]?.spare(version)
    guard lost.overwritten > 0, let value = acknowledged.lostValue(at: version, key: key),
      lost.remove(value) != nil
    else { return }
    acknowledged.markFound(value, key: key)
  }

  /// The only copy of one of a key's writes is under way.
  mutating func doubt(_ key: UInt32, _ cause: LostWrite.Cause) { keysInDoubt.append((key, cause)) }

  /// Returns the keys in doubt, which the caller must check again.
  mutating func takeKeysInDoubt() -> [(key: UInt32, cause: LostWrite.Cause)] {
    defer { keysInDoubt = [] }
    return keysInDoubt
  }

  /// A retry has stored a write again, which is then no longer lost. `group` is given if it has a
  /// primary, whose log has the write.
  mutating func storedAgain(
    _ entry: Versioned, key: UInt32, by client: OpenWrites.Acknowledgment, inLogOf group: GroupID?
  ) {
    if let group, lost.isStranded(entry.value) { audits[group].continuation = nil }
    guard bug != .countsWriteThatCameBack, let found = lost.remove(entry.value) else { return }
    acknowledged.markFound(entry.value, key: key)
    var client = client
    client.at = found.acknowledged.nanoseconds
    conflicts.byKey[key]?.acknowledge(entry, client, isRetried: true)
    // A late attempt with a newer version will take its place again, as when a new primary replays both.
    lateAttempts.acknowledge((entry, client.at), key: key, invoked: .min)
    guard let group else { return }
    var logged = LoggedWrite(entry, key: key, at: client.at)
    logged.coordinator = found.coordinator.rawValue
    audits[group].follow(logged)
  }

  /// Whether `settle` has anything to do.
  var hasOpenWrites: Bool { !conflicts.byKey.isEmpty || !lateAttempts.isEmpty }

  /// Counts the overwritten writes that the replicas have discarded. Returns the clients of those that
  /// lost a conflict.
  mutating func settle(_ evidence: some LedgerEvidence, at now: Instant)
    -> [OpenWrites.Acknowledgment]
  {
    for victim in lateAttempts.settle(retries, acknowledged, evidence) {
      // A stranded write is counted already.
      if lost.isStranded(victim.write.value) { continue }
      enter(victim, .repeated, evidence)
    }
    let losers = conflicts.settle(retries, acknowledged, evidence)
    if conflicts.untracked > 0 { overflowed(.openWrites, at: now) }
    return losers.filter { enter($0.write, .conflict, evidence) }.map(\.client)
  }

  @discardableResult
  private mutating func enter(
    _ loser: Overwritten, _ cause: LostWrite.Cause, _ evidence: some LedgerEvidence
  ) -> Bool {
    acknowledged.markLost(loser.write.version, key: loser.key)
    return enter(evidence.describe(loser, cause), key: loser.key)
  }

  /// Returns false if the write is counted already, as when it lost both a conflict and its last copy.
  @discardableResult
  private mutating func enter(_ write: LostWrite, key: UInt32) -> Bool {
    conflicts.byKey[key]?.removeAll { $0.entry.value == write.value }
    lateAttempts.spare(write.value, key: key)
    guard !lost.isPermanent(write.value) else { return false }
    if bug == .dropsEveryOtherLoss, write.value.isMultiple(of: 2) { return false }
    if bug == .countsLossTwice { lost.append(write) }
    lost.append(write)
    if lost.hasForgotten { overflowed(.lostWrites, at: write.at) }
    return true
  }

  // MARK: Groups with one primary

  func continuation(of group: GroupID) -> GroupLogs.Continuation? { audits[group].continuation }
  /// Why some of the group's writes are only in a message, or nil if none is.
  func doubt(inGroup group: GroupID) -> LostWrite.Cause? { audits[group].doubt }

  func has(_ write: LoggedWrite, _ log: ReplicationLog) -> Bool {
    log.place(of: write, retries) != nil
  }

  /// The number of the group's acknowledged writes that this log lacks, although another has them.
  func countMissing(from log: ReplicationLog, inGroup group: GroupID) -> Int {
    audits[group].missing(fromAll: [log], retries).count { $0.at <= lost.cutoff }
  }

  /// The group's acknowledged writes that none of these logs has, and that don't count as lost yet.
  func writes(beyond logs: [ReplicationLog], inGroup group: GroupID) -> [LoggedWrite] {
    audits[group].missing(fromAll: logs, retries).filter {
      !lost.isStranded($0.value) && !lost.isPermanent($0.value)
    }
  }

  mutating func groupAdded() { audits.append(WriteAudit()) }

  mutating func lastGroupRemoved(_ logs: GroupLogs) {
    enterUnlogged(audits.removeLast().leftBehind(logs), logs.group)
    lost.setStranded([], ofGroup: logs.group)
  }

  /// A write was acknowledged that is in the log which its group continues from. Returns false if the
  /// ledger has to see all logs after all.
  mutating func logged(_ write: LoggedWrite, inContinuationOf group: GroupID) -> Bool {
    guard !audits[group].isFull else { return false }
    audits[group].follow(write)
    return true
  }

  /// A write was acknowledged that may be in a deposed primary's log, or in none: a primary can die
  /// while its answer is under way.
  mutating func logged(_ write: LoggedWrite, _ logs: GroupLogs, isShipped: @autoclosure () -> Bool)
  {
    let group = logs.group
    if audits[group].isFull {
      let forgotten = audits[group].makeRoom(logs, retries)
      unauditedWrites += forgotten.count
      overflowed(.unreplicatedWrites, at: logs.now)
      enterUnlogged(forgotten.lost, group)
      if !forgotten.lost.isEmpty { groupContinued(logs) }
    }
    guard let held = logs.place(of: write, retries) else {
      if isShipped() { return audits[group].followInDoubt(write) }
      return enterUnlogged([audits[group].loss(of: write, audits[group].lastLoss, logs)], group)
    }
    audits[group].follow(held)
    if let stranded = audits[group].stranded(held, logs, retries) { lost.append(stranded) }
  }

  /// Every member has on disk the oldest writes, for as long as `isEverywhere` holds.
  mutating func replicated(in group: GroupID, while isEverywhere: (LoggedWrite) -> Bool) {
    audits[group].release(while: isEverywhere)
  }

  /// Some keys have moved to another group, with the writes that this log has.
  mutating func keysLeft(
    _ group: GroupID, with log: ReplicationLog, where hasLeft: (UInt32) -> Bool
  ) {
    let retries = retries
    audits[group].forget { hasLeft($0.key) && log.place(of: $0, retries) != nil }
  }

  /// A server has discarded the entries that it had not synced. Call this before `entriesLost`.
  mutating func crashed(_ server: Int, in group: GroupID, at now: Instant) {
    audits[group].crashes[server] = now
  }

  /// A log has lost entries. The writes with the values `shipped` are on their way to a replica.
  mutating func entriesLost(_ cause: LostWrite.Cause, _ logs: GroupLogs, shipped: Set<UInt64>) {
    let gone = audits[logs.group].takeDestroyed(
      by: cause, logs, shipped: shipped, retries, acknowledged)
    enterUnlogged(gone, logs.group)
    groupContinued(logs)
  }

  /// A group may continue from another log than before.
  mutating func groupContinued(_ logs: GroupLogs) {
    let group = logs.group
    for write in audits[group].takeUnreplicated(logs) where lost.cause(of: write.value) == .unsynced
    {
      lost.blame(.failover, for: write.value)
    }
    let stranded = audits[group].compare(with: logs, retries).filter { !lost.isPermanent($0.value) }
    lost.setStranded(stranded, ofGroup: group)
    for (attempt, key) in audits[group].lateAttempts(in: logs, acknowledged)
    where !lost.isPermanent(attempt.victim!.entry.value) {
      lateAttempts.restore(attempt, key: key)
    }
    guard let earlier = audits[group].takeReleasedLosses(logs, acknowledged, retries) else {
      return
    }
    let before = lost.count
    destroyed(earlier.lost)
    if !earlier.isExact { overflowed(.writeHistory, at: logs.now) }
    notices.append(.missingFromLog(group: group, earlierWrites: lost.count - before))
  }

  private mutating func enterUnlogged(_ writes: [WriteAudit.Loss], _ group: GroupID) {
    guard !writes.isEmpty else { return }
    destroyed(writes)
    if audits.groupIDs.contains(group) {
      audits[group].unsynced += writes.map(\.write).filter { $0.cause == .unsynced }
    }
    notices.append(.inNoLog(group: group, writes: writes.count))
  }

  // MARK: Limits

  /// Writes that are acknowledged after this time don't count as lost.
  mutating func ignoreWrites(after time: Instant) { lost.cutoff = time.nanoseconds }

  /// A record has forgotten something that could have been lost.
  mutating func overflowed(_ record: BoundedRecord, at time: Instant) {
    guard !overflows.contains(where: { $0.record == record }) else { return }
    overflows.append((record, time))
    notices.append(.overflow(record))
    if record != .items { lost.isExact = false }
  }
}
