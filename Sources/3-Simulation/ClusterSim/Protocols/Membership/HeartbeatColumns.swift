/// A membership table's heartbeat data, stored as parallel arrays (columns) indexed by host. An
/// entry takes only eight bytes, which matters because a cluster of n nodes holds n² of them.
/// Tables are merged one column at a time.
///
/// A timestamp is stored as an index into the array `moments`. That array stays small, because all
/// counters that are updated by one message share a timestamp.
struct HeartbeatColumns {
  /// Each host's state, with the belief (alive, suspect or dead) in the top 2 bits and the
  /// heartbeat counter in the other 30. With a heartbeat every 10ms, the counter would take four
  /// months to overflow.
  private(set) var beats: ContiguousArray<UInt32> = []
  /// When each host's heartbeat counter last increased. The time is stored as an index into
  /// `moments`, or as `noMoment` if the host is not a member.
  private var rises: ContiguousArray<UInt16> = []
  /// For each host, when this table last changed its belief about the host (alive, suspect or
  /// dead). Each time is an index into `moments`, or `noMoment` if the belief never changed. The
  /// array is empty until the first change.
  private var held: ContiguousArray<UInt16> = []
  /// The distinct timestamps, in ascending order. Two timestamps can therefore be compared by their
  /// indexes.
  private var moments: ContiguousArray<Int64> = []
  /// The size at which `moments` is compacted by removing the timestamps that no host refers to.
  private var momentLimit = 256

  static var counterMask: UInt32 { 1 << 30 - 1 }
  private static var noMoment: UInt16 { .max }

  var isEmpty: Bool { beats.isEmpty }
  var count: Int { beats.count }
  var bytes: Int { beats.count * 6 + held.count * 2 + moments.count * 8 }

  @inline(__always)
  func counter(_ index: Int) -> UInt32 { beats[index] & Self.counterMask }

  @inline(__always)
  func belief(_ index: Int) -> Belief { Self.belief(beats[index]) }

  @inline(__always)
  static func belief(_ beat: UInt32) -> Belief { Belief(rawValue: UInt8(beat >> 30))! }

  /// Returns when the host's heartbeat counter last increased, or nil if the host was never a
  /// member.
  func rose(_ index: Int) -> Int64? {
    rises[index] == Self.noMoment ? nil : moments[Int(rises[index])]
  }

  /// Returns when the host's status (alive, suspect or dead) last changed in this table, or nil if
  /// it never did.
  func heldSince(_ index: Int) -> Int64? {
    held.isEmpty || held[index] == Self.noMoment ? nil : moments[Int(held[index])]
  }

  /// Appends an entry for a host.
  ///
  /// `rose` is when its heartbeat counter last increased, or nil for a non-member. `heldSince` is
  /// when `belief` last changed, or nil if it never has.
  mutating func append(_ belief: Belief, rose: Int64?, heldSince: Int64?) {
    beats.append(UInt32(belief.rawValue) << 30)
    let rise = rose.map { moment($0) } ?? Self.noMoment
    rises.append(rise)
    if !held.isEmpty { held.append(Self.noMoment) }
    if let heldSince { setHeld(beats.count - 1, heldSince) }
  }

  /// Starts tracking a host's heartbeats, with a counter of 0. The host must already have an entry
  /// in the table.
  mutating func begin(_ index: Int, now: Int64) {
    let moment = moment(now)
    beats[index] = 0
    rises[index] = moment
  }

  mutating func reserve(_ width: Int) {
    if beats.capacity >= width { return }
    // Grow the arrays by a small amount instead of doubling them. Every node has its own table, so
    // unused capacity would add up.
    let capacity = width + max(8, width / 32)
    beats.reserveCapacity(capacity)
    rises.reserveCapacity(capacity)
    if !held.isEmpty { held.reserveCapacity(capacity) }
  }

  @inline(__always)
  mutating func raise(_ index: Int, to counter: UInt32, now: Int64) {
    let moment = moment(now)
    beats[index] = beats[index] & ~Self.counterMask | counter & Self.counterMask
    rises[index] = moment
  }

  mutating func setBelief(_ belief: Belief, of index: Int, now: Int64) {
    beats[index] = beats[index] & Self.counterMask | UInt32(belief.rawValue) << 30
    setHeld(index, now)
  }

  private mutating func setHeld(_ index: Int, _ time: Int64) {
    if held.isEmpty {
      held.reserveCapacity(beats.capacity)
      held.append(contentsOf: repeatElement(Self.noMoment, count: beats.count))
    }
    let moment = moment(time)
    held[index] = moment
  }

  mutating func restartAges(now: Int64) {
    moments = [now]
    momentLimit = 256
    for index in rises.indices where rises[index] != Self.noMoment { rises[index] = 0 }
    for index in held.indices where held[index] != Self.noMoment { held[index] = 0 }
  }

  /// Returns when the longest-silent host's last heartbeat arrived. Only hosts believed alive
  /// count, and `me` is excluded. Returns nil if there are no such hosts.
  func oldestRise(except me: Int) -> Int64? {
    var oldest = Self.noMoment
    beats.withUnsafeBufferPointer { beats in
      rises.withUnsafeBufferPointer { rises in
        for range in [0..<me, me + 1..<beats.count] {
          for index in range {
            let rise = beats[index] <= Self.counterMask ? rises[index] : Self.noMoment
            oldest = min(oldest, rise)
          }
        }
      }
    }
    return oldest == Self.noMoment ? nil : moments[Int(oldest)]
  }

