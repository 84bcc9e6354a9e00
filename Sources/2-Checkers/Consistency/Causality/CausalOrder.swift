import Containers

/// Checks causal consistency incrementally, for histories that never write the same value to a key
/// twice. It looks for the four bad patterns of Bouajjani, Enea, Guerraoui and Hamza (POPL 2017,
/// definition of CC and table 2).
///
/// The causal order is the order within each session, plus an edge from every write to the reads
/// that returned its value. Each write has a vector clock, which counts the writes of each session
/// that causally precede it. Add a write before the reads that returned its value, because they
/// need its clock. The live checker and the `check` command both add events in history order, so
/// they give the same answer and reach the memory limit at the same event.
///
/// To keep the clocks small, a session gets an entry in them only after one of its writes is
/// acknowledged or read. Most sessions that end with a write of unknown outcome therefore need no
/// entry.
struct CausalOrder: Sendable {
  enum Pattern: String, Sendable {
    /// A read of a value that nobody wrote.
    case thinAirRead = "thin air read"
    /// The causal order has a cycle.
    case cyclicOrder = "cyclic causal order"
    /// A read returned the initial value, although a write to the key causally precedes the read.
    case writeBeforeInitialRead = "read of the initial value after a write"
    /// A read returned an overwritten value, although the write that overwrote the value causally
    /// precedes the read.
    case overwrittenRead = "read of an overwritten value"
  }

  enum Finding: Equatable, Sendable {
    case holds
    /// Causal consistency is violated. The associated values are the kind of violation and the
    /// operations involved, in order. Operations are identified by the IDs that the caller gave
    /// them.
    case broken(Pattern, [Int32])
    /// The check gave up because the vector clocks would exceed their memory limit.
    case tooLong
  }

  private struct Session: Sendable {
    /// This session's index in the vector clocks, or -1 if it hasn't been assigned one yet.
    var slot: Int32 = -1
    /// The number of the session's writes that were acknowledged.
    var writes: Int32 = 0
    /// The index of the session's write that is in progress, or -1 if there is none.
    var pending: Int32 = -1
    /// A vector clock of the writes that causally precede the session's next operation.
    var clock: ContiguousArray<Int32> = []
    /// The index of the session's latest link, or -1 if it has none.
    var lastLink: Int32 = -1
  }

  /// A read through which a session came to know a write. The links of a session form a list.
  private struct Link: Sendable {
    var read: Int32
    var write: Int32
    var previous: Int32
  }

  private struct Write: Sendable {
    var name: Int32
    var session: Int32
    var key: Int32
    var slot: Int32
    /// The write's position within its session, counted from 1.
    var index: Int32
    var isPublished = false
    var isPending = true
    /// The first read that returned this write's value, or -1 if there is none. If the write later
    /// turns out to have failed, the checker reports that read as a violation.
    var reader: Int32 = -1
    /// A vector clock of the writes that causally precede this write. The write itself is not
    /// included.
    var clock: ClockLog.Handle
    /// The latest link of the write's session when the write began.
    var lastLink: Int32
  }

  /// One key's writes that have been acknowledged or that a read has returned. They are grouped by
  /// the session that made them, and are in order within each group.
  private struct KeyWrites: Sendable {
    var newest: Int32 = -1
    var slots: ContiguousArray<(slot: Int32, writes: ContiguousArray<Int32>)> = []
  }

  /// The memory, in 4-byte words, that each write or session needs in addition to its vector clock.
  /// This includes the caller's bookkeeping.
  private static let overhead = 40
  /// The most links that are kept. A violation that needs a later one is shown by its ends alone.
  private static let maxLinks = 1 << 16

  private(set) var finding = Finding.holds
  private let wordLimit: Int
  private let writerLimit: Int
  private var words = 0
  private var slotCount: Int32 = 0
  private var sessions: ContiguousArray<Session> = []
  private var freeSessions: ContiguousArray<Int32> = []
  private var writes = GrowingLog<Write>()
  private var clocks = ClockLog()
  private var links = GrowingLog<Link>()
  private var keys: ContiguousArray<KeyWrites> = []

  /// - Parameters:
  ///   - wordLimit: The memory limit for all vector clocks together, in 4-byte words.
  ///   - writerLimit: The maximum number of sessions that write. Every vector clock has an entry
  ///     for each such session.
  init(wordLimit: Int, writerLimit: Int = .max) {
    self.wordLimit = wordLimit
    self.writerLimit = writerLimit
  }

  var isFinished: Bool { finding != .holds }

  // MARK: Feeding events

