// This extension changes a replica group's membership. As in Raft, each change is a log entry that
// adds or removes one server. The majorities before and after a change therefore always have a
// server in common.
extension PrimaryReplicaNode {
  /// Starts replicating to a non-voting server: first a snapshot, then the log.
  mutating func addLearner(_ slot: Int, now: Int64, _ effects: inout [PrimaryReplicaEffect]) {
    guard role == .primary, isReady, !voters.union(learners).contains(slot) else { return }
    learners.insert(slot)
    progress[slot] = Progress(next: last + 1, start: applied)
    sendSnapshot(to: slot, now, &effects)
  }

  /// Stops replicating to a non-voting server.
  mutating func removeLearner(_ slot: Int) { learners.remove(slot) }

  /// Whether a server is responsive and has received the whole log except for at most one batch of
  /// entries.
  func hasReceived(_ slot: Int, now: Int64) -> Bool {
    let progress = progress[slot]
    return !progress.isSendingSnapshot && progress.match > 0
      && progress.match + UInt64(options.batch) >= released
      && progress.ackedAt != .min && now - progress.ackedAt <= 2 * options.heartbeat
  }

  /// Whether the last membership change is safe. It is safe once a majority has stored both the
  /// change and an entry from this primary. Before that, a server without these entries could still
  /// become primary (Ongaro's 2015 correction to Raft's single-server changes).
  var membershipIsSettled: Bool {
    role == .primary && isReady
      && isReplicated(max(disk.log.membership.from, promotedAt), byMajorityOf: voters)
  }

  /// The voters from before the last membership change, or nil once a majority of the new voters
  /// has logged the change. Until then, a write needs a majority of both the old and the new voters
  /// (joint majorities: Ongaro, section 4.3).
  ///
  /// After that, the old voters can't elect a primary that lacks the change. Every majority of them
  /// includes a server that has logged it, and an election uses the most up-to-date log that it
  /// finds.
  var outgoingVoters: SlotSet? {
    let memberships = disk.log.memberships
    guard memberships.count > 1, !isReplicated(disk.log.membership.from, byMajorityOf: voters)
    else {
      return nil
    }
    return memberships[memberships.count - 2].voters
  }

  private func isReplicated(_ position: UInt64, byMajorityOf slots: SlotSet) -> Bool {
    var count = 0
    for slot in slots { if slot == Int(me) || progress[slot].match >= position { count += 1 } }
    return count > slots.count / 2
  }

  /// Returns the highest log index that a majority of the given servers have received.
  func position(ofMajorityOf slots: SlotSet) -> UInt64 {
    var positions: [UInt64] = []
    for slot in slots { positions.append(slot == Int(me) ? last : progress[slot].match) }
    return positions.sorted(by: >)[positions.count / 2]
  }

  /// Adds or removes one server, or returns false if the change has to wait. The change takes
  /// effect as soon as it is appended to the log: synchronous replication starts waiting for an
  /// added server and stops waiting for a removed one.
  mutating func change(
    voters new: SlotSet, now: Int64, _ effects: inout [PrimaryReplicaEffect]
  ) -> Bool {
    guard serves(now: now), successor == nil, membershipIsSettled, !new.isEmpty,
      new.symmetricDifference(voters).count == 1
    else { return false }
    syncSet = syncSet.union(new.subtracting(voters)).intersection(new)
    // A removed server becomes a learner, so that it keeps receiving the log until it is shut down.
    // Otherwise it would conclude that its primary had failed.
    learners = learners.union(voters).subtracting(new)
    disk.log.append(
      LogRecord(
        timeline: disk.timeline, kind: .membership(new), writtenAt: now))
    advance(now, &effects)
    release(now)
    for slot in others { ship(to: slot, now, beats: false, &effects) }
    return true
  }

  /// Replaces the voters in one step. This is for a new primary whose log lacks changes of the
  /// members that have been completed.
  mutating func correct(voters new: SlotSet, now: Int64) {
    guard role == .primary, new != voters else { return }
    syncSet = syncSet.intersection(new)
    correct(LogRecord(timeline: .zero, kind: .membership(new)), now: now)
  }

  /// Logs a completed change that this primary's log lacks.
  mutating func correct(_ change: LogRecord, now: Int64) {
    var record = change
    (record.timeline, record.writtenAt) = (disk.timeline, now)
    disk.log.append(record)
  }
}