  /// Merges the heartbeat counters from another node's table, `remote`. For each host that this
  /// node believes alive, the higher counter wins. Skips this node (`me`) and any host that has
  /// left the cluster according to `remote`.
  mutating func merge(_ remote: ContiguousArray<UInt32>, except me: Int, now: Int64) {
    let moment = moment(now)
    let own = (beats[me], rises[me])
    let count = min(remote.count, beats.count)
    let left = UInt32(Belief.left.rawValue) << 30
    remote.withUnsafeBufferPointer { remote in
      beats.withUnsafeMutableBufferPointer { beats in
        rises.withUnsafeMutableBufferPointer { rises in
          for index in 0..<count {
            let held = beats[index]
            let counter = remote[index] < left ? remote[index] & Self.counterMask : 0
            // This comparison is always false for a host that is not believed alive. The top 2 bits
            // of `held` store the belief and are nonzero for such a host, so `held` exceeds any
            // heartbeat counter.
            let isNewer = counter > held
            beats[index] = isNewer ? counter : held
            rises[index] = isNewer ? moment : rises[index]
          }
        }
      }
    }
    (beats[me], rises[me]) = own
  }

  /// Merges the heartbeat counters from another node's table, `remote`. Calls `risen` for each host
  /// whose counter increased, in host order.
  mutating func merge(
    _ remote: ContiguousArray<UInt32>, except me: Int, now: Int64, _ risen: (Rise) -> Void
  ) {
    let moment = moment(now)
    let left = UInt32(Belief.left.rawValue) << 30
    remote.withUnsafeBufferPointer { remote in
      beats.withUnsafeMutableBufferPointer { beats in
        rises.withUnsafeMutableBufferPointer { rises in
          for index in 0..<min(remote.count, beats.count) where remote[index] < left {
            let counter = remote[index] & Self.counterMask
            guard counter > beats[index], index != me, rises[index] != Self.noMoment else {
              continue
            }
            risen(Rise(node: NodeID(UInt16(index)), before: moments[Int(rises[index])]))
            beats[index] = counter
            rises[index] = moment
          }
        }
      }
    }
  }

  /// Merges gossip entries, starting at index `first`, and calls `risen` for each host whose
  /// heartbeat counter increased. Stops at the first entry that the caller must handle itself. That
  /// is an entry about this node (`me`), about a host that this node does not believe alive, or
  /// about a host with a non-default incarnation number.
  ///
  /// - Returns: The index of that entry, or `entries.count` if there is none.
  mutating func merge(
    _ entries: ContiguousArray<GossipEntry>, from first: Int, except me: Int, now: Int64,
    _ risen: (Rise) -> Void
  ) -> Int {
    let moment = moment(now)
    return entries.withUnsafeBufferPointer { entries in
      beats.withUnsafeMutableBufferPointer { beats in
        rises.withUnsafeMutableBufferPointer { rises in
          for position in first..<entries.count {
            let index = entries[position].node.index
            guard index < beats.count, index != me, beats[index] <= Self.counterMask,
              entries[position].incarnation
                == MembershipTable.defaultIncarnation(entries[position].counter),
              rises[index] != Self.noMoment
            else { return position }
            if entries[position].counter > beats[index] {
              risen(Rise(node: entries[position].node, before: moments[Int(rises[index])]))
              beats[index] = entries[position].counter
              rises[index] = moment
            }
          }
          return entries.count
        }
      }
    }
  }

  // MARK: Moments

  /// Returns the index of a timestamp in `moments`, adding the timestamp if it is new.
  @inline(__always)
  private mutating func moment(_ now: Int64) -> UInt16 {
    if let last = moments.last, last >= now { return number(of: now) }
    return newMoment(now)
  }

  /// Returns the index of `time` in the sorted timestamps, inserting it if it is new. `time` may be
  /// earlier than the latest timestamp, because a new table is filled with its members' join times
  /// in no particular order.
  private mutating func number(of time: Int64) -> UInt16 {
    if moments[moments.count - 1] == time { return UInt16(moments.count - 1) }
    let position = moments.firstIndex { $0 >= time }!
    if moments[position] == time { return UInt16(position) }
    compactMoments()
    return insert(time)
  }

  private mutating func insert(_ time: Int64) -> UInt16 {
    let position = moments.firstIndex { $0 >= time } ?? moments.count
    moments.insert(time, at: position)
    let number = UInt16(position)
    for index in rises.indices where rises[index] != Self.noMoment && rises[index] >= number {
      rises[index] += 1
    }
    for index in held.indices where held[index] != Self.noMoment && held[index] >= number {
      held[index] += 1
    }
    return number
  }

  @inline(never)
  private mutating func newMoment(_ now: Int64) -> UInt16 {
    compactMoments()
    moments.append(now)
    return UInt16(moments.count - 1)
  }

  /// Removes the unused timestamps from `moments` when it is full. A 16-bit index is always enough
  /// for the remaining timestamps, because there are at most 20,000 hosts and each uses at most
  /// two.
  private mutating func compactMoments() {
    guard moments.count >= momentLimit else { return }
    var isReferenced = ContiguousArray(repeating: false, count: moments.count)
    for rise in rises where rise != Self.noMoment { isReferenced[Int(rise)] = true }
    for since in held where since != Self.noMoment { isReferenced[Int(since)] = true }
    var numbers = ContiguousArray(repeating: UInt16(0), count: moments.count)
    var kept = 0
    for position in moments.indices where isReferenced[position] {
      moments[kept] = moments[position]
      numbers[position] = UInt16(kept)
      kept += 1
    }
    moments.removeLast(moments.count - kept)
    for index in rises.indices where rises[index] != Self.noMoment {
      rises[index] = numbers[Int(rises[index])]
    }
    for index in held.indices where held[index] != Self.noMoment {
      held[index] = numbers[Int(held[index])]
    }
    momentLimit = min(max(256, 2 * kept), Int(Self.noMoment))
  }
}
