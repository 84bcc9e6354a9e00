/// Checks the linearizability of one key's concurrent operations during a run. It processes
/// invocations and completions one at a time, each as soon as the outcome of its operation is
/// known. The algorithm of `ZoneCheck` applies, because every write has a unique value.
struct LiveWindow: Sendable {
  enum Outcome: UInt8, Sendable { case pending, ok, fail, open }

  private struct Entry: Sendable {
    var isWrite: Bool
    var outcome: Outcome
    var value: ValueTable.ID
    /// The sequence number of the operation's invocation event, or -1 until that event is
    /// processed.
    var start = -1
    var isUsed = true
  }

  private struct Event: Sendable {
    var entry: Int32
    var isEnd: Bool
    var time: Int64
  }

  private static let never = Int.max

  private var entries: ContiguousArray<Entry> = []
  private var freeEntries: ContiguousArray<Int32> = []
  private var events: ContiguousArray<Event> = []
  private var next = 0
  /// A logical clock that counts the events processed. It is reset to 0 whenever the check restarts
  /// from a known register value.
  private var clock = 0
  /// One zone for each value that a read may still return. A zone is the time span of the
  /// operations on that value. Its `firstEnd` is `never` until one of those operations has ended.
  private var zones: ContiguousArray<(value: ValueTable.ID, zone: Zone)> = []
  /// A cleanup threshold. Once `zones` has more entries than this, `dropOutdated` removes those
  /// whose values can no longer be read.
  private var zonesAllowed = 16
  private let limits: LiveLimits
  /// The most recently completed operations in this window. They are kept to explain a violation,
  /// if one is found.
  var recent = RecentOperations()

  init(value: ValueTable.ID, limits: LiveLimits) {
    self.limits = limits
    restart(at: value)
  }

  /// Restarts the check with the register known to hold `value`, and reuses the allocated memory.
  mutating func restart(at value: ValueTable.ID) {
    entries.removeAll(keepingCapacity: true)
    freeEntries.removeAll(keepingCapacity: true)
    events.removeAll(keepingCapacity: true)
    next = 0
    clock = 0
    zones.removeAll(keepingCapacity: true)
    zones.append((value, Zone(firstEnd: 0, lastStart: 0)))
    zonesAllowed = 16
    recent.removeAll()
  }

  /// Whether too many events are queued behind an operation whose outcome is not known yet. The
  /// limit is `LiveLimits.waiting`.
  var isFull: Bool { events.count - next >= limits.waiting }

  /// Records the start of an operation and returns a handle to pass to `complete`. `value` is the
  /// value to write, or -1 for a read.
  mutating func invoke(value: ValueTable.ID, at time: Int64) -> Int32 {
    let entry = Entry(isWrite: value >= 0, outcome: .pending, value: value)
    let slot = freeEntries.popLast() ?? Int32(entries.count)
    if Int(slot) == entries.count { entries.append(entry) } else { entries[Int(slot)] = entry }
    events.append(Event(entry: slot, isEnd: false, time: time))
    return slot
  }

  /// Ends an operation. `value` is what a successful read found.
  mutating func complete(
    _ entry: Int32, _ outcome: Outcome, value: ValueTable.ID, at time: Int64
  ) {
    let slot = Int(entry)
    entries[slot].outcome = outcome
    guard outcome == .ok else { return }
    if !entries[slot].isWrite { entries[slot].value = value }
    events.append(Event(entry: entry, isEnd: true, time: time))
  }

  /// Marks every operation in progress as having an unknown outcome. Call this at the end of a
  /// history.
  mutating func abandonPending() {
    for slot in entries.indices where entries[slot].isUsed && entries[slot].outcome == .pending {
      entries[slot].outcome = .open
    }
  }

