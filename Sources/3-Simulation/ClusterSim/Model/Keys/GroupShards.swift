/// The shards that a replica group holds. This is part of the group's replicated state, which only
/// log entries can change. Servers that have applied the same entries therefore agree on it, and a
/// new leader continues where the old one stopped.
struct GroupShards: Equatable {
  enum Ownership: UInt8 {
    case away, receiving, owned
    /// The shard is being handed over: it serves reads but rejects writes.
    case frozen
  }
  /// One step of a shard move, which a replica group performs by applying a log entry. Steps are
  /// applied at most once and in the order listed here, so a late or duplicate entry changes
  /// nothing.
  enum Step: UInt8 {
    /// A log entry that changes nothing and serves as a barrier. Once it has been applied, all
    /// earlier entries have been applied too.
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
    /// The number of shards that existed when this log entry was proposed. If `shard` has been
    /// split since then, the entry also applies to the new shards, whose numbers are `known` or
    /// higher.
    var known = 0
    var ownership: Ownership
    /// The sequence number of the shard's latest move.
    var move: UInt32
    /// The last step of the shard's latest move that this replica group has applied.
    var step: Step
    /// The number of the move that brought the shard to this replica group, or 0 if the shard has
    /// never moved. Versions are ordered by this number first, because log indices from different
    /// groups can't be compared.
    var generation: UInt32

    func isLater(than other: Entry) -> Bool {
      (move, step.rawValue) > (other.move, other.step.rawValue)
    }
  }

  /// The shard that the group owned initially. Nil for a group that was added later, because such a
  /// group starts empty.
  let firstShard: Int?
  /// The recorded states of the shards, oldest first. Each shard's latest entry is always kept. A
  /// newly split-off shard inherits its parent's entry from the time of the split, so an older
  /// entry is kept as long as such a shard depends on it.
  private(set) var entries: [Entry] = []
  /// The highest shard number that has ever appeared in `entries`, or -1 if none has.
  private(set) var maxShard = -1

  /// Creates the state of a group that exists from the start of the run. Group n initially owns
  /// shard n.
  init(shard: Int) { firstShard = shard }

  /// Creates the state of a group that owns no shard.
  init() { firstShard = nil }

  /// The group's latest entry for a shard. If there is none, returns the entry that applied to the
  /// parent shard when this shard was split off.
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

  /// Whether the replica group stores any of the shard's keys, even if it doesn't serve them.
  func keeps(_ shard: Int, parents: ContiguousArray<UInt16>) -> Bool {
    entry(of: shard, parents: parents).ownership != .away
  }

  /// Whether a write may be applied to the shard. `known` is the number of shards that existed when
  /// the write was proposed. The write is rejected if this group has since learned of another
  /// split, because the key may now belong to a new shard in a different group.
  func accepts(_ shard: Int, known: Int, parents: ContiguousArray<UInt16>) -> Bool {
    known > maxShard && entry(of: shard, parents: parents).ownership == .owned
  }

  /// Whether the group has applied this step of a shard move, or a later step.
  func hasApplied(_ step: Step, of move: UInt32, _ shard: Int) -> Bool {
    guard let own = entries.last(where: { $0.shard == shard }) else { return false }
    return own.move > move || own.move == move && own.step.rawValue >= step.rawValue
  }

  /// Applies one step of a shard move. A step that is repeated or out of order is ignored.
  ///
  /// - Parameter generation: for the `own` step, the shard's new `Entry.generation`. If nil, the
  ///   move's number is used.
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
    // Remove superseded entries. An entry is superseded once there is a later entry for every shard
    // that it applies to.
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
