import ClusterSim
import CommandSupport
import Dashboard
import FileFormats
import Formatting
import Lessons
import Platform
import Products
import ScenarioFiles
import Studies

// Handles actions that are typed in full or chosen from numbered lists.
extension PlainSession {
  private var names: ActionNames { ActionNames(of: timeline.simulation) }

  /// Performs a typed action, or prints what is wrong with it.
  func act(_ line: String) throws(Failure) {
    let texts: [String]
    do {
      texts = try PlainText.actionTexts(
        line.split(whereSeparator: \.isWhitespace).joined(separator: " "), in: timeline.simulation,
        product: timeline.product.flatMap(Product.find))
    } catch { return try printLines([PlainText.sentence(error.message)]) }
    var steps: [TypedActions.Step] = []
    for text in texts {
      guard FaultCatalog.find(String(text.prefix { $0 != " " })) != nil else {
        let known = PlainCommand.allCases.map(\.rawValue) + FaultCatalog.words
        let verb = Sanitized.line(
          line.split(whereSeparator: \.isWhitespace).first.map(String.init) ?? "")
        return try printLines([
          PlainText.sentence(Nearest.message("command", verb, among: known)) + " Type help."
        ])
      }
      do { steps += try TypedActions(text, names: names).steps } catch {
        return try printLines([PlainText.sentence(error.message)])
      }
    }
    for (action, length) in steps {
      let before = timeline.moment
      try act(action, waits: steps.count > 1)
      if let length, timeline.moment != before { perform([.end(action.verb, after: length)]) }
    }
  }

  /// - Parameter waits: Whether to let a request end before anything else happens.
  private func act(_ action: Action, waits: Bool) throws(Failure) {
    let (position, before) = (lessonPosition, timeline.moment)
    guard try send(.inject(action), meaning: .act(action)) else { return }
    // The message about a fork names keys of the dashboard.
    if state.message?.kind == .done { state.message = nil }
    guard timeline.moment == before, let rejection = state.message.take() else {
      if waits, action.requestedKey != nil { perform([.finishRequest]) }
      return try printEffects(since: position)
    }
    try printLines([PlainText.sentence("Rejected: \(rejection.text)")])
  }

  func openFaults() throws(Failure) {
    list = .actions(FaultCatalog.words)
    try printMenu(
      FaultCatalog.all.map { record in
        "\(record.verb)\(record.key.map { " (key \($0))" } ?? ""): \(record.summary)."
      })
  }

  func openLessons() throws(Failure) {
    let all = try LessonStore.all()
    list = .lessons(all.map(\.id))
    try printMenu(
      all.map { entry in
        let steps = entry.lesson.steps.count
        let done = progress.stepsDone(of: entry.id, outOf: steps)
        return "\(entry.lesson.title), \(done) of \(steps) steps done."
      })
  }

  private func printMenu(_ entries: [String]) throws(Failure) {
    try printLines(entries.enumerated().map { "\($0 + 1): \($1)" })
    try printLines(["Type a number, or press Enter to close the list."])
  }

  /// Handles a number that the user typed. The number selects an entry of the open list, or answers
  /// the lesson's current question.
  func choose(_ number: Int) throws(Failure) {
    switch list {
    case nil:
      if activeLesson?.runner.stage == .asking { return try answer("\(number)") }
      try printLines([
        "Can't choose \(number): no list is open. Type `faults` or `lessons` to open one."
      ])
    case .actions(let starts):
      guard let start = try entry(number, of: starts) else { return }
      try complete(with: start)
    case .lessons(let ids):
      guard let id = try entry(number, of: ids) else { return }
      list = nil
      try openLesson(id)
    }
  }

  private func entry(_ number: Int, of entries: [String]) throws(Failure) -> String? {
    if entries.indices.contains(number - 1) { return entries[number - 1] }
    try printLines(["Type a number from 1 to \(entries.count)."])
    return nil
  }

  /// If `start` is a complete action, performs it. Otherwise treats it as the beginning of an
  /// action and shows a menu of completions.
  private func complete(with start: String) throws(Failure) {
    list = nil
    if (try? ActionGrammar.parse(start, names: names)) != nil { return try act(start) }
    let choices = ActionGrammar.completions(for: start + " ", names: names)
    guard !choices.isEmpty else {
      let form = FaultCatalog.find(String(start.prefix { $0 != " " }))?.syntax ?? start
      return try printLines(["Type the complete action: \(form)."])
    }
    list = .actions(choices.map(\.line))
    try printMenu(choices.map { $0.meaning.isEmpty ? $0.text : "\($0.text), \($0.meaning)" })
  }
}

// These methods run the current lesson.
extension PlainSession {
  struct LessonPosition: Equatable {
    let step: Int
    let stage: LessonRunner.Stage
  }

  var lessonPosition: LessonPosition? {
    activeLesson.map { LessonPosition(step: $0.runner.stepIndex, stage: $0.runner.stage) }
  }

