/// LFU: evicts the object with the fewest requests since it was stored; ties go to the least
/// recently requested. The count is lost when an object is evicted.
///
/// Objects with the same count form a group, and groups are linked by rising count, so every step
/// takes constant time (Shah, Mitra, Matani 2010).
struct LeastFrequentlyUsed: EvictionPolicy {
  private struct Group {
    var count: Int
    var queue = LinkedNumbers.List()
    var lower = LinkedNumbers.none
    var higher = LinkedNumbers.none
  }
  private var links = LinkedNumbers()
  private var groups: ContiguousArray<Group> = []
  private var freeGroups: ContiguousArray<Int32> = []
  private var minGroup = LinkedNumbers.none
  private var groupOf: ContiguousArray<Int32> = []

  mutating func insert(_ slot: Int32, _ key: UInt32, capacity: Int) {
    while groupOf.count <= Int(slot) { groupOf.append(LinkedNumbers.none) }
    enter(slot, group(of: 1, after: LinkedNumbers.none))
  }

  mutating func hit(_ slot: Int32) {
    let old = groupOf[Int(slot)]
    let new = group(of: groups[Int(old)].count + 1, after: old)
    leave(slot)
    enter(slot, new)
  }

  mutating func evict(capacity: Int, into victims: inout ContiguousArray<Int32>) {
    let slot = groups[Int(minGroup)].queue.oldest
    leave(slot)
    victims.append(slot)
  }

  mutating func remove(_ slot: Int32) { leave(slot) }

  private mutating func enter(_ slot: Int32, _ group: Int32) {
    groupOf[Int(slot)] = group
    links.append(slot, to: &groups[Int(group)].queue)
  }

  private mutating func leave(_ slot: Int32) {
    let group = groupOf[Int(slot)]
    links.remove(slot, from: &groups[Int(group)].queue)
    if groups[Int(group)].queue.count == 0 { removeGroup(group) }
  }

  /// Finds or creates the group of objects that were requested `count` times. Groups form a list
  /// sorted by count, and this group belongs just after the group `before`.
  private mutating func group(of count: Int, after before: Int32) -> Int32 {
    let next = before == LinkedNumbers.none ? minGroup : groups[Int(before)].higher
    if next != LinkedNumbers.none, groups[Int(next)].count == count { return next }
    let newGroup = Group(count: count, lower: before, higher: next)
    let index: Int32
    if let reused = freeGroups.popLast() {
      index = reused
      groups[Int(index)] = newGroup
    } else {
      index = Int32(groups.count)
      groups.append(newGroup)
    }
    if before == LinkedNumbers.none { minGroup = index } else { groups[Int(before)].higher = index }
    if next != LinkedNumbers.none { groups[Int(next)].lower = index }
    return index
  }

  private mutating func removeGroup(_ group: Int32) {
    let (lower, higher) = (groups[Int(group)].lower, groups[Int(group)].higher)
    if lower == LinkedNumbers.none { minGroup = higher } else { groups[Int(lower)].higher = higher }
    if higher != LinkedNumbers.none { groups[Int(higher)].lower = lower }
    freeGroups.append(group)
  }
}
