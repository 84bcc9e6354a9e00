// Hinted handoff (Dynamo section 4.6). The rate limit on sending hints follows Cassandra.
extension World {
  /// The interval in nanoseconds at which a node tries to replay its hints.
  static var drainPeriod: Int64 { 50_000_000 }

  /// Stores a hint for a replica that missed a write. Returns false if hints are off or the hint
  /// is refused. A node that is leaving the ring passes `always`, so that it can hand off its
  /// data whatever the settings for hints.
  @discardableResult
  mutating func storeHint(
    _ entry: Versioned, key: UInt32, for replica: NodeID, at holder: NodeID, always: Bool = false
  ) -> Bool {
    guard settings.storage.hints || always else { return false }
    guard always || acceptsHint(for: replica, at: holder) else {
      hintsDropped += 1
      return false
    }
    if replica == holder {
      // A node doesn't store a hint for itself. The node missed the write only because its queue
      // was full, so apply the write directly.
      storeVersion(entry, key: key, at: holder)
      return true
    }
    let known = merged(hosts[holder.index].hints.latest(key), entry)
    let hint = Hint(
      key: key, holdsItems: items.hasItems(key), entry: entry, since: now.nanoseconds)
    if hint.holdsItems { for value in values(in: entry) { items.retain(value) } }
    hosts[holder.index].hints.add(hint, for: replica, latest: known)
    hintsStored += 1
    armHintDrain(holder)
    return true
  }

  private mutating func acceptsHint(for replica: NodeID, at holder: NodeID) -> Bool {
    guard hosts[holder.index].hints.count < settings.storage.hintLimit else {
      hintsOverLimit += 1
      return false
    }
    guard settings.storage.hintWindowKeeps == .first, replica != holder,
      members[holder.index]?.table.belief(replica) == .dead
    else { return true }
    let downtime = now.nanoseconds - members[holder.index]!.table.heldSince(replica)
    return downtime <= settings.storage.hintWindow.nanoseconds
  }

  /// Stores a hint and records it in the trace of the client's operation.
  @discardableResult
  mutating func storeHint(
    _ entry: Versioned, key: UInt32, for replica: NodeID, at holder: NodeID, of trace: UInt64
  ) -> Bool {
    let before = hintsStored
    let isKept = storeHint(entry, key: key, for: replica, at: holder)
    if hintsStored != before { traces.hinted(trace) }
    return isKept
  }

  /// Resumes hinted handoff from `holder`. Call this when hints that were blocked may have become
  /// deliverable.
  mutating func wakeHints(_ holder: NodeID) {
    hosts[holder.index].hints.unblock()
    armHintDrain(holder)
  }

  /// Marks a leaving node as having handed off all its data. From now on, hints that were meant for
  /// that node go to other nodes.
  mutating func markDrained(_ node: NodeID) {
    transition(node, .drain)
    hasDrained = true
    for holder in storageNodes { hosts[holder.index].hints.unblock() }
  }

  mutating func armHintDrain(_ holder: NodeID) {
    guard !hosts[holder.index].hintDrainArmed, !hosts[holder.index].hints.isEmpty else {
      return
    }
    hosts[holder.index].hintDrainArmed = true
    setTimer(holder, .hintDrain, after: Self.drainPeriod)
  }

  /// Returns the nodes that replicate a key when the storage engine is leaderless.
  @inline(__always)
  func ringReplicas(of key: UInt32) -> [NodeID] { replicas(of: key, in: placement) }

  /// The N replicas of a key under the given placement.
  @inline(__always)
  func replicas(of key: UInt32, in placement: ClusterPlacement) -> [NodeID] {
    let position = placement.slot(of: key, token: keys.tokens[Int(key)])
    return (0..<min(settings.storage.n, placement.memberCount)).map {
      placement.replica(at: position, rank: $0)
    }
  }

  /// Returns the key's slot in `placement`, which holds a precomputed list of replicas for each
  /// slot.
  @inline(__always)
  func position(of key: UInt32) -> Int {
    placement.slot(of: key, token: keys.tokens[Int(key)])
  }

  /// Calls `visit` with each member in the order of the key's preference list, until `visit`
  /// returns false.
  func walk(key: UInt32, into visit: (NodeID) -> Bool) {
    let token = keys.tokens[Int(key)]
    if placement.scheme == .ring {
      placement.ring.walk(from: placement.ring.index(of: token), into: visit)
      return
    }
    let list = placement.list(
      for: keys.names[Int(key)], token: token, count: placement.memberCount)
    for node in list where !visit(node) { return }
  }

  /// The number of nodes on the ring.
  var ringMemberCount: Int { placement.memberCount }
}
