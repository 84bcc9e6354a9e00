/// A `Slab` for values that own heap memory, such as arrays. Removing a value from the slab
/// releases that memory.
public struct PayloadSlab<Element> {
  private var elements: ContiguousArray<Element?> = []
  private var slots = SlabSlots()

  public init() {}

  public var count: Int { slots.count }
  public var isEmpty: Bool { slots.count == 0 }

  /// Stores a value and returns its handle. Traps beyond `SlabSlots.limit` values.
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
  @discardableResult
  public mutating func remove(_ handle: UInt64) -> Element {
    let index = slots.checkedIndex(handle)
    guard let element = elements[index].take() else { preconditionFailure("slab: invalid handle") }
    slots.free(at: index)
    return element
  }

  /// Whether the handle's value is still stored.
  public func contains(_ handle: UInt64) -> Bool { slots.contains(handle) }

  /// Accesses a handle's value in place. Traps on an invalid handle.
  public subscript(handle: UInt64) -> Element {
    @inline(__always)
    _read {
      yield elements[slots.checkedIndex(handle)]!
    }
    @inline(__always)
    _modify {
      yield &elements[slots.checkedIndex(handle)]!
    }
  }

  /// Visits every value in slot order, not insertion order.
  public func visit(_ body: (_ handle: UInt64, _ element: Element) -> Void) {
    for index in elements.indices {
      if let element = elements[index] { body(slots.handle(index), element) }
    }
  }
}

extension PayloadSlab: Sendable where Element: Sendable {}
