/// InnoDB's locks on rows and on the gaps before them.
///
/// If transaction B is waiting for transaction A, A's lock requests don't queue behind B's (since
/// MySQL 8.0.29).
///
/// A released lock goes to the waiting transaction that blocks the most other transactions, or in a
/// tie, to the one that has waited longest (since MySQL 8.0.20).
struct RowLocks {
  enum Scope {
    case row
    /// Locks only the gap before the row, which blocks inserts there.
    case gap
    case nextKey
    /// A request to insert into the gap.
    case insertIntention
  }

  struct Lock: Equatable {
    var owner: Int
    var id: Int
    var scope: Scope
    var isExclusive: Bool
    var isWaiting = false
  }

  /// The ID of the supremum, which is a pseudo-row at the end of the table. It exists so that the
  /// gap after the last row can be locked.
  static let supremum = Int.max
  private var locks: [Lock] = []

  func isWaiting(_ owner: Int) -> Bool { locks.contains { $0.owner == owner && $0.isWaiting } }

  func holds(_ id: Int, by owner: Int) -> Bool {
    locks.contains { $0.owner == owner && $0.id == id && !$0.isWaiting && $0.scope != .gap }
  }

  /// The number of lock structures that a transaction owns. As in InnoDB, locks of the same kind on
  /// the same page count as one structure.
  func weight(of owner: Int) -> Int {
    var kinds: [(Scope, Bool, Bool)] = []
    for lock in locks where lock.owner == owner {
      let kind = (
        lock.id == Self.supremum ? .nextKey : lock.scope, lock.isExclusive, lock.isWaiting
      )
      if !kinds.contains(where: { $0 == kind }) { kinds.append(kind) }
    }
    return kinds.count
  }

  /// Requests a lock. Returns the transactions to wait for, or an empty array if the lock is
  /// granted. A waiting transaction retries by calling this method again.
  mutating func lock(_ id: Int, _ scope: Scope, isExclusive: Bool, by owner: Int) -> [Int] {
    if let index = locks.firstIndex(where: { $0.owner == owner && $0.isWaiting }) {
      return blocking(locks[index], before: index)
    }
    // An insert that was waiting must check the gap again, because other transactions may have
    // locked the gap in the meantime.
    locks.removeAll { $0.owner == owner && $0.scope == .insertIntention }
    var wanted = Lock(owner: owner, id: id, scope: scope, isExclusive: isExclusive)
    if holds(wanted) { return [] }
    // A transaction that already holds the row lock needs only the gap lock, which is always
    // granted.
    if scope == .nextKey {
      wanted.scope = .row
      wanted.scope = holds(wanted) ? .gap : .nextKey
    }
    let others = blocking(wanted, before: locks.count)
    wanted.isWaiting = !others.isEmpty
    if wanted.isWaiting || scope != .insertIntention { locks.append(wanted) }
    return others
  }

  /// Turns the implicit lock held by a row's writer into an explicit lock. Call this when another
  /// transaction wants the row.
  mutating func makeExplicit(_ id: Int, writtenBy owner: Int) {
    let lock = Lock(owner: owner, id: id, scope: .row, isExclusive: true)
    if !holds(lock) { locks.append(lock) }
  }

  func wouldWait(_ id: Int, _ scope: Scope, isExclusive: Bool, by owner: Int) -> Bool {
    let wanted = Lock(owner: owner, id: id, scope: scope, isExclusive: isExclusive)
    return !holds(wanted) && !blocking(wanted, before: locks.count).isEmpty
  }

  private func holds(_ wanted: Lock) -> Bool { locks.contains { covers($0, wanted) } }

  private func covers(_ held: Lock, _ wanted: Lock) -> Bool {
    held.owner == wanted.owner && held.id == wanted.id && !held.isWaiting
      && (held.isExclusive || !wanted.isExclusive) && held.scope != .insertIntention
      && (held.scope == .nextKey || held.scope == wanted.scope)
  }

