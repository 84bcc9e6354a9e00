/// Which shards a group holds. This is part of the group's replicated state: only log entries
/// change it, so servers that applied the same entries agree, and a new leader continues where
/// the old one stopped.
struct GroupShards: Equatable {
  enum Ownership: UInt8 {
    case away, receiving, owned
    /// The shard is being handed over: it serves reads but rejects writes.
    case frozen
  }
  /// What a log entry does to a shard. The steps of a move are applied in this order, each at most
  /// once, so a late entry changes nothing.
  enum Step: UInt8 {
    /// A no-op barrier: once it is applied, so is everything before it in the log.
    case mark
    /// Tells the target group to expect the shard's keys.
    case receive
    /// `freeze` tells the source group to stop writes, and `release` tells it to stop reads too.
    case freeze, release
    /// Tells the target group to start serving the shard.
    case own
    /// Tells both groups to undo the move.
    case cancel
  }
  struct Entry: Equatable {
    let shard: Int
    /// The number of shards when this log entry was proposed. Child shards with a number below this
    /// had already been split off, so the entry does not apply to them.
    var known = 0
    var ownership: Ownership
    /// The shard's latest move, and the last step of that move that this group applied.
    var move: UInt32
    var step: Step
    /// The number of the shard move that brought the shard to this group, or 0 if it has not moved.
    /// Versions written after a later move rank above those written before it, even though each
    /// group numbers its own log.
    var generation: UInt32

    func isLater(than other: Entry) -> Bool {
      (move, step.rawValue) > (other.move, other.step.rawValue)
    }
  }

  /// The shard with which the group began, or nil for a group that was added later and began empty.
  let firstShard: Int?
  /// The latest state entry of each shard. Older entries come first, and are kept as long as they
  /// still apply to a shard that was split off.
  private(set) var entries: [Entry] = []
  /// The highest shard number that any entry has referred to.
  private(set) var maxShard = -1

  /// Creates the state of an initial group, which owns the shard with the group's own number.
  init(group: Int) { firstShard = group }

  /// Creates the state of a group that owns no shard.
  init() { firstShard = nil }

  /// The group's latest entry for a shard. If there is none, returns the entry that covered its
  /// parent at the time of the split.
  ///
  /// - Parameter parents: for each shard, the shard that it was split from.
  func entry(of shard: Int, parents: ContiguousArray<UInt16>) -> Entry {
    var number = shard
    var part = Int.max
    while true {
      if let own = entries.last(where: { $0.shard == number && $0.known <= part }) { return own }
      guard number < parents.count, Int(parents[number]) != number else { break }
      part = number
      number = Int(parents[number])
    }
    return Entry(
      shard: number, ownership: number == firstShard ? .owned : .away, move: 0, step: .mark,
      generation: 0)
  }

  /// Whether the group has keys of the shard, even if it does not serve them.
  func keeps(_ shard: Int, parents: ContiguousArray<UInt16>) -> Bool {
    entry(of: shard, parents: parents).ownership != .away
  }

  /// Whether a write may be applied. `known` is the number of shards at the time the write was
  /// proposed. If a shard created since then has been moved, the write may be for one of that
  /// shard's keys.
  func accepts(_ shard: Int, known: Int, parents: ContiguousArray<UInt16>) -> Bool {
    known > maxShard && entry(of: shard, parents: parents).ownership == .owned
  }

  /// Whether the group has applied this step of a shard move, or a later step.
  func hasApplied(_ step: Step, of move: UInt32, _ shard: Int) -> Bool {
    guard let own = entries.last(where: { $0.shard == shard }) else { return false }
    return own.move > move || own.move == move && own.step.rawValue >= step.rawValue
  }

  /// Applies a step of a move; ignored if it is not the next one.
  ///
  /// - Parameter generation: the generation that `own` begins; nil for the move's number.
  mutating func apply(
    _ step: Step, of move: UInt32, _ shard: Int, known: Int, parents: ContiguousArray<UInt16>,
    generation: UInt32? = nil
  ) {
    guard step != .mark, !hasApplied(step, of: move, shard) else { return }
    let before = entry(of: shard, parents: parents)
    var after = Entry(
      shard: shard, known: known, ownership: before.ownership, move: move, step: step,
      generation: before.generation)
    switch (step, before.ownership) {
    case (.receive, .away): after.ownership = .receiving
    case (.freeze, .owned): after.ownership = .frozen
    case (.release, .frozen): after.ownership = .away
    case (.own, .receiving):
      after.ownership = .owned
      after.generation = generation ?? move
    case (.cancel, .frozen): after.ownership = .owned
    case (.cancel, .receiving): after.ownership = .away
    case (.cancel, .owned), (.cancel, .away): break
    case (.receive, _), (.freeze, _), (.release, _), (.own, _), (.mark, _): return
    }
    put(after, parents: parents)
  }

  private mutating func put(_ after: Entry, parents: ContiguousArray<UInt16>) {
    maxShard = max(maxShard, after.shard)
    let next = entries.firstIndex { $0.shard == after.shard && $0.isLater(than: after) }
    entries.insert(after, at: next ?? entries.endIndex)
    // Drop an entry once later entries cover all the shards that it covers.
    var limit: Int?
    for index in entries.indices.reversed() where entries[index].shard == after.shard {
      let first = min(entries[index].known, parents.count)
      if let limit {
        let parts = first..<max(first, min(limit, parents.count))
        if !parts.contains(where: { Int(parents[$0]) == after.shard && $0 != after.shard }) {
          entries.remove(at: index)
          continue
        }
      }
      limit = min(limit ?? .max, entries[index].known)
    }
  }
}
