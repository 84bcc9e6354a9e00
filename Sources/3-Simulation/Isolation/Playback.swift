/// The result of running a schedule at one isolation level: which statements waited or failed, and
/// what each read saw.
public struct Playback: Sendable {
  public enum Outcome: String, Sendable { case ok, waited, aborted, deadlock }

  public struct Step: Sendable {
    public var outcome: Outcome
    public var read: [Schedule.Row]?
    /// A note that names the transactions that the step waited for, or says why the step failed. It
    /// is empty if the step neither waited nor failed.
    public var note = ""
  }

  public let level: Level
  public internal(set) var steps: [Step]
  public internal(set) var committed: [String] = []
  public internal(set) var rows: [Schedule.Row] = []

  public init(_ schedule: Schedule, at level: Level) {
    switch level {
    case .postgresqlReadCommitted, .postgresqlRepeatableRead, .postgresqlSerializable:
      var player = Player<PostgreSQL>(schedule, level)
      self = player.play()
    default:
      var player = Player<InnoDB>(schedule, level)
      self = player.play()
    }
  }

  init(level: Level, steps: Int) {
    self.level = level
    self.steps = Array(repeating: Step(outcome: .ok), count: steps)
  }
}

private struct Player<Database: Engine> {
  private let schedule: Schedule
  private let names: [String]
  private var database: Database
  private var playback: Playback
  /// The blocked statements, in the order they started waiting. `step` is the statement's index in
  /// the schedule, and `others` are the transactions that the statement is waiting for.
  private var waiting: [(transaction: Int, step: Int, others: [Int])] = []
  /// Steps that were deferred because their transaction was blocked when their turn came.
  private var postponed: [Int] = []
  /// The index of the most recently started step.
  private var latest = 0
  private var finished: Set<Int> = []
  private var failed: Set<Int> = []

  init(_ schedule: Schedule, _ level: Level) {
    self.schedule = schedule
    var names: [String] = []
    for step in schedule.steps where !names.contains(step.transaction) {
      names.append(step.transaction)
    }
    names.sort { ($0.count, $0) < ($1.count, $1) }
    self.names = names
    database = Database(schedule.rows, transactions: names.count, level: level)
    playback = Playback(level: level, steps: schedule.steps.count)
  }

  private func transaction(_ step: Int) -> Int {
    names.firstIndex(of: schedule.steps[step].transaction)!
  }

  private func isWaiting(_ transaction: Int) -> Bool {
    waiting.contains { $0.transaction == transaction }
  }

  mutating func play() -> Playback {
    for step in schedule.steps.indices {
      let current = transaction(step)
      if isWaiting(current) || postponed.contains(where: { transaction($0) == current }) {
        postponed.append(step)
      } else {
        start(step)
      }
      settle()
    }
    // Roll back the unfinished transactions one at a time. Each rollback may unblock other
    // transactions and let them commit.
    latest = -1
    while let left = names.indices.first(where: { !finished.contains($0) && !isWaiting($0) }) {
      database.rollBack(left)
      finished.insert(left)
      settle()
    }
    playback.rows = database.committedRows
    return playback
  }

  /// Advances every transaction until none can make progress.
  private mutating func settle() {
    while true {
      if waiting.indices.contains(where: { resume($0) }) { continue }
      // Look for deadlocks only after no statement can resume. Only then is it known which
      // transaction each blocked statement is waiting for.
      if waiting.reversed().contains(where: { breakDeadlock($0.transaction) }) { continue }
      if let index = postponed.firstIndex(where: { !isWaiting(transaction($0)) }) {
        start(postponed.remove(at: index))
      } else {
        return
      }
    }
  }

  /// Tries to resume the blocked statement `waiting[index]`. Returns true if it made progress.
  private mutating func resume(_ index: Int) -> Bool {
    let (current, step, _) = waiting[index]
    let progress = database.advance(current)
    if case .waits(let others) = progress {
      waiting[index].others = others
      return false
    }
    let entry = waiting.remove(at: index)
    // Move the statement to the back of the queue, so that unblocked statements take turns, one row
    // at a time.
    if progress == .inProgress {
      waiting.append(entry)
      return true
    }
    // If the most recently started step finishes here, it was blocked only momentarily, until
    // another transaction aborted. Don't report that step as having waited.
    finish(step, progress, waited: step != latest)
    return true
  }

  private mutating func start(_ step: Int) {
    latest = step
    let current = transaction(step)
    let action = schedule.steps[step].action
    if failed.contains(current) {
      playback.steps[step] = .init(
        outcome: action == .abort ? .ok : .aborted, note: "the transaction has already failed")
      if action.endsTransaction { finished.insert(current) }
      return
    }
    database.begin(action, by: current)
    var progress = Progress.inProgress
    while progress == .inProgress { progress = database.advance(current) }
    guard case .waits(let others) = progress else { return finish(step, progress, waited: false) }
    playback.steps[step].note = "for " + others.map { names[$0] }.joined(separator: ", ")
    waiting.append((current, step, others))
    _ = breakDeadlock(current)
  }

  private mutating func finish(_ step: Int, _ progress: Progress, waited: Bool) {
    let current = transaction(step)
    switch progress {
    case .done(let rows):
      playback.steps[step].outcome = waited ? .waited : .ok
      if !waited { playback.steps[step].note = "" }
      playback.steps[step].read = rows?.sorted { $0.id < $1.id }
      if schedule.steps[step].action.endsTransaction { finished.insert(current) }
      if schedule.steps[step].action == .commit { playback.committed.append(names[current]) }
      playback.committed.sort { ($0.count, $0) < ($1.count, $1) }
    case .failed(let reason, let transactionContinues):
      playback.steps[step] = .init(outcome: .aborted, note: reason)
      if transactionContinues { return }
      end(current, step)
    case .waits, .inProgress: break
    }
  }

  private mutating func end(_ transaction: Int, _ step: Int) {
    failed.insert(transaction)
    database.rollBack(transaction)
    if schedule.steps[step].action.endsTransaction { finished.insert(transaction) }
  }

  /// Aborts one transaction if there is a deadlock. Returns whether there was one.
  private mutating func breakDeadlock(_ last: Int) -> Bool {
    guard let cycle = findCycle(from: last) else { return false }
    let victim = database.victim(of: cycle)
    let index = waiting.firstIndex { $0.transaction == victim }!
    let step = waiting.remove(at: index).step
    let all = cycle.sorted().map { names[$0] }.joined(separator: " and ")
    playback.steps[step] = .init(outcome: .deadlock, note: "\(all) waited for each other")
    end(victim, step)
    return true
  }

  /// Returns a cycle in the wait-for graph that passes through transaction `last`, or nil if there
  /// is none. `last` is the cycle's final element.
  private func findCycle(from last: Int) -> [Int]? {
    var seen: Set<Int> = []
    func path(_ from: Int) -> [Int]? {
      for next in waiting.first(where: { $0.transaction == from })?.others ?? [] {
        if next == last { return [from] }
        if seen.insert(next).inserted, let rest = path(next) { return [from] + rest }
      }
      return nil
    }
    return path(last).map { $0.dropFirst() + [last] }
  }
}
