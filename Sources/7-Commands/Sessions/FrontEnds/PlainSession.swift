import ClusterSim
import CommandSupport
import Dashboard
import FileFormats
import Formatting
import Lessons
import MessageDiagrams
import Platform
import ScenarioFiles
import Studies

/// A line-based version of the dashboard that answers each typed command in sentences. It is meant
/// for pipes and for screen readers. (A screen reader would reread the full-screen dashboard from
/// the top after every redraw.) Time advances only on command, so nothing is printed while the user
/// listens or types.
package final class PlainSession: Session {
  var list: PlainMenu?
  /// The number of log events already printed.
  var printedEventCount = 0

  private static let defaultLength = SimDuration.seconds(1)
  /// Takes what the session prints.
  var output: (String) throws(Failure) -> Void = { text throws(Failure) in
    try Descriptor.print(text)
  }

  /// Runs until the user quits, the input ends or a signal arrives. Returns the exit code.
  package func run(_ start: DashboardStart) throws(Failure) -> Int32 {
    StopSignal.watch()
    let isTyped = FileDescriptor.standardInput.isTerminal
    state.isPaused = true
    // A script's lines are written for the lesson's first step, whatever was played before.
    resumesLessons = isTyped
    if let lesson = start.lesson {
      try openLesson(lesson)
    } else {
      try printLines(["\(workspace.name). \(workspace.about)"] + statusLines())
    }
    try printLines(["Type help to list the commands, or press Enter to advance one second."])
    if start.showsMenu { try openLessons() }
    draftRecording()
    var typed = TypedLines()
    while true {
      if let failure = saveFailure.take() {
        try printLines([PlainText.sentence(failure.text.capitalizedFirst)])
      }
      if isTyped { try Descriptor.print("> ") }
      guard let line = typed.next() else { break }
      guard try handle(line) else { break }
      if StopSignal.pending != nil { break }
    }
    if let number = StopSignal.pending { return 128 + number }
    return replayDiverged ? ExitCode.checkFailed : ExitCode.success
  }

  /// Executes a typed line. Returns false if the user asked to quit.
  func handle(_ line: String) throws(Failure) -> Bool {
    // The manual writes commands as they are typed on the dashboard, after a colon.
    let line = line.count > 1 ? String(line.trimmingPrefix(":")) : line
    let words = line.split(whereSeparator: \.isWhitespace).map(String.init)
    guard let first = words.first else {
      if list.take() != nil {
        try printLines(["List closed."])
      } else {
        try run(for: Self.defaultLength)
      }
      return true
    }
    if let number = Int(first), words.count == 1 {
      try choose(number)
      return true
    }
    list = nil
    guard let command = PlainCommand(rawValue: first) else {
      try act(line)
      return true
    }
    if command == .quit { return false }
    try perform(command, words.dropFirst().joined(separator: " "))
    return true
  }

  private func perform(_ command: PlainCommand, _ rest: String) throws(Failure) {
    switch command {
    case .run:
      if let span = try length(rest) { try run(for: span) }
    case .back:
      guard let span = try length(rest),
        try send(.seek(-span), meaning: .seek(-1))
      else { return }
      printedEventCount = timeline.simulation.log.total
      try printMessage()
      try printLines([PlainText.brief(scene())])
    case .step:
      let position = lessonPosition
      if try send(.step, meaning: .step) { try printEffects(since: position) }
    case .messages: try printLines(messages(rest))
    case .status: try printLines(statusLines())
    case .nodes: try printLines(PlainText.nodes(scene()))
    case .faults: try openFaults()
    case .settings: try printLines(Self.settings(rest, timeline.simulation.settings))
    case .dial:
      let lines = try Work.untilStopped {
        try PlainText.dial(
          rest, in: timeline.simulation, product: timeline.product, lesson: activeLesson?.runner, $0
        )
      }
      try printLines(lines.map(Sanitized.line))
    case .lessons: try openLessons()
    case .lesson: try printLesson()
    case .hint: try printLines([activeLesson?.runner.step?.hint ?? "No hint is available."])
    case .solution:
      let step = activeLesson?.runner.step
      try printLines([step?.puzzle.map { $0.solutionText + "." } ?? "No puzzle is running."])
    case .answer: try answer(rest)
    case .skip: try predict(.skipped)
    case .undo: try undo()
    case .retry: try restart(.retry, meaning: .lessonRetry)
    case .previous: try restart(.previous, meaning: .lessonPrevious)
    case .help: try printLines(PlainCommand.sentences)
    case .quit: break
    }
  }

  /// Parses a typed duration. If it is invalid, prints why and returns nil.
  private func length(_ text: String) throws(Failure) -> SimDuration? {
    guard !text.isEmpty else { return Self.defaultLength }
    switch SimDuration.parse(text) {
    case .success(let span) where span <= Scenario.maxDuration: return span
    case .success:
      try printLines(["The duration must be at most \(Scenario.maxDuration)."])
    case .failure(let problem): try printLines([Sanitized.line("\(problem)")])
    }
    return nil
  }

  /// Describes the settings whose path contains `text`.
  private static func settings(_ text: String, _ settings: Settings) -> [String] {
    let found = SettingCatalog.all.filter { $0.path.contains(text) }
    guard !found.isEmpty else {
      return [
        Nearest.message("setting", Sanitized.line(text), among: SettingCatalog.all.map(\.path))
      ]
    }
    return found.map { "\($0.path) is \($0.text(in: settings)): \($0.meaning)." }
  }
}

