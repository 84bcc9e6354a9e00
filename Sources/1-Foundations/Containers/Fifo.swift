/// A first-in, first-out queue in a circular array, which grows by doubling.
public struct Fifo<Element> {
  private var slots: ContiguousArray<Element?> = []
  private var head = 0
  public private(set) var count = 0

  public init() {}

  @inline(__always)
  public var isEmpty: Bool { count == 0 }

  @inline(__always)
  public var first: Element? { count == 0 ? nil : slots[head] }

  /// Visits the elements in no particular order.
  public func visit(_ body: (Element) -> Void) {
    for case let element? in slots { body(element) }
  }

  @inline(__always)
  public mutating func append(_ element: Element) {
    if count == slots.count { grow() }
    slots[(head + count) & (slots.count - 1)] = element
    count += 1
  }

  @inline(__always)
  public mutating func popFirst() -> Element? {
    if count == 0 { return nil }
    let element = slots[head].take()
    head = (head + 1) & (slots.count - 1)
    count -= 1
    return element
  }

  /// Removes the first element; there must be one.
  @inline(__always)
  public mutating func removeFirst() {
    precondition(count > 0, "fifo: empty")
    slots[head] = nil
    head = (head + 1) & (slots.count - 1)
    count -= 1
  }

  public mutating func removeAll() {
    slots.removeAll()
    head = 0
    count = 0
  }

  /// The element at `offset` from the front of the queue.
  @inline(__always)
  public subscript(offset: Int) -> Element {
    get {
      precondition(
        UInt(bitPattern: offset) < UInt(bitPattern: count), "fifo: offset \(offset) of \(count)")
      return slots[(head + offset) & (slots.count - 1)]!
    }
    set {
      precondition(
        UInt(bitPattern: offset) < UInt(bitPattern: count), "fifo: offset \(offset) of \(count)")
      slots[(head + offset) & (slots.count - 1)] = newValue
    }
  }

  private mutating func grow() {
    var larger = ContiguousArray<Element?>(repeating: nil, count: max(8, slots.count * 2))
    for offset in 0..<count { larger[offset] = slots[(head + offset) & (slots.count - 1)] }
    slots = larger
    head = 0
  }
}

extension Fifo: Sendable where Element: Sendable {}
