import CellUI
import CommandSupport
import Database
import FileFormats
import Formatting
import Platform
import Studies

/// Implements `clustertop database durability`.
struct DurabilityTable {
  private let failures: Int
  private let isJSON: Bool

  private struct Row: Sendable {
    let journal: Database.Journal
    let synchronous: Database.Synchronous
    let failure: Disk.Failure
    let trial: PowerFailureTrial
    var outcome = PowerFailureTrial.Outcome()
  }

  init(_ arguments: Arguments) throws(Failure) {
    failures = try arguments.integer(.failures, in: 1...1_000_000) ?? 100
    isJSON = arguments.wantsJSON
  }

  public func run() throws(Failure) -> Int32 {
    StopSignal.watch()
    var rows: [Row]
    do throws(DatabaseError) { rows = try Self.rows() } catch {
      throw Failure("database error: \(error)")
    }
    let (trials, failures, count) = (rows, failures, rows.count * failures)
    var done = 0
    try Work.run("simulating power failures", count: count) { job, _ in
      let row = trials[job / failures]
      return row.trial.failOnce(row.failure, seed: 1 + job % failures)
    } each: { outcome, _ in
      rows[done / failures].outcome += outcome
      done += 1
    }
    try Descriptor.print(isJSON ? rows.map { object($0).text + "\n" }.joined() : text(rows))
    return ExitCode.success
  }

  private static func rows() throws(DatabaseError) -> [Row] {
    var rows: [Row] = []
    for journal in [Database.Journal.log, .rollback] {
      let extra: [Database.Synchronous] = journal == .rollback ? [.extra] : []
      for synchronous in extra + Database.Synchronous.allCases {
        let trial = try PowerFailureTrial(journal, synchronous)
        for failure in [Disk.Failure.loses, .reorders] {
          rows.append(
            Row(journal: journal, synchronous: synchronous, failure: failure, trial: trial))
        }
      }
    }
    return rows
  }

  private func text(_ rows: [Row]) -> String {
    var table = TextTable(["journal", "sync", "disk", "lost", "max lost", "partial", "corrupt"])
    for row in rows {
      let outcome = row.outcome
      let lost = 1000 * outcome.lost / max(1, outcome.acknowledged)
      table.append([
        name(row.journal), row.synchronous.rawValue.uppercased(), name(row.failure),
        "\(lost / 10).\(lost % 10)%", "\(outcome.maxLost)", "\(outcome.unbalanced)",
        "\(outcome.corrupt)",
      ])
    }
    return table.text + """

      lost: share of acknowledged transfers that were lost.
      max lost: the most transfers lost in one power failure.
      partial: how many of \(failures) power failures left a transfer partly applied.
      corrupt: how many power failures left a database file that SQLite can't read.
      disk: what a power failure does to unsynced writes. A disk that "forgets" loses them all; one
      that "reorders" persists them out of order, with some torn writes.

      In WAL mode, synchronous=NORMAL syncs only at checkpoints, here about every 33 transfers.
      Transfers after the last checkpoint are lost. The power fails after 170 transfers on average;
      rarer failures would lose a smaller share of all transfers.

      With a rollback journal, SQLite commits by deleting the journal file. synchronous=FULL doesn't
      sync that deletion, so a power failure right after a commit rolls back the last transfer.
      synchronous=EXTRA syncs the deletion too.

      """
  }

  private func name(_ journal: Database.Journal) -> String {
    journal == .log ? "WAL" : "rollback"
  }

  private func name(_ failure: Disk.Failure) -> String {
    failure == .loses ? "forgets" : "reorders"
  }

  private func object(_ row: Row) -> JSONValue {
    .object([
      ("journal", .string(name(row.journal))),
      ("synchronous", .string(row.synchronous.rawValue.uppercased())),
      ("disk", .string(name(row.failure))), ("failures", .integer(row.outcome.failures)),
      ("acknowledged", .integer(row.outcome.acknowledged)), ("lost", .integer(row.outcome.lost)),
      ("most_lost", .integer(row.outcome.maxLost)),
      ("half_done", .integer(row.outcome.unbalanced)), ("corrupt", .integer(row.outcome.corrupt)),
    ])
  }
}
