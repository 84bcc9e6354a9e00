/// The writes to one key that last-write-wins may still overwrite, as an outside observer sees them.
///
/// A write *knows* the writes that the replicas it waited for had received before it, and *replaces*
/// the newest one that they held. Two writes conflict if neither knows the other. A write is lost if
/// no write replaced it, and the next write in timestamp order conflicts with it. So of a line of
/// writes on the losing side of a partition, only the last acknowledged one is lost.
///
/// Only writes that reached their quorum count, because a failed one may take effect at any time.
/// The exception is a late attempt of an acknowledged write.
struct OpenWrites {
  /// A write's first arrival at a replica.
  struct Receipt {
    let host: NodeID
    /// Orders the arrivals of all writes to the key.
    let order: Int
    /// What the replica held just before.
    let prior: Versioned
  }

  struct Acknowledgment {
    let at: Int64
    let location: UInt8
    let phase: UInt32
  }

  enum Progress {
    /// The write waits for its quorum. The handle is that of its `Coordination`.
    case waiting(UInt64)
    case completed(at: Int64)
  }

  /// One attempt of a write. The attempts of a retried write have the same value.
  struct Write {
    let entry: Versioned
    /// Two writes that both waited for a majority of the replicas never conflict.
    let waitsForMajority: Bool
    var progress: Progress
    var acknowledgment: Acknowledgment?
    /// Whether the write is older than this record, which therefore missed its arrivals.
    var isRestored = false
    fileprivate(set) var receipts: [Receipt] = []
    /// The next completed write in timestamp order, and whether it doesn't know this one.
    fileprivate(set) var next: (entry: Versioned, conflicts: Bool)?
    /// The retry of an older write that overwrote this one.
    fileprivate(set) var retry: Versioned?
    fileprivate(set) var isReplaced = false
    /// The last acknowledged write of the line that only this write continues. That one is lost in
    /// its place if no client ever hears of this one.
    fileprivate(set) var ancestor: (entry: Versioned, acknowledgment: Acknowledgment)?

    /// The last acknowledged write of this write's line, which may be the write itself.
    var lastAcknowledged: (entry: Versioned, acknowledgment: Acknowledgment)? {
      acknowledgment.map { (entry, $0) } ?? ancestor
    }

    var completedAt: Int64? { if case .completed(let at) = progress { at } else { nil } }

    /// The write that this one loses to, unless another replaces it first.
    var winner: Versioned? { retry ?? (next?.conflicts == true ? next?.entry : nil) }

    fileprivate func receipt(at host: NodeID) -> Receipt? { receipts.first { $0.host == host } }
  }

  /// In timestamp order.
  private(set) var writes: [Write] = []
  private var arrivals = 0

  /// Adds a write that has just been given its version.
  mutating func begin(_ write: Write, isRetried: Bool) {
    let index = position(of: write.entry.version)
    if index < writes.count, writes[index].entry.version == write.entry.version {
      // A cache repeats a flush with the same version.
      if writes[index].completedAt == nil { writes[index].progress = write.progress }
      return
    }
    var write = write
    write.next = writes[index...].first { $0.completedAt != nil }.map {
      ($0.entry, !($0.waitsForMajority && write.waitsForMajority))
    }
    if isRetried, let twin = writes.last(where: { $0.entry.value == write.entry.value }) {
      write.acknowledgment = write.acknowledgment ?? twin.acknowledgment
    }
    writes.insert(write, at: index)
  }

  /// Records that a version has arrived at a replica that holds `prior`.
  mutating func receive(_ version: Version, at host: NodeID, holding prior: Versioned) {
    if let old = writes.firstIndex(where: { $0.completedAt != nil }), writes[old].isRestored,
      writes[old].receipt(at: host) == nil, writes[old].entry.version <= prior.version,
      writes[old].next == nil, index(of: prior.version) ?? old == old
    {
      writes[old].receipts.append(Receipt(host: host, order: 0, prior: .none))
    }
    guard let index = index(of: version), writes[index].receipt(at: host) == nil else { return }
    arrivals += 1
    writes[index].receipts.append(Receipt(host: host, order: arrivals, prior: prior))
  }

  /// Records that a late attempt of a write that was acknowledged at `time` takes the place of `held`
  /// at a replica. It spreads from there, even if it never reaches its quorum.
  mutating func overwrite(_ held: Versioned, with retry: Versioned, acknowledgedAt time: Int64) {
    guard let index = index(of: held.version), held.version < retry.version,
      held.value != retry.value, time < writes[index].acknowledgment?.at ?? .max
    else { return }
    writes[index].retry = retry
  }