  /// Returns the owners of the locks that block `wanted`. A conflicting lock blocks it if that lock
  /// is already granted or is ahead of it in the queue.
  private func blocking(_ wanted: Lock, before index: Int) -> [Int] {
    var owners: [Int] = []
    for (number, other) in locks.enumerated() where conflicts(other, of: wanted) {
      if other.isWaiting, number >= index || waits(other, for: wanted.owner) { continue }
      if !owners.contains(other.owner) { owners.append(other.owner) }
    }
    return owners
  }

  private func waits(_ waiting: Lock, for owner: Int) -> Bool {
    locks.contains { $0.owner == owner && !$0.isWaiting && conflicts($0, of: waiting) }
  }

  private func conflicts(_ other: Lock, of wanted: Lock) -> Bool {
    guard other.owner != wanted.owner, other.id == wanted.id,
      other.isExclusive || wanted.isExclusive
    else { return false }
    return switch (wanted.scope, other.scope) {
    case (.gap, _), (_, .insertIntention): false
    case (.insertIntention, .row): false
    case (.insertIntention, _): true
    case (_, .gap): false
    default: true
    }
  }

  mutating func release(_ owner: Int) {
    remove { $0.owner == owner }
  }

  /// Removes the locks that satisfy `isFree`, and grants the waiting lock requests that are no
  /// longer blocked.
  private mutating func remove(_ isFree: (Lock) -> Bool) {
    let freed = locks.filter(isFree).map(\.id)
    // Compute the waiters' weights before releasing any locks. The weights decide which waiter gets
    // a lock first, and they must reflect the wait-for graph as it was before the release.
    var weights: [Int: Int] = [:]
    for lock in locks where lock.isWaiting {
      weights[lock.owner] = schedulingWeight(of: lock.owner)
    }
    locks.removeAll(where: isFree)
    for id in freed { grant(id, weights) }
  }

  private mutating func grant(_ id: Int, _ weights: [Int: Int]) {
    let waiting = locks.indices.filter { locks[$0].id == id && locks[$0].isWaiting }
      .map { (index: $0, load: weights[locks[$0].owner]!) }
      .sorted { ($1.load, $0.index) < ($0.load, $1.index) }
    for (index, _) in waiting {
      let isBlocked = locks.contains { !$0.isWaiting && conflicts($0, of: locks[index]) }
      if !isBlocked { locks[index].isWaiting = false }
    }
  }

  /// The number of transactions that wait for `owner`, directly or indirectly, plus `owner` itself.
  private func schedulingWeight(of owner: Int) -> Int {
    var members = [owner]
    var next = 0
    while next < members.count {
      for (index, lock) in locks.enumerated()
      where lock.isWaiting && !members.contains(lock.owner)
        && blocking(lock, before: index).first == members[next]
      { members.append(lock.owner) }
      next += 1
    }
    return members.count
  }

  /// Releases the row lock that a statement has just taken. Called when the row turns out not to
  /// match the statement's condition.
  mutating func releaseLast(_ id: Int, by owner: Int) {
    guard let last = locks.last, last.owner == owner, last.id == id else { return }
    remove { $0 == last }
  }

  /// Splits the gap between two rows when a new row is inserted into it. A transaction that had
  /// locked the original gap gets locks on both parts.
  mutating func split(at id: Int, next: Int) {
    for lock in locks where lock.id == next && (lock.scope == .gap || lock.scope == .nextKey) {
      locks.append(Lock(owner: lock.owner, id: id, scope: .gap, isExclusive: lock.isExclusive))
    }
  }

  /// Handles the removal of a row. At the isolation levels that use gap locks, each transaction
  /// that had locked the row gets a lock on the gap where the row was.
  mutating func remove(_ id: Int, next: Int, _ level: Level) {
    let inherited = locks.filter { $0.id == id && $0.scope != .insertIntention }
    locks.removeAll { $0.id == id }
    guard level == .mysqlRepeatableRead || level == .mysqlSerializable else { return }
    for lock in inherited where !lock.isWaiting {
      locks.append(Lock(owner: lock.owner, id: next, scope: .gap, isExclusive: lock.isExclusive))
    }
  }
}
