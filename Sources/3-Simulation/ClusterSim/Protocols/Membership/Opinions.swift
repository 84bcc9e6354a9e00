/// What a node believes about one member of the cluster. The membership table stores an opinion
/// only if it differs from the initial state.
struct Opinion {
  let node: NodeID
  var belief: Belief
  var incarnation: UInt32
  /// When the belief last changed; `never` if it has not.
  var at: Int64

  static var never: Int64 { .min }
}

/// A node's beliefs about other hosts, indexed by host. Each is packed into four bytes, because a
/// 1,000-node cluster holds half a million of them during a partition. Times are rounded down to a
/// multiple of `step`, which is precise enough for display.
struct Opinions {
  /// One packed entry per host. The top 2 bits hold the belief, and the rest hold the time of its
  /// last change in units of `step`. 0 means that the host has no entry.
  private var marks: ContiguousArray<UInt32> = []
  /// Each node's incarnation number. The array grows only to store a nonzero number, and nodes
  /// beyond its end have incarnation 0.
  private var incarnations: ContiguousArray<UInt32> = []
  private var count = 0

  /// The resolution of stored times in nanoseconds, about 8ms. At this resolution, the 30 bits of a
  /// packed time cover a hundred days.
  static let step: Int64 = 1 << 23
  private static let latest: UInt32 = 1 << 30 - 1

  var isEmpty: Bool { count == 0 }
  var bytes: Int { (marks.count + incarnations.count) * MemoryLayout<UInt32>.stride }

  @inline(__always)
  func find(_ node: NodeID) -> Opinion? {
    guard node.index < marks.count, marks[node.index] > 0 else { return nil }
    let mark = marks[node.index]
    let steps = Int64(mark & Self.latest)
    return Opinion(
      node: node, belief: Belief(rawValue: UInt8(mark >> 30))!,
      incarnation: node.index < incarnations.count ? incarnations[node.index] : 0,
      at: steps == 1 ? Opinion.never : (steps - 2) * Self.step)
  }

  /// Stores a belief about a node, replacing any earlier one.
  mutating func write(_ opinion: Opinion) {
    let index = opinion.node.index
    Self.grow(index, in: &marks)
    if marks[index] == 0 { count += 1 }
    let steps =
      opinion.at == Opinion.never
      ? 1 : UInt32(min(Int64(Self.latest), opinion.at / Self.step + 2))
    marks[index] = UInt32(opinion.belief.rawValue) << 30 | steps
    if opinion.incarnation > 0 { Self.grow(index, in: &incarnations) }
    if index < incarnations.count { incarnations[index] = opinion.incarnation }
  }

  mutating func remove(_ node: NodeID) {
    guard find(node) != nil else { return }
    count -= 1
    marks[node.index] = 0
    if node.index < incarnations.count { incarnations[node.index] = 0 }
  }

  mutating func restartAges(now: Int64) {
    for index in marks.indices {
      guard var opinion = find(NodeID(UInt16(index))), opinion.at != Opinion.never else { continue }
      opinion.at = now
      write(opinion)
    }
  }

  mutating func dropWithoutIncarnation() {
    for index in marks.indices where index >= incarnations.count || incarnations[index] == 0 {
      remove(NodeID(UInt16(index)))
    }
  }

  /// Grows the array to include `index`. The capacity grows in steps of 128 elements, because the
  /// default doubling would waste memory.
  private static func grow(_ index: Int, in column: inout ContiguousArray<UInt32>) {
    if index < column.count { return }
    if index >= column.capacity { column.reserveCapacity((index | 127) + 1) }
    column.append(contentsOf: repeatElement(0, count: index + 1 - column.count))
  }
}
