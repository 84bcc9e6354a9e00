/// The S3-FIFO eviction policy as implemented in libCacheSim's `S3FIFO.c`, which differs from the
/// paper.
///
/// Until the first eviction, new objects fill the small queue to 10% of the capacity and then
/// overflow into the main queue. An eviction takes from the small queue, unless that queue is empty
/// or the main queue is over its size limit. One eviction never triggers another. On a miss, the
/// key is looked up in the ghost queue (90% of the capacity) before anything is evicted.
///
/// The results match libCacheSim only for capacities of 20 and up. Below that, this version keeps
/// the small queue at size 2, whereas libCacheSim shrinks it until it stores nothing.
struct LibraryS3FIFO: EvictionPolicy {
  private var queues = TwoQueues()
  private var ghosts = GhostList()
  private var wasGhost = false
  private var hasEvicted = false

  private static func smallCapacity(_ capacity: Int) -> Int { max(2, capacity / 10) }

  mutating func prepare(_ key: UInt32, capacity: Int) { wasGhost = ghosts.forget(key) }

  mutating func insert(_ slot: Int32, _ key: UInt32, capacity: Int) {
    let isWarmingUp = !hasEvicted && queues.small.count >= Self.smallCapacity(capacity)
    queues.insert(slot, key, inMain: wasGhost || isWarmingUp)
  }

  mutating func hit(_ slot: Int32) { queues.hits[Int(slot)] = min(queues.hits[Int(slot)] + 1, 3) }

  mutating func evict(capacity: Int, into victims: inout ContiguousArray<Int32>) {
    hasEvicted = true
    let mainCapacity = max(0, capacity - Self.smallCapacity(capacity))
    if queues.main.count > mainCapacity || queues.small.count == 0 {
      queues.evictMain(into: &victims)
      return
    }
    while queues.small.count > 0 {
      let slot = queues.small.oldest
      if queues.hits[Int(slot)] > 1 {
        queues.promote(slot)
      } else {
        ghosts.remember(queues.keys[Int(slot)], limit: max(1, capacity * 9 / 10))
        queues.remove(slot)
        victims.append(slot)
        return
      }
    }
  }

  mutating func remove(_ slot: Int32) { queues.remove(slot) }
}
