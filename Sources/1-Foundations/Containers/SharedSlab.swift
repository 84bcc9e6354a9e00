/// A reference-counted `PayloadSlab`, so that several messages can share a value.
public struct SharedSlab<Element> {
  fileprivate struct Shared {
    var element: Element
    var references: Int
  }
  private var slab = PayloadSlab<Shared>()

  public init() {}

  public var isEmpty: Bool { slab.isEmpty }

  /// Stores a value and returns its handle. `references` is the number of messages that share the
  /// value.
  public mutating func insert(_ element: Element, references: Int = 1) -> UInt64 {
    slab.insert(Shared(element: element, references: references))
  }

  /// Adds a reference for another message that shares the value.
  public mutating func retain(_ handle: UInt64) { slab[handle].references += 1 }

  /// Drops a reference when a message is lost or consumed. The last release removes the value.
  public mutating func release(_ handle: UInt64) {
    slab[handle].references -= 1
    if slab[handle].references == 0 { slab.remove(handle) }
  }

  /// Visits every value in slot order.
  public func visit(_ body: (Element) -> Void) { slab.visit { body($1.element) } }

  /// The value stored under a handle. Traps on an invalid handle.
  public subscript(handle: UInt64) -> Element {
    @inline(__always)
    _read {
      yield slab[handle].element
    }
  }
}

extension SharedSlab: Sendable where Element: Sendable {}
extension SharedSlab.Shared: Sendable where Element: Sendable {}
