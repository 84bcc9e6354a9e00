/// Records each key's latest acknowledged write and when it was acknowledged, as an outside
/// observer would. The simulated protocols never read this record.
///
/// An acknowledged write is called an advance if it is newer than all previously acknowledged
/// writes to its key. Only the two latest advances per key are stored directly, which keeps
/// checkpoints cheap to copy. About 250,000 older advances are kept in a separate history that all
/// checkpoints share.
package struct AcknowledgedWrites {
  /// An acknowledged write that advanced its key's latest version. That is, its version is newer
  /// than that of any previously acknowledged write to the key.
  package struct Advance {
    package var write: Versioned
    package var at: Int64
    /// This write's position, counted from 1, among the acknowledged writes that advanced the key's
    /// latest version.
    var ordinal: UInt32
    /// Whether the write has been counted as permanently lost.
    var isLost = false
    /// The time in nanoseconds at which this write was overtaken, or `.max` if it never was. It is
    /// overtaken if another write starts after this one was acknowledged, gets an older timestamp,
    /// and is also acknowledged. Clients expect the later write to win, but last-write-wins keeps
    /// this one.
    var overtakenAt = Int64.max
    var version: Version { write.version }
  }
  static let kept = 2
  private var advances: ContiguousArray<Advance> = []
  private var counts: ContiguousArray<UInt32> = []
  private var older = OlderAdvances()
  private var hasOvertaken = false
  /// The version of each key's last acknowledged write, for the keys where that is not the `frontier`.
  private var outranked: [UInt32: Version] = [:]

  /// The newest acknowledged version of a key.
  @inline(__always)
  func frontier(_ key: UInt32) -> Version {
    let index = Int(key)
    guard index < counts.count, counts[index] > 0 else { return .initial }
    return advances[slot(index, counts[index] - 1)].version
  }

  /// The version of the key's last acknowledged write, if a write that was acknowledged before that one
  /// began has a newer version. Otherwise `.none`. A deposed primary acknowledges such writes.
  @inline(__always)
  func lastOutranked(_ key: UInt32) -> Version {
    outranked.isEmpty ? .none : outranked[key] ?? .none
  }

  /// The write with the key's newest acknowledged version, or nil if the key was never written.
  func latest(_ key: UInt32) -> Advance? {
    let index = Int(key)
    guard index < counts.count, counts[index] > 0 else { return nil }
    return advances[slot(index, counts[index] - 1)]
  }

  /// What happens to an acknowledged write under last-write-wins.
  enum Outcome {
    case latest
    /// The write is discarded, because a concurrent write with a newer version was acknowledged
    /// first.
    case discarded
    /// The write is lost because of clock skew. A write with a later timestamp had already been
    /// acknowledged before this write began.
    case lost(winner: Versioned)
  }

  /// Records the acknowledgment of a write. `invoked` is the time at which the write began.
  @discardableResult
  mutating func acknowledge(
    _ write: Versioned, key: UInt32, invoked: Int64, at now: Int64
  ) -> Outcome {
    let version = write.version
    let index = Int(key)
    counts.grow(toInclude: index, with: 0)
    advances.grow(
      toInclude: counts.count * Self.kept - 1, with: Advance(write: .none, at: 0, ordinal: 0))
    guard frontier(key) < version else {
      let (since, _) = staleness(of: version, frontier: frontier(key), key: key)
      guard since < invoked else { return .discarded }
      let latest = slot(index, counts[index] - 1)
      // Check whether the winning write was acknowledged before this write began, and so came first
      // in real time.
      if advances[latest].at < invoked {
        hasOvertaken = true
        advances[latest].overtakenAt = min(advances[latest].overtakenAt, now)
      }
      outranked[key] = version
      return .lost(winner: advances[latest].write)
    }
    if !outranked.isEmpty { outranked[key] = nil }
    if counts[index] >= UInt32(Self.kept) {
      older.append(advances[slot(index, counts[index])], key: index)
    }
    counts[index] += 1
    advances[slot(index, counts[index] - 1)] = Advance(
      write: write, at: now, ordinal: counts[index])
    return .latest
  }

  /// Returns the version that the write of `found.value` had when it was acknowledged. This can
  /// differ from `found.version`, because a retry writes the same value with a new version. Returns
  /// `found.version` if the acknowledgment is no longer on record.
  func acknowledgedVersion(_ found: Versioned, key: UInt32) -> Version {
    guard found.version > .initial else { return found.version }
    var version = found.version
    var remaining = ClientMetrics.versionBuckets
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
    newest(of: key) { $0.write.value == value }?.at
  }

  /// Returns the time, in nanoseconds, at which this version was overtaken, or nil if it never was.
  /// A version is overtaken when a later write gets an older timestamp. Clients expect to see the
  /// later write, so a read of this version then counts as stale, even if it has the highest
  /// acknowledged timestamp.
  @inline(__always)
  func overtaken(_ version: Version, key: UInt32) -> Int64? {
    hasOvertaken ? overtakenAt(version, key) : nil
  }

  private func overtakenAt(_ version: Version, _ key: UInt32) -> Int64? {
    advance(at: version, key: key).flatMap { $0.overtakenAt < .max ? $0.overtakenAt : nil }
  }

  /// The record of the write with exactly this version, if it is still kept.
  private func advance(at version: Version, key: UInt32) -> Advance? {
    newest(of: key) { $0.version <= version }.flatMap { $0.version == version ? $0 : nil }
  }

  /// Measures how stale a read was. `version` is what the read returned, and `frontier` is the
  /// newest version acknowledged before the read began.
  ///
  /// In the result, `behind` is the number of acknowledged versions that the read missed. `since`
  /// is the time in nanoseconds of the write that replaced `version`. If that write is no longer on
  /// record, the oldest recorded write is used instead.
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
  package func newer(than version: Version, key: UInt32) -> [Advance] {
    var found: [Advance] = []
    visit(key) { advance in
      guard advance.version > version else { return false }
      if !advance.isLost { found.append(advance) }
      return true
    }
    return found
  }

  /// The key's newest recorded write that satisfies `predicate`.
  func newest(of key: UInt32, where predicate: (Advance) -> Bool) -> Advance? {
    var found: Advance?
    visit(key) { advance in
      if predicate(advance) { found = advance }
      return found == nil
    }
    return found
  }

  /// The version of that write, or else `.initial`.
  func newestVersion(of key: UInt32, where predicate: (Advance) -> Bool) -> Version {
    newest(of: key, where: predicate)?.version ?? .initial
  }

  /// The value of the write with this version, if that is on record and counted as lost.
  func lostValue(at version: Version, key: UInt32) -> UInt64? {
    advance(at: version, key: key).flatMap { $0.isLost ? $0.write.value : nil }
  }

  /// Whether writes that may be newer than `version` have dropped out of the history.
  func hasForgotten(newerThan version: Version, key: UInt32) -> Bool {
    var isCutShort = false
    visit(key) { advance in
      isCutShort = advance.version > version && advance.ordinal > 1
      return isCutShort
    }
    return isCutShort
  }

  /// Marks an acknowledged write as permanently lost.
  mutating func markLost(_ version: Version, key: UInt32) {
    mark(isLost: true, key, while: { $0 >= version }, where: { $0.version == version })
  }

  mutating func markLost(values: Set<UInt64>, key: UInt32) {
    mark(isLost: true, key, while: { _ in true }, where: { values.contains($0.value) })
  }

  /// Lets a write that has come back be lost again.
  mutating func markFound(_ value: UInt64, key: UInt32) {
    mark(isLost: false, key, while: { _ in true }, where: { $0.value == value })
  }

  private mutating func mark(
    isLost: Bool, _ key: UInt32, while isInRange: (Version) -> Bool,
    where isMeant: (Versioned) -> Bool
  ) {
    let index = Int(key)
    guard index < counts.count else { return }
    for age in 0..<min(counts[index], UInt32(Self.kept)) {
      let slot = slot(index, counts[index] - 1 - age)
      guard isInRange(advances[slot].version) else { return }
      if isMeant(advances[slot].write) { advances[slot].isLost = isLost }
    }
    older.mark(isLost: isLost, key: index, while: isInRange, where: isMeant)
  }

  /// Visits a key's recorded acknowledged writes in descending version order, until `body` returns
  /// false.
  @inline(__always)
  func visit(_ key: UInt32, _ body: (Advance) -> Bool) {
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
