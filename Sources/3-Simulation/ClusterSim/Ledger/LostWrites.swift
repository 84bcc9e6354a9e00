/// An acknowledged write that is lost: destroyed, or overwritten by a write that should not have won.
public struct LostWrite: Sendable, Equatable {
  public enum Cause: UInt8, CaseIterable, Sendable {
    /// The write was lost to clock skew. Last-write-wins discarded it in favor of an earlier write
    /// that had a higher timestamp. The earlier write had been acknowledged before the lost write
    /// began.
    case clocks
    /// The write survived only on one disk, which was then wiped.
    case wiped
    /// A node was killed before syncing the write to disk, and a synced disk would have kept it in use.
    case unsynced
    /// The write survived only as a hint, which expired or exceeded the hint limit.
    case hints
    /// The write's last remaining copy was in a message that never arrived.
    case message
    /// The write was dirty in the memory of a write-back cache server that died.
    case cache
    /// The write was not in the log of the replica that was promoted.
    case failover
    /// A deposed primary acknowledged the write after another had been promoted.
    case splitBrain
    /// Neither this write nor the next one knew the other, and last-write-wins kept that one.
    case conflict
    /// An older write was retried, or waited in the queue, and then overwrote this one.
    case repeated
    /// The write was still in a message queue that was purged or lost its memory.
    case queue

    /// Whether another write took the lost one's place. Otherwise the write was destroyed: its last
    /// copy is gone or rolled back.
    public var isOverwrite: Bool { self == .conflict || self == .clocks || self == .repeated }

    public var name: String {
      switch self {
      case .clocks: "clocks"
      case .wiped: "wiped"
      case .unsynced: "unsynced"
      case .hints: "hints"
      case .message: "message"
      case .cache: "cache"
      case .failover: "failover"
      case .splitBrain: "split-brain"
      case .conflict: "conflict"
      case .repeated: "repeated"
      case .queue: "queue"
      }
    }
  }
  public fileprivate(set) var cause: Cause
  /// The write operation's sequence number. Histories show this number as the written value.
  public let value: UInt64
  public let key: String
  public let coordinator: NodeID
  public let acknowledged: Instant
  /// When the write was lost. This is never earlier than `acknowledged`.
  public let at: Instant
  /// `winner` is the write that superseded the lost one, and `winnerCoordinator` is the node that
  /// coordinated it. Both are nil if no write superseded it.
  public let winner: UInt64?
  public let winnerCoordinator: NodeID?
  /// The replica group of the write's key, or nil if the engine has no groups.
  public internal(set) var group: GroupID?
  /// The node that still has the write, although its group has continued without it.
  public internal(set) var strandedOn: NodeID?
  /// Whether it lost a conflict with a write from which no partition kept it apart. That happens in a
  /// healthy cluster too, so people read "overwritten" for such a write, and "lost" for any other.
  public internal(set) var isConcurrent = false
}

/// The ledger of lost writes, from which every report and screen takes its count.
public struct LostWrites: Sendable {
  public static let kept = 64
  /// The most recent writes that no replica has, oldest first. This list is only for display.
  public private(set) var latest: [LostWrite] = []
  /// The writes that a replica group has continued without. They count as lost, although a deposed
  /// primary keeps them until it rejoins.
  public private(set) var stranded: [LostWrite] = []
  /// All the lost writes that are not stranded.
  private var counted = CountedWrites()
  private var strandedValues: Set<UInt64> = []
  private(set) var counts = [Int](repeating: 0, count: LostWrite.Cause.allCases.count)

  /// Loss counts per replica group, if the engine has groups.
  private var countsByGroup: [Int] = []
  /// Writes that are acknowledged after this time, in nanoseconds, don't count as lost. Only a fork
  /// sets it.
  var cutoff = Int64.max
  /// False once a bounded record has forgotten a write that could have been lost. Every count is a
  /// lower bound from then on.
  public internal(set) var isExact = true

  public var count: Int { counts.reduce(0, +) }
  public func count(_ cause: LostWrite.Cause) -> Int { counts[Int(cause.rawValue)] }
  public var overwritten: Int { count(.conflict) + count(.clocks) + count(.repeated) }
  public var destroyed: Int { count - overwritten }
  /// The writes with `isConcurrent`, and all the others.
  public private(set) var concurrent = 0
  public var harmful: Int { count - concurrent }
  /// The lost writes that are not stranded. Only a late copy of one of them lowers this.
  public var permanent: Int { count - stranded.count }

  /// The causes that have lost writes, the most frequent first.
  public var causes: [LostWrite.Cause] {
    LostWrite.Cause.allCases.filter { count($0) > 0 }
      .sorted { (count($1), $0.rawValue) < (count($0), $1.rawValue) }
  }