  mutating func beginSession() -> Int32 {
    charge(Self.overhead)
    if let free = freeSessions.popLast() { return free }
    sessions.append(Session())
    return Int32(sessions.count - 1)
  }

  /// Ends a session whose last write has an unknown outcome. The session's number may then be
  /// reused.
  mutating func endSession(_ session: Int32) {
    if isFinished { return }
    let pending = sessions[Int(session)].pending
    if pending >= 0 { writes[Int(pending)].isPending = false }
    sessions[Int(session)] = Session()
    freeSessions.append(session)
  }

  /// Begins a write or compare-and-set. Returns an ID by which later calls to `read` refer to this
  /// write. Before beginning a compare-and-set, call `read` to record the value that the operation
  /// found.
  mutating func beginWrite(_ session: Int32, key: Int32, name: Int32) -> Int32 {
    if isFinished { return -1 }
    let own = sessions[Int(session)]
    charge(own.clock.count + Self.overhead)
    if isFinished { return -1 }
    let write = Int32(writes.count)
    writes.append(
      Write(
        name: name, session: session, key: key, slot: own.slot, index: own.writes + 1,
        clock: clocks.append(own.clock), lastLink: own.lastLink))
    sessions[Int(session)].pending = write
    return write
  }

  /// Records that the session's pending write was acknowledged.
  mutating func acknowledge(_ session: Int32) {
    guard !isFinished, case let write = sessions[Int(session)].pending, write >= 0 else { return }
    publish(write)
    sessions[Int(session)].pending = -1
    sessions[Int(session)].writes += 1
    writes[Int(write)].isPending = false
    know(session, writes[Int(write)].slot, writes[Int(write)].index)
  }

  /// Records that the session's current write definitely failed. Any read that returned the write's
  /// value is then a violation (a thin-air read), because nobody wrote that value.
  mutating func abortWrite(_ session: Int32) {
    guard !isFinished, case let write = sessions[Int(session)].pending, write >= 0 else { return }
    sessions[Int(session)].pending = -1
    writes[Int(write)].isPending = false
    if writes[Int(write)].reader >= 0 { stop(.thinAirRead, [writes[Int(write)].reader]) }
  }

  /// Whether the caller must remember a session's read of this write's value, because it may become
  /// part of a violation. That is a read that links the session to the write, and the first read of
  /// a write in progress, which may yet fail.
  func wantsRead(by session: Int32, of write: Int32) -> Bool {
    guard !isFinished, write >= 0, case let source = writes[Int(write)] else { return false }
    return source.isPending && source.reader < 0
      || links.count < Self.maxLinks
        && (source.slot < 0 || !knows(session, source.slot, source.index))
  }

  /// Records that a read or compare-and-set observed the value written by `write`. Pass -1 if it
  /// observed the initial value.
  mutating func read(_ session: Int32, key: Int32, of write: Int32, name: Int32) {
    if isFinished { return }
    guard write >= 0 else {
      if let before = newestKnown(session, key, where: { _ in true }) {
        stop(.writeBeforeInitialRead, path(from: before, to: sessions[Int(session)]) + [name])
      }
      return
    }
    publish(write)
    if writes[Int(write)].reader < 0 { writes[Int(write)].reader = name }
    let source = writes[Int(write)]
    guard knows(session, source.slot, source.index) else {
      lengthen(session, to: max(source.clock.length, source.slot + 1))
      clocks.merge(source.clock, into: &sessions[Int(session)].clock)
      know(session, source.slot, source.index)
      guard links.count < Self.maxLinks else { return }
      links.append(Link(read: name, write: write, previous: sessions[Int(session)].lastLink))
      sessions[Int(session)].lastLink = Int32(links.count - 1)
      return
    }
    // The session has already seen this write, so the read is stale only if the session has also
    // seen a causally later write to the key. Writes become visible in causal order, so that is
    // impossible if this write is the key's newest visible one.
    if keys[Int(key)].newest == write { return }
    let other = newestKnown(session, key) { other in
      other != write && clocks.entry(writes[Int(other)].clock, source.slot) >= source.index
    }
    guard let other else { return }
    let overwrite = writes[Int(other)]
    stop(
      .overwrittenRead,
      path(from: write, slot: overwrite.slot, link: overwrite.lastLink)
        + path(from: other, to: sessions[Int(session)]) + [name])
  }

  /// Records a violation in which a read returned a value that nobody wrote.
  mutating func readThinAir(name: Int32) { if !isFinished { stop(.thinAirRead, [name]) } }

  mutating func foundCycle(_ names: [Int32]) { if !isFinished { stop(.cyclicOrder, names) } }

  // MARK: Evidence

