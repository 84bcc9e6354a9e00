/// Allocates the storage slots of a `Slab` and the handles that refer to them. The most recently
/// freed slot is reused first.
///
/// A handle consists of the slot's 32-bit index and its 32-bit generation number. The generation is
/// incremented whenever the slot is allocated or freed, so an outdated handle, such as one in a
/// late reply, doesn't match the slot's next value. A slot in use has an odd generation, so 0 is
/// never a valid handle.
public struct SlabSlots: Sendable {
  private struct Slot {
    var generation: UInt32
    /// While the slot is free: the next slot in the free list, or `none`.
    var nextFree: UInt32
  }
  private static var none: UInt32 { .max }

  private var slots: ContiguousArray<Slot> = []
  private var firstFree = Self.none
  public private(set) var count = 0

  public init() {}

  /// The maximum number of values in one slab: 16,777,216.
  public static var limit: Int { 1 << 24 }

  /// The peak number of slots in use.
  public var size: Int { slots.count }

  /// Allocates a slot and returns its handle. A free slot is reused if there is one. Otherwise the
  /// new slot's index is the old `size`. Traps if more than `limit` slots are needed.
  @inline(__always)
  public mutating func allocate() -> UInt64 {
    count += 1
    if firstFree != Self.none {
      let index = Int(firstFree)
      let generation = slots[index].generation &+ 1
      firstFree = slots[index].nextFree
      slots[index].generation = generation
      return UInt64(truncatingIfNeeded: index) | UInt64(generation) << 32
    }
    let index = slots.count
    precondition(index < Self.limit, "more than \(Self.limit) values in one slab")
    slots.append(Slot(generation: 1, nextFree: Self.none))
    return handle(index)
  }

  /// Frees a slot, invalidating its handle.
  @inline(__always)
  public mutating func free(at index: Int) {
    slots[index] = Slot(generation: slots[index].generation &+ 1, nextFree: firstFree)
    firstFree = UInt32(truncatingIfNeeded: index)
    count -= 1
  }

  @inline(__always)
  public static func index(of handle: UInt64) -> Int {
    Int(truncatingIfNeeded: handle & 0xFFFF_FFFF)
  }

  /// Whether the handle's value is still stored.
  @inline(__always)
  public func contains(_ handle: UInt64) -> Bool {
    let index = Self.index(of: handle)
    return handle >> 32 & 1 == 1 && index < slots.count
      && UInt64(slots[index].generation) == handle >> 32
  }

  @inline(__always)
  public func isUsed(_ index: Int) -> Bool { slots[index].generation & 1 == 1 }

  @inline(__always)
  public func handle(_ index: Int) -> UInt64 {
    UInt64(truncatingIfNeeded: index) | UInt64(slots[index].generation) << 32
  }

  /// Returns the slot index that a handle refers to. Traps on an invalid handle.
  @inline(__always)
  public func checkedIndex(_ handle: UInt64) -> Int {
    let index = Self.index(of: handle)
    precondition(
      UInt64(slots[index].generation) == handle >> 32 && handle >> 32 & 1 == 1,
      "slab: invalid handle"
    )
    return index
  }
}
