/// The S3-FIFO eviction policy (Yang et al., SOSP 2023, Algorithm 1). It has a small queue S for
/// new objects (10% of the capacity) and a main queue M (90%). A ghost queue, as long as M,
/// remembers evicted keys.
///
/// Each object has a hit counter from 0 to 3. Evictions come from S while S holds at least 10% of
/// the capacity. If the oldest object in S was hit more than once, it moves to M and its counter is
/// cleared. Otherwise it is evicted and its key joins the ghost queue.
///
/// If such a move fills M, then M also evicts an object: the oldest one whose counter is 0. Any
/// older objects are reinserted with their counters decremented.
struct S3FIFO: EvictionPolicy {
  private var queues = TwoQueues()
  private var ghosts = GhostList()

  mutating func insert(_ slot: Int32, _ key: UInt32, capacity: Int) {
    queues.insert(slot, key, inMain: ghosts.forget(key))
  }

  mutating func hit(_ slot: Int32) { queues.hits[Int(slot)] = min(queues.hits[Int(slot)] + 1, 3) }

  mutating func evict(capacity: Int, into victims: inout ContiguousArray<Int32>) {
    if queues.small.count * 10 >= capacity {
      evictSmall(mainCapacity: capacity - capacity / 10, into: &victims)
    } else {
      queues.evictMain(into: &victims)
    }
  }

  mutating func remove(_ slot: Int32) { queues.remove(slot) }

  private mutating func evictSmall(
    mainCapacity: Int, into victims: inout ContiguousArray<Int32>
  ) {
    while queues.small.count > 0 {
      let slot = queues.small.oldest
      if queues.hits[Int(slot)] > 1 {
        queues.promote(slot)
        if queues.main.count >= mainCapacity { queues.evictMain(into: &victims) }
      } else {
        ghosts.remember(queues.keys[Int(slot)], limit: mainCapacity)
        queues.remove(slot)
        victims.append(slot)
        return
      }
    }
  }
}

/// The two queues that both variants of S3-FIFO use, and the hit counters of their objects.
struct TwoQueues {
  private var links = LinkedNumbers()
  private(set) var small = LinkedNumbers.List()
  private(set) var main = LinkedNumbers.List()
  private var isMain: ContiguousArray<Bool> = []
  var hits: ContiguousArray<UInt8> = []
  private(set) var keys: ContiguousArray<UInt32> = []

  mutating func insert(_ slot: Int32, _ key: UInt32, inMain: Bool) {
    while keys.count <= Int(slot) {
      keys.append(0)
      hits.append(0)
      isMain.append(false)
    }
    keys[Int(slot)] = key
    hits[Int(slot)] = 0
    isMain[Int(slot)] = inMain
    if inMain { links.append(slot, to: &main) } else { links.append(slot, to: &small) }
  }

  /// Moves an object from the small queue to the back of the main queue and clears its counter.
  mutating func promote(_ slot: Int32) {
    links.remove(slot, from: &small)
    links.append(slot, to: &main)
    isMain[Int(slot)] = true
    hits[Int(slot)] = 0
  }

  /// Evicts the oldest object in the main queue whose hit counter is 0. Each object that is passed
  /// over has its counter decremented and moves to the back of the queue.
  mutating func evictMain(into victims: inout ContiguousArray<Int32>) {
    guard main.count > 0 else { return }
    while hits[Int(main.oldest)] > 0 {
      hits[Int(main.oldest)] -= 1
      links.moveToNewest(main.oldest, in: &main)
    }
    victims.append(links.removeOldest(of: &main))
  }

  mutating func remove(_ slot: Int32) {
    if isMain[Int(slot)] {
      links.remove(slot, from: &main)
    } else {
      links.remove(slot, from: &small)
    }
  }
}
