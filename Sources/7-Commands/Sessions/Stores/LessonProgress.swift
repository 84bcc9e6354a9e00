import ClusterSim
import CommandSupport
import Dashboard
import FileFormats
import Lessons
import ScenarioFiles

/// The learner's progress in each lesson, stored in the state folder.
package struct LessonProgress {
  /// The highest number of steps completed in each lesson, by lesson ID. The file stores one line
  /// of the form `ID STEPS` for each lesson.
  private var steps: [String: Int] = [:]
  /// The lessons that were played to the end. A lesson stays finished even if a step is added to it
  /// later.
  private var finished: Set<String> = []
  /// The learner's latest answer to each "predict what happens" question, by lesson ID and step
  /// number. The answers are stored as lines of tab-separated fields.
  private var predictions: [String: [Int: PredictionRecord]] = [:]
  /// The learner's changes in each step of a growth lesson, by lesson ID and step number. A line has
  /// these two fields, the help that the learner had if any, and then one field for each change: its
  /// time in nanoseconds and the action.
  private var designs: [String: [Int: StageSolution]] = [:]

  /// How often each lesson with several sets of numbers was begun, stored like `steps`.
  private var plays: [String: Int] = [:]

  private enum File: String { case progress, finished, predictions, designs, plays }

  /// Loads the saved progress; lines that cannot be read are ignored.
  package static func load() -> LessonProgress {
    func lines(_ file: File) -> [Substring] {
      (StateFolder.read(file.rawValue) ?? "").split(separator: "\n")
    }
    var progress = LessonProgress()
    for (id, count) in lines(.plays).compactMap(count) where (0...1_000_000).contains(count) {
      progress.plays[id] = count
    }
    for (name, steps) in lines(.progress).compactMap(count) {
      let id = Catalog.canonicalName(name)
      progress.record(steps, of: id)
      if Catalog.isFinishedMergedLesson(name, steps: steps) { progress.finished.insert(id) }
      // This lesson had a single step in the releases that didn't count plays.
      if id == "a-million-people", steps > 0, progress.plays[id] == nil {
        progress.finished.insert(id)
      }
    }
    progress.finished.formUnion(lines(.finished).map(String.init))
    for line in lines(.predictions) {
      let fields = line.split(separator: "\t").map { Sanitized.line(String($0)) }
      guard fields.count == 6, let step = Int(fields[1]),
        let grade = PredictionGrade(rawValue: fields[2])
      else {
        continue
      }
      progress.predictions[fields[0], default: [:]][step] = PredictionRecord(
        question: fields[3], predicted: fields[4], measured: fields[5], grade: grade)
    }
    for line in lines(.designs) {
      let fields = line.split(separator: "\t")
      let help = fields.dropFirst(2).first.flatMap { StageReport.Help(rawValue: String($0)) }
      let first = help == nil ? 2 : 3
      let changes = fields.dropFirst(first).compactMap(change)
      guard fields.count == first + changes.count, let step = Int(fields[1]) else { continue }
      progress.designs[String(fields[0]), default: [:]][step] = StageSolution(
        actions: changes, help: help)
    }
    return progress
  }

  private static func count(_ line: Substring) -> (id: String, count: Int)? {
    guard let space = line.lastIndex(of: " "), let count = Int(line[line.index(after: space)...])
    else { return nil }
    return (String(line[..<space]), count)
  }

  func plays(of id: String) -> Int { plays[id] ?? 0 }

  private static func change(_ field: Substring) -> TimedAction? {
    let parts = field.split(separator: " ", maxSplits: 1)
    guard parts.count == 2, let time = Int64(parts[0]),
      (0...Scenario.maxDuration.nanoseconds).contains(time),
      let action = try? ActionGrammar.parse(String(parts[1]))
    else { return nil }
    return TimedAction(at: .zero + SimDuration(nanoseconds: time), action: action)
  }

  /// The changes with which the learner solved the steps of a growth lesson, by step index.
  func changes(in id: String) -> [Int: StageSolution] { designs[id] ?? [:] }

  /// Saves the progress, merged with any progress that another session has saved in the meantime.
  mutating func save() throws(Failure) {
    let saved = Self.load()
    steps.merge(saved.steps, uniquingKeysWith: max)
    plays.merge(saved.plays, uniquingKeysWith: max)
    finished.formUnion(saved.finished)
    predictions.merge(saved.predictions) { own, saved in saved.merging(own) { $1 } }
    designs.merge(saved.designs) { own, saved in own.count < saved.count ? saved : own }
    func write(_ file: File, _ lines: [String]) throws(Failure) {
      if !lines.isEmpty {
        try StateFolder.write(file.rawValue, lines.sorted().map { $0 + "\n" }.joined())
      }
    }
    try write(.plays, plays.map { "\($0) \($1)" })
    try write(.progress, steps.map { "\($0) \($1)" })
    try write(.finished, Array(finished))
    try write(
      .designs,
      designs.flatMap { id, steps in
        steps.map { step, solution -> String in
          let head: [String?] = [id, "\(step)", solution.help?.rawValue]
          let changes = solution.actions.map { "\($0.at.nanoseconds) \($0.action.text)" }
          return (head.compactMap { $0 } + changes).joined(separator: "\t")
        }
      })
    try write(
      .predictions,
      predictions.flatMap { id, records in
        records.map { step, record in
          [
            id, "\(step)", record.grade.rawValue, record.question, record.predicted,
            record.measured,
          ]
          .map(Sanitized.line).joined(separator: "\t")
        }
      })
  }

  /// Returns how many steps of the lesson the learner has completed. `count` is the lesson's
  /// current number of steps.
  func stepsDone(of id: String, outOf count: Int) -> Int {
    finished.contains(id) ? count : min(count, steps[id] ?? 0)
  }

  /// Returns the lesson's menu entry with the learner's progress and predictions filled in.
  func applied(to entry: LessonEntry) -> LessonEntry {
    var entry = entry
    entry.stepsDone = stepsDone(of: entry.id, outOf: entry.steps)
    entry.predictions = predictions[entry.id]?.sorted { $0.key < $1.key }.map(\.value) ?? []
    return entry
  }

  /// Records the steps completed so far in a running lesson. Returns whether the stored progress
  /// changed.
  @discardableResult
  mutating func record(_ lesson: ActiveLesson) -> Bool {
    let (runner, id) = (lesson.runner, lesson.id)
    guard runner.stepsDone > 0, !id.contains("\n") else { return false }
    var isNew = runner.stepsDone > steps[id] ?? 0
    record(runner.stepsDone, of: id)
    if !runner.lesson.draws.isEmpty, plays(of: id) <= lesson.play {
      (plays[id], isNew) = (lesson.play + 1, true)
    }
    if runner.isComplete, finished.insert(id).inserted { isNew = true }
    // The steps of one design build on each other, so it replaces another only as a whole.
    let design = changes(in: id)
    if lesson.changes.count >= design.count, lesson.changes != design {
      (designs[id], isNew) = (lesson.changes, true)
    }
    for (step, result) in runner.results.enumerated() {
      guard let score = result.score, let grade = score.grade else { continue }
      let record = PredictionRecord(
        question: score.question, predicted: score.guessed, measured: score.measured,
        grade: grade)
      if predictions[id, default: [:]].updateValue(record, forKey: step) != record { isNew = true }
    }
    return isNew
  }

  private mutating func record(_ count: Int, of id: String) {
    if count > steps[id] ?? 0 { steps[id] = count }
  }
}
