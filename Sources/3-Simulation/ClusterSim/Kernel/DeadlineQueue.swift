/// A queue of pending timeouts of one kind. Nearly all timeouts have the same length, so their
/// deadlines arrive in order and a FIFO queue can replace a heap. The simulation's event queue
/// holds a single wake-up event for this whole queue. That event fires no later than the earliest
/// deadline of an unfinished request.
struct DeadlineQueue {
  /// The kind of request that timed out. The wake-up event carries this value.
  enum Kind: UInt32 { case operations, coordinations, fetches, forwards, calls }

  struct Entry {
    var due: Int64
    var handle: UInt64
  }
  private var entries = Fifo<Entry>()
  /// Whether an event is scheduled that will check this queue for expired timeouts.
  var armed = false

  @inline(__always)
  var first: Entry? { entries.first }

  /// Inserts a deadline in sorted order. It normally goes at the end, unless the timeout was
  /// recently shortened.
  @inline(__always)
  mutating func insert(due: Int64, handle: UInt64) {
    entries.append(Entry(due: due, handle: handle))
    var index = entries.count - 1
    while index > 0, entries[index - 1].due > due {
      entries[index] = entries[index - 1]
      index -= 1
    }
    if index < entries.count - 1 { entries[index] = Entry(due: due, handle: handle) }
  }

  /// Drops entries from the front of the queue as long as their requests have completed. Nearly
  /// every request completes long before its timeout, so this keeps the queue short and avoids a
  /// timer event per request.
  @inline(__always)
  mutating func dropCompleted<Element>(of slab: ExclusiveSlab<Element>) {
    while let entry = entries.first, !slab.contains(entry.handle) { entries.removeFirst() }
  }

  /// Schedules an event for the earliest deadline in this queue, unless one is already scheduled.
  @inline(__always)
  mutating func arm<Element>(
    _ kind: Kind, of slab: ExclusiveSlab<Element>, _ queue: inout EventQueue, at now: Instant
  ) {
    dropCompleted(of: slab)
    guard !armed, let first else { return }
    armed = true
    queue.push(time: max(first.due, now.nanoseconds), kind: .deadline, a: kind.rawValue)
  }

  /// Removes and returns the next request that has timed out. If there is none, schedules a wake-up
  /// for the next deadline.
  mutating func next<Element>(
    _ kind: Kind, of slab: ExclusiveSlab<Element>, _ queue: inout EventQueue, at now: Instant
  ) -> UInt64? {
    while let entry = entries.first, entry.due <= now.nanoseconds {
      entries.removeFirst()
      if slab.contains(entry.handle) { return entry.handle }
    }
    arm(kind, of: slab, &queue, at: now)
    return nil
  }
}
