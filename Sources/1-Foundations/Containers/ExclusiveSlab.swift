/// A `Slab` for data that every simulation event accesses, such as messages in flight and
/// operations in progress.
///
/// The slab has value semantics, so a copy can serve as a checkpoint. But like `EventQueue`, it
/// skips the copy-on-write check on each mutation. After copying the slab, call `makeUnique()` once
/// before mutating either copy. Handles are always validated.
public struct ExclusiveSlab<Element: BitwiseCopyable> {
  private var table: SlabTable<Element>
  private var cells: UnsafeMutablePointer<SlabTable<Element>.Cell>
  /// The number of initialized slots, including free ones. Only `trim` reduces this number.
  private var size = 0
  /// The initial generation number for new slots. It is high enough that a stale handle to a slot
  /// removed by `trim` never matches a new slot.
  private var first: UInt32 = 0
  private var firstFree = Self.none
  public private(set) var count = 0

  private static var none: UInt32 { .max }

  public init() {
    table = SlabTable(capacity: 16)
    cells = table.cells
  }

  public var isEmpty: Bool { count == 0 }
  /// The size of the table in bytes, including free slots.
  public var bytes: Int { size * MemoryLayout<SlabTable<Element>.Cell>.stride }

  /// Copies the storage if another slab shares it. Call this before mutating a slab that has been
  /// copied.
  public mutating func makeUnique() {
    if !isKnownUniquelyReferenced(&table) { move(to: table.capacity) }
  }

  /// Stores a value and returns its handle. Traps if the slab would hold more than
  /// `SlabSlots.limit` values.
  @inline(__always)
  public mutating func insert(_ element: Element) -> UInt64 {
    assert(isKnownUniquelyReferenced(&table), "makeUnique() was forgotten")
    count &+= 1
    let index: Int
    if firstFree != Self.none {
      index = Int(firstFree)
      firstFree = cells[index].nextFree
    } else {
      if size == table.capacity { move(to: size * 2) }
      index = size
      cells[index].generation = first
      size &+= 1
    }
    let generation = cells[index].generation &+ 1
    cells[index].generation = generation
    cells[index].element = element
    return UInt64(truncatingIfNeeded: index) | UInt64(generation) << 32
  }

  /// Removes and returns a value, invalidating its handle.
  @inline(__always)
  @discardableResult
  public mutating func remove(_ handle: UInt64) -> Element {
    discard(handle)
    return cells[SlabSlots.index(of: handle)].element
  }

  /// Removes the value, like `remove`, but doesn't return it. This avoids a copy.
  @inline(__always)
  public mutating func discard(_ handle: UInt64) {
    assert(isKnownUniquelyReferenced(&table), "makeUnique() was forgotten")
    let index = checkedIndex(handle)
    cells[index].generation &+= 1
    cells[index].nextFree = firstFree
    firstFree = UInt32(truncatingIfNeeded: index)
    count &-= 1
  }

  /// Whether the handle's value is still stored.
  @inline(__always)
  public func contains(_ handle: UInt64) -> Bool {
    let index = SlabSlots.index(of: handle)
    return handle >> 32 & 1 == 1 && index < size
      && UInt64(cells[index].generation) == handle >> 32
  }

  @inline(__always)
  private func checkedIndex(_ handle: UInt64) -> Int {
    precondition(contains(handle), "slab: invalid handle")
    return SlabSlots.index(of: handle)
  }

  /// Accesses a handle's value in place. Traps on an invalid handle.
  public subscript(handle: UInt64) -> Element {
    @inline(__always)
    _read {
      yield cells[checkedIndex(handle)].element
    }
    @inline(__always)
    _modify {
      yield &cells[checkedIndex(handle)].element
    }
  }

  /// Visits every value in slot order, not insertion order.
  @inline(__always)
  public func visit(_ body: (_ handle: UInt64, _ element: Element) -> Void) {
    for index in 0..<size where cells[index].generation & 1 == 1 {
      body(
        UInt64(truncatingIfNeeded: index) | UInt64(cells[index].generation) << 32,
        cells[index].element)
    }
  }

  /// Shrinks the slab if most of its slots are free, as after a traffic burst. Shrinking is
  /// deterministic, so a run stays reproducible as long as it always calls this method at the same
  /// points.
  public mutating func trim() {
    assert(isKnownUniquelyReferenced(&table), "makeUnique() was forgotten")
    guard size >= 1024, count < size / 8 else { return }
    var end = size
    while end > 0, cells[end - 1].generation & 1 == 0 { end -= 1 }
    if end < size / 2 {
      for index in end..<size { first = max(first, cells[index].generation) }
      size = end
      move(to: max(16, end * 2))
    }
    // Rebuild the free list so that the lowest-numbered slots are reused first. The higher slots
    // are then likely to be free at the next `trim`.
    firstFree = Self.none
    for index in (0..<size).reversed() where cells[index].generation & 1 == 0 {
      cells[index].nextFree = firstFree
      firstFree = UInt32(truncatingIfNeeded: index)
    }
  }

  /// Copies all slots into a newly allocated table of the given capacity.
  @inline(never)
  private mutating func move(to capacity: Int) {
    precondition(capacity <= SlabSlots.limit, "more than \(SlabSlots.limit) values in one slab")
    let target = SlabTable<Element>(capacity: capacity)
    target.cells.update(from: cells, count: size)
    table = target
    cells = target.cells
  }
}

/// The memory of an `ExclusiveSlab`, freed with the last copy of the slab. A cell stays
/// uninitialized until its first use, so unneeded memory is never touched.
public final class SlabTable<Element: BitwiseCopyable> {
  public struct Cell {
    /// The storage slot's generation number, which lets stale handles be detected. It is odd while
    /// the slot is in use.
    var generation: UInt32
    /// While the slot is free: the next slot in the free list.
    var nextFree: UInt32
    var element: Element
  }
  public let cells: UnsafeMutablePointer<Cell>
  public let capacity: Int

  public init(capacity: Int) {
    self.capacity = capacity
    let memory = UnsafeMutableRawPointer.allocate(
      byteCount: capacity * MemoryLayout<Cell>.stride,
      alignment: max(64, MemoryLayout<Cell>.alignment))
    cells = memory.bindMemory(to: Cell.self, capacity: capacity)
  }

  deinit {
    // The elements are trivial values, so the memory can be freed without deinitializing them.
    UnsafeMutableRawPointer(cells).deallocate()
  }
}

/// Sharing a slab between threads is safe, because shared storage is never modified. Before
/// writing, a copy of the slab calls `makeUnique()`, whose uniqueness check is atomic.
extension ExclusiveSlab: @unchecked Sendable {}
