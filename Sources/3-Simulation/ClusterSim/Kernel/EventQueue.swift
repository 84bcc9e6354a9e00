/// The pending events, which are popped in order of time and then sequence number.
///
/// This is a 4-ary heap of 16-byte keys. The payloads are in a second table and never move, so
/// sifting moves half as many bytes and a key's four children share one cache line. A pop leaves
/// the root empty for the next push to fill, because most events schedule another event. Events
/// that are pushed in time order can skip the heap and wait in a ring buffer, `lane`.
///
/// The queue is a value type, so a copy serves as a checkpoint. However, pushes skip the
/// copy-on-write check. Call `makeUnique()` once before changing a copy; debug builds verify this.
struct EventQueue {
  /// A sort key that packs an event's time, sequence number and payload index, from the high bits
  /// down. One comparison is enough to order two events.
  typealias Key = Int128

  struct Payload {
    var b: UInt64
    var a: UInt32
    var node: UInt16
    var kind: EventKind
  }

  /// The number of bits that hold an event's payload index. The rest of the 64-bit word holds the
  /// event's sequence number. This split allows 16.7 million pending events, and 1.1 x 10^12 events
  /// over the life of a queue.
  static var slotBits: UInt64 { 24 }
  static var slotMask: UInt64 { (1 << slotBits) - 1 }
  static var maxSequence: UInt64 { (1 << (64 - slotBits)) - 1 }
  /// A sentinel that pads the end of the heap, so that every group of four children is complete.
  static var never: Key { .max }
  static var noSlot: Int { -1 }

  private(set) var keys: UnsafeMutablePointer<Key>
  private var payloads: UnsafeMutablePointer<Payload>
  /// The number of heap positions in use. This includes the root even when a pop has left it empty
  /// for the next push to fill.
  private var used = 0
  /// If the last pop left the heap's root empty, this holds the index of the popped event's
  /// payload. Otherwise it holds `noSlot`.
  private var holeSlot = EventQueue.noSlot
  /// The head of the free list of payload slots, or `noSlot` if the list is empty. The list is
  /// linked through `Payload.b`.
  private var freeSlot = EventQueue.noSlot
  /// The number of payload slots that have ever been used. Slots with higher indexes are untouched.
  private var slotsUsed = 0
  private var capacity: Int
  /// The number of initialized slots in the heap's array of keys. Only these slots may be used.
  private var initializedCount: Int
  private var nextSequence: UInt64 = 0
  private var tables: EventTables
  /// A sorted ring buffer of `laneSize` entries, for events that are pushed in time order and
  /// bypass the heap.
  private(set) var lane: UnsafeMutablePointer<LaneEntry>
  var laneHead = 0
  var laneCount = 0
  private let minCapacity: Int

  /// - Parameter capacity: the initial capacity; the tables never shrink below it.
  init(capacity: Int = 256) {
    minCapacity = max(64, capacity)
    tables = EventTables(capacity: minCapacity)
    keys = tables.keys
    payloads = tables.payloads
    lane = tables.lane
    self.capacity = minCapacity
    initializedCount = minCapacity
    tables.clear(from: 0, to: initializedCount)
  }

  /// How many events are pending.
  @inline(__always)
  var count: Int { heapCount &+ laneCount }

  @inline(__always)
  private var heapCount: Int { holeSlot < 0 ? used : used - 1 }

  @inline(__always)
  var isEmpty: Bool { count == 0 }

  /// Virtual time of the next event in nanoseconds.
  @inline(__always)
  var nextTime: Int64? {
    if isEmpty { return nil }
    let root = heapCount == 0 ? Self.never : holeSlot < 0 ? keys[0] : keys[minOfFour(1)]
    return Self.time(min(root, laneKey))
  }

  /// The size in bytes of the initialized part of the key and payload tables.
  var bytes: Int { EventTables.bytes(capacity: initializedCount) }

  /// Gives this queue its own storage if it shares storage with a copy. After copying a queue, call
  /// this before the first change.
  mutating func makeUnique() {
    if !isKnownUniquelyReferenced(&tables) { move(to: capacity) }
  }

  @inline(__always)
  mutating func assertUnique() {
    assert(isKnownUniquelyReferenced(&tables), "makeUnique() was forgotten")
  }

