/// Tracks read-write dependencies, in which one transaction reads data that another then changes. A
/// chain of two such dependencies may be part of a cycle, so one transaction in the chain must
/// abort (Cahill, Roehm and Fekete, "Serializable Isolation for Snapshot Databases", SIGMOD 2008).
/// PostgreSQL's rules decide which one (Ports and Grittner, "Serializable Snapshot Isolation in
/// PostgreSQL", VLDB 2012).
struct SerializableConflicts {
  private struct Transaction {
    var isActive = false
    var isDoomed = false
    var hasWritten = false
    /// Whether the transaction committed without writing anything.
    var isReadOnly = false
    /// The commit sequence number, or nil if the transaction has not committed.
    var commit: Int?
    /// The number of transactions that had committed when this transaction took its snapshot.
    var snapshot = 0
    /// The lowest commit sequence number among the transactions that changed data that this
    /// transaction read (`out`). It is computed when this transaction commits.
    var earliestOut: Int?
    /// The read-write conflicts. `out` lists the transactions that changed data that this
    /// transaction read. `in` lists the transactions that read data that this transaction changed.
    var out: [Int] = []
    var `in`: [Int] = []
    /// These three fields are the transaction's predicate locks (SIREAD locks in PostgreSQL). A
    /// lock covers the whole table, the index page or a single row version.
    var readTable = false
    var readIndex = false
    var readVersions: [Int] = []
  }

  static let failure =
    "could not serialize access due to read/write dependencies among transactions"
  private var transactions: [Transaction]
  private var commits = 0

  init(transactions: Int) {
    self.transactions = Array(repeating: Transaction(), count: transactions)
  }

  mutating func begin(_ current: Int) {
    if transactions[current].isActive { return }
    transactions[current].isActive = true
    transactions[current].snapshot = commits
  }

  func isDoomed(_ current: Int) -> Bool { transactions[current].isDoomed }

  mutating func rollBack(_ current: Int) {
    transactions[current].isDoomed = true
    release(current) { _ in true }
  }
}

// These methods record what each transaction has read. They assume that the table is small enough
// to have one heap page and one index page.
extension SerializableConflicts {
  mutating func readTable(_ current: Int) { transactions[current].readTable = true }

  mutating func readByKey(_ current: Int, versions: [Int]) {
    transactions[current].readIndex = true
    for version in versions where !transactions[current].readVersions.contains(version) {
      transactions[current].readVersions.append(version)
    }
  }

  /// Returns the transactions that are concurrent with `current` and have read this row version or
  /// the whole table. For a newly inserted row, pass nil as the version.
  func readers(of version: Int?, besides current: Int) -> [Int] {
    transactions.indices.filter {
      let it = transactions[$0]
      // A transaction that read more than two rows counts as a reader of every row, because its row
      // locks are promoted to a page lock.
      return $0 != current && isConcurrent($0, current)
        && (it.readTable
          || version.map { it.readVersions.contains($0) || it.readVersions.count > 2 } ?? false)
    }
  }

  func readersOfIndex(besides current: Int) -> [Int] {
    transactions.indices.filter {
      $0 != current && isConcurrent($0, current) && transactions[$0].readIndex
    }
  }

  private func isConcurrent(_ reader: Int, _ current: Int) -> Bool {
    guard !transactions[reader].isDoomed else { return false }
    return transactions[reader].commit.map { $0 > transactions[current].snapshot } ?? true
  }

  mutating func forgetRead(of version: Int, by current: Int) {
    if transactions[current].readVersions.count <= 2 {
      transactions[current].readVersions.removeAll { $0 == version }
    }
  }

  mutating func recordWrite(by current: Int) { transactions[current].hasWritten = true }
}

// MARK: Dependencies
extension SerializableConflicts {
  /// Records a read-write dependency: the transaction `reader` did not see a write by the
  /// transaction `writer`. `current` is whichever of the two is running now. Returns the reason why
  /// `current` must fail, or nil if it may continue.
  mutating func add(reader: Int, writer: Int, current: Int) -> String? {
    if transactions[writer].isDoomed || transactions[reader].isDoomed { return nil }
    if transactions[reader].out.contains(writer) { return nil }
    if isDangerous(reader: reader, writer: writer) {
      if current == writer || transactions[writer].commit != nil { return Self.failure }
      transactions[writer].isDoomed = true
    }
    transactions[reader].out.append(writer)
    transactions[writer].in.append(reader)
    return nil
  }

