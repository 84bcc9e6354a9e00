/// The storage of an `EventQueue`. Copies of the queue share it, and it is freed when the last copy
/// is destroyed.
///
/// The queue uses unsafe pointers because array subscripts would halve its speed.
/// `makeTablesUnique` lists the simulator's other tables that use unsafe pointers.
final class EventTables {
  /// The sort keys of the event heap, with the root at index 0. Each node's children start on a
  /// 64-byte boundary. Keys are initialized only as the queue grows, so unused memory is never
  /// touched.
  let keys: UnsafeMutablePointer<EventQueue.Key>
  let payloads: UnsafeMutablePointer<EventQueue.Payload>
  let lane: UnsafeMutablePointer<EventQueue.LaneEntry>
  private let memory: UnsafeMutableRawPointer

  /// The number of unused slots before the heap's root. They shift the keys so that each node's
  /// four children are aligned in memory. More unused slots follow the last key, in case the last
  /// node has fewer than four children.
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

  /// Returns the number of bytes to allocate for `capacity` events: 32 bytes per event, plus about
  /// 2 KiB.
  static func bytes(capacity: Int) -> Int {
    let keyBytes = (before + capacity + after) * MemoryLayout<EventQueue.Key>.stride
    return keyBytes + capacity * MemoryLayout<EventQueue.Payload>.stride
      + EventQueue.laneSize * MemoryLayout<EventQueue.LaneEntry>.stride
  }
}