  /// Adds an event and gives it the next sequence number, so that events with the same time are
  /// popped in push order.
  @inline(__always)
  mutating func push(
    time: Int64, kind: EventKind, node: UInt16 = 0, a: UInt32 = 0, b: UInt64 = 0
  ) {
    assertUnique()
    let payload = Payload(b: b, a: a, node: node, kind: kind)
    if holeSlot >= 0 {
      payloads[holeSlot] = payload
      let key = nextKey(time, slot: holeSlot)
      holeSlot = Self.noSlot
      siftDown(key)
    } else {
      let slot = allocateSlot()
      payloads[slot] = payload
      let key = nextKey(time, slot: slot)
      used += 1
      siftUp(key, from: used - 1)
    }
  }

  /// Removes and returns the first event; there must be one.
  @inline(__always)
  mutating func popMin() -> Event {
    precondition(!isEmpty, "pop from an empty event queue")
    fillHole()
    return laneComesFirst ? popFromLane() : popRoot()
  }

  /// Removes and returns the first event unless it is later than `limit`.
  @inline(__always)
  mutating func pop(ifAtOrBefore limit: Int64) -> Event? {
    if isEmpty { return nil }
    fillHole()
    if laneComesFirst { return Self.time(laneKey) <= limit ? popFromLane() : nil }
    return Self.time(keys[0]) <= limit ? popRoot() : nil
  }

  /// The waiting events of one kind, in no particular order. This looks at every event.
  func events(of kind: EventKind) -> [Event] {
    let first = holeSlot < 0 ? 0 : 1
    let inHeap = (first..<max(first, used)).map { event(keys[$0]) }
    return (inHeap + (0..<laneCount).map { event(inLane($0)) }).filter { $0.kind == kind }
  }
}

// The operations on the 4-ary heap that orders the events.
extension EventQueue {
  @inline(__always)
  static func time(_ key: Key) -> Int64 { Int64(truncatingIfNeeded: key >> 64) }

  @inline(__always)
  private static func slot(_ key: Key) -> Int {
    Int(truncatingIfNeeded: UInt64(truncatingIfNeeded: key) & slotMask)
  }

  @inline(__always)
  private func event(_ key: Key) -> Event {
    let payload = payloads[Self.slot(key)]
    return Self.event(key, payload)
  }

  @inline(__always)
  static func event(_ key: Key, _ payload: Payload) -> Event {
    Event(
      time: time(key), sequence: UInt64(truncatingIfNeeded: key) >> slotBits,
      kind: payload.kind, node: payload.node, a: payload.a, b: payload.b)
  }

  @inline(__always)
  mutating func nextKey(_ time: Int64, slot: Int) -> Key {
    let sequence = nextSequence
    precondition(sequence < Self.maxSequence, "event queue: sequence numbers used up")
    nextSequence = sequence &+ 1
    return Key(time) << 64
      | Key(sequence << Self.slotBits | UInt64(truncatingIfNeeded: slot))
  }

  @inline(__always)
  private mutating func popRoot() -> Event {
    assertUnique()
    let key = keys[0]
    holeSlot = Self.slot(key)
    return event(key)
  }

  /// Returns the position of the smallest of the four keys starting at `first`. The code is
  /// branchless, because the CPU couldn't predict these comparisons.
  @inline(__always)
  private func minOfFour(_ first: Int) -> Int {
    let group = keys + first
    let left = Self.bit(group[1] < group[0])
    let right = 2 &+ Self.bit(group[3] < group[2])
    let swap = 0 &- Self.bit(group[right] < group[left])
    return first &+ (left ^ ((left ^ right) & swap))
  }

  @inline(__always)
  private static func bit(_ condition: Bool) -> Int {
    Int(truncatingIfNeeded: unsafeBitCast(condition, to: UInt8.self))
  }

  /// Sifts `key` down from the heap's vacant root until the heap is in order again.
  @inline(__always)
  private mutating func siftDown(_ key: Key) {
    let keys = self.keys
    let end = used
    var position = 0
    var first = 1
    while first < end {
      let child = minOfFour(first)
      let minKey = keys[child]
      if minKey >= key { break }
      keys[position] = minKey
      position = child
      first = 4 &* child &+ 1
    }
    keys[position] = key
  }

  @inline(__always)
  private mutating func siftUp(_ key: Key, from last: Int) {
    var position = last
    while position > 0 {
      let parent = (position &- 1) >> 2
      if keys[parent] <= key { break }
      keys[position] = keys[parent]
      position = parent
    }
    keys[position] = key
  }

  /// If the last pop left the heap's root empty, moves the last key there and restores the heap
  /// order.
  @inline(__always)
  private mutating func fillHole() {
    if holeSlot >= 0 { removeHole() }
  }