  /// Whether the dependency from `reader` to `writer` completes what serializable snapshot
  /// isolation calls a dangerous structure. That is a chain of two read-write dependencies, T1 → T2
  /// → T3, in which T3 committed first.
  private func isDangerous(reader: Int, writer: Int) -> Bool {
    let (r, w) = (transactions[reader], transactions[writer])
    if w.commit != nil, w.earliestOut != nil { return true }
    for last in w.out {
      guard let commit = transactions[last].commit else { continue }
      if r.commit.map({ commit <= $0 }) ?? true, w.commit.map({ commit <= $0 }) ?? true,
        !r.isReadOnly || commit <= r.snapshot
      {
        return true
      }
    }
    guard let commit = w.commit, !r.isReadOnly else { return false }
    return r.in.contains { first in
      let f = transactions[first]
      return !f.isDoomed && (f.commit.map { $0 >= commit } ?? true)
        && (!f.isReadOnly || f.snapshot >= commit)
    }
  }

  /// Commits the transaction, which may force other transactions to fail. Returns nil on success,
  /// or the reason why it cannot commit.
  mutating func commit(_ current: Int) -> String? {
    if transactions[current].isDoomed { return Self.failure }
    for pivot in transactions[current].in
    where transactions[pivot].commit == nil && !transactions[pivot].isDoomed {
      let isDangerousStructure = transactions[pivot].in.contains { far in
        far == current
          || transactions[far].commit == nil && !transactions[far].isDoomed
      }
      if isDangerousStructure { transactions[pivot].isDoomed = true }
    }
    commits += 1
    transactions[current].commit = commits
    transactions[current].isReadOnly = !transactions[current].hasWritten
    if transactions[current].hasWritten {
      transactions[current].earliestOut =
        transactions[current].out.compactMap { transactions[$0].commit }.min()
    }
    release(current) { $0.commit != nil }
    return nil
  }

  private mutating func release(_ current: Int, where isOver: (Transaction) -> Bool) {
    for other in transactions[current].out where isOver(transactions[other]) {
      transactions[other].in.removeAll { $0 == current }
      transactions[current].out.removeAll { $0 == other }
    }
    for other in transactions[current].in
    where isOver(transactions[other]) || transactions[other].isReadOnly {
      transactions[other].out.removeAll { $0 == current }
      transactions[current].in.removeAll { $0 == other }
    }
  }
}

// The methods below record the engine's reads and writes in `conflicts`, which detects
// serialization failures.
extension PostgreSQL {
  /// Records what a statement read, and which concurrent transactions have changed that data.
  /// Returns an error message if the statement must fail, or nil otherwise.
  mutating func recordRead(
    _ condition: Schedule.Condition, _ seen: [Int], by current: Int, _ snapshot: Int
  ) -> String? {
    var writers: [Int] = []
    var hasLooked = false
    if case .ids(let ids) = condition {
      let found = seen.filter { ids.contains(versions[$0].row.id) }
      conflicts.readByKey(current, versions: found.filter { versions[$0].creator != current })
      for index in versions.indices where ids.contains(versions[index].row.id) {
        hasLooked = true
        writers += writer(of: index, isSeen: seen.contains(index))
      }
    } else {
      conflicts.readTable(current)
      hasLooked = !versions.isEmpty
      for index in versions.indices { writers += writer(of: index, isSeen: seen.contains(index)) }
    }
    // If the transaction is marked for abort, fail it now, provided that this statement examined at
    // least one row version.
    if hasLooked, conflicts.isDoomed(current) { return SerializableConflicts.failure }
    for writer in writers
    where writer != current && writer < states.count - 1
      && !isVisible(snapshot, writer, by: current)
    {
      if let failure = conflicts.add(reader: current, writer: writer, current: current) {
        return failure
      }
    }
    return nil
  }

  /// Returns the transaction whose change to this row version is invisible to the reader, in an
  /// array that is empty if there is none. If the reader can't see the version, that transaction is
  /// the version's creator. Otherwise it is the transaction that removed the version.
  private func writer(of index: Int, isSeen: Bool) -> [Int] {
    let version = versions[index]
    guard states[version.creator] != .aborted else { return [] }
    if !isSeen { return [version.creator] }
    guard let remover = version.remover, states[remover] != .aborted else { return [] }
    return [remover]
  }

  /// Records a write to a row version, or an insert if `version` is nil. Returns the reason why the
  /// statement must fail, or nil if it may proceed.
  mutating func recordWrite(_ version: Int?, by current: Int) -> String? {
    guard level == .postgresqlSerializable else { return nil }
    if conflicts.isDoomed(current) { return SerializableConflicts.failure }
    conflicts.recordWrite(by: current)
    for reader in conflicts.readers(of: version, besides: current) {
      if let failure = conflicts.add(reader: reader, writer: current, current: current) {
        return failure
      }
    }
    if let version { conflicts.forgetRead(of: version, by: current) }
    return nil
  }

  mutating func recordIndexInsert(by current: Int) -> String? {
    guard level == .postgresqlSerializable else { return nil }
    if conflicts.isDoomed(current) { return SerializableConflicts.failure }
    for reader in conflicts.readersOfIndex(besides: current) {
      if let failure = conflicts.add(reader: reader, writer: current, current: current) {
        return failure
      }
    }
    return nil
  }
}
