/// CLOCK: FIFO with one reference bit per object, which is cleared on insertion and set by a hit.
/// The oldest object is evicted if its bit is clear. Otherwise the bit is cleared and the object
/// moves to the back of the queue.
struct ClockPolicy: EvictionPolicy {
  private var links = LinkedNumbers()
  private var queue = LinkedNumbers.List()
  private var bits: ContiguousArray<Bool> = []

  mutating func insert(_ slot: Int32, _ key: UInt32, capacity: Int) {
    links.append(slot, to: &queue)
    while bits.count <= Int(slot) { bits.append(false) }
    bits[Int(slot)] = false
  }

  mutating func hit(_ slot: Int32) { bits[Int(slot)] = true }

  mutating func evict(capacity: Int, into victims: inout ContiguousArray<Int32>) {
    while bits[Int(queue.oldest)] {
      bits[Int(queue.oldest)] = false
      links.moveToNewest(queue.oldest, in: &queue)
    }
    victims.append(links.removeOldest(of: &queue))
  }

  mutating func remove(_ slot: Int32) { links.remove(slot, from: &queue) }
}
