import ClusterSim

// What the keys that a ring marks have in common. A count is of one key's replicas on some nodes.
extension RingModel {
  /// The counts of the keys that have any replica on `nodes`. Returns nil if no key has.
  public func counts(on nodes: NodeSet) -> ClosedRange<Int>? {
    Self.span(Set(current.ranges.map { $0.replicas.count(where: nodes.contains) }).subtracting([0]))
  }

  /// The counts of the keys that have one kind of access. Returns nil unless the counts tell these keys
  /// from all others.
  ///
  /// - Parameters:
  ///   - onlyLeaders: Whether to count only the leader of each shard.
  ///   - isMarked: For each key, by its number.
  public func counts(
    on nodes: NodeSet, onlyLeaders: Bool, ofKeys isMarked: [Bool]
  ) -> ClosedRange<Int>? {
    var (marked, others) = (Set<Int>(), Set<Int>())
    for (index, range) in current.ranges.enumerated() {
      guard let key = range.key, key < isMarked.count else { continue }
      let replicas = onlyLeaders ? arcs[index].owner.map { [$0] } ?? [] : range.replicas
      let count = replicas.count(where: nodes.contains)
      if isMarked[key] { marked.insert(count) } else { others.insert(count) }
    }
    guard let span = Self.span(marked), !span.contains(0), !others.contains(where: span.contains)
    else { return nil }
    return span
  }

  private static func span(_ counts: Set<Int>) -> ClosedRange<Int>? {
    counts.isEmpty ? nil : counts.min()!...counts.max()!
  }
}

extension [KeyAccess] {
  /// For each key, whether too few of its replicas can be reached.
  public var shortages: [Bool] { map { $0 == .unavailable } }
}

extension [Bool] {
  public var trueCount: Int { count { $0 } }
}