  /// Begins or resumes a lesson. If that fails, prints the error and keeps the current cluster.
  func openLesson(_ id: String) throws(Failure) {
    let before = workspace
    startLesson(id)
    finishPendingWork { StopSignal.pending == nil }
    if try printMessage(), workspace === before { return }
    if workspace !== before {
      printedEventCount = activeLesson?.runner.stepIndex == 0 ? 0 : timeline.simulation.log.total
    }
    try concludeStep()
    try printLesson()
  }

  func printLesson() throws(Failure) {
    guard let lesson = activeLesson?.runner else {
      return try printLines(["No lesson is running; type `lessons` to choose one."])
    }
    try printLines(
      (lesson.stepIndex == 0 ? [PlainText.sentence(lesson.lesson.title)] : [])
        + PlainText.lesson(lesson) + PlainText.obstacle(lesson, in: timeline.simulation))
    if lesson.stage == .done, let id = activeLesson?.id, let figure = Scenario.figure(ofLesson: id)
    {
      try printLines(["Its figure: clustertop \(figure.name)"])
    }
  }

  /// Handles the answer that the user typed to the lesson's "predict what happens" question.
  func answer(_ text: String) throws(Failure) {
    guard let runner = activeLesson?.runner, runner.stage == .asking, let step = runner.step else {
      return try printLines(["There is no question to answer."])
    }
    if let design = step.design { return try build(design, text) }
    guard let prediction = step.answer(from: text) else {
      let request = step.estimate.map { " " + $0.request(after: text) } ?? ""
      return try printLines(["That is not a valid answer.\(request)"] + PlainText.lesson(runner))
    }
    try predict(prediction)
  }

  func predict(_ prediction: PredictionAnswer) throws(Failure) {
    guard activeLesson?.runner.stage == .asking, activeLesson?.runner.step?.design == nil else {
      return try printLines(["There is no question to answer."])
    }
    try send(.lesson(.predict(prediction)), meaning: .lessonContinue)
    try concludeStep()
    try printLesson()
  }

  /// Runs a design, given as one value for each of its parts, with commas between them.
  private func build(_ design: Design, _ text: String) throws(Failure) {
    let values = text.split(separator: ",").map(\.trimmed)
    guard values.count == design.parts.count,
      zip(design.parts, values).allSatisfy({ $0.values.contains($1) })
    else {
      try printLines(["That is not a valid design."])
      return try printLesson()
    }
    try send(.lesson(.build(values)), meaning: .lessonContinue)
    if try printMessage() { return }
    printedEventCount = 0
    try printLesson()
  }

  /// Takes back the action that has undone a goal, or else the step's last one.
  func undo() throws(Failure) {
    guard let runner = activeLesson?.runner, runner.stage != .done,
      let last = timeline.simulation.actionLog.dropFirst(runner.start.actionLog.count).last
    else { return try printLines(["There is no action of a lesson step to undo."]) }
    let record = UndoRecord(rewinding: runner.setback?.cause ?? last)
    guard try send(.revert(record), meaning: .undo) else { return }
    printedEventCount = timeline.simulation.log.total
    try printMessage()
    try printLesson()
  }

  /// Starts this step or the previous one again.
  func restart(_ command: LessonCommand, meaning intent: Intent) throws(Failure) {
    if let runner = activeLesson?.runner, runner.step != nil || command == .previous {
      guard try send(.lesson(command), meaning: intent) else { return }
      printedEventCount = timeline.simulation.log.total
      try concludeStep()
    }
    try printLesson()
  }

  /// If the step is done, prints its result and starts the next step immediately. The learner still
  /// has time to read the result, because the simulation doesn't run between commands.
  func concludeStep() throws(Failure) {
    while let runner = activeLesson?.runner, runner.stage == .concluding {
      if runner.hasFailed {
        try printLines([runner.failureSummary])
      } else if let result = runner.results.last {
        try printLines(PlainText.result(result) + PlainText.details(ofConclusion: runner))
        if let query = runner.messageQuery(in: timeline.simulation) {
          try printLines(messages(query))
        }
        try printLines(PlainText.replays(runner, of: timeline.simulation).map(Sanitized.line))
        if runner.triesOrders {
          var job = OrderJob(self)
          while StopSignal.pending == nil, job.advance(self) == .worked {}
          try printLines(OrdersPanel(timeline.simulation).sentences)
        }
      }
      if runner.step?.design?.question != nil, let neighbors = DesignNeighbors(runner) {
        let outcomes = try Work.untilStopped { try neighbors.outcomes($0) }
        try printLines(outcomes.map { "With \($0.name): \($0.verdict ?? "The goals are met.")" })
      }
      try printMessage()
      try send(.lesson(.next), meaning: .lessonContinue)
      if let step = activeLesson?.runner.step, step.cluster != nil || step.design != nil {
        printedEventCount = 0
      }
      if activeLesson?.runner.stage == .done, let neighbors = activeLesson?.neighbors {
        try printLines(PlainText.losers(Work.untilStopped { try neighbors.losers($0) }))
      }
      if var study = activeLesson?.weakestPointStudy {
        try Work.untilStopped { try study.measure($0) }
        try printLines(PlainText.grownSystem(timeline.simulation, risks: study.risks))
      }
    }
  }
}