  /// Processes events in order, and stops at the first operation whose outcome is not known yet.
  /// Returns the time in nanoseconds of an event that violates linearizability, or nil if none
  /// does.
  mutating func drain(_ unseen: inout UnseenWrites, key: UInt32) -> Int64? {
    while next < events.count {
      let event = events[next]
      let slot = Int(event.entry)
      if !event.isEnd, entries[slot].outcome == .pending { break }
      clock += 1
      next += 1
      if !event.isEnd {
        begin(slot, &unseen, key)
      } else if !end(slot) {
        return event.time
      }
    }
    if next == events.count {
      events.removeAll(keepingCapacity: true)
      next = 0
    } else if next > 512, next > events.count / 2 {
      events.removeFirst(next)
      next = 0
    }
    return nil
  }

  private mutating func begin(_ slot: Int, _ unseen: inout UnseenWrites, _ key: UInt32) {
    let entry = entries[slot]
    switch entry.outcome {
    case .pending: return
    case .fail: free(slot)
    case .open:
      free(slot)
      guard entry.isWrite else { return }
      // A write with an unknown outcome may take effect at any later time. Assume that it takes
      // effect just before the first read that returns its value, and ignore the write until that
      // read begins.
      if isBeingRead(entry.value) { expect(entry.value) } else { unseen.insert(entry.value, key) }
    case .ok:
      entries[slot].start = clock
      if entry.isWrite || unseen.remove(entry.value, key) { expect(entry.value) }
    }
  }

  /// Records that reads may return this value from now on.
  private mutating func expect(_ value: ValueTable.ID) {
    zones.append((value, Zone(firstEnd: Self.never, lastStart: clock)))
  }

  private mutating func free(_ slot: Int) {
    entries[slot].isUsed = false
    freeEntries.append(Int32(slot))
  }

  private func isBeingRead(_ value: ValueTable.ID) -> Bool {
    entries.contains { $0.isUsed && !$0.isWrite && $0.start >= 0 && $0.value == value }
  }

  /// Ends the operation at index `slot`. Returns whether the operations can still be linearized.
  private mutating func end(_ slot: Int) -> Bool {
    let entry = entries[slot]
    free(slot)
    guard let found = zones.firstIndex(where: { $0.value == entry.value }) else {
      // The value is no longer tracked, which means that it has been overwritten. Reading it is
      // therefore a violation. But if this operation is the write of that value, there is no
      // violation: a value can be read and overwritten before its own write completes.
      return entry.isWrite
    }
    zones[found].zone.add(Zone(firstEnd: clock, lastStart: entry.start))
    let zone = zones[found].zone
    for slot in zones.indices where slot != found && zones[slot].zone.contradicts(zone) {
      return false
    }
    if zones.count > zonesAllowed {
      dropOutdated()
      zonesAllowed = max(16, 2 * zones.count)
    }
    return true
  }

  /// Removes the values that no operation can read anymore. Each of these values was overwritten
  /// before the oldest operation in progress began.
  private mutating func dropOutdated() {
    let oldest = entries.reduce(Self.never) {
      $1.isUsed && $1.start >= 0 ? min($0, $1.start) : $0
    }
    // Each value has a zone, which summarizes the timing of its write and reads. A value is
    // outdated if its zone's `firstEnd` precedes the `lastStart` of some other zone. A zone must
    // not be compared with itself, so find both the latest `lastStart` and the second latest.
    var (latest, second, holder) = (-1, -1, -1)
    for (slot, item) in zones.enumerated() where item.zone.firstEnd < oldest {
      if item.zone.lastStart > latest {
        (latest, second, holder) = (item.zone.lastStart, latest, slot)
      } else {
        second = max(second, item.zone.lastStart)
      }
    }
    var kept = 0
    for slot in zones.indices {
      if zones[slot].zone.firstEnd < (slot == holder ? second : latest) { continue }
      zones[kept] = zones[slot]
      kept += 1
    }
    zones.removeLast(zones.count - kept)
  }

  /// Returns the register's value if no operation is in progress and only one value is possible.
  /// Otherwise returns nil.
  mutating func restingValue() -> ValueTable.ID? {
    guard events.isEmpty, freeEntries.count == entries.count else { return nil }
    dropOutdated()
    return zones.count == 1 ? zones[0].value : nil
  }
}
