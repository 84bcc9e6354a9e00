/// A record of the latest writes that a Raft state machine has applied. It ensures that a write is
/// applied only once, even if it arrives twice as a duplicate datagram or a retry (Ongaro's
/// dissertation, section 6.3, on sessions). The record is part of the replicated state. It is the
/// same on servers that applied the same entries, is included in snapshots, and moves with a shard.
///
/// Writes are numbered in the order in which clients started them. The record of write n overwrites
/// that of write n - 2,048. If the older write is retried after that, it is mistaken for a new
/// write.
struct RaftWrites {
  static var window: Int { 2048 }
  struct Slot {
    /// The write's number, or 0 if this record is unused.
    var number: UInt32 = 0
    var key: UInt32 = 0
    /// The timestamp of the version that the write created.
    var time: UInt64 = 0
  }
  private var slots: ContiguousArray<Slot> = []
  /// What is added to a write's log index to get its version. It is 0 unless the group has lost
  /// committed entries, and so uses their indexes a second time.
  var indexOffset: UInt64 = 0

  /// Records that write `number` was applied, here or by the group that had its key before. `time` is
  /// the timestamp of the version that the write created. A late write doesn't overwrite the record of
  /// a newer one, whose retries may still be on their way.
  mutating func note(_ number: UInt64, key: UInt32, time: UInt64) {
    if slots.isEmpty { slots = ContiguousArray(repeating: Slot(), count: Self.window) }
    let index = Int(number % UInt64(Self.window))
    guard UInt64(slots[index].number) <= number else { return }
    slots[index] = Slot(number: UInt32(truncatingIfNeeded: number), key: key, time: time)
  }

  /// Returns the version timestamp of the write with this number, or nil if that write is no longer
  /// stored.
  func time(of number: UInt64) -> UInt64? {
    guard !slots.isEmpty else { return nil }
    let known = slots[Int(number % UInt64(Self.window))]
    return known.number != 0 && known.number == UInt32(truncatingIfNeeded: number)
      ? known.time : nil
  }

  /// Returns the recently applied writes whose keys satisfy `isWanted`.
  func remembered(_ isWanted: (UInt32) -> Bool) -> [Slot] {
    slots.filter { $0.number != 0 && isWanted($0.key) }
  }
}
