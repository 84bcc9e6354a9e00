/// Tracks conflicting writes: acknowledged writes to the same key on opposite sides of a network
/// partition. When the partition heals, the newest version overwrites the other side's last write.
///
/// This record is only for reporting. It does not affect the simulation or its state hash.
struct DivergentWrites {
  struct Write {
    /// The write's version. The node recorded in the version is the coordinator, primary or cache
    /// server that accepted the write.
    let version: Version
    /// The number of the last network partition that began before the write. Partitions with higher
    /// numbers began later, so they could not have hidden the write from other nodes.
    let partition: Int
    /// Whether the write went through consensus or overlapping quorums. Two such writes are always
    /// ordered, so they never count as conflicting.
    let isOrdered: Bool
    /// The replicas that can pass this write on to nodes that its coordinator can't reach.
    let relays: [NodeID]
  }

  /// The start time in nanoseconds of the earliest network partition that is still active, or
  /// `.max` if none is active.
  private(set) var since = Int64.max
  private(set) var latestPartition = 0
  /// For each key, the latest write on each side of a network partition. A write is removed from
  /// the list when the key is written again by a writer that could have seen it.
  private var lastWrites: ContiguousArray<[Write]> = []
  /// The number of keys for which a write was overwritten by a conflicting write when a network
  /// partition healed. This is a total for the whole run.
  private(set) var overwritten = 0

  mutating func beginPartition(_ fault: Int, at now: Int64) {
    since = min(since, now)
    latestPartition = fault
  }

  mutating func acknowledge(_ write: Write, key: UInt32, _ network: Network) {
    let index = Int(key)
    while lastWrites.count <= index { lastWrites.append([]) }
    lastWrites[index].append(write)
    Self.dropKnownWrites(&lastWrites[index], network)
  }

  /// Counts the keys that lose a write when a partition heals, because both sides wrote the key and
  /// only one write wins. Call this after removing the partition's rules from `network`.
  mutating func heal(_ network: Network) {
    for key in lastWrites.indices where lastWrites[key].count > 1 {
      let sides = lastWrites[key].count
      Self.dropKnownWrites(&lastWrites[key], network)
      if lastWrites[key].count < sides { overwritten += 1 }
    }
    if !network.rules.contains(where: { $0.effect == .blocked }) {
      (since, lastWrites) = (.max, [])
    }
  }

  /// Removes a write if it could have been visible to a later write that replaced it. Two such
  /// writes are not in conflict.
  private static func dropKnownWrites(_ writes: inout [Write], _ network: Network) {
    let all = writes
    writes.removeAll { write in
      all.contains { write.version < $0.version && isVisible(write, to: $0, network) }
    }
  }

  private static func isVisible(_ write: Write, to newer: Write, _ network: Network) -> Bool {
    func reaches(_ from: NodeID, _ to: NodeID) -> Bool {
      !network.rules.contains {
        $0.effect == .blocked && $0.fault <= write.partition && $0.covers(from, to)
      }
    }
    let (origin, writer) = (NodeID(write.version.node), NodeID(newer.version.node))
    return write.isOrdered && newer.isOrdered || reaches(origin, writer)
      || write.relays.contains { reaches(origin, $0) && reaches($0, writer) }
  }
}
