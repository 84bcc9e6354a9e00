/// A model of PostgreSQL's row versions. A change appends a new version, and each transaction sees
/// the versions in its snapshot. Writers wait for writers; readers never wait.
struct PostgreSQL: Engine {
  enum State: Equatable {
    case running
    /// The transaction committed, with this commit sequence number.
    case committed(Int)
    case aborted
  }

  /// One version of a row.
  struct Version {
    var row: Schedule.Row
    var creator: Int
    /// The transaction that replaced or deleted this version (PostgreSQL's xmax). It may still be
    /// running, or may have aborted.
    var remover: Int?
    /// The index of the version that replaced this one.
    var next: Int?
    /// The transaction that locked this row version without changing the row.
    var locker: Int?
  }

  /// A SQL statement in progress. `targets` holds the row versions that it has yet to change.
  private struct Statement {
    var action: Schedule.Action
    var targets: [Int] = []
    var read: [Schedule.Row]?
    /// For an insert, the index of the new row version. PostgreSQL writes the row first, and only
    /// then checks that its key is unique.
    var inserted: Int?
    var failure: String?
  }

  let level: Level
  var versions: [Version] = []
  /// The state of each transaction. The last entry is for the transaction that created the initial
  /// rows.
  var states: [State]
  private var snapshots: [Int?]
  private var statements: [Statement?]
  private var commits = 0
  var conflicts: SerializableConflicts

  init(_ rows: [Schedule.Row], transactions: Int, level: Level) {
    self.level = level
    states = Array(repeating: .running, count: transactions) + [.committed(0)]
    snapshots = Array(repeating: nil, count: transactions)
    statements = Array(repeating: nil, count: transactions)
    conflicts = SerializableConflicts(transactions: transactions)
    versions = rows.map { Version(row: $0, creator: transactions) }
  }

  func victim(of cycle: [Int]) -> Int { cycle.last! }

  mutating func rollBack(_ transaction: Int) {
    states[transaction] = .aborted
    statements[transaction] = nil
    if level == .postgresqlSerializable { conflicts.rollBack(transaction) }
  }

  var committedRows: [Schedule.Row] {
    versions.filter { sees($0, commits, by: nil) }.map(\.row).sorted { $0.id < $1.id }
  }

  /// Whether a change by `writer` is visible in a snapshot.
  func isVisible(_ snapshot: Int, _ writer: Int?, by reader: Int?) -> Bool {
    guard let writer else { return false }
    if writer == reader { return true }
    if case .committed(let time) = states[writer] { return time <= snapshot }
    return false
  }

  private func sees(_ version: Version, _ snapshot: Int, by reader: Int?) -> Bool {
    isVisible(snapshot, version.creator, by: reader)
      && !isVisible(snapshot, version.remover, by: reader)
  }
}

// MARK: Statements
extension PostgreSQL {
  mutating func begin(_ action: Schedule.Action, by current: Int) {
    statements[current] = Statement(action: action)
    guard !action.endsTransaction else { return }
    if snapshots[current] == nil || level == .postgresqlReadCommitted {
      snapshots[current] = commits
    }
    if level == .postgresqlSerializable { conflicts.begin(current) }
    switch action {
    case .read(let condition):
      statements[current]!.read = find(condition, by: current).map { versions[$0].row }
    case .lockingRead(let condition), .update(let condition, _), .delete(let condition):
      statements[current]!.targets = find(condition, by: current)
    case .insert, .commit, .abort: break
    }
  }

  /// The visible versions that match the condition, in the order they were written.
  private mutating func find(_ condition: Schedule.Condition, by current: Int) -> [Int] {
    let snapshot = snapshots[current]!
    let seen = versions.indices.filter { sees(versions[$0], snapshot, by: current) }
    if level == .postgresqlSerializable {
      statements[current]!.failure = recordRead(condition, seen, by: current, snapshot)
    }
    return seen.filter { condition.matches(versions[$0].row) }
  }

