/// Buffers items that a run records, such as log lines, until the caller drains them. Items beyond
/// `limit` are dropped and counted.
struct RunRecorder<Item: Sendable>: Sendable {
  let limit: Int
  private(set) var items: [Item] = []
  private(set) var dropped = 0

  init(limit: Int) { self.limit = limit }

  mutating func append(_ item: Item) {
    guard items.count < limit else {
      dropped += 1
      return
    }
    items.append(item)
  }

  /// Removes and returns the oldest items, up to the first one for which `isReady` is false.
  mutating func drain(while isReady: (Item) -> Bool) -> [Item] {
    let drained = Array(items.prefix(while: isReady))
    items.removeFirst(drained.count)
    return drained
  }

  mutating func drain() -> [Item] {
    defer { items.removeAll(keepingCapacity: true) }
    return items
  }
}
