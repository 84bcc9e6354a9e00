/// Records each key's latest acknowledged write and when it was acknowledged, as an outside
/// observer would. The simulated protocols never read this record.
///
/// An acknowledged write that is newer than all earlier writes of its key is called an advance. To
/// limit memory, each key keeps only its latest two advances, because every checkpoint copies them.
/// About 250,000 older advances are kept in one history, which checkpoints share.
struct AcknowledgedWrites {
  /// An acknowledged write whose version was newer than that of every write of its key acknowledged
  /// before.
  struct Advance {
    var write: Versioned
    var at: Int64
    /// How many acknowledged writes have raised this key's latest version, up to and including this
    /// write.
    var ordinal: UInt32
    /// Whether the write has been counted as permanently lost.
    var isLost = false
    /// The time in nanoseconds at which a later write with an older timestamp was acknowledged, or
    /// `.max` if that never happened. Last-write-wins keeps this write, but clients expect the
    /// later write to have replaced it, because the later write began after this one was
    /// acknowledged.
    var overtakenAt = Int64.max
    var version: Version { write.version }
  }
  static let kept = 2
  /// Stale reads are counted by how many versions they are behind, up to this number. Reads that
  /// are further behind share the last bucket.
  static let depth = 8
  private var advances: ContiguousArray<Advance> = []
  private var counts: ContiguousArray<UInt32> = []
  private var older = OlderAdvances()
  private var hasOvertaken = false

  /// The newest acknowledged version of a key.
  @inline(__always)
  func frontier(_ key: UInt32) -> Version {
    let index = Int(key)
    guard index < counts.count, counts[index] > 0 else { return .initial }
    return advances[slot(index, counts[index] - 1)].version
  }

  /// The outcome of an acknowledged write.
  enum Outcome {
    case latest
    /// The write is discarded, because a concurrent write with a newer version was acknowledged
    /// first.
    case discarded
    /// The write is lost to clock skew: a newer version had been acknowledged before this write
    /// even began.
    case lost(winner: Versioned)
  }

  /// Records that a write invoked at `invoked` is acknowledged now.
  @discardableResult
  mutating func acknowledge(
    _ write: Versioned, key: UInt32, invoked: Int64, at now: Int64
  ) -> Outcome {
    let version = write.version
    let index = Int(key)
    if index >= counts.count {
      let size = max(index + 1, counts.count * 2)
      counts.append(contentsOf: repeatElement(0, count: size - counts.count))
      advances.append(
        contentsOf: repeatElement(
          Advance(write: .none, at: 0, ordinal: 0), count: size * Self.kept - advances.count))
    }
    guard frontier(key) < version else {
      let (since, _) = staleness(of: version, frontier: frontier(key), key: key)
      guard since < invoked else { return .discarded }
      let latest = slot(index, counts[index] - 1)
      // Another write counts as earlier than this one only if it was acknowledged before this one
      // began.
      if advances[latest].at < invoked {
        hasOvertaken = true
        advances[latest].overtakenAt = min(advances[latest].overtakenAt, now)
      }
      return .lost(winner: advances[latest].write)
    }
    if counts[index] >= UInt32(Self.kept) {
      older.append(advances[slot(index, counts[index])], key: index)
    }
    counts[index] += 1
    advances[slot(index, counts[index] - 1)] = Advance(
      write: write, at: now, ordinal: counts[index])
    return .latest
  }

  /// Returns the version under which the value in `found` was acknowledged. It can differ from
  /// `found.version` if the write was retried. If the acknowledgment is no longer on record,
  /// returns `found.version`.
  func acknowledgedVersion(_ found: Versioned, key: UInt32) -> Version {
    guard found.version > .initial else { return found.version }
    var version = found.version
    var remaining = Self.depth
    visit(key) { advance in
      if advance.write.value == found.value { version = advance.version }
      remaining -= 1
      return remaining > 0 && advance.write.value != found.value
    }
    return version
  }

  /// Returns the time in nanoseconds at which the write of this value was acknowledged. Returns nil
  /// if the write was never acknowledged or is no longer on record.
  func acknowledgedAt(_ value: UInt64, key: UInt32) -> Int64? {
    var at: Int64?
    visit(key) { advance in
      if advance.write.value == value { at = advance.at }
      return at == nil
    }
    return at
  }

  /// Returns the time in nanoseconds at which a later write with an older timestamp replaced this
  /// version, or nil if that never happened. From then on, the version's value counts as stale,
  /// although no newer version was acknowledged.
  @inline(__always)
  func overtaken(_ version: Version, key: UInt32) -> Int64? {
    hasOvertaken ? overtakenAt(version, key) : nil
  }

  private func overtakenAt(_ version: Version, _ key: UInt32) -> Int64? {
    var since: Int64?
    visit(key) { advance in
      if advance.version == version, advance.overtakenAt < .max { since = advance.overtakenAt }
      return advance.version > version
    }
    return since
  }

  /// Measures how stale a read was. The read returned `version`, although the newer version
  /// `frontier` had been acknowledged before the read began. The result is the time in nanoseconds
  /// at which `version` was overwritten, and the number of acknowledged versions by which it was
  /// behind. If the overwriting write is no longer on record, the oldest write on record is used
  /// instead.
  func staleness(of version: Version, frontier: Version, key: UInt32) -> (since: Int64, behind: Int)
  {
    var since = Int64.max
    var oldest = Int64.max
    var behind = 0
    visit(key) { advance in
      if advance.version <= version { return false }
      oldest = advance.at
      if advance.version <= frontier {
        since = advance.at
        behind += 1
      }
      return true
    }
    return (min(since, oldest), max(1, behind))
  }

  /// Returns the key's recorded acknowledged writes that are newer than `version` and not yet
  /// counted as lost, newest first.
  func newer(than version: Version, key: UInt32) -> [Advance] {
    var found: [Advance] = []
    visit(key) { advance in
      guard advance.version > version else { return false }
      if !advance.isLost { found.append(advance) }
      return true
    }
    return found
  }

  /// Marks the acknowledged writes that `newer(than:key:)` returns as permanently lost.
  mutating func markLost(newerThan version: Version, key: UInt32) {
    let index = Int(key)
    guard index < counts.count else { return }
    for age in 0..<min(counts[index], UInt32(Self.kept)) {
      let slot = slot(index, counts[index] - 1 - age)
      guard advances[slot].version > version else { return }
      advances[slot].isLost = true
    }
    older.markLost(newerThan: version, key: index)
  }

  /// Visits a key's recorded acknowledged writes in descending version order, until `body` returns
  /// false.
  @inline(__always)
  private func visit(_ key: UInt32, _ body: (Advance) -> Bool) {
    let index = Int(key)
    guard index < counts.count else { return }
    for age in 0..<min(counts[index], UInt32(Self.kept)) {
      guard body(advances[slot(index, counts[index] - 1 - age)]) else { return }
    }
    older.visit(key: index, body)
  }

  @inline(__always)
  private func slot(_ index: Int, _ ordinal: UInt32) -> Int {
    index * Self.kept + Int(ordinal) % Self.kept
  }
}
