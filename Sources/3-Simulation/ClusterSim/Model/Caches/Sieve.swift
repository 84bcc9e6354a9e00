/// SIEVE (Zhang et al., NSDI 2024). Objects stay in insertion order, and a hit sets an object's
/// bit. To evict, a hand moves from older to newer objects, clearing set bits, and evicts the first
/// object whose bit is already clear. The hand then rests on the next newer object, wrapping around
/// to the oldest.
struct Sieve: EvictionPolicy {
  private var links = LinkedNumbers()
  private var queue = LinkedNumbers.List()
  private var visited: ContiguousArray<Bool> = []
  private var hand = LinkedNumbers.none

  mutating func insert(_ slot: Int32, _ key: UInt32, capacity: Int) {
    links.append(slot, to: &queue)
    while visited.count <= Int(slot) { visited.append(false) }
    visited[Int(slot)] = false
  }

  mutating func hit(_ slot: Int32) { visited[Int(slot)] = true }

  mutating func evict(capacity: Int, into victims: inout ContiguousArray<Int32>) {
    var slot = hand == LinkedNumbers.none ? queue.oldest : hand
    while visited[Int(slot)] {
      visited[Int(slot)] = false
      slot = links.newer(than: slot)
      if slot == LinkedNumbers.none { slot = queue.oldest }
    }
    hand = slot
    remove(slot)
    victims.append(slot)
  }

  mutating func remove(_ slot: Int32) {
    if hand == slot { hand = links.newer(than: slot) }
    links.remove(slot, from: &queue)
  }
}
