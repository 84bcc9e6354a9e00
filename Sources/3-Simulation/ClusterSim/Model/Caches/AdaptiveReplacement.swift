/// The Adaptive Replacement Cache, ARC (Megiddo and Modha, FAST 2003, Figure 4). The list T1 holds
/// objects that were requested once recently, and T2 holds objects that were requested again. The
/// ghost lists B1 and B2 hold the keys that were evicted from T1 and T2. A miss on a key in a ghost
/// list gives more space to the list that evicted that key.
struct AdaptiveReplacement: EvictionPolicy {
  private var links = LinkedNumbers()
  private var recent = LinkedNumbers.List()
  private var frequent = LinkedNumbers.List()
  private var recentGhosts = GhostList()
  private var frequentGhosts = GhostList()
  private var isFrequent: ContiguousArray<Bool> = []
  private var keys: ContiguousArray<UInt32> = []
  /// The target size of T1, ARC's list of objects that were requested only once. The paper calls
  /// this size `p`.
  private var target = 0.0
  /// The ARC ghost list, if any, that contained the key of the latest cache miss. This is reset
  /// once the key is inserted into the cache.
  private var missed = Missed.unknown

  private enum Missed { case unknown, recentGhost, frequentGhost }

  mutating func prepare(_ key: UInt32, capacity: Int) {
    let maxTarget = Double(capacity)
    let (one, two) = (Double(recentGhosts.count), Double(frequentGhosts.count))
    target = min(target, maxTarget)
    if recentGhosts.contains(key) {
      target = min(maxTarget, target + max(1, two / one))
      _ = recentGhosts.forget(key)
      missed = .recentGhost
    } else if frequentGhosts.contains(key) {
      target = max(0, target - max(1, one / two))
      _ = frequentGhosts.forget(key)
      missed = .frequentGhost
    } else {
      missed = .unknown
      let first = recent.count + recentGhosts.count
      if first >= capacity {
        if recent.count < capacity { recentGhosts.forgetOldest() }
      } else if first + frequent.count + frequentGhosts.count >= 2 * capacity {
        frequentGhosts.forgetOldest()
      }
    }
  }

  mutating func insert(_ slot: Int32, _ key: UInt32, capacity: Int) {
    while keys.count <= Int(slot) {
      keys.append(0)
      isFrequent.append(false)
    }
    keys[Int(slot)] = key
    isFrequent[Int(slot)] = missed != .unknown
    if missed == .unknown {
      links.append(slot, to: &recent)
    } else {
      links.append(slot, to: &frequent)
    }
    missed = .unknown
  }

  mutating func hit(_ slot: Int32) {
    remove(slot)
    isFrequent[Int(slot)] = true
    links.append(slot, to: &frequent)
  }

  mutating func evict(capacity: Int, into victims: inout ContiguousArray<Int32>) {
    // This is case IV.A in the ARC paper: the objects that were requested only once (T1) fill the
    // whole cache. Evict the oldest one, and don't add its key to a ghost list.
    if missed == .unknown && recent.count >= capacity {
      victims.append(links.removeOldest(of: &recent))
      return
    }
    let size = Double(recent.count)
    let isBeyond = size > target || (missed == .frequentGhost && size == target)
    // If the frequent list (ARC's T2) is empty, evict from the recent list (T1) even if it is
    // within its target size. This can happen only after objects were removed by something other
    // than eviction.
    if recent.count > 0 && (isBeyond || frequent.count == 0) {
      let slot = links.removeOldest(of: &recent)
      recentGhosts.remember(keys[Int(slot)], limit: capacity)
      victims.append(slot)
    } else {
      let slot = links.removeOldest(of: &frequent)
      frequentGhosts.remember(keys[Int(slot)], limit: 2 * capacity)
      victims.append(slot)
    }
  }

  mutating func remove(_ slot: Int32) {
    if isFrequent[Int(slot)] {
      links.remove(slot, from: &frequent)
    } else {
      links.remove(slot, from: &recent)
    }
  }
}
