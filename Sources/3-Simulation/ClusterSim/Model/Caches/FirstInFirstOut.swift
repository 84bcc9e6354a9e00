/// FIFO: evicts the object that was stored first, however often it was requested.
struct FirstInFirstOut: EvictionPolicy {
  private var links = LinkedNumbers()
  private var queue = LinkedNumbers.List()

  mutating func insert(_ slot: Int32, _ key: UInt32, capacity: Int) {
    links.append(slot, to: &queue)
  }

  mutating func hit(_ slot: Int32) {}

  mutating func evict(capacity: Int, into victims: inout ContiguousArray<Int32>) {
    victims.append(links.removeOldest(of: &queue))
  }

  mutating func remove(_ slot: Int32) { links.remove(slot, from: &queue) }
}
