import ClusterSim
import CommandSupport
import Dashboard
import FileFormats
import Lessons
import ScenarioFiles

/// The learner's progress in each lesson, stored in the state folder.
///
/// A built-in lesson is stored under its ID. A user's lesson has a key that serves as its ID here:
/// `homework.yaml` for the first file of that name, and `homework.yaml#2` for the next.
package struct LessonProgress {
  /// The highest number of steps completed in each lesson, by lesson ID. The file stores one line
  /// of the form `ID STEPS` for each lesson.
  private var steps: [String: Int] = [:]
  /// The lessons that were played to the end. A lesson stays finished even if a step is added to it
  /// later.
  private var finished: Set<String> = []
  /// The answer to each question from the latest play that answered it, by lesson ID and step
  /// number. The answers are stored as lines of tab-separated fields.
  private var predictions: [String: [Int: PredictionRecord]] = [:]
  /// The steps whose wrong prediction the learner has since got right, by lesson ID. Stored as lines of
  /// the form `ID STEP`.
  private var cleared: [String: Set<Int>] = [:]
  /// The learner's changes in each step of a growth lesson, by lesson ID and step number. A line has
  /// these two fields, the help that the learner had if any, and then one field for each change: its
  /// time in nanoseconds and the action.
  private var designs: [String: [Int: StageSolution]] = [:]
  /// By lesson ID and step number. A line has these two fields, `played` or `skipped`, and one field
  /// for each answer. Earlier releases stored none.
  private var stepRecords: [String: [Int: StepRecord]] = [:]

  /// How often a lesson was begun. Stored like `steps`.
  private var plays: [String: Int] = [:]
  /// The user's lesson that each key belongs to. A line has the key, the path, the title and the
  /// fingerprint. A key that isn't listed was stored by an earlier release.
  private var files: [String: LessonFile.Signature] = [:]
  /// What this instance has recorded since it last saved.
  private var unsaved: [(play: PlayRecord, lesson: LessonIdentity)] = []
  /// Why a file could not be read, so that this is only part of the progress.
  package private(set) var failure: Failure?

  private enum File: String {
    case progress, finished, predictions, cleared, designs, plays
    case files = "lesson-files"
    case stepRecords = "steps"
  }

  /// Loads the saved progress; lines that cannot be read are ignored.
  package static func load() -> LessonProgress {
    var failure: Failure?
    func lines(_ file: File) -> [Substring] {
      do throws(Failure) { return try StateFolder.lines(file.rawValue) } catch { failure = error }
      return []
    }
    var progress = LessonProgress()
    for line in lines(.files) {
      let fields = line.split(separator: "\t", omittingEmptySubsequences: false).map(String.init)
      guard fields.count == 4 else { continue }
      progress.files[fields[0]] = LessonFile.Signature(
        path: fields[1], title: fields[2], fingerprint: fields[3])
    }
    for (id, count) in lines(.plays).compactMap(count) where (0...1_000_000).contains(count) {
      progress.plays[id] = count
    }
    for (name, steps) in lines(.progress).compactMap(count) {
      let id = Self.key(ofStored: name)
      progress.record(steps, of: id)
      if progress.plays[name] == nil, Migration.wasFinished(name, steps: steps) {
        progress.finished.insert(id)
      }
    }
    progress.finished.formUnion(lines(.finished).map { Self.key(ofStored: String($0)) })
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
    for (id, step) in lines(.cleared).compactMap(count) {
      progress.cleared[id, default: []].insert(step)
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
    for line in lines(.stepRecords) {
      let fields = line.split(separator: "\t").map(String.init)
      guard fields.count >= 3, let step = Int(fields[1]) else { continue }
      progress.stepRecords[fields[0], default: [:]][step] = StepRecord(
        isSkipped: fields[2] == "skipped", answers: Array(fields[3...]))
    }
    progress.failure = failure
    return progress
  }

  private static func key(ofStored id: String) -> String {
    mergedSteps.values.contains { $0.0 == id } ? id : Migration.lesson(id)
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
      let action = try? ActionGrammar.parse(Migration.action(String(parts[1])))
    else { return nil }
    return TimedAction(at: .zero + SimDuration(nanoseconds: time), action: action)
  }

  /// The changes with which the learner solved the steps of a growth lesson, by step index.
  func changes(in id: String) -> [Int: StageSolution] { designs[id] ?? [:] }

  /// The learner's answers, by step index. Where a step has no record, its graded prediction has to do.
  func answers(in id: String) -> [Int: [String]] {
    (stepRecords[id] ?? [:]).mapValues(\.answers)
      .merging((predictions[id] ?? [:]).mapValues { [$0.predicted] }) { own, _ in own }
  }

  /// Adds what this instance has recorded to the stored progress, which another instance may have
  /// changed in the meantime.
  mutating func save() throws(Failure) {
    try StateFolder.update { () throws(Failure) in
      var stored = Self.load()
      if let failure = stored.failure { throw failure }
      for (play, lesson) in unsaved { stored.add(play, of: lesson) }
      try stored.write()
      self = stored
    }
  }

  private func write() throws(Failure) {
    func write(_ file: File, _ lines: [String]) throws(Failure) {
      let text = lines.sorted().map { $0 + "\n" }.joined()
      if !lines.isEmpty || file == .cleared, try text != StateFolder.read(file.rawValue) {
        try StateFolder.write(file.rawValue, text)
      }
    }
    /// Writes a line for each step, with the lesson's ID and the step's number before the fields.
    func write<Record>(
      _ file: File, _ lessons: [String: [Int: Record]], fields: (Record) -> [String]
    ) throws(Failure) {
      let rows = lessons.flatMap { id, steps in steps.map { [id, "\($0)"] + fields($1) } }
      try write(file, rows.map { $0.map(Sanitized.line).joined(separator: "\t") })
    }
    try write(.files, files.map { "\($0)\t\($1.path)\t\($1.title)\t\($1.fingerprint)" })
    try write(.plays, plays.map { "\($0) \($1)" })
    try write(.progress, steps.map { "\($0) \($1)" })
    try write(.finished, Array(finished))
    try write(.cleared, cleared.flatMap { id, steps in steps.map { "\(id) \($0)" } })
    try write(.designs, designs) { solution in
      [solution.help?.rawValue].compactMap { $0 }
        + solution.actions.map { "\($0.at.nanoseconds) \($0.action.text)" }
    }
    try write(.stepRecords, stepRecords) { [$0.isSkipped ? "skipped" : "played"] + $0.answers }
    try write(.predictions, predictions) {
      [$0.grade.rawValue, $0.question, $0.predicted, $0.measured]
    }
  }

  /// Returns how many of the lesson's first steps the learner has completed. `count` is the lesson's
  /// current number of steps.
  func stepsDone(of id: String, outOf count: Int) -> Int {
    let own = steps[id] ?? 0
    return finished.contains(id) ? count : min(count, own + (mergedStep(of: id) == own ? 1 : 0))
  }

  /// The index of the step that the learner has played in a lesson which was merged into this one.
  private func mergedStep(of id: String) -> Int? {
    Self.mergedSteps[id].flatMap { old, index in
      steps[old] != nil || finished.contains(old) ? index : nil
    }
  }

  /// Returns the lesson's menu entry with the learner's progress and predictions filled in.
  func applied(to entry: LessonEntry, _ lesson: LessonIdentity) -> LessonEntry {
    let id = key(of: lesson)
    var entry = entry
    entry.stepsDone = stepsDone(of: id, outOf: entry.steps)
    let records = (0..<entry.stepsDone).compactMap { stepRecords[id]?[$0] }
    entry.stepsSkipped = records.count == entry.stepsDone ? records.count(where: \.isSkipped) : nil
    for step in 0..<entry.stepsDone {
      entry.outcomes[step] =
        switch (stepRecords[id]?[step]?.isSkipped, predictions[id]?[step]?.grade) {
        case (true, _): .skipped
        case (_, .wrong): .wrong
        case (_, .close): .close
        case (_, .right), (false, nil): .right
        default: nil
        }
    }
    if let step = mergedStep(of: id), step >= entry.stepsDone { entry.stepsDone += 1 }
    var answers = self.answers(of: id)
    if let (old, offset) = Self.mergedSteps[id] {
      // An answer to the same question in its new place is the later one.
      answers += self.answers(of: old).map { ($0.step + offset, $0.record, $0.isCleared) }
        .filter { predictions[id]?[$0.0]?.question != $0.1.question }
        .map { ($0, $1, $2 || cleared[id]?.contains($0) == true) }
    }
    entry.predictions = answers.map(\.record)
    entry.misses = answers.filter { step, record, isCleared in
      record.grade == .wrong && !isCleared && lesson.hasQuestion(record.question, inStep: step)
    }.map { LessonEntry.Miss(step: $0.step, question: $0.record.question) }
    return entry
  }

  /// By successor, the lesson whose first step it has taken in, and the index of that step now. Its
  /// records stay under the old ID, because the successor may have its own at that index.
  private static let mergedSteps = [
    "two-coasts": ("answer-anyway", 1), "acknowledged-and-lost": ("two-captains", 3),
  ]

  private func answers(of id: String) -> [(step: Int, record: PredictionRecord, isCleared: Bool)] {
    (predictions[id] ?? [:]).sorted { $0.key < $1.key }
      .map { ($0, $1, cleared[id]?.contains($0) == true) }
  }

  /// The key under which a lesson is stored, or will be.
  func key(of lesson: LessonIdentity) -> String {
    switch lesson {
    case .builtIn(let id): id
    case .file(let file): ownKey(of: file) ?? unclaimedKey(for: file) ?? newKey(for: file)
    }
  }

  private func ownKey(of file: LessonFile) -> String? {
    let known = files.sorted { $0.key < $1.key }
    let own =
      known.first { $0.value == file.signature } ?? known.first { file.isRevision(of: $0.value) }
      ?? known.first { file.wasMoved(from: $0.value) }
    return own?.key
  }

  /// The key of an earlier release's record that could be this file's, and that no other file has
  /// been played with. If the record has answers, the file must ask one of their questions. Of several
  /// records, the furthest counts, and then the one with more of the path.
  private func unclaimedKey(for file: LessonFile) -> String? {
    func rank(_ key: String) -> (Int, Int, String) {
      (stepsDone(of: key, outOf: .max), key.count, key)
    }
    return finished.union(steps.keys).filter { key in
      files[key] == nil && file.hadKey(key)
        && predictions[key]?.values.contains { file.asks($0.question) } != false
    }.max { rank($0) < rank($1) }
  }

  private func newKey(for file: LessonFile) -> String {
    // A name without an extension could be the ID of a built-in lesson.
    let first = file.name.contains(".") ? file.name : "./\(file.name)"
    var key = first
    var number = 1
    while files[key] != nil || steps[key] != nil || finished.contains(key) {
      number += 1
      key = "\(first)#\(number)"
    }
    return key
  }

  /// Records what is new in a play. Returns whether there is anything to save.
  mutating func record(_ play: PlayRecord, of lesson: LessonIdentity) -> Bool {
    guard add(play, of: lesson) else { return false }
    unsaved.append((play, lesson))
    return true
  }

  @discardableResult
  private mutating func add(_ play: PlayRecord, of lesson: LessonIdentity) -> Bool {
    let id = key(of: lesson)
    var isNew = play != PlayRecord()
    // Merely opening a file claims an earlier release's record, or notes where the file has moved.
    if case .file(let file) = lesson, isNew || steps[id] != nil && files[id] != file.signature {
      files[id] = file.signature
      isNew = true
    }
    record(play.steps, of: id)
    if play.isFinished { finished.insert(id) }
    if play.plays > plays(of: id) { plays[id] = play.plays }
    // The steps of one design build on each other, so it replaces another only as a whole.
    if play.design.count >= max(1, changes(in: id).count) { designs[id] = play.design }
    for (step, record) in play.predictions {
      if !play.isSecondTry || predictions[id]?[step] == nil {
        predictions[id, default: [:]][step] = record
        cleared[id]?.remove(step)
      } else if record.grade == .right {
        cleared[id, default: []].insert(step)
      }
    }
    for (step, var record) in play.stepRecords {
      // Who has once solved a step may look at its solution.
      if stepRecords[id]?[step]?.isSkipped == false { record.isSkipped = false }
      stepRecords[id, default: [:]][step] = record
    }
    return isNew
  }

  private mutating func record(_ count: Int, of id: String) {
    if count > steps[id] ?? 0 { steps[id] = count }
  }
}
