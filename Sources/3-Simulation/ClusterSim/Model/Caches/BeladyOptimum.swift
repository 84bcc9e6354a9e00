/// The best that a cache could do if it knew the future. Belady's MIN algorithm (1966) evicts the
/// object whose next request is farthest in the future. It is optimal among the policies that cache
/// every object that is read or written.
public struct BeladyOptimum {
  private let requests: ContiguousArray<UInt32>
  private let operations: ContiguousArray<CacheTrace.Operation>
  private let keyCount: Int
  /// For each request, the index of the next request for the same key if that is a read. Otherwise
  /// it is `never`, because keeping an object until it is overwritten or deleted gains no hit.
  private let next: ContiguousArray<UInt32>
  private static let never = UInt32.max

  public init(_ trace: CacheTrace) {
    requests = trace.requests
    operations = trace.operations
    keyCount = trace.keyCount
    var next = ContiguousArray(repeating: Self.never, count: requests.count)
    var following = ContiguousArray(repeating: Self.never, count: keyCount)
    for index in requests.indices.reversed() {
      let key = Int(requests[index])
      next[index] = following[key]
      following[key] = operations[index] == .read ? UInt32(index) : Self.never
    }
    self.next = next
  }

  /// Replays the trace with `capacity` objects (at least 1). `each` is called for every read
  /// with whether it was a hit, and returns false to stop.
  ///
  /// - Returns: the number of hits.
  @discardableResult
  public func replay(capacity: Int, each: (Bool) -> Bool = { _ in true }) -> Int {
    precondition(capacity > 0)
    var heap = FarthestFirst(keys: keyCount)
    var hits = 0
    for index in requests.indices {
      let key = requests[index]
      let (operation, isCached) = (operations[index], heap.contains(key))
      if operation == .delete {
        if isCached { heap.remove(key) }
      } else if isCached {
        heap.reschedule(key, to: next[index])
      } else if operation != .readAbsent {
        if heap.count == capacity { heap.removeFarthest() }
        heap.insert(key, due: next[index])
      }
      guard operation.isRead else { continue }
      if isCached { hits += 1 }
      if !each(isCached) { break }
    }
    return hits
  }
}

/// A binary max-heap of the cached keys, ordered by their next request, with an index from key to
/// heap position.
private struct FarthestFirst {
  private var heap: ContiguousArray<(due: UInt32, key: UInt32)> = []
  private var positions: ContiguousArray<Int32>

  init(keys: Int) { positions = ContiguousArray(repeating: -1, count: keys) }

  var count: Int { heap.count }

  func contains(_ key: UInt32) -> Bool { positions[Int(key)] >= 0 }

  mutating func insert(_ key: UInt32, due: UInt32) {
    heap.append((due, key))
    siftUp(from: heap.count - 1)
  }

  /// Updates the heap when a cached key is requested. `due` is the time of the key's next request.
  mutating func reschedule(_ key: UInt32, to due: UInt32) {
    let position = Int(positions[Int(key)])
    let isLater = due >= heap[position].due
    heap[position].due = due
    if isLater { siftUp(from: position) } else { siftDown(from: position) }
  }

  mutating func removeFarthest() { remove(heap[0].key) }

  mutating func remove(_ key: UInt32) {
    let position = Int(positions[Int(key)])
    positions[Int(key)] = -1
    let last = heap.removeLast()
    guard position < heap.count else { return }
    put((heap[position].due, last.key), at: position)
    reschedule(last.key, to: last.due)
  }

  private mutating func siftUp(from start: Int) {
    var position = start
    let item = heap[position]
    while position > 0, heap[(position - 1) / 2].due < item.due {
      put(heap[(position - 1) / 2], at: position)
      position = (position - 1) / 2
    }
    put(item, at: position)
  }

  private mutating func siftDown(from start: Int) {
    var position = start
    let item = heap[position]
    while true {
      var child = 2 * position + 1
      guard child < heap.count else { break }
      if child + 1 < heap.count, heap[child + 1].due > heap[child].due { child += 1 }
      guard heap[child].due > item.due else { break }
      put(heap[child], at: position)
      position = child
    }
    put(item, at: position)
  }

  private mutating func put(_ item: (due: UInt32, key: UInt32), at position: Int) {
    heap[position] = item
    positions[Int(item.key)] = Int32(position)
  }
}
