/// A model of InnoDB in MySQL 8.4. Rows are kept in key order, each with its older versions.
/// Writers lock rows and, at some isolation levels, the gaps before them. At the serializable
/// level, readers do the same.
struct InnoDB: Engine {
  struct Version {
    /// The row's value, or nil if this version deleted the row.
    var value: Int?
    var writer: Int
  }

  struct Record {
    let id: Int
    /// The row's versions, oldest first. The array is never empty.
    var versions: [Version]
  }

  /// A statement in progress.
  private struct Statement {
    var action: Schedule.Action
    /// Keys to look up, or nil to scan all rows.
    var keys: [Int]?
    /// The last row key that the SQL statement has processed.
    var after = Int.min
    var read: [Schedule.Row] = []
  }

  let level: Level
  private var records: [Record]
  var locks = RowLocks()
  /// The commit time of each transaction. The last entry is for the transaction that created the
  /// initial rows.
  private var commitTimes: [Int?]
  private var commits = 0
  private var readViews: [Int?]
  private var statements: [Statement?]
  private var changes: [Int]
  /// The transactions that hold a shared intention lock (IS) on the table.
  private var hasRead: Set<Int> = []
  /// The transactions that hold an exclusive intention lock (IX) on the table.
  private var hasWritten: Set<Int> = []

  init(_ rows: [Schedule.Row], transactions: Int, level: Level) {
    self.level = level
    records = rows.sorted { $0.id < $1.id }.map {
      Record(id: $0.id, versions: [Version(value: $0.value, writer: transactions)])
    }
    commitTimes = Array(repeating: nil, count: transactions) + [0]
    readViews = Array(repeating: nil, count: transactions)
    statements = Array(repeating: nil, count: transactions)
    changes = Array(repeating: 0, count: transactions)
  }

  var committedRows: [Schedule.Row] { rows(.all, at: commits, by: nil) }

  /// Chooses the transaction to abort in a deadlock: the one with the lowest total of row changes
  /// and locks. In a tie, the one that comes last in the cycle is aborted.
  func victim(of cycle: [Int]) -> Int {
    cycle.reversed().min { weight($0) < weight($1) }!
  }

  private func weight(_ transaction: Int) -> Int {
    changes[transaction] + locks.weight(of: transaction)
      + (hasRead.contains(transaction) ? 1 : 0) + (hasWritten.contains(transaction) ? 1 : 0)
  }

  /// Whether this isolation level locks the gaps between rows to prevent phantoms. Only repeatable
  /// read and serializable do.
  private var locksGaps: Bool { level == .mysqlRepeatableRead || level == .mysqlSerializable }

  private func isVisible(_ view: Int, _ version: Version, by reader: Int?) -> Bool {
    version.writer == reader || commitTimes[version.writer].map { $0 <= view } ?? false
  }

  private func rows(
    _ condition: Schedule.Condition, at view: Int, by reader: Int?
  ) -> [Schedule.Row] {
    records.compactMap { record in
      let seen = record.versions.last { isVisible(view, $0, by: reader) }
      return seen?.value.map { Schedule.Row(id: record.id, value: $0) }
    }.filter(condition.matches)
  }
}

// MARK: Statements and transactions
extension InnoDB {
  mutating func begin(_ action: Schedule.Action, by current: Int) {
    purge()
    var statement = Statement(action: action)
    switch action {
    case .read(.ids(let ids)), .lockingRead(.ids(let ids)), .update(.ids(let ids), _),
      .delete(.ids(let ids)):
      statement.keys = Array(Set(ids)).sorted()
    case .insert(let row): statement.keys = [row.id]
    default: break
    }
    statements[current] = statement
    if action.endsTransaction { return }
    if case .read = action {
      if level == .mysqlSerializable, !hasWritten.contains(current) { hasRead.insert(current) }
    } else {
      hasWritten.insert(current)
    }
  }

  mutating func advance(_ current: Int) -> Progress {
    let statement = statements[current]!
    switch statement.action {
    case .commit:
      commits += 1
      commitTimes[current] = commits
      end(current)
      return .done(read: nil)
    case .abort:
      rollBack(current)
      return .done(read: nil)
    case .insert(let row): return insert(row, by: current)
    case .read(let condition):
      if level != .mysqlSerializable { return .done(read: read(condition, by: current)) }
      return scan(condition, isExclusive: false, by: current)
    case .lockingRead(let condition): return scan(condition, isExclusive: true, by: current)
    case .update(let condition, let change):
      return scan(condition, isExclusive: true, by: current) { change.applied(to: $0) }
    case .delete(let condition):
      return scan(condition, isExclusive: true, by: current) { _ in nil }
    }
  }

  private mutating func read(_ condition: Schedule.Condition, by current: Int) -> [Schedule.Row] {
    if level == .mysqlReadUncommitted {
      return records.compactMap { record in
        record.versions.last!.value.map { Schedule.Row(id: record.id, value: $0) }
      }.filter(condition.matches)
    }
    // Only non-locking reads use a snapshot (InnoDB's read view). Writes always use the latest
    // version of a row.
    if level == .mysqlReadCommitted { return rows(condition, at: commits, by: current) }
    if readViews[current] == nil { readViews[current] = commits }
    return rows(condition, at: readViews[current]!, by: current)
  }

  mutating func rollBack(_ current: Int) {
    for index in records.indices.reversed() {
      while records[index].versions.last?.writer == current { records[index].versions.removeLast() }
      if records[index].versions.isEmpty { remove(index) }
    }
    end(current)
  }