  private func path(from write: Int32, to session: Session) -> [Int32] {
    path(from: write, slot: session.slot, link: session.lastLink)
  }

  /// Returns a write, and the operations through which a session came to know it, in causal order.
  ///
  /// Say that A writes a question, B reads it and writes an answer, and C reads the answer. Going
  /// back from C, the first link that knows of the question is C's read, which leads to B's write.
  /// B's first such link is its read of the question itself. So the path has those four operations.
  private func path(from write: Int32, slot: Int32, link: Int32) -> [Int32] {
    let origin = writes[Int(write)]
    func knowsOrigin(_ other: Write) -> Bool {
      (other.slot == origin.slot ? other.index : clocks.entry(other.clock, origin.slot))
        >= origin.index
    }
    var (slot, link, backward) = (slot, link, [Int32]())
    while slot != origin.slot {
      var first: Link?
      while link >= 0 {
        let candidate = links[Int(link)]
        if knowsOrigin(writes[Int(candidate.write)]) { first = candidate }
        link = candidate.previous
      }
      guard let first else { return [origin.name] }
      let source = writes[Int(first.write)]
      backward += [first.read, source.name]
      (slot, link) = (source.slot, source.lastLink)
    }
    return [origin.name] + backward.reversed()
  }

  // MARK: Clocks

  /// Marks a write as visible to other sessions. Called when the write is first read or
  /// acknowledged.
  private mutating func publish(_ number: Int32) {
    if writes[Int(number)].isPublished { return }
    writes[Int(number)].isPublished = true
    if writes[Int(number)].slot < 0 {
      let session = Int(writes[Int(number)].session)
      writes[Int(number)].slot = slotCount
      if sessions[session].pending == number { sessions[session].slot = slotCount }
      slotCount += 1
    }
    let (key, slot) = (Int(writes[Int(number)].key), writes[Int(number)].slot)
    while keys.count <= key {
      keys.append(contentsOf: repeatElement(KeyWrites(), count: max(64, keys.count)))
    }
    keys[key].newest = number
    if let position = keys[key].slots.lastIndex(where: { $0.slot == slot }) {
      keys[key].slots[position].writes.append(number)
    } else {
      keys[key].slots.append((slot, [number]))
    }
  }

  private func knows(_ session: Int32, _ slot: Int32, _ index: Int32) -> Bool {
    slot < sessions[Int(session)].clock.count && sessions[Int(session)].clock[Int(slot)] >= index
  }

  private mutating func know(_ session: Int32, _ slot: Int32, _ index: Int32) {
    lengthen(session, to: slot + 1)
    let known = sessions[Int(session)].clock[Int(slot)]
    sessions[Int(session)].clock[Int(slot)] = max(known, index)
  }

  private mutating func lengthen(_ session: Int32, to length: Int32) {
    let more = Int(length) - sessions[Int(session)].clock.count
    guard more > 0 else { return }
    sessions[Int(session)].clock.append(contentsOf: repeatElement(0, count: more))
    words += more
  }

  /// Returns a write to the key that the session has seen, directly or indirectly, and that
  /// satisfies `fits`. Of the seen writes, only each writer's latest is tested, because it causally
  /// follows that writer's earlier ones.
  private func newestKnown(
    _ session: Int32, _ key: Int32, where fits: (Int32) -> Bool
  ) -> Int32? {
    guard Int(key) < keys.count else { return nil }
    for (slot, list) in keys[Int(key)].slots {
      guard Int(slot) < sessions[Int(session)].clock.count else { continue }
      let known = sessions[Int(session)].clock[Int(slot)]
      var low = 0
      var high = known > 0 ? list.count : 0
      while low < high {
        let middle = (low + high) / 2
        if writes[Int(list[middle])].index <= known { low = middle + 1 } else { high = middle }
      }
      if low > 0, fits(list[low - 1]) { return list[low - 1] }
    }
    return nil
  }

  // MARK: Stopping

  private mutating func charge(_ more: Int) {
    words += more
    if words > wordLimit || slotCount > writerLimit, !isFinished { end(.tooLong) }
  }

  /// An operation that ends one step of a path and begins the next is listed once.
  private mutating func stop(_ pattern: Pattern, _ names: [Int32]) {
    let distinct = names.indices.filter { $0 == 0 || names[$0] != names[$0 - 1] }.map { names[$0] }
    end(.broken(pattern, distinct))
  }

  /// Stops checking and frees the memory.
  private mutating func end(_ finding: Finding) {
    self.finding = finding
    sessions = []
    freeSessions = []
    writes = GrowingLog()
    clocks = ClockLog()
    links = GrowingLog()
    keys = []
  }
}
