/// The writes whose outcome is unknown and whose value hasn't been read yet. When the list is full,
/// the oldest writes are evicted. After that, a read of an unrecognized value no longer proves a
/// violation, because an evicted write may have written it.
struct UnseenWrites: Sendable {
  private var held: Set<UInt64> = []
  /// The writes in insertion order. A write that has been read stays in this queue until it reaches
  /// the front.
  private var order: Fifo
  private(set) var hasForgotten = false
  private let limit: Int

  /// A ring buffer of write IDs. Each ID combines a write's key and value.
  private struct Fifo: Sendable {
    var names: ContiguousArray<UInt64> = []
    var oldest = 0
  }

  init(limit: Int) {
    self.limit = limit
    order = Fifo()
  }

  private static func name(_ value: ValueTable.ID, _ key: UInt32) -> UInt64 {
    UInt64(key) << 32 | UInt64(UInt32(bitPattern: value))
  }

  mutating func insert(_ value: ValueTable.ID, _ key: UInt32) {
    let name = Self.name(value, key)
    held.insert(name)
    if order.names.count < limit {
      order.names.append(name)
      return
    }
    if held.remove(order.names[order.oldest]) != nil { hasForgotten = true }
    order.names[order.oldest] = name
    order.oldest = (order.oldest + 1) % limit
  }

  /// Removes the write of `value` to `key`. Returns false if that write was not stored.
  mutating func remove(_ value: ValueTable.ID, _ key: UInt32) -> Bool {
    held.isEmpty ? false : held.remove(Self.name(value, key)) != nil
  }
}
