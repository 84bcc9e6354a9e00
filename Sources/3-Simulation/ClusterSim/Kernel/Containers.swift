@_exported import Containers

/// A table of values under handles. The slabs differ only in how they store the values.
protocol HandleTable {
  associatedtype Element
  func visit(_ body: (_ handle: UInt64, _ element: Element) -> Void)
}

extension HandleTable {
  /// The handles of the values that match, in slot order.
  func handles(where matches: (Element) -> Bool) -> [UInt64] {
    var found: [UInt64] = []
    visit { if matches($1) { found.append($0) } }
    return found
  }

  func contains(where matches: (Element) -> Bool) -> Bool {
    var isFound = false
    visit { if matches($1) { isFound = true } }
    return isFound
  }
}

extension Slab: HandleTable {}
extension PayloadSlab: HandleTable {}
extension ExclusiveSlab: HandleTable {}
