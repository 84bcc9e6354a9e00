import ClusterSim
import MessageDiagrams
import ScenarioFiles
import Studies

/// The learner's run, repeated with a puzzle's remedy or with one of a step's changes, or else the prepared
/// run of a table's row.
public struct StepReplay: Sendable {
  /// The change, worded to follow "with".
  public let name: String
  /// The replay at its end.
  public let simulation: Simulation
  /// Whether nothing was changed, so that this is the learner's own run once more.
  public let isOriginal: Bool
  /// Whether a puzzle's goals held at some moment of its step.
  private(set) var reachesGoals = false
  /// What became of the learner's appends. A remedy has its verdict instead.
  public private(set) var items: ItemsLeft?
  /// The replay at the moment at which the learner's run ended. Nil for a remedy.
  public private(set) var counterpart: Simulation?
  /// The writes of the latest partition, at that moment.
  public private(set) var writes: WriteTotals?
  public private(set) var row: MeasuredRow?

  /// How long after the step's end the effects of its actions are awaited.
  private static let patience = SimDuration.seconds(5)

  /// The step's replays, the remedy first. The step began at `start`, and ended at `end`.
  static func all(of step: Lesson.Step, from start: Simulation, to end: Simulation) -> [StepReplay]
  {
    let remedy = step.puzzle.map { StepReplay($0.remedy, watching: step.goals, start, end) }
    return ([remedy ?? nil] + step.replays.map { StepReplay($0, watching: [], start, end) })
      .compactMap(\.self)
  }

  fileprivate init(_ row: MeasuredRow, _ run: Simulation) {
    (name, simulation, isOriginal) = (row.name, run, false)
    self.row = row
  }

  private init?(
    _ change: Lesson.Replay, watching goals: [Lesson.Goal], _ start: Simulation, _ end: Simulation
  ) {
    var cluster = change.cluster
    (cluster.seed, cluster.actions) = (end.configuration.seed, end.configuration.actions)
    guard var replay = ReplayedRun(end, on: cluster) else { return nil }
    replay.run(until: start.now)
    let (before, last) = (replay.simulation, end.now + Self.patience)
    var time = start.now
    while !goals.isEmpty, !reachesGoals, time < last {
      time = time + LessonProof.frame
      replay.run(until: time)
      reachesGoals = goals.allSatisfy {
        $0.condition.status(in: replay.simulation, since: before).holdsNow
      }
    }
    if goals.isEmpty {
      replay.run(until: end.now)
      counterpart = replay.simulation
      writes = replay.simulation.faults.last(where: \.action.isPartition)
        .flatMap(replay.simulation.writes(sentDuring:))
    }
    replay.run(until: last)
    name = change.name
    simulation = replay.simulation
    isOriginal = cluster == end.configuration && end.settings == cluster.settings
    if goals.isEmpty { items = ItemsLeft(name, after: end.actionLog, in: simulation) }
  }
}

extension LessonRunner {
  /// The replays of the step that has just ended.
  public var replays: [StepReplay] { attempt.replays }

  /// The rows that the lesson's table has so far.
  public var tableRows: [MeasuredRow] {
    rowRuns.prefix(lesson.steps.prefix(results.count).count { $0.row != nil }).compactMap(\.row)
  }

  /// The run of the step's row, for any thread. Nil if the step has no row, or if that is prepared.
  public func rowStudy(seed: UInt64) -> (@Sendable (Work) throws -> [StepReplay])? {
    guard let index = step?.row, let table = lesson.table, attempt.preparedRow == nil else {
      return nil
    }
    return { try table.run(index, seed: seed, $0).map { [StepReplay($0, $1)] } ?? [] }
  }

  /// Takes the result of `rowStudy`, so that the step's conclusion needn't wait for it.
  public mutating func prepare(row: [StepReplay]) { attempt.preparedRow = row }

  /// Runs the step's replays, or its row. The earlier rows then follow that as replays.
  mutating func runReplays(of step: Lesson.Step, after end: Simulation) {
    guard let index = step.row else {
      attempt.replays = StepReplay.all(of: step, from: start, to: end)
      return
    }
    let own = attempt.preparedRow ?? (try? rowStudy(seed: end.configuration.seed)?(Work()))
    let earlier = Array(rowRuns.prefix(index))
    (rowRuns, attempt.replays) = (earlier + (own ?? []), (own ?? []) + earlier)
  }

  /// Whether the learner's solution of a puzzle still works with its remedy.
  var beatsRemedy: Bool { replays.first?.reachesGoals == true }
}