  /// The most recent lost writes, stranded or not, oldest first.
  public var newest: [LostWrite] { (latest + stranded.suffix(Self.kept)).suffix(Self.kept) }

  public func count(ofGroup group: GroupID) -> Int {
    group.index < countsByGroup.count ? countsByGroup[group] : 0
  }
  /// A group's latest lost writes, oldest first.
  public func latest(ofGroup group: GroupID) -> [LostWrite] { newest.filter { $0.group == group } }

  /// The values of all lost writes that are on record, stranded or not.
  public var values: Set<UInt64> { strandedValues.union(counted.values) }
  /// Those of `values` that count as `harmful`.
  public var harmfulValues: Set<UInt64> { values.filter { counted[$0]?.isConcurrent != true } }
  /// When each of a group's lost writes was acknowledged, and by whom, in no order.
  func acknowledgments(inGroup group: GroupID) -> [(at: Instant, by: NodeID)] {
    let gone = count(ofGroup: group) == 0 ? [] : counted.values.compactMap { counted[$0] }
    return stranded.filter { $0.group == group }.map { ($0.acknowledged, $0.coordinator) }
      + gone.filter { $0.groupIndex.map(Int.init) == group.index }.map {
        ($0.acknowledged, $0.coordinator)
      }
  }

  func isPermanent(_ value: UInt64) -> Bool { counted[value] != nil }
  func cause(of value: UInt64) -> LostWrite.Cause? { counted[value]?.cause }
  func isStranded(_ value: UInt64) -> Bool { strandedValues.contains(value) }
  /// Whether some write can no longer be taken back.
  var hasForgotten: Bool { counted.forgotten > 0 }

  /// Describes each of the ledger's invariants that doesn't hold.
  var brokenInvariants: [String] {
    let invariants: KeyValuePairs<String, Bool> = [
      "a write is in the ledger twice":
        count == counted.count + counted.forgotten + strandedValues.count
        && !strandedValues.contains(where: isPermanent),
      "the ledger's counts don't add up":
        (counts + countsByGroup).allSatisfy { $0 >= 0 } && countsByGroup.reduce(0, +) <= count
        && concurrent >= 0 && concurrent <= count(.conflict),
      "the ledger shows a write that it doesn't count":
        hasForgotten || latest.allSatisfy { isPermanent($0.value) },
      "a write is lost before its acknowledgment": newest.allSatisfy { $0.acknowledged <= $0.at },
      "the ledger forgets a write, but is exact": !(hasForgotten && isExact),
    ]
    return invariants.filter { !$0.value }.map(\.key)
  }

  mutating func append(_ write: LostWrite) {
    guard write.acknowledged.nanoseconds <= cutoff else { return }
    tally(write.cause, write.group, by: 1)
    guard write.strandedOn == nil else {
      strandedValues.insert(write.value)
      return stranded.append(write)
    }
    let entry = CountedWrites.Entry(
      acknowledged: write.acknowledged, coordinator: write.coordinator,
      groupIndex: write.group.map { Int16($0.index) }, cause: write.cause,
      isConcurrent: write.isConcurrent)
    counted.insert(entry, for: write.value)
    if write.isConcurrent { concurrent += 1 }
    if latest.count == Self.kept { latest.removeFirst() }
    latest.append(write)
  }

  /// Takes a write out of the ledger, because it has come back.
  mutating func remove(_ value: UInt64) -> CountedWrites.Entry? {
    guard let entry = counted.remove(value) else { return nil }
    tally(entry.cause, entry.groupIndex.map { GroupID(index: Int($0)) }, by: -1)
    if entry.isConcurrent { concurrent -= 1 }
    latest.removeAll { $0.value == value }
    return entry
  }

  /// Gives another cause to a write that no replica has.
  mutating func blame(_ cause: LostWrite.Cause, for value: UInt64) {
    guard var entry = counted[value] else { return }
    tally(entry.cause, nil, by: -1)
    tally(cause, nil, by: 1)
    entry.cause = cause
    counted.insert(entry, for: value)
    if let index = latest.firstIndex(where: { $0.value == value }) { latest[index].cause = cause }
  }

  /// Replaces the stranded writes of a group.
  mutating func setStranded(_ writes: [LostWrite], ofGroup group: GroupID) {
    for write in stranded where write.group == group {
      tally(write.cause, group, by: -1)
      strandedValues.remove(write.value)
    }
    stranded.removeAll { $0.group == group }
    for write in writes { append(write) }
  }

  private mutating func tally(_ cause: LostWrite.Cause, _ group: GroupID?, by change: Int) {
    if let group {
      while countsByGroup.count <= group.index { countsByGroup.append(0) }
      countsByGroup[group] += change
    }
    counts[Int(cause.rawValue)] += change
  }
}
