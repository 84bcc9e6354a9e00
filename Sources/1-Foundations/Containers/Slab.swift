/// Stores short-lived trivial values under 64-bit handles, such as an engine's requests in progress
/// or hints in flight.
///
/// The values are not wrapped in `Optional`, because reading one field of an optional would copy
/// the whole value.
public struct Slab<Element: BitwiseCopyable> {
  private var elements: ContiguousArray<Element> = []
  private var slots = SlabSlots()

  public init() {}

  public var count: Int { slots.count }
  public var isEmpty: Bool { slots.count == 0 }

  /// Stores a value and returns its handle. Traps beyond `SlabSlots.limit` values.
  @inline(__always)
  public mutating func insert(_ element: Element) -> UInt64 {
    let handle = slots.allocate()
    let index = SlabSlots.index(of: handle)
    if index < elements.count {
      elements[index] = element
    } else {
      elements.append(element)
    }
    return handle
  }

  /// Removes and returns a value, invalidating its handle.
  @inline(__always)
  @discardableResult
  public mutating func remove(_ handle: UInt64) -> Element {
    let index = slots.checkedIndex(handle)
    slots.free(at: index)
    return elements[index]
  }

  /// Whether the handle's value is still stored.
  @inline(__always)
  public func contains(_ handle: UInt64) -> Bool { slots.contains(handle) }

  /// Accesses a handle's value in place. Traps on an invalid handle.
  public subscript(handle: UInt64) -> Element {
    @inline(__always)
    _read {
      yield elements[slots.checkedIndex(handle)]
    }
    @inline(__always)
    _modify {
      yield &elements[slots.checkedIndex(handle)]
    }
  }

  /// Visits every value in slot order, not insertion order.
  @inline(__always)
  public func visit(_ body: (_ handle: UInt64, _ element: Element) -> Void) {
    for index in elements.indices where slots.isUsed(index) {
      body(slots.handle(index), elements[index])
    }
  }
}

extension Slab: Sendable where Element: Sendable {}
