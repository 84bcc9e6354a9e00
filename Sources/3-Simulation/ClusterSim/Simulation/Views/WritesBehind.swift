/// Counts the acknowledged writes of a key that are newer than a replica's value. Any of them makes a read
/// of that value stale. The record omits a write that a concurrent one replaced before it was
/// acknowledged, and it forgets the oldest writes.
///
/// The recorded writes of a key are numbered. If the replica has write 40 and the latest is 100, it is 60
/// behind. Only finding the 40 takes a walk, which isn't repeated while the replica's value stays the same.
public struct WritesBehind {
  private struct Start {
    let key: UInt32
    let stored: Version
    /// The number of the last write that is not newer than `stored`.
    var ordinal: UInt32 = 0
  }

  private var starts: [NodeID: Start] = [:]

  public init() {}

  /// Returns nil with version vectors, whose writes have no single order.
  public mutating func count(ofKey name: String, on replica: NodeID, in simulation: Simulation)
    -> Int?
  {
    guard simulation.world.settings.storage.versions == .lastWriteWins,
      let key = simulation.world.keys.number(of: name)
    else { return nil }
    let record = simulation.world.ledger.acknowledged
    let stored = simulation.world.hosts[replica.index].store.get(key).version
    guard let latest = record.latest(key), latest.version > stored else { return 0 }
    let known = starts[replica].flatMap {
      $0.key == key && $0.stored == stored && $0.ordinal < latest.ordinal ? $0 : nil
    }
    let start = known ?? Self.start(after: stored, key: key, in: record)
    starts[replica] = start
    return Int(latest.ordinal - start.ordinal)
  }

  private static func start(after stored: Version, key: UInt32, in record: AcknowledgedWrites)
    -> Start
  {
    var start = Start(key: key, stored: stored)
    record.visit(key) { write in
      let isNewer = write.version > stored
      start.ordinal = isNewer ? write.ordinal - 1 : write.ordinal
      return isNewer
    }
    return start
  }
}