  /// Records that a write has reached its quorum with the replicas `waited`.
  ///
  /// - Parameters:
  ///   - isLateRetry: Whether another write has replaced an earlier attempt of this one.
  ///   - acknowledgedAt: When another attempt of this one was acknowledged, if any was. This one then
  ///     comes too late to replace a write that was acknowledged after that.
  /// - Returns: The write that this one replaced, and whether that is known to be acknowledged.
  mutating func complete(
    _ version: Version, waited: [NodeID], isLateRetry: Bool, acknowledgedAt: Int64? = nil,
    at now: Int64
  ) -> (value: UInt64, isAcknowledged: Bool)? {
    guard let own = index(of: version), writes[own].completedAt == nil else { return nil }
    writes[own].progress = .completed(at: now)
    let write = writes[own]
    let receipts = waited.compactMap(write.receipt)
    let held = receipts.map(\.prior).max { $0.version < $1.version } ?? .none
    // A write that arrives after a newer one is ordered before it, so it continues no line.
    let isLate = held.version >= version
    for older in (0..<own).reversed() {
      if writes[older].next.map({ version < $0.entry.version }) ?? true {
        let isKnown =
          write.waitsForMajority && writes[older].waitsForMajority
          || receipts.contains { writes[older].receipt(at: $0.host)?.order ?? .max < $0.order }
        // The replica may hold a write from between the two that has already left this record.
        // Then that one settled the conflict, and this one comes too late to undo it. With a larger
        // quorum, the write in between may have failed, and so settled nothing.
        let isSettled =
          waited.count == 1 && writes[older].next?.conflicts == true
          && writes[older].entry.version < held.version
          && index(of: held.version) == nil
        if !isKnown || !isLate && !isSettled { writes[older].next = (write.entry, !isKnown) }
      }
      if writes[older].completedAt != nil { break }
    }
    if write.isReplaced || isLate { writes.remove(at: own) }
    guard !isLate, held.version > .initial else { return nil }
    let isTwin = held.value == write.entry.value
    let parent = index(of: held.version)
    let isOvertaken = parent.map { acknowledgedAt ?? .max < writes[$0].acknowledgment?.at ?? .max }
    guard isTwin || !isLateRetry && isOvertaken != true else {
      if let parent { writes[parent].retry = write.entry }
      return nil
    }
    let isAcknowledged = parent.map { writes[$0].acknowledgment != nil } ?? true
    for index in position(of: held.version)..<writes.count
    where writes[index].ancestor?.entry == held {
      writes[index].ancestor = nil
    }
    if let parent {
      if !write.isReplaced, !writes[parent].isReplaced {
        writes[own].ancestor = writes[parent].lastAcknowledged
      }
      writes[parent].isReplaced = true
      if writes[parent].completedAt != nil { writes.remove(at: parent) }
    }
    return isTwin ? nil : (held.value, isAcknowledged)
  }

  mutating func acknowledge(_ write: Versioned, _ acknowledgment: Acknowledgment, isRetried: Bool) {
    if isRetried {
      for index in writes.indices where writes[index].entry.value == write.value {
        writes[index].acknowledgment = acknowledgment
      }
    } else if let index = index(of: write.version) {
      writes[index].acknowledgment = acknowledgment
    }
  }

  /// Whether a write that still waits for its quorum could replace `write`, or become its `next`.
  static func mayChange(_ write: Write, waiting: [Write]) -> Bool {
    let version = write.entry.version
    return waiting.contains { other in
      version < other.entry.version && other.entry.version < write.next?.entry.version ?? .none
        || other.receipts.contains { $0.prior.version == version }
    }
  }

  mutating func removeAll(where isClosed: (Write) -> Bool) { writes.removeAll(where: isClosed) }

  private func index(of version: Version) -> Int? {
    let index = position(of: version)
    return index < writes.count && writes[index].entry.version == version ? index : nil
  }

  /// The index of the first write that is not older than `version`.
  private func position(of version: Version) -> Int {
    var (low, high) = (0, writes.count)
    while low < high {
      let middle = (low + high) / 2
      if writes[middle].entry.version < version { low = middle + 1 } else { high = middle }
    }
    return low
  }
}

/// The `OpenWrites` of all keys. The simulated protocols never read this record.
struct Overwrites {
  /// Whether writes are followed. Writes that wait for a majority and are never retried can't
  /// overwrite each other, so a run pays nothing until its first write of another kind.
  var isOn = false
  var hasMinorityWrites = false
  var byKey: [UInt32: OpenWrites] = [:]
  /// The keys of `byKey`, in an order that is the same in every run.
  var keys: [UInt32] = []
  /// The values that a later write has replaced, and that a retry might write again.
  var replacedValues = RecentValues()
  /// The writes, acknowledged or not, that lost a conflict.
  var conflicts = 0
  var untracked = 0

  var openCount: Int { keys.reduce(0) { $0 + byKey[$1]!.writes.count } }
}
