/// A write that one primary ships to the others. This is a trivial type, so arrays of it copy fast.
package struct PeerEntry: Equatable {
  package var key: UInt32
  /// The value and its version, which comes from the writing primary's clock. The latest version
  /// wins on every primary.
  package var entry: Versioned
  /// The time of the write, in nanoseconds on the primary's monotonic clock.
  var writtenAt: Int64 = 0
}

/// A message between the primaries of one replica group. Each primary is identified by its index in
/// the group.
package struct PeerMessage: Equatable {
  enum Kind: UInt8 {
    /// A `ship` message carries log entries, and an empty one serves as a heartbeat. `received` and
    /// `behind` are the replies to `ship`.
    case ship, received, behind
    /// `snapshot` carries the sender's keys to a primary that cannot catch up from the log.
    /// `snapshotRequest` asks for a snapshot.
    case snapshot, snapshotRequest
    /// The reply to `snapshotRequest` when the primary that was asked has no data to send.
    case noSnapshot
  }
  var kind: Kind
  var from: UInt8
  var to: UInt8
  /// A log position. Its meaning depends on the kind of message.
  ///
  /// In `ship`, the attached entries start just after this position. In `received` and `behind`,
  /// the sender has received everything up to this position. In `snapshot`, the snapshot covers the
  /// sender's log up to this position. In `snapshotRequest`, it is the sender's `lostThrough`.
  var position: UInt64 = 0
  package var entries: [PeerEntry] = []
  /// In a `snapshot` message, the last log index that the sender had received from each primary.
  var received: [UInt64] = []
  /// In a `snapshot` message, the highest position of any request that the receiver has sent.
  var requested: UInt64 = 0
}

/// An effect that a primary's state machine asks its caller to carry out. Effects must be carried
/// out in the order in which they are returned.
enum PeerEffect: Equatable {
  case send(PeerMessage)
  /// Store another primary's write if its version is newer than the local version.
  case apply(PeerEntry)
  /// Merge the received snapshot: for each key, store the snapshot's version if it is newer than
  /// the local one.
  case merge
}

/// One of a group's primaries, as a state machine with no access to the network or a clock. Each
/// primary serves reads and writes immediately, appends writes to its own log, and ships that log
/// to the others asynchronously.
struct MultiPrimaryNode {
  static let maxServers = 16
  /// The snapshot timeout, in heartbeat intervals. A primary whose request starts no transfer
  /// for this long asks another primary for the snapshot.
  static let snapshotTimeoutBeats = 10

  /// The state that survives a crash.
  struct Disk {
    /// The log index of the last entry that was trimmed from this primary's log.
    var base: UInt64 = 0
    var entries: ContiguousArray<PeerEntry> = []
    /// The last log index received from each primary in the group.
    var received = [UInt64](repeating: 0, count: MultiPrimaryNode.maxServers)
    /// Whether the primary has no data, because its disk is new or was wiped.
    var isBlank = false
    /// The primaries from which this primary still needs a snapshot. A new primary needs just one
    /// snapshot, from any peer. A primary that has lost its own writes needs one from every peer,
    /// because some of those writes may have reached only a single peer.
    var snapshotSources = SlotSet()
    /// The log index up to which this primary has lost its own entries, in a crash or a wipe.
    var lostThrough: UInt64 = 0
    /// Each primary's `lostThrough`, as of its last request for a snapshot. Messages from before its
    /// crash can still arrive, and would leave a write on one primary alone. So its older entries are
    /// refused from then on, and it asks again if a snapshot answers only an older request.
    var requested = [UInt64](repeating: 0, count: MultiPrimaryNode.maxServers)
    var last: UInt64 { base + UInt64(entries.count) }
  }

  let me: UInt8
  /// The group's primaries, including this one.
  var peers: SlotSet
  var options: PrimaryReplicaOptions
  var disk: Disk

