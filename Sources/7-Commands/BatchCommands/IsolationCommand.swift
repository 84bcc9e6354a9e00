import CommandSupport
import FileFormats
import Isolation

extension Option {
  static let isolationLevel = Option(
    "level", value: "NAME", "test only this isolation level, such as mysql-repeatable-read")
}

extension Command {
  public static let isolation = Command(
    "isolation", operands: "[FILE]", count: 0...1,
    "Shows which anomalies PostgreSQL and MySQL prevent at each isolation level",
    options: [.isolationLevel, .textOrJSON],
    notes: """
      This models PostgreSQL 15 and MySQL 8.4. (Before 8.0.29, MySQL had more deadlocks at its \
      serializable level.) Without FILE, it tries ten anomalies at every level and prints which can \
      happen.
      FILE (or - for standard input) is a transaction schedule: the initial rows as KEY=VALUE, \
      then one step per line:

        rows 1=10 2=20
        T1 update 1 = 11        also: update all + 10, update where value = 20 = 5
        T2 read 1 2             also: read all, read where value = 30, read where value % 3 = 0
        T2 read 1 for update    locks the rows that it finds
        T1 insert 3 = 30        also: delete 2, delete where value = 20
        T1 commit               or abort; transactions still open at the end are rolled back

      A blocked transaction runs its remaining steps once it is unblocked. Isolation levels:
      \(Level.allCases.map { "  " + $0.rawValue }.joined(separator: "\n"))
      """,
    run: { arguments throws(Failure) in try IsolationCommand(arguments).run() })
}

/// Implements `clustertop isolation`.
private struct IsolationCommand {
  private let path: String?
  private let levels: [Level]
  private let isJSON: Bool
  private static let maxBytes = 1 << 20

  init(_ arguments: Arguments) throws(Failure) {
    path = arguments.operands.first
    isJSON = arguments.wantsJSON
    guard let name = arguments.text(.isolationLevel) else {
      levels = Level.allCases
      return
    }
    guard let level = Level(rawValue: name) else {
      let names = Level.allCases.map(\.rawValue).joined(separator: ", ")
      throw Failure("--level: unknown level `\(name)`; expected one of \(names)")
    }
    levels = [level]
  }

  public func run() throws(Failure) -> Int32 {
    guard let path else {
      try Descriptor.print(isJSON ? lines(levels.map(matrix)) : Anomaly.matrix(levels))
      return ExitCode.success
    }
    var file = try InputFile(path)
    guard let bytes = try file.readAll(limit: Self.maxBytes),
      let text = String(validating: bytes, as: UTF8.self)
    else {
      throw Failure("\(file.name): not a transaction schedule; expected at most 1 MB of UTF-8 text")
    }
    let schedule: Schedule
    do throws(ScheduleError) { schedule = try Schedule(text) } catch {
      throw Failure("\(file.name):\(error)")
    }
    let playbacks = levels.map { Playback(schedule, at: $0) }
    try Descriptor.print(
      isJSON ? lines(playbacks.map(object)) : Playback.text(schedule, playbacks))
    return ExitCode.success
  }

  private func lines(_ objects: [JSONValue]) -> String {
    objects.map { $0.text + "\n" }.joined()
  }

  private func matrix(_ level: Level) -> JSONValue {
    .object([
      ("level", .string(level.rawValue)),
      (
        "anomalies",
        .object(Anomaly.all.map { ($0.name, .string($0.protection(at: level).rawValue)) })
      ),
    ])
  }

  private func object(_ playback: Playback) -> JSONValue {
    let steps = playback.steps.enumerated().map { number, step in
      JSONValue.object(
        [("step", .integer(number + 1)), ("outcome", .string(step.outcome.rawValue))]
          + (step.read.map { [("read", rows($0))] } ?? []))
    }
    let notes = playback.steps.enumerated().filter { !$0.element.note.isEmpty }
    return .object([
      ("level", .string(playback.level.rawValue)), ("steps", .array(steps)),
      ("committed", .array(playback.committed.map { .string($0) })), ("rows", rows(playback.rows)),
      ("notes", .object(notes.map { ("\($0.offset + 1)", .string($0.element.note)) })),
    ])
  }

  private func rows(_ rows: [Schedule.Row]) -> JSONValue {
    .object(rows.map { ("\($0.id)", .integer($0.value)) })
  }
}
