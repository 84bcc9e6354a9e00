/// A write kept for a replica that missed it (Dynamo section 4.6).
package struct Hint: BitwiseCopyable {
  package var key: UInt32
  /// Whether `Items` counts the hint as a reference to its values.
  var holdsItems = false
  package var entry: Versioned
  /// The time at which the hint was stored, which determines when it expires.
  var since: Int64
}

/// The hints on one node's disk, with a queue for each target node.
///
/// A hint leaves its queue when it is sent, and is requeued if no acknowledgment arrives. A slow
/// target gets fewer hints at a time and a longer timeout, so that hinted handoff doesn't overload
/// it.
package struct HintStore {
  private struct Sent {
    var target: UInt16
    var hint: Hint
    var due: Int64
    /// When it would be due with half the timeout.
    var halfway: Int64
  }
  private struct TargetQueue {
    var waiting = Fifo<Hint>()
    /// The number of hints that have been sent and are neither acknowledged nor overdue.
    var outstanding = 0
    /// The exponential backoff for this target: how many times the timeout for acknowledging its
    /// hints has been doubled.
    var backoff = 0
    /// Whether the waiting hints are in order of age. A hint that is requeued at the end may not be.
    var isSorted = true

    /// Removes the waiting hints that were stored before `time`, and lowers `oldestLeft` to the time of the
    /// oldest one that remains. During a long outage a hint expires at almost every call, so the cost must
    /// not depend on how many remain.
    mutating func removeHints(before time: Int64, oldestLeft: inout Int64) -> [Hint] {
      var removed: [Hint] = []
      if isSorted {
        while waiting.first?.since ?? .max < time { removed.append(waiting.popFirst()!) }
        oldestLeft = min(oldestLeft, waiting.first?.since ?? .max)
        return removed
      }
      var previous = Int64.min
      isSorted = true
      for _ in 0..<waiting.count {
        let hint = waiting.popFirst()!
        guard hint.since >= time else {
          removed.append(hint)
          continue
        }
        waiting.append(hint)
        if hint.since < previous { isSorted = false }
        previous = hint.since
        oldestLeft = min(oldestLeft, hint.since)
      }
      return removed
    }
  }
  /// The maximum number of hints in flight to one target.
  static var window: Int { 64 }
  private static var maxBackoff: Int { 4 }
  /// The backoff doesn't stretch a timeout beyond this, in nanoseconds.
  private static var maxWait: Int64 { 30_000_000_000 }

  /// `targets` lists, in ascending order, every node that this store has ever held a hint for.
  /// `queues[i]` holds the hints for `targets[i]`. Other nodes get no queue, because in a
  /// 1,000-node cluster most never need one.
  private var targets: ContiguousArray<UInt16> = []
  private var queues: ContiguousArray<TargetQueue> = []
  private var sent = Slab<Sent>()
  /// A lower bound on the deadlines of sent hints. It lets most checks for overdue hints skip the
  /// scan.
  private var firstDue = Int64.max
  /// The newest version of each key among the stored hints. A node that stands in for a replica
  /// uses it to serve reads.
  private var latest = ReplicaStore()
  private(set) var count = 0
  /// A lower bound on the creation time of every stored hint. Until a hint that old would have
  /// expired, there is no need to scan for expired hints.
  private var oldest = Int64.max
  /// Whether the hint store has paused its attempts to send hints. Sending resumes when a hint is
  /// added or acknowledged, when an acknowledgment is overdue, or when a target node comes back.
  private var isBlocked = false
  /// The hints with items that have left this store, until `Items` has been told.
  var removedWithItems: [Hint] = []

  package var isEmpty: Bool { count == 0 }

  /// Stores a hint for later delivery to `target`. For `latest`, pass the hint's version merged
  /// with the versions of all earlier hints for the same key.
  mutating func add(_ hint: Hint, for target: NodeID, latest entry: Versioned) {
    let index = index(from: target.rawValue)
    if index == targets.count || targets[index] != target.rawValue {
      targets.insert(target.rawValue, at: index)
      queues.insert(TargetQueue(), at: index)
    }
    queues[index].waiting.append(hint)
    latest.replace(entry, at: hint.key)
    count += 1
    oldest = min(oldest, hint.since)
    isBlocked = false
  }

  /// Returns the key's newest version among all hints that were added since this store was last
  /// empty.
  @inline(__always)
  package func latest(_ key: UInt32) -> Versioned { latest.get(key) }

  /// The hints that were added at `time`, which must be the present.
  package func added(at time: Int64) -> [(target: NodeID, hint: Hint)] {
    zip(targets, queues).flatMap { target, queue in
      (0..<queue.waiting.count).reversed().prefix { queue.waiting[$0].since == time }
        .map { (NodeID(target), queue.waiting[$0]) }
    }
  }

  func count(for target: NodeID) -> Int {
    guard let queueIndex = queueIndex(target.rawValue) else { return 0 }
    return queues[queueIndex].waiting.count + queues[queueIndex].outstanding
  }

  /// Adds this store's number of hints for each target node to `counts`.
  func addCounts(to counts: inout [Int]) {
    guard !isEmpty else { return }
    for (index, queue) in queues.enumerated() {
      counts[Int(targets[index])] += queue.waiting.count + queue.outstanding
    }
  }

  /// Records that the target nodes of all waiting hints are unreachable. The hints are not scanned
  /// again until `unblock()` is called.
  mutating func block() { isBlocked = true }

  /// Call this when the target node of a waiting hint may have become reachable again.
  mutating func unblock() { isBlocked = false }

  /// Whether the hint store has nothing to do: no hint can be sent, no acknowledgment is overdue at
  /// `now`, and no hint has expired. Hints stored before `time` count as expired.
  @inline(__always)
  func isIdle(since time: Int64, now: Int64) -> Bool {
    isBlocked && oldest >= time && firstDue > now
  }

  /// Whether a hint for `target` can be sent now.
  func canSend(to target: NodeID) -> Bool {
    guard let queueIndex = queueIndex(target.rawValue) else { return false }
    return !queues[queueIndex].waiting.isEmpty
      && queues[queueIndex].outstanding < Self.window >> queues[queueIndex].backoff
  }

  /// The highest-numbered node that has ever been a hint target.
  var lastTarget: NodeID? { targets.last.map { NodeID($0) } }

  /// Returns the lowest-numbered node, starting from `node`, for which hints are stored. Returns
  /// nil if there is none.
  func target(from node: NodeID) -> NodeID? {
    let index = index(from: node.rawValue)
    return index < targets.count ? NodeID(targets[index]) : nil
  }

  private func index(from target: UInt16) -> Int { targets.partitioningIndex { $0 >= target } }

  private func queueIndex(_ target: UInt16) -> Int? {
    let index = index(from: target)
    return index < targets.count && targets[index] == target ? index : nil
  }

  /// Dequeues the oldest hint for `target`, and returns the hint and a handle for its
  /// acknowledgment. The hint counts as lost if it is not acknowledged within `timeout`
  /// nanoseconds. That timeout backs off exponentially while the target's acknowledgments are late.
  mutating func send(
    to target: NodeID, now: Int64, timeout: Int64
  ) -> (handle: UInt64, hint: Hint)? {
    guard let queueIndex = queueIndex(target.rawValue),
      let hint = queues[queueIndex].waiting.popFirst()
    else {
      return nil
    }
    queues[queueIndex].outstanding += 1
    let due = now + min(timeout << Int64(queues[queueIndex].backoff), max(timeout, Self.maxWait))
    firstDue = min(firstDue, due)
    let entry = Sent(target: target.rawValue, hint: hint, due: due, halfway: now + (due - now) / 2)
    return (sent.insert(entry), hint)
  }

  /// Changes when a sent hint counts as lost, unless it has been requeued already.
  mutating func setDeadline(of handle: UInt64, to due: Int64) {
    guard sent.contains(handle) else { return }
    sent[handle].due = due
    firstDue = min(firstDue, due)
  }

  /// Deletes a hint once its target has acknowledged it. Returns false for a late or duplicate
  /// acknowledgment.
  mutating func acknowledged(_ handle: UInt64, now: Int64) -> Bool {
    guard sent.contains(handle) else { return false }
    let entry = sent.remove(handle)
    let queueIndex = queueIndex(entry.target)!
    queues[queueIndex].outstanding -= 1
    // A timeout below the target's real delay would fill its queue with repeated hints.
    if now <= entry.halfway { queues[queueIndex].backoff = max(0, queues[queueIndex].backoff - 1) }
    isBlocked = false
    forget(entry.hint)
    return true
  }

  /// Removes and returns every hint for `target`, sent or not.
  mutating func removeAll(for target: NodeID) -> [Hint] {
    guard count(for: target) > 0, let queueIndex = queueIndex(target.rawValue) else { return [] }
    var removed: [Hint] = []
    for handle in sent.handles(where: { $0.target == target.rawValue }) {
      removed.append(sent.remove(handle).hint)
      queues[queueIndex].outstanding -= 1
    }
    while let hint = queues[queueIndex].waiting.popFirst() { removed.append(hint) }
    for hint in removed { forget(hint) }
    return removed
  }

  /// Requeues the hints that were sent but not acknowledged in time. The nodes that they were sent
  /// to then get fewer hints at a time, and a longer timeout.
  mutating func reclaim(before now: Int64) {
    guard firstDue <= now else { return }
    var next = Int64.max
    var overdue: [UInt64] = []
    sent.visit { handle, entry in
      if entry.due <= now { overdue.append(handle) } else { next = min(next, entry.due) }
    }
    firstDue = next
    var late = NodeSet()
    for handle in overdue {
      let entry = sent.remove(handle)
      let queueIndex = queueIndex(entry.target)!
      queues[queueIndex].outstanding -= 1
      queues[queueIndex].waiting.append(entry.hint)
      queues[queueIndex].isSorted = false
      late.insert(NodeID(entry.target))
    }
    for target in late {
      let queueIndex = queueIndex(target.rawValue)!
      queues[queueIndex].backoff = min(Self.maxBackoff, queues[queueIndex].backoff + 1)
    }
  }

  /// Drops hints stored before `time`; returns their keys, one for each hint.
  mutating func expire(before time: Int64) -> ContiguousArray<UInt32> {
    var dropped: ContiguousArray<UInt32> = []
    guard oldest < time else { return dropped }
    var first = Int64.max
    for target in queues.indices {
      let expired = queues[target].removeHints(before: time, oldestLeft: &first)
      for hint in expired { forget(hint) }
      dropped += expired.lazy.map(\.key)
    }
    sent.visit { first = min(first, $1.hint.since) }
    oldest = first
    return dropped
  }

  /// Drops the hints stored at `time` or later, which were not synced to disk, and returns their
  /// keys. Call this only when no hint is in flight. It also clears the record of each key's latest
  /// hinted version, which the caller must rebuild with `setLatest`.
  mutating func dropUnsynced(since time: Int64) -> ContiguousArray<UInt32> {
    precondition(sent.isEmpty, "hints lost while some are in flight")
    var lost: ContiguousArray<UInt32> = []
    for target in queues.indices {
      for _ in 0..<queues[target].waiting.count {
        let hint = queues[target].waiting.popFirst()!
        if hint.since < time {
          queues[target].waiting.append(hint)
        } else {
          forget(hint)
          lost.append(hint.key)
        }
      }
    }
    latest.removeAll()
    return lost
  }

  /// Records `entry` as the latest version among the hints for `key`. This is used to rebuild
  /// `latest` after some hints were lost.
  mutating func setLatest(_ entry: Versioned, of key: UInt32) { latest.replace(entry, at: key) }

  func visitLatest(_ body: (Versioned) -> Void) { latest.visit { body($1) } }

  /// Visits every hint, including those sent and not acknowledged.
  func visit(_ body: (Hint) -> Void) {
    for queue in queues {
      for offset in 0..<queue.waiting.count { body(queue.waiting[offset]) }
    }
    sent.visit { body($1.hint) }
  }

  mutating func wipe() {
    var removed = removedWithItems
    visit { if $0.holdsItems { removed.append($0) } }
    self = HintStore()
    removedWithItems = removed
  }

  private mutating func forget(_ hint: Hint) {
    if hint.holdsItems { removedWithItems.append(hint) }
    count -= 1
    if count == 0 { latest.removeAll() }
  }

  func mix(into hash: inout StateHash) { hash.mix(UInt64(count)) }
}
