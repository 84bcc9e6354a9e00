/// An anomaly between concurrent transactions, with a schedule that causes the anomaly unless the
/// database prevents it. The schedules are based on Martin Kleppmann's Hermitage (2014).
public struct Anomaly: Sendable {
  /// How well an isolation level protects against an anomaly.
  public enum Protection: String, Sendable {
    case prevented
    /// The anomaly is prevented only if the affected transaction is read-only.
    case readOnly = "reads-only"
    case possible
  }

  /// A test for an anomaly. `steps` is the schedule to run, and `happened` checks whether the
  /// results show the anomaly.
  struct Trial: Sendable {
    let steps: String
    let happened: @Sendable (Playback) -> Bool
  }

  public let name: String
  public let title: String
  let trial: Trial
  /// A variant of `trial` in which the transaction that could observe the anomaly also writes. Some
  /// isolation levels prevent the anomaly only for read-only transactions.
  var writing: Trial?

  public func protection(at level: Level) -> Protection {
    if Self.happens(trial, level) { return .possible }
    return writing.map { Self.happens($0, level) } ?? false ? .readOnly : .prevented
  }

  private static func happens(_ trial: Trial, _ level: Level) -> Bool {
    guard let schedule = try? Schedule("rows 1=10 2=20\n" + trial.steps) else {
      preconditionFailure("invalid built-in schedule:\n\(trial.steps)")
    }
    return trial.happened(Playback(schedule, at: level))
  }
}

extension Playback {
  /// The values read by a step of the trial, keyed by row id. Steps are numbered from 1.
  fileprivate func read(_ step: Int) -> [Int: Int] {
    Dictionary(uniqueKeysWithValues: (steps[step - 1].read ?? []).map { ($0.id, $0.value) })
  }

  fileprivate var bothCommitted: Bool { committed == ["T1", "T2"] }
}

extension Anomaly {
  public static let all = [
    Anomaly(
      name: "G0", title: "dirty write: two transactions overwrite each other's rows",
      trial: Trial(
        steps: """
          T1 update 1 = 11
          T2 update 1 = 12
          T1 update 2 = 21
          T1 commit
          T2 update 2 = 22
          T2 commit
          """
      ) {
        $0.bothCommitted && $0.rows.map(\.value) != [11, 21] && $0.rows.map(\.value) != [12, 22]
      }
    ),
    Anomaly(
      name: "G1a", title: "aborted read: a transaction reads a write that is rolled back",
      trial: Trial(
        steps: """
          T1 update 1 = 101
          T2 read all
          T1 abort
          T2 commit
          """
      ) { $0.read(2)[1] == 101 }),
    Anomaly(
      name: "G1b", title: "intermediate read: a read sees a value its writer later changes",
      trial: Trial(
        steps: """
          T1 update 1 = 101
          T2 read all
          T1 update 1 = 11
          T1 commit
          T2 commit
          """
      ) { $0.read(2)[1] == 101 }),
    Anomaly(
      name: "G1c", title: "circular information flow: transactions read each other's writes",
      trial: Trial(
        steps: """
          T1 update 1 = 11
          T2 update 2 = 22
          T1 read 2
          T2 read 1
          T1 commit
          T2 commit
          """
      ) { $0.bothCommitted && $0.read(3)[2] == 22 && $0.read(4)[1] == 11 }),
    Anomaly(
      name: "OTV", title: "observed transaction vanishes: only some of its writes are seen",
      trial: Trial(
        steps: """
          T1 update 1 = 11
          T1 update 2 = 19
          T2 update 1 = 12
          T1 commit
          T3 read all
          T2 update 2 = 18
          T2 commit
          T3 commit
          """
      ) { $0.read(5) == [1: 12, 2: 19] }),
    Anomaly(
      name: "PMP", title: "predicate-many-preceders: a repeated query finds new rows",
      trial: Trial(
        steps: """
          T1 read where value = 30
          T2 insert 3 = 30
          T2 commit
          T1 read where value % 3 = 0
          T1 commit
          """
      ) { $0.read(1).isEmpty && !$0.read(4).isEmpty },
      writing: Trial(
        steps: """
          T1 update all + 10
          T2 read where value = 20
          T2 delete where value = 20
          T1 commit
          T2 read where value = 20
          T2 commit
          """
      ) { $0.bothCommitted && !$0.read(5).isEmpty }),
    Anomaly(
      name: "P4", title: "lost update: two transactions update a row, and one update is lost",
      trial: Trial(
        steps: """
          T1 read 1
          T2 read 1
          T1 update 1 = 11
          T2 update 1 = 12
          T1 commit
          T2 commit
          """
      ) { $0.bothCommitted }),
    Anomaly(
      name: "G-single", title: "read skew: two reads see different committed states",
      trial: Trial(
        steps: """
          T1 read 1
          T2 update 1 = 12
          T2 update 2 = 18
          T2 commit
          T1 read 2
          T1 commit
          """
      ) { $0.bothCommitted && $0.read(1)[1] == 10 && $0.read(5)[2] == 18 },
      writing: Trial(
        steps: """
          T1 read 1
          T2 update 1 = 12
          T2 update 2 = 18
          T2 commit
          T1 delete where value = 20
          T1 read 2
          T1 commit
          """
      ) { $0.bothCommitted && $0.read(6)[2] == 20 }),
    Anomaly(
      name: "G2-item", title: "write skew: each transaction writes a row that the other read",
      trial: Trial(
        steps: """
          T1 read 1 2
          T2 read 1 2
          T1 update 1 = 11
          T2 update 2 = 21
          T1 commit
          T2 commit
          """
      ) { $0.bothCommitted }),
    Anomaly(
      name: "G2", title: "phantom write skew: transactions miss each other's inserts",
      trial: Trial(
        steps: """
          T1 read where value % 3 = 0
          T2 read where value % 3 = 0
          T1 insert 3 = 30
          T2 insert 4 = 42
          T1 commit
          T2 commit
          """
      ) { $0.bothCommitted }),
  ]
}