// These methods run the simulation and print what happens.
extension PlainSession {
  private func statusLines() -> [String] {
    // Nothing measures in the background here.
    if activeLesson == nil, Diagnosis(timeline.simulation).experience.isHarmed {
      while StopSignal.pending == nil,
        timeline.advanceCounterfactuals() || timeline.advanceWhatIfs(isWatched: true)
      {}
    }
    workspace.dropStaleMeasurements()
    while StopSignal.pending == nil, WriteComparisonJob(self).advance(self) == .worked {}
    return PlainText.status(scene())
  }

  private func scene() -> Scene {
    Scene(
      timeline.simulation, state, status: status, lesson: activeLesson?.runner,
      counterfactuals: timeline.counterfactuals, whatIfs: timeline.whatIfStudy.whatIfs,
      writes: workspace.replay?.comparison, objectives: timeline.objectives,
      cache: workspace.drawCache)
  }

  private func messages(_ words: String) -> [String] {
    if let refusal = refusal(of: .messages) { return [refusal.plainText] }
    let simulation = timeline.simulation
    do {
      let subject = try MessageText.subject(words, followedKey: state.followedKey, in: simulation)
      return messages(MessageQuery(subject, in: simulation))
    } catch { return [Sanitized.line(error.message)] }
  }

  func messages(_ query: MessageQuery) -> [String] {
    var replay = MessageReplay(query, of: timeline)
    while StopSignal.pending == nil, !replay.advance(along: timeline) {}
    return MessageText.lines(replay.diagram, timeline.simulation)
      .map(Sanitized.line)
  }

  func printLines(_ lines: [String]) throws(Failure) {
    try output(lines.map { $0 + "\n" }.joined())
  }

  func refusal(of intent: Intent) -> LessonRefusal? {
    activeLesson?.runner.refusal(of: intent, in: timeline.simulation)
  }

  /// Executes a command to its end. If the lesson refuses the intent behind it, prints why and
  /// returns false.
  @discardableResult
  func send(_ command: AppCommand, meaning intent: Intent) throws(Failure) -> Bool {
    if let refusal = refusal(of: intent) {
      try printLines([refusal.plainText])
      return false
    }
    perform([command])
    finishPendingWork { StopSignal.pending == nil }
    return true
  }

  /// Runs the simulation for `span` and prints events as they happen. Stops early if the lesson
  /// moves on, or the session has something to say.
  private func run(for span: SimDuration) throws(Failure) {
    if activeLesson?.runner.isPaused == true {
      return try printLines(["The simulation is paused until you make a prediction."])
    }
    let (end, position) = (timeline.simulation.now + span, lessonPosition)
    while timeline.simulation.now < end, lessonPosition == position, StopSignal.pending == nil {
      advance(to: min(end, timeline.simulation.now + LessonProof.frame)) {
        StopSignal.pending == nil
      }
      try printEvents()
      if try printMessage() { break }
    }
    try printEffects(since: position)
  }

  private func printEvents() throws(Failure) {
    let log = timeline.simulation.log
    try printLines(PlainText.events(log, since: printedEventCount))
    printedEventCount = log.total
  }

  /// Prints the session's status message, and returns whether there was one. The result of a read or
  /// a write is left out, because it is among the events.
  @discardableResult
  func printMessage() throws(Failure) -> Bool {
    guard let message = state.message.take(), message.operation == nil else { return false }
    try printLines([PlainText.sentence(message.text.capitalizedFirst)])
    return true
  }

  /// Prints what a command has done to the cluster and to the lesson.
  func printEffects(since position: LessonPosition?) throws(Failure) {
    try printMessage()
    try printEvents()
    let hasMovedOn = lessonPosition != position
    try concludeStep()
    try printLines([PlainText.brief(scene())])
    if hasMovedOn {
      try printLesson()
    } else if let lesson = activeLesson?.runner {
      try printLines(PlainText.obstacle(lesson, in: timeline.simulation))
    }
  }
}
