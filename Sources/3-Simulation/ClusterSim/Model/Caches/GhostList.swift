/// The keys of recently evicted objects, oldest first. The objects themselves are not kept.
struct GhostList {
  private var links = LinkedNumbers()
  private var queue = LinkedNumbers.List()

  var count: Int { queue.count }

  func contains(_ key: UInt32) -> Bool { links.contains(Int32(bitPattern: key)) }

  /// Appends a key, then drops the oldest keys beyond `limit`. A key that is already listed keeps
  /// its position.
  mutating func remember(_ key: UInt32, limit: Int) {
    if !contains(key) { links.append(Int32(bitPattern: key), to: &queue) }
    while queue.count > limit { forgetOldest() }
  }

  mutating func forgetOldest() {
    if queue.count > 0 { _ = links.removeOldest(of: &queue) }
  }

  /// Removes a key from the list, and returns whether it was there.
  mutating func forget(_ key: UInt32) -> Bool {
    guard contains(key) else { return false }
    links.remove(Int32(bitPattern: key), from: &queue)
    return true
  }
}
