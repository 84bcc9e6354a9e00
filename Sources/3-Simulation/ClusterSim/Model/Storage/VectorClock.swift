/// A vector clock, which records the writes that a version has seen. It holds one (node, counter)
/// pair per coordinator, sorted by node (Dynamo, section 4.4).
///
/// A pair means that the version has seen all of that node's writes up to the counter. A pair can't
/// express a gap, and gaps occur because a coordinator may not be a replica of the key. For
/// example, a coordinator's fourth and fifth writes may be siblings, and a client may read only the
/// fifth. The fifth write is then kept in `dots` until the fourth is seen.
public struct VectorClock: Equatable, Sendable {
  public struct Entry: Equatable, Sendable {
    public var node: NodeID
    public var counter: UInt32
    /// When this entry's counter last increased, in virtual nanoseconds. Truncating the vector
    /// clock drops the oldest entries first.
    var raised: Int64
  }
  public private(set) var entries: ContiguousArray<Entry> = []
  /// The writes that this clock has seen out of order, meaning that an earlier write by the same
  /// node is still missing. They are sorted by node and counter.
  public private(set) var dots: ContiguousArray<Entry> = []

  /// Returns the highest `n` such that this clock has seen the node's writes 1 through `n` without
  /// a gap. Returns 0 if it hasn't seen write 1.
  public func counter(of node: NodeID) -> UInt32 {
    entries.first { $0.node == node }?.counter ?? 0
  }

  /// Returns the highest counter among the node's writes that this clock has seen, or 0 if it has
  /// seen none.
  func highest(of node: NodeID) -> UInt32 {
    dots.last { $0.node == node }?.counter ?? counter(of: node)
  }

  /// Whether this clock includes write number `counter` from `node`.
  func knows(_ node: NodeID, _ counter: UInt32) -> Bool {
    if counter <= self.counter(of: node) { return true }
    let index = dotIndex(node, counter)
    return index < dots.count && dots[index].node == node && dots[index].counter == counter
  }

  /// Where this write is in `dots`, or would be inserted. A long partition leaves thousands of dots.
  private func dotIndex(_ node: NodeID, _ counter: UInt32) -> Int {
    dots.partitioningIndex { ($0.node, $0.counter) >= (node, counter) }
  }

  /// Whether this clock has seen every write that the other has.
  func covers(_ other: VectorClock) -> Bool {
    other.entries.allSatisfy { counter(of: $0.node) >= $0.counter }
      && other.dots.allSatisfy { knows($0.node, $0.counter) }
  }

  /// Records that this clock has seen the write that `node` numbered `counter`.
  package mutating func add(_ node: NodeID, _ counter: UInt32, at time: Int64) {
    if knows(node, counter) { return }
    if counter == self.counter(of: node) + 1 {
      raise(node, to: counter, at: time)
      return
    }
    dots.insert(Entry(node: node, counter: counter, raised: time), at: dotIndex(node, counter))
  }

  /// Sets the node's counter to `counter`, unless the stored counter is already at least that high.
  mutating func raise(_ node: NodeID, to counter: UInt32, at time: Int64) {
    let index = entries.firstIndex { $0.node >= node } ?? entries.count
    if index < entries.count, entries[index].node == node {
      if entries[index].counter < counter {
        entries[index] = Entry(node: node, counter: counter, raised: time)
      }
    } else {
      entries.insert(Entry(node: node, counter: counter, raised: time), at: index)
    }
    closeGap(node)
  }

  /// Merges a node's dots (writes seen out of order) into its counter, stopping at the first
  /// missing write. For example, counter 3 with dots 4 and 6 becomes counter 4 with dot 6.
  private mutating func closeGap(_ node: NodeID) {
    let index = dotIndex(node, 0)
    while index < dots.count, dots[index].node == node, dots[index].counter <= counter(of: node) + 1
    {
      let dot = dots.remove(at: index)
      guard let entry = entries.firstIndex(where: { $0.node == node }) else { continue }
      if entries[entry].counter < dot.counter { entries[entry] = dot }
    }
  }

  /// Merges `other` into this vector clock, so that this clock covers every write that either one
  /// has seen.
  mutating func merge(_ other: VectorClock) {
    for entry in other.entries { raise(entry.node, to: entry.counter, at: entry.raised) }
    if dots != other.dots { for dot in other.dots { add(dot.node, dot.counter, at: dot.raised) } }
  }

  /// Shrinks the vector clock to at most `limit` items, counting both `entries` and `dots`. The
  /// least recently updated items are dropped first. Returns the number dropped.
  mutating func truncate(to limit: Int) -> Int {
    var dropped = 0
    while entries.count + dots.count > limit {
      func oldest(_ of: ContiguousArray<Entry>) -> Int? {
        of.indices.min { (of[$0].raised, $0) < (of[$1].raised, $1) }
      }
      let (entry, dot) = (oldest(entries), oldest(dots))
      if let dot, entry.map({ dots[dot].raised < entries[$0].raised }) ?? true {
        dots.remove(at: dot)
      } else {
        entries.remove(at: entry!)
      }
      dropped += 1
    }
    return dropped
  }
}
