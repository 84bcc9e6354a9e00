import Consistency

/// Checks session guarantees, such as read-your-writes, when versions are vector clocks. For each
/// client process and key, the checker keeps two clocks: the merge of all versions written, and the
/// merge of all versions read. A later operation satisfies the guarantees if its clock is at least
/// as new as both. The checker never affects the simulation.
struct SiblingSessions {
  private struct Session {
    var process: UInt32
    var written = VectorClock()
    var read = VectorClock()
  }

  /// For each key, the client sessions that have used it.
  private var sessions: ContiguousArray<ContiguousArray<Session>> = []
  private var count = 0

  /// The maximum number of (process, key) pairs tracked.
  static var limit: Int { 1 << 16 }

  /// Records a successful operation and the vector clock that it wrote or read. Returns the session
  /// guarantees that the operation violates, or nil if this process and key are not tracked.
  mutating func note(
    process: UInt32, key: UInt32, isWrite: Bool, clock: VectorClock
  ) -> [SessionGuarantee]? {
    guard let index = session(process, Int(key)) else { return nil }
    let session = sessions[Int(key)][index]
    var broken: [SessionGuarantee] = []
    if !clock.covers(session.written) {
      broken.append(isWrite ? .monotonicWrites : .readYourWrites)
    }
    if !clock.covers(session.read) { broken.append(isWrite ? .writesFollowReads : .monotonicReads) }
    if isWrite {
      sessions[Int(key)][index].written.merge(clock)
    } else {
      sessions[Int(key)][index].read.merge(clock)
    }
    return broken
  }

  private mutating func session(_ process: UInt32, _ key: Int) -> Int? {
    while sessions.count <= key { sessions.append([]) }
    if let index = sessions[key].firstIndex(where: { $0.process == process }) { return index }
    guard count < Self.limit else { return nil }
    count += 1
    sessions[key].append(Session(process: process))
    return sessions[key].count - 1
  }
}
