/// An array for data that changes on nearly every simulation event, such as the hosts. Like
/// `EventQueue` and `ExclusiveSlab`, it skips the copy-on-write check on each mutation. After
/// copying the array, call `makeUnique()` once before mutating either copy. Indices are
/// bounds-checked.
public struct ExclusiveArray<Element>: RandomAccessCollection, MutableCollection {
  private var table: ArrayTable<Element>
  private var elements: UnsafeMutablePointer<Element>
  public private(set) var endIndex = 0

  public init() {
    table = ArrayTable(capacity: 8)
    elements = table.elements
  }

  public var startIndex: Int { 0 }

  @inline(__always)
  public subscript(index: Int) -> Element {
    @inline(__always)
    _read {
      precondition(UInt(bitPattern: index) < UInt(bitPattern: endIndex), "no element \(index)")
      yield elements[index]
    }
    @inline(__always)
    _modify {
      precondition(UInt(bitPattern: index) < UInt(bitPattern: endIndex), "no element \(index)")
      assert(isKnownUniquelyReferenced(&table), "makeUnique() was forgotten")
      yield &elements[index]
    }
  }

  public mutating func append(_ element: Element) {
    assert(isKnownUniquelyReferenced(&table), "makeUnique() was forgotten")
    if endIndex == table.capacity { move(to: 2 * endIndex) }
    (elements + endIndex).initialize(to: element)
    endIndex += 1
    table.count = endIndex
  }

  /// Gives this array its own storage if the storage is shared. After copying the array, call this
  /// before mutating it.
  public mutating func makeUnique() {
    if !isKnownUniquelyReferenced(&table) { move(to: table.capacity) }
  }

  @inline(never)
  private mutating func move(to capacity: Int) {
    let target = ArrayTable<Element>(capacity: capacity)
    target.elements.initialize(from: elements, count: endIndex)
    target.count = endIndex
    table = target
    elements = target.elements
  }
}

/// The memory of an `ExclusiveArray`, freed with the last copy of the array.
public final class ArrayTable<Element> {
  public let elements: UnsafeMutablePointer<Element>
  public let capacity: Int
  /// How many elements are initialized.
  public var count = 0

  public init(capacity: Int) {
    self.capacity = capacity
    elements = .allocate(capacity: capacity)
  }

  deinit {
    elements.deinitialize(count: count)
    elements.deallocate()
  }
}

/// Sharing an array between threads is safe, because shared memory is never written. Each copy of
/// the array must call `makeUnique()` before it writes, and that method checks for uniqueness
/// atomically.
extension ExclusiveArray: @unchecked Sendable where Element: Sendable {}
