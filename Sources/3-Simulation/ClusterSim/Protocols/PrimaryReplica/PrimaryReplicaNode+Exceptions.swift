/// The servers of a replica group that are not ordinary members. See `MemberProperties`.
struct MemberExceptions {
  var nonVoting = SlotSet()
  var neverPromoted = SlotSet()
  var neverAcknowledging = SlotSet()
  /// For each slot, the nanoseconds by which its log lags. Empty if no server lags.
  var lags: [Int64] = []
  /// For each slot that has one, the nanoseconds after a write before which it doesn't replay it.
  var replayLags: [Int: Int64] = [:]

  func lag(of slot: Int) -> Int64 { slot < lags.count ? lags[slot] : 0 }

  /// Whether a primary may hand its role to this server without an operator's order. A server that
  /// lags on purpose would never have the whole log.
  func allowsHandover(to slot: Int) -> Bool { !neverPromoted.contains(slot) && lag(of: slot) == 0 }
}

// Says which servers count toward an election or a write, and what a lagging server may receive.
extension PrimaryReplicaNode {
  /// The members whose votes elect a primary, and of which a majority write needs more than half.
  var electors: SlotSet {
    let voting = voters.subtracting(exceptions.nonVoting)
    return voting.isEmpty ? voters : voting
  }

  /// The other members whose acknowledgments count for a write.
  var acknowledgers: SlotSet { voters.subtracting(exceptions.neverAcknowledging).removing(Int(me)) }

  /// How many replicas a semi-synchronous write waits for.
  var semiSyncSize: Int { max(1, options.minReplicas) }

  /// The highest log index that at least `count` of these replicas have acknowledged.
  func position(acknowledgedBy count: Int, of slots: SlotSet) -> UInt64 {
    guard count > 0 else { return last }
    var best: UInt64 = 0
    for slot in slots where progress[slot].match > best {
      let match = progress[slot].match
      if count == 1 || slots.count(where: { progress[$0].match >= match }) >= count { best = match }
    }
    return best
  }

  /// Whether as many replicas are responding as an asynchronous write needs.
  func hasEnoughResponding(now: Int64) -> Bool {
    options.mode != .async || options.minReplicas == 0
      || acknowledgers.count(where: { progress[$0].ackedAt > now - options.replicaTimeout })
        >= options.minReplicas
  }

  /// The highest log index that may be sent to a server.
  func released(to slot: Int, now: Int64) -> UInt64 {
    let lag = exceptions.lag(of: slot)
    guard lag > 0 else { return released }
    var position = max(progress[slot].next - 1, disk.log.base)
    while position < released, disk.log[position + 1].writtenAt + lag <= now { position += 1 }
    return min(position, released)
  }

  /// Whether an election that promotes `best` would discard acknowledged writes that only a server
  /// which must not be promoted has.
  func wouldDiscardWrites(promoting best: LogStatus, over newest: LogStatus) -> Bool {
    (options.mode == .majority || options.mode == .sync)
      && exceptions.neverPromoted.contains(Int(newest.slot))
      && (best.timeline, best.position) < (newest.timeline, newest.position)
  }
}