  mutating func advance(_ current: Int) -> Progress {
    let statement = statements[current]!
    if let failure = statement.failure { return .failed(failure) }
    switch statement.action {
    case .read: return .done(read: statement.read)
    case .commit: return commit(current)
    case .abort:
      rollBack(current)
      return .done(read: nil)
    case .insert(let row): return insert(row, by: current)
    case .lockingRead(let condition):
      let progress = change(condition, by: current, nil)
      return progress == .done(read: nil) ? .done(read: statements[current]!.read ?? []) : progress
    case .update(let condition, let new):
      return change(condition, by: current) { new.applied(to: $0) }
    case .delete(let condition): return change(condition, by: current) { _ in nil }
    }
  }

  private mutating func commit(_ current: Int) -> Progress {
    if level == .postgresqlSerializable, let failure = conflicts.commit(current) {
      return .failed(failure)
    }
    commits += 1
    states[current] = .committed(commits)
    return .done(read: nil)
  }

  /// Inserts a row. IDs must be unique, so the insert waits for any transaction that is changing a
  /// row with the same ID.
  private mutating func insert(_ row: Schedule.Row, by current: Int) -> Progress {
    if statements[current]!.inserted == nil {
      if let failure = recordWrite(nil, by: current) { return .failed(failure) }
      statements[current]!.inserted = versions.count
      versions.append(Version(row: row, creator: current))
    }
    for (index, version) in versions.enumerated()
    where version.row.id == row.id && index != statements[current]!.inserted {
      guard states[version.creator] != .aborted else { continue }
      if version.creator != current, states[version.creator] == .running {
        return .waits(for: [version.creator])
      }
      guard let remover = version.remover, states[remover] != .aborted else {
        return .failed("duplicate key value violates unique constraint")
      }
      if remover != current, states[remover] == .running { return .waits(for: [remover]) }
    }
    if let failure = recordIndexInsert(by: current) { return .failed(failure) }
    return .done(read: nil)
  }

  /// Processes the statement's next row. `change` returns the row's new value, or nil to delete the
  /// row. If `change` itself is nil, the row is only locked and read.
  private mutating func change(
    _ condition: Schedule.Condition, by current: Int, _ change: ((Int) -> Int?)?
  ) -> Progress {
    while let target = statements[current]!.targets.first {
      if let holder = holder(of: versions[target], besides: current) {
        return .waits(for: [holder])
      }
      if let remover = versions[target].remover, states[remover] != .aborted {
        // Another transaction changed the row after this statement's snapshot was taken.
        guard level == .postgresqlReadCommitted else {
          let change = versions[target].next == nil ? "delete" : "update"
          return .failed("could not serialize access due to concurrent \(change)")
        }
        if remover != current, let next = versions[target].next {
          statements[current]!.targets[0] = next
          // Lock the row's newest version, unless another transaction holds it. Recheck the
          // statement's condition only after taking the lock.
          if versions[next].remover.map({ states[$0] == .aborted }) ?? true,
            holder(of: versions[next], besides: current) == nil
          {
            versions[next].locker = current
            if !condition.matches(versions[next].row) { statements[current]!.targets.removeFirst() }
          }
          continue
        }
        statements[current]!.targets.removeFirst()
        continue
      }
      guard let change else {
        versions[target].locker = current
        statements[current]!.read = (statements[current]!.read ?? []) + [versions[target].row]
        statements[current]!.targets.removeFirst()
        return .inProgress
      }
      if let failure = recordWrite(target, by: current) { return .failed(failure) }
      versions[target].remover = current
      versions[target].next = nil
      if let value = change(versions[target].row.value) {
        versions[target].next = versions.count
        versions.append(
          Version(row: .init(id: versions[target].row.id, value: value), creator: current))
      }
      statements[current]!.targets.removeFirst()
      return .inProgress
    }
    return .done(read: nil)
  }

  /// Returns a running transaction other than `current` that is changing this row version or has
  /// locked it, or nil if there is none.
  private func holder(of version: Version, besides current: Int) -> Int? {
    [version.remover, version.locker].compactMap { $0 }.first {
      $0 != current && states[$0] == .running
    }
  }
}