  // The state below is lost in a crash. For each other primary, `next` is the next log index to
  // send to it, and `match` is the last index that it acknowledged.
  var next: [UInt64]
  var match: [UInt64]
  var released: UInt64 = 0
  /// The primaries that this one is sending a snapshot to. The log must keep the entries that
  /// follow the snapshot.
  var snapshotTargets = SlotSet()
  /// For each primary that has its snapshot but not yet the log that was written meanwhile, the
  /// number of heartbeat intervals for which that log is kept without a reply.
  var catchUpBeatsLeft = [Int](repeating: 0, count: MultiPrimaryNode.maxServers)
  var heartbeatDue: Int64
  /// The peer from which this primary has requested a snapshot. `silentBeats` counts the heartbeat
  /// intervals in which no snapshot was on its way.
  var source: Int?
  var silentBeats = 0
  /// The other primaries that have reported having no data. It is used only while this primary has
  /// no data either.
  var blankPeers = SlotSet()

  init(me: UInt8, peers: SlotSet, disk: Disk, options: PrimaryReplicaOptions, now: Int64) {
    self.me = me
    self.peers = peers
    self.disk = disk
    self.options = options
    next = [UInt64](repeating: disk.last + 1, count: Self.maxServers)
    match = [UInt64](repeating: 0, count: Self.maxServers)
    released = disk.last
    heartbeatDue = now
  }

  var last: UInt64 { disk.last }

  func entry(_ position: UInt64) -> PeerEntry { disk.entries[Int(position - disk.base - 1)] }

  /// The time at which the next timer is due. The caller must call `fire` then.
  var due: Int64 {
    released < last
      ? min(heartbeatDue, entry(released + 1).writtenAt + options.shipDelay) : heartbeatDue
  }

  mutating func fire(now: Int64, _ effects: inout [PeerEffect]) {
    while released < last, entry(released + 1).writtenAt + options.shipDelay <= now {
      released += 1
    }
    let beats = heartbeatDue <= now
    if beats {
      heartbeatDue = now + options.heartbeat
      for slot in others where catchUpBeatsLeft[slot] > 0 { catchUpBeatsLeft[slot] -= 1 }
      // Without peers there is no snapshot to wait for, so a wiped primary starts empty.
      if others.isEmpty { disk.isBlank = false }
      if disk.isBlank || !sources.isEmpty { requestSnapshot(&effects) }
    }
    for slot in others { ship(to: slot, beats: beats, &effects) }
  }

  var others: SlotSet { peers.removing(Int(me)) }
  private var sources: SlotSet { disk.snapshotSources.intersection(others) }

  /// Requests a snapshot from another primary. If that primary doesn't respond in time, asks the
  /// next one.
  private mutating func requestSnapshot(_ effects: inout [PeerEffect]) {
    silentBeats += 1
    let candidates = sources.isEmpty ? others : sources
    if let source, silentBeats <= Self.snapshotTimeoutBeats, candidates.contains(source) {
      return
    }
    let first = (source ?? Int(me)) + 1
    source = (first..<first + Self.maxServers).map { $0 % Self.maxServers }
      .first { candidates.contains($0) }
    silentBeats = 1
    if let source { send(.snapshotRequest, to: source, after: disk.lostThrough, [], &effects) }
  }

  /// Keeps this primary from asking another one for a snapshot. Call this while one is on its way.
  mutating func noteSnapshotProgress() { silentBeats = min(silentBeats, 1) }

  /// Appends a write to this primary's log. The caller has already stored the value.
  mutating func write(_ entry: PeerEntry, _ effects: inout [PeerEffect]) {
    disk.entries.append(entry)
    if options.shipDelay == 0 { fire(now: entry.writtenAt, &effects) }
  }

  /// Appends versions that this primary got from a snapshot or a merge to its own log. The log then
  /// carries them to the other primaries, which may lack them.
  mutating func relay(_ entries: [PeerEntry]) { disk.entries.append(contentsOf: entries) }

  private mutating func ship(to slot: Int, beats: Bool, _ effects: inout [PeerEffect]) {
    // The entries that the peer needs may have been trimmed from the log. In that case the peer
    // replies with `behind` and is sent a snapshot.
    next[slot] = max(next[slot], disk.base + 1)
    var sent = false
    while next[slot] <= released, next[slot] <= match[slot] + options.window {
      let start = Int(next[slot] - disk.base - 1)
      let end = min(Int(released - disk.base), start + options.batch)
      send(.ship, to: slot, after: next[slot] - 1, Array(disk.entries[start..<end]), &effects)
      next[slot] += UInt64(end - start)
      sent = true
    }
    if beats, !sent, !disk.isBlank {
      send(.ship, to: slot, after: next[slot] - 1, [], &effects)
    }
  }

