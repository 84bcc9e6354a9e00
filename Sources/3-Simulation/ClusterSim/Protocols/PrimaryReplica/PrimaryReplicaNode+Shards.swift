// Writes the log entries of a shard move. These entries must survive a failover in every
// replication mode.
extension PrimaryReplicaNode {
  /// Appends entries to this primary's log. Returns the log index of the last entry, or nil if this
  /// server is not accepting writes.
  mutating func propose(
    _ records: [LogRecord], now: Int64, _ effects: inout [PrimaryReplicaEffect]
  ) -> UInt64? {
    guard serves(now: now), successor == nil else { return nil }
    for var record in records {
      record.timeline = disk.timeline
      record.writtenAt = now
      disk.log.append(record)
    }
    advance(now, &effects)
    release(now)
    for slot in others { ship(to: slot, now, beats: false, &effects) }
    return last
  }

  /// The highest log index that no failover can lose, whatever the replication mode. With fencing,
  /// an entry is safe once a majority has it, because an election picks the most advanced log among
  /// a majority. Without fencing, any server may be promoted, so every voter must have the entry.
  /// The exception is one that lags on purpose and that no write waits for: it would stall each move.
  ///
  /// The value is 0 until this primary's first entry is safe. Before that, entries from earlier
  /// primaries could still be overwritten if a server with a later timeline than theirs won an
  /// election. For the same reason, Raft never directly commits entries from earlier terms.
  var secured: UInt64 {
    guard role == .primary, isReady else { return 0 }
    var matches = ContiguousArray<UInt64>()
    for slot in voters where options.fencing || slot == Int(me) || !isLeftBehind(slot) {
      matches.append(slot == Int(me) ? last : progress[slot].match)
    }
    matches.sort(by: >)
    let position = options.fencing ? matches[majority - 1] : matches[matches.count - 1]
    return position >= promotedAt ? min(position, applied) : 0
  }

  private func isLeftBehind(_ slot: Int) -> Bool {
    guard exceptions.lag(of: slot) > 0 else { return false }
    return switch options.mode {
    case .async, .semiSync: true
    case .sync: !syncSet.intersection(acknowledgers).contains(slot)
    case .majority:
      acknowledgers.intersection(electors).count { exceptions.lag(of: $0) == 0 }
        >= majorityWriteSize - 1
    }
  }
}
