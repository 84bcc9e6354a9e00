/// The memory of an `EventQueue`, freed with the last copy of the queue.
///
/// The queue uses unsafe pointers because array subscripts would halve its speed. The other tables
/// that use them are listed in `makeTablesUnique`.
final class EventTables {
  /// The heap's keys, with the root at position 0. The children of each position are aligned to 64
  /// bytes. The queue initializes keys as it grows, so unused memory is never touched.
  let keys: UnsafeMutablePointer<EventQueue.Key>
  let payloads: UnsafeMutablePointer<EventQueue.Payload>
  let lane: UnsafeMutablePointer<EventQueue.LaneEntry>
  private let memory: UnsafeMutableRawPointer

  /// The number of padding keys before the heap's root. The padding aligns each group of four
  /// children in memory. There is also padding after the last key, to complete the last group of
  /// four.
  private static var before: Int { 3 }
  private static var after: Int { 4 }

  /// - Parameter capacity: the maximum number of events.
  init(capacity: Int) {
    let keyCount = Self.before + capacity + Self.after
    let keyBytes = keyCount * MemoryLayout<EventQueue.Key>.stride
    memory = .allocate(byteCount: Self.bytes(capacity: capacity), alignment: 64)
    keys = memory.bindMemory(to: EventQueue.Key.self, capacity: keyCount) + Self.before
    payloads = (memory + keyBytes).bindMemory(to: EventQueue.Payload.self, capacity: capacity)
    let payloadBytes = capacity * MemoryLayout<EventQueue.Payload>.stride
    lane = (memory + keyBytes + payloadBytes).bindMemory(
      to: EventQueue.LaneEntry.self, capacity: EventQueue.laneSize)
  }

  /// Marks a range of heap slots as free. A few slots past `end` are cleared too, because the 4-ary
  /// heap always reads all four children of a node.
  func clear(from first: Int, to end: Int) {
    (keys + first).initialize(repeating: EventQueue.never, count: end + Self.after - first)
  }

  deinit {
    // Keys and payloads are trivial values, so the memory can be freed without deinitializing them.
    memory.deallocate()
  }

  /// Returns the bytes to allocate for `capacity` events, which is 32 per event plus about 2 KiB.
  static func bytes(capacity: Int) -> Int {
    let keyBytes = (before + capacity + after) * MemoryLayout<EventQueue.Key>.stride
    return keyBytes + capacity * MemoryLayout<EventQueue.Payload>.stride
      + EventQueue.laneSize * MemoryLayout<EventQueue.LaneEntry>.stride
  }
}