  private func send(
    _ kind: PeerMessage.Kind, to slot: Int, after position: UInt64, _ entries: [PeerEntry],
    _ effects: inout [PeerEffect]
  ) {
    effects.append(
      .send(
        PeerMessage(
          kind: kind, from: me, to: UInt8(slot), position: position, entries: entries)))
  }

  mutating func receive(_ message: PeerMessage, _ effects: inout [PeerEffect]) {
    let from = Int(message.from)
    // Ignore primaries that have left.
    guard peers.contains(from) else { return }
    switch message.kind {
    case .ship:
      blankPeers.remove(from)
      // A primary with no data ignores log entries, because it must install a snapshot first.
      guard !disk.isBlank, message.position >= disk.requested[from] else { return }
      let isGap = message.position > disk.received[from]
      if !isGap {
        let known = Int(disk.received[from] - message.position)
        for entry in message.entries.dropFirst(known) {
          effects.append(.apply(entry))
          disk.received[from] += 1
        }
      }
      send(isGap ? .behind : .received, to: from, after: disk.received[from], [], &effects)
    case .received:
      // Ignore a delayed reply that the peer sent before it received the snapshot. Such a reply
      // must not count as an acknowledgment of the snapshot.
      if snapshotTargets.contains(from) || catchUpBeatsLeft[from] > 0 {
        let isBehind = message.position + UInt64(options.logLimit) < last
        catchUpBeatsLeft[from] = isBehind ? Int(CopyStream.patience / options.heartbeat) : 0
      }
      if message.position >= match[from] { snapshotTargets.remove(from) }
      match[from] = max(match[from], message.position)
      next[from] = max(next[from], message.position + 1)
      trim()
    case .behind:
      // Don't send another snapshot while one is in flight, because that snapshot already has the
      // data that the peer lacks. If every heartbeat restarted the transfer, the transfer would
      // never finish.
      if snapshotTargets.contains(from) { return }
      match[from] = message.position
      next[from] = message.position + 1
      if message.position < disk.base { sendSnapshot(to: from, &effects) }
    case .snapshotRequest:
      disk.requested[from] = max(disk.requested[from], message.position)
      if disk.isBlank {
        send(.noSnapshot, to: from, after: 0, [], &effects)
      } else {
        sendSnapshot(to: from, &effects)
      }
    case .noSnapshot:
      disk.snapshotSources.remove(from)
      guard disk.isBlank else { return }
      blankPeers.insert(from)
      if !others.isSubset(of: blankPeers) {
        silentBeats = Self.snapshotTimeoutBeats
      } else if peers.first == Int(me) {
        // No primary in the group has any data. This primary has the lowest index, so it starts
        // with an empty database, and the others get a snapshot from it.
        disk.isBlank = false
      }
    case .snapshot:
      effects.append(.merge)
      disk.isBlank = false
      if message.requested >= disk.lostThrough { disk.snapshotSources.remove(from) }
      source = nil
      silentBeats = 0
      disk.received[from] = max(disk.received[from], message.position)
      for slot in message.received.indices where slot != Int(me) {
        disk.received[slot] = max(disk.received[slot], message.received[slot])
      }
      send(.received, to: from, after: disk.received[from], [], &effects)
    }
  }

  private mutating func sendSnapshot(to slot: Int, _ effects: inout [PeerEffect]) {
    next[slot] = last + 1
    match[slot] = last
    snapshotTargets.insert(slot)
    effects.append(
      .send(
        PeerMessage(
          kind: .snapshot, from: me, to: UInt8(slot), position: last, received: disk.received,
          requested: disk.requested[slot])))
  }

  /// Once the log has more than twice `log_limit` entries, trims it to the last `log_limit`. A
  /// primary that returns from an outage can catch up from the remaining entries. If it is further
  /// behind, it needs a snapshot.
  private mutating func trim() {
    guard disk.entries.count > 2 * options.logLimit else { return }
    var drop = min(disk.entries.count - options.logLimit, Int(released - disk.base))
    for slot in others where snapshotTargets.contains(slot) || catchUpBeatsLeft[slot] > 0 {
      drop = min(drop, max(0, Int(match[slot]) - Int(disk.base)))
    }
    disk.entries.removeFirst(drop)
    disk.base += UInt64(drop)
  }
}