  @inline(never)
  private mutating func removeHole() {
    payloads[holeSlot].b = UInt64(bitPattern: Int64(freeSlot))
    freeSlot = holeSlot
    holeSlot = Self.noSlot
    used -= 1
    let key = keys[used]
    keys[used] = Self.never
    if used > 0 { siftDown(key) }
    if used < capacity / 8 && capacity > minCapacity { move(to: max(minCapacity, used * 2)) }
  }

  @inline(__always)
  private mutating func allocateSlot() -> Int {
    if freeSlot >= 0 {
      let slot = freeSlot
      freeSlot = Int(Int64(bitPattern: payloads[slot].b))
      return slot
    }
    if slotsUsed == initializedCount { grow() }
    slotsUsed += 1
    return slotsUsed - 1
  }

  @inline(never)
  private mutating func grow() {
    if initializedCount == capacity { return move(to: capacity * 2) }
    let end = min(capacity, initializedCount + initializedCount / 2)
    tables.clear(from: initializedCount, to: end)
    initializedCount = end
  }

  /// Moves all events into newly allocated storage, compacting the payload slots in use.
  @inline(never)
  private mutating func move(to newCapacity: Int) {
    precondition(newCapacity <= Int(Self.slotMask) + 1, "more than 16.7 million pending events")
    // The loop below renumbers the payload slots to match the heap positions. `holeSlot` belongs to
    // the empty root, which is at position 0, so it becomes 0.
    if holeSlot >= 0 { holeSlot = 0 }
    let target = EventTables(capacity: newCapacity)
    for position in 0..<used {
      let key = keys[position]
      target.keys[position] = key & ~Key(Self.slotMask) | Key(position)
      target.payloads[position] = payloads[Self.slot(key)]
    }
    initializedCount = min(newCapacity, max(minCapacity, used + used / 4))
    target.clear(from: used, to: initializedCount)
    for offset in 0..<laneCount { target.lane[offset] = inLane(offset) }
    laneHead = 0
    tables = target
    keys = target.keys
    payloads = target.payloads
    lane = target.lane
    capacity = newCapacity
    slotsUsed = used
    freeSlot = Self.noSlot
  }
}

/// Sharing a queue between threads is safe. Copies of a queue share storage, but a copy writes to
/// it only after `makeUnique()`, which checks atomically that the storage is no longer shared.
extension EventQueue: @unchecked Sendable {}

// A fast path for events that are scheduled in time order, such as a host's messages to itself,
// which all have the same delay. These events wait in a ring buffer, `lane`, instead of the heap.
// This costs one extra comparison per pop, but saves roughly a dozen moves of heap entries per
// event.
extension EventQueue {
  struct LaneEntry {
    var key: Key
    var payload: Payload
  }

  /// The capacity of the ring buffer that holds events added in time order. It must be a power of
  /// two. Events that don't fit or are out of order go to the heap.
  static var laneSize: Int { 64 }

  /// Adds an event, with a fast path for events that are added in time order. Such events go into a
  /// ring buffer instead of the heap. An out-of-order event falls back to the heap.
  @inline(__always)
  mutating func pushInOrder(time: Int64, kind: EventKind, node: UInt16, b: UInt64) {
    assertUnique()
    guard laneCount < Self.laneSize,
      laneCount == 0 || Self.time(inLane(laneCount &- 1).key) <= time
    else {
      push(time: time, kind: kind, node: node, b: b)
      return
    }
    lane[(laneHead &+ laneCount) & (Self.laneSize &- 1)] = LaneEntry(
      key: nextKey(time, slot: 0), payload: Payload(b: b, a: 0, node: node, kind: kind))
    laneCount &+= 1
  }

  /// Returns the entry at `offset` from the head of the ring buffer of in-order events.
  @inline(__always)
  func inLane(_ offset: Int) -> LaneEntry { lane[(laneHead &+ offset) & (Self.laneSize &- 1)] }

  @inline(__always)
  var laneKey: Key { laneCount == 0 ? Self.never : lane[laneHead].key }

  /// Whether the next event is in the lane (a ring buffer of events that were pushed in time order)
  /// rather than in the heap. Call `fillHole()` first, because a pop may leave the heap's root
  /// unset. An empty heap needs no special case: its root holds the sentinel `never`, which sorts
  /// last.
  @inline(__always)
  var laneComesFirst: Bool { laneCount > 0 && lane[laneHead].key < keys[0] }

  @inline(__always)
  mutating func popFromLane() -> Event {
    assertUnique()
    let first = lane[laneHead]
    laneHead = (laneHead &+ 1) & (Self.laneSize &- 1)
    laneCount &-= 1
    return event(first)
  }

  @inline(__always)
  func event(_ waiting: LaneEntry) -> Event { Self.event(waiting.key, waiting.payload) }
}