  private mutating func end(_ current: Int) {
    statements[current] = nil
    readViews[current] = nil
    locks.release(current)
  }

  /// Removes deleted rows that no transaction can see anymore.
  private mutating func purge() {
    let oldest = readViews.compactMap { $0 }.min() ?? commits
    for index in records.indices.reversed() {
      let latest = records[index].versions.last!
      if latest.value == nil, isVisible(oldest, latest, by: nil) { remove(index) }
    }
  }

  private mutating func remove(_ index: Int) {
    let id = records.remove(at: index).id
    locks.remove(id, next: index < records.count ? records[index].id : RowLocks.supremum, level)
  }
}

// MARK: Writes and locking reads
extension InnoDB {
  /// Locks the next row. If the row matches the condition, this method applies `change` to it. If
  /// `change` is nil, a matching row is only read.
  private mutating func scan(
    _ condition: Schedule.Condition, isExclusive: Bool, by current: Int,
    _ change: ((Int) -> Int?)? = nil
  ) -> Progress {
    while let key = nextKey(current) {
      let index = records.firstIndex { $0.id >= key }
      let found = index.map { records[$0].id }
      let isLookup = statements[current]!.keys != nil
      if isLookup, found != key {
        // Lock the gap, so that no other transaction can insert this key.
        if locksGaps {
          _ = locks.lock(found ?? RowLocks.supremum, .gap, isExclusive: isExclusive, by: current)
        }
        statements[current]!.after = key
        continue
      }
      guard let index else {
        if locksGaps {
          _ = locks.lock(RowLocks.supremum, .gap, isExclusive: isExclusive, by: current)
        }
        break
      }
      let others = lock(index, condition, isExclusive, isLookup, by: current)
      if !others.isEmpty { return .waits(for: others) }
      statements[current]!.after = records[index].id
      visit(index, condition, by: current, change)
      return .inProgress
    }
    return .done(read: change == nil ? statements[current]!.read : nil)
  }

  private func nextKey(_ current: Int) -> Int? {
    let statement = statements[current]!
    guard let keys = statement.keys else {
      return statement.after == RowLocks.supremum ? nil : statement.after + 1
    }
    return keys.first { $0 > statement.after }
  }

  private mutating func lock(
    _ index: Int, _ condition: Schedule.Condition, _ isExclusive: Bool, _ isLookup: Bool,
    by current: Int
  ) -> [Int] {
    let record = records[index]
    makeImplicitLockExplicit(record)
    let isDeleted = record.versions.last!.value == nil
    let scope: RowLocks.Scope = locksGaps && (!isLookup || isDeleted) ? .nextKey : .row
    // In a semi-consistent read, an update skips a locked row whose last committed version does not
    // match.
    if !locksGaps, !isLookup, case .update = statements[current]!.action,
      !locks.isWaiting(current), locks.wouldWait(record.id, scope, isExclusive: true, by: current)
    {
      let committed = record.versions.last { isVisible(commits, $0, by: nil) }
      guard let value = committed?.value, condition.matches(.init(id: record.id, value: value))
      else {
        return []
      }
    }
    return locks.lock(record.id, scope, isExclusive: isExclusive, by: current)
  }

  /// Turns the implicit lock on a row into an explicit one. In InnoDB, a running transaction
  /// implicitly locks every row that it has written.
  private mutating func makeImplicitLockExplicit(_ record: Record) {
    let writer = record.versions.last!.writer
    if commitTimes[writer] == nil { locks.makeExplicit(record.id, writtenBy: writer) }
  }

  private mutating func visit(
    _ index: Int, _ condition: Schedule.Condition, by current: Int, _ change: ((Int) -> Int?)?
  ) {
    let id = records[index].id
    guard let value = records[index].versions.last!.value,
      condition.matches(.init(id: id, value: value)), locks.holds(id, by: current)
    else {
      if !locksGaps { locks.releaseLast(id, by: current) }
      return
    }
    guard let change else {
      statements[current]!.read.append(.init(id: id, value: value))
      return
    }
    let new = change(value)
    // A row whose value stays the same is not written.
    if new == value { return }
    write(index, new, by: current)
  }

  private mutating func write(_ index: Int, _ value: Int?, by current: Int) {
    records[index].versions.append(Version(value: value, writer: current))
    changes[current] += 1
  }

  private mutating func insert(_ row: Schedule.Row, by current: Int) -> Progress {
    let index = records.firstIndex { $0.id >= row.id } ?? records.count
    if index < records.count, records[index].id == row.id {
      makeImplicitLockExplicit(records[index])
      let others = locks.lock(row.id, .row, isExclusive: false, by: current)
      if !others.isEmpty { return .waits(for: others) }
      guard records[index].versions.last!.value == nil else {
        return .failed("Duplicate entry '\(row.id)' for key 'PRIMARY'", transactionContinues: true)
      }
      let writers = locks.lock(row.id, .row, isExclusive: true, by: current)
      if !writers.isEmpty { return .waits(for: writers) }
      write(index, row.value, by: current)
      return .done(read: nil)
    }
    let next = index < records.count ? records[index].id : RowLocks.supremum
    let others = locks.lock(next, .insertIntention, isExclusive: true, by: current)
    if !others.isEmpty { return .waits(for: others) }
    records.insert(Record(id: row.id, versions: []), at: index)
    write(index, row.value, by: current)
    locks.split(at: row.id, next: next)
    return .done(read: nil)
  }
}
