/// Knows which writes were acknowledged, and which of those are lost, as an outside observer would.
///
/// The rest of the simulation reports facts: a write was repeated, stored or acknowledged, copies were
/// destroyed, a group continued without some writes. The ledger decides who was overwritten, by
/// `Conflicts` and `LateAttempts`, and counts each write at most once.
struct WriteLedger {
  /// Mistakes that tests plant, to show that the swarm finds them.
  enum Bug: CaseIterable { case dropsEveryOtherLoss, countsLossTwice }

  private(set) var lost = LostWrites()
  private(set) var acknowledged = AcknowledgedWrites()
  /// The records that have forgotten something, each with the time at which it first did.
  private(set) var overflows: [(record: BoundedRecord, at: Instant)] = []
  /// When and why copies of writes were last destroyed, in nanoseconds.
  private(set) var lastDestruction = (at: Int64.min, cause: LostWrite.Cause.wiped)
  /// The keys whose latest acknowledged write is on no disk, but was still in a message or in the queue
  /// when last checked. `cause` applies if that copy is lost too.
  private(set) var keysInDoubt: [(key: UInt32, cause: LostWrite.Cause)] = []
  private var retries = RetriedWrites()
  private var conflicts = Conflicts()
  private var lateAttempts = LateAttempts()
  var bug: Bug?

  /// Whether each write under last-write-wins must be reported as it is stored and completed.
  @inline(__always)
  var followsWrites: Bool { conflicts.isOn }
  @inline(__always)
  var hasRepeats: Bool { retries.hasRepeats }
  @inline(__always)
  func isRepeated(_ value: UInt64) -> Bool { hasRepeats && retries[value].isRepeated }

  /// Whether some acknowledged write will be overwritten when the replicas have converged.
  var hasDoomedWrites: Bool { conflicts.hasLosers || hasVictimsOfRetries }
  var hasVictimsOfRetries: Bool { lateAttempts.hasVictims }
  var conflictCounts: (lost: Int, open: Int) { (conflicts.count, conflicts.openCount) }
  /// The writes that were not checked for conflicts, because too many were open at once.
  var untrackedWrites: Int { conflicts.untracked }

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

  private mutating func noteReplaced(_ value: UInt64, by version: Version) {
    retries.update(value) { $0.replacedBy = max($0.replacedBy ?? .none, version) }
  }

  /// The leader of a log applies an entry. `wasReplaced` is whether the log has the same write before
  /// `held`. Nothing need be reported until a write is repeated.
  mutating func applied(
    _ entry: Versioned, key: UInt32, over held: Versioned, wasReplaced: Bool, at now: Int64
  ) {
    guard held.version < entry.version, held.value != entry.value else { return }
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

  /// The only copy of a key's latest write is under way.
  mutating func doubt(_ key: UInt32, _ cause: LostWrite.Cause) { keysInDoubt.append((key, cause)) }

  /// Returns the keys in doubt, which the caller must check again.
  mutating func takeKeysInDoubt() -> [(key: UInt32, cause: LostWrite.Cause)] {
    defer { keysInDoubt = [] }
    return keysInDoubt
  }

  /// A group continues from a log that lacks exactly these writes, which another server still has.
  mutating func groupContinued(_ group: Int, without stranded: [LostWrite]) {
    let counted = Set(lost.latest.map(\.value))
    lost.setStranded(stranded.filter { !counted.contains($0.value) }, ofGroup: group)
  }

  /// A write was acknowledged after its group had continued without it.
  mutating func stranded(_ write: LostWrite) { lost.append(write) }

  /// A retry has stored a write again. If that was lost, returns its former entry.
  mutating func storedAgain(_ entry: Versioned, key: UInt32, by client: OpenWrites.Acknowledgment)
    -> LostWrite?
  {
    guard let found = lost.remove(entry.value) else { return nil }
    acknowledged.markFound(entry.value, key: key)
    var client = client
    client.at = found.acknowledged.nanoseconds
    conflicts.byKey[key]?.acknowledge(entry, client, isRetried: true)
    return found
  }

  /// Whether `settle` has anything to do.
  var hasOpenWrites: Bool { !conflicts.byKey.isEmpty || !lateAttempts.isEmpty }

  /// Counts the overwritten writes that the replicas have discarded. Returns the clients of those that
  /// lost a conflict.
  mutating func settle(_ evidence: some LedgerEvidence) -> [OpenWrites.Acknowledgment] {
    for victim in lateAttempts.settle(retries, acknowledged, evidence) {
      // A stranded write is counted already.
      if lost.stranded.contains(where: { $0.value == victim.write.value }) { continue }
      enter(victim, .repeated, evidence)
    }
    return conflicts.settle(retries, acknowledged, evidence)
      .filter { enter($0.write, .conflict, evidence) }.map(\.client)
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
    guard !lost.latest.contains(where: { $0.value == write.value }) else { return false }
    if bug == .dropsEveryOtherLoss, write.value.isMultiple(of: 2) { return false }
    if bug == .countsLossTwice { lost.append(write) }
    lost.append(write)
    return true
  }

  // MARK: Limits

  /// Writes that are acknowledged after this time don't count as lost.
  mutating func ignoreWrites(after time: Instant) { lost.cutoff = time.nanoseconds }

  /// A record has forgotten something that could have been lost. Returns false if it has before.
  mutating func overflowed(_ record: BoundedRecord, at time: Instant) -> Bool {
    guard !overflows.contains(where: { $0.record == record }) else { return false }
    overflows.append((record, time))
    if record != .items { lost.isExact = false }
    return true
  }
}
