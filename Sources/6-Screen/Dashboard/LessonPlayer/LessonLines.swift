import CellUI
import ClusterSim
import Formatting
import Lessons
import ScenarioFiles

/// The text of the lesson panel, in two parts: the description of the situation, and the learner's
/// current task.
struct LessonLines {
  struct Line: Equatable {
    var text: Phrase
    var mark: Unicode.Scalar?
    /// The index of the answer of which the line is a part.
    var answer: Int?

    /// The mark has the color of the text.
    var markPhrase: Phrase { Phrase(mark.map { "\($0)" } ?? "", text.parts.first?.style ?? .text) }
  }

  var first: [Line] = []
  var second: [Line] = []
  let width: Int
  let scene: Scene
  let lesson: LessonRunner

  /// - Parameter rows: The height of the panel. Explanations that would exceed it are left out.
  init(_ scene: Scene, _ lesson: LessonRunner, width: Int, rows: Int = .max) {
    self.width = max(8, width)
    self.scene = scene
    self.lesson = lesson
    if let step = lesson.step, step.growth != nil {
      addGrowth(step, rows: rows)
      return
    }
    switch lesson.stage {
    case .asking:
      addQuestion()
      addHint()
    case .watching, .acting: addTask()
    case .concluding: addConclusion()
    case .done: addEnd()
    }
  }

  func lines(_ text: String, _ style: Style, mark: Unicode.Scalar? = nil, answer: Int? = nil)
    -> [Line]
  {
    TextWrap.lines(text, width: width).enumerated().map {
      Line(text: Phrase($1, style), mark: $0 == 0 ? mark : nil, answer: answer)
    }
  }

  var blank: Line { Line(text: "") }

  /// Returns a blank line, followed by a line of keyboard shortcuts with their labels.
  func keys(_ keys: [(String, String)]) -> [Line] {
    [blank, Line(text: keys.map { .key($0) + .soft(" " + $1) }.joined("   "))]
  }

  var story: [Line] {
    guard let step = lesson.step else { return [] }
    let isNew = step.cluster != nil && step.design == nil && lesson.stepIndex > 0
    let notice = !isNew ? [] : lines("A new cluster.", .soft)
    return notice + lines(lesson.text(step.say, in: lesson.start), .text)
      + (step.puzzle.map { lines("Fewest actions known: \($0.par).", .soft) } ?? [])
  }

  /// The story, of which a learner who has just read it and made a prediction needs only the last sentence.
  /// That says what to do, unless a control or offers do. The hint brings the rest back.
  var task: [Line] {
    guard let step = lesson.step, step.predict != nil, !scene.state.lessonStep.showsHint else {
      return story
    }
    if !step.act.isEmpty, step.unofferedActions.allSatisfy({ shortcut($0, step.control) == nil }) {
      return []
    }
    let text = lesson.text(step.say, in: lesson.start)
    let start = [". ", "? "].compactMap { text.ranges(of: $0).last?.upperBound }.max()
    return lines(String(text[(start ?? text.startIndex)...]), .text)
  }

  var offerLines: [Line] {
    (lesson.step?.offers ?? []).enumerated().map {
      Line(text: .key("\($0 + 1)") + Phrase(" " + $1.label))
    }
  }

  private mutating func addQuestion() {
    guard let step = lesson.step else { return }
    first = story
    switch step.kind {
    case .design(let design): addDesign(design)
    case .estimate(let estimate): second = input(for: estimate)
    case .scope(let questions): second = choices(among: questions)
    case .task, .shift, .growth, .twin, .replay:
      guard let predict = step.predict else { return }
      second = lines("Predict first", .strong) + [blank]
      second += lines(lesson.text(predict.ask, in: lesson.start), .text) + [blank]
      second += answers(predict)
    }
  }

  /// Returns the lines in which the learner enters a prediction: a list of choices or a slider,
  /// followed by its keyboard shortcuts.
  func answers(_ predict: Lesson.Prediction) -> [Line] {
    switch predict.kind {
    case .choices(let choices):
      let chosen = PredictionInput.position(scene.state, predict)
      return choices.enumerated().flatMap { index, choice in
        lines(
          "\(index + 1)  \(choice.text)", index == chosen ? .strong : .text,
          mark: index == chosen ? "▸" : nil, answer: index)
      } + keys([("↑ ↓", "choose"), ("Enter", "predict")])
    case .number(let metric, _, let maxValue):
      let guess = PredictionInput.value(scene.state, predict)
      let (low, high) = (metric.unit.words(0), metric.unit.words(maxValue))
      return slider(guess, maxValue, "your prediction \(metric.unit.words(guess))")
        + [Line(text: .soft(low.leftAligned(max(0, width - high.columns)) + high))]
        + keys([("← →", "move"), ("0-9", "type"), ("Enter", "predict")])
    }
  }

  /// Adds the components of a design exercise with their prices, and the total cost.
  private mutating func addDesign(_ design: Design) {
    let values = design.values(scene.designChoice)
    let locations = scene.simulation.locationNames.count
    first += [blank]
    for goal in lesson.step?.goals ?? [] {
      first += lines(goal.text.plain, .soft, mark: "○")
    }
    first += design.worksheet(values, lesson.start.settings).flatMap { lines($0, .text) }
    let row = min(design.parts.count - 1, max(0, scene.state.lessonStep.prediction ?? 0))
    second = lines("Your design", .strong)
    for (index, part) in design.parts.enumerated() {
      let isChosen = index == row
      let only = values.indices.map { $0 == index ? values[index] : "0" }
      let price =
        part.price > 0 ? MetricUnit.count.words(design.cost(only, locations: locations)) : ""
      let plain = Int(values[index]).map { MetricUnit.count.words(Double($0)) } ?? values[index]
      let value = isChosen ? "‹ \(plain) ›" : "  \(plain)  "
      let priceWidth = design.parts.contains { $0.price > 0 } ? 5 : 0
      let labelWidth = min(width, 50) - value.columns - priceWidth
      let label = part.name.prefix(max(0, labelWidth)).leftAligned(labelWidth)
      let text =
        Phrase(label, isChosen ? .strong : .text) + .strong(value)
        + .soft(price.rightAligned(priceWidth))
      second.append(Line(text: text, mark: isChosen ? "▸" : nil, answer: index))
      // Names have no order from which to guess the others.
      if case .setups? = part.targets.first {
        second += lines(part.values.listed(with: "or"), .soft)
      }
    }
    if let budget = design.budget {
      let sum = design.cost(values, locations: locations)
      second += lines(
        "\(MetricUnit.count.words(sum)) of \(MetricUnit.count.words(budget)) spent",
        sum > budget ? Style(.failed, .bold) : .soft)
    }
    second += keys([("↑ ↓", "choose"), ("← →", "change"), ("Enter", "run")])
  }

  /// A slider that marks the prediction, and the actual value if it is known.
  private func slider(_ guess: Double, _ maxValue: Double, _ label: String, actual: Double? = nil)
    -> [Line]
  {
    func column(_ value: Double) -> Int {
      maxValue > 0 ? Int(min(1, max(0, value / maxValue)) * Double(width - 1)) : 0
    }
    let knob = column(guess)
    var bar = (0..<width).map { $0 < knob ? "━" : $0 == knob ? "●" : "─" }
    if let actual { bar[column(actual)] = "◆" }
    let start = max(0, min(width - label.columns, knob - label.columns / 2))
    return [
      Line(text: .soft(String(repeating: " ", count: start) + label)),
      Line(text: .strong(bar.joined())),
    ]
  }

  private mutating func addTask() {
    guard let step = lesson.step else { return }
    let heading =
      step.isUnguided ? "Find and fix the fault" : step.design == nil ? "Your task" : "Now watch"
    let parts = [lines(heading, .strong), task, step.control.map(controlLines) ?? [], offerLines]
    first = Array(parts.filter { !$0.isEmpty }.joined(separator: [blank]))
    // The message view has other keys, and names them in its footer.
    if scene.state.messageView == nil { first += shortcuts(step) }
    if let shift = step.shift {
      addAlarm(shift)
      second += clues
      return addHint()
    }
    second += goalLines
    if let design = step.design {
      let left = max(0, Int((.zero + design.length - scene.now).seconds))
      second += lines("\(left)s to go", .soft)
    }
    second += waitLines(step)
    if let mistake = lesson.mistake(in: scene.simulation) {
      second += lines(mistake, Style(.stale), mark: "○")
      second += keys([("u", "undo"), ("R", "restart the step")]).dropFirst()
    } else if lesson.hasMissedGoals(in: scene.simulation) {
      second += lines("That hasn't reached the goal. R restarts the step.", Style(.stale))
    }
    second += openPrediction(step)
    if scene.state.isPaused { second += keys([("Enter", "paused: continue")]) }
    addHint()
    if step.isUnguided, !scene.state.lessonStep.showsHint { second += clues }
  }

  var goalLines: [Line] {
    lesson.goals.flatMap {
      lines($0.text, $0.holds ? Style(.fresh) : .text, mark: $0.holds ? "✓" : "○")
    }
  }

  /// Says what a step whose goals hold is still waiting for.
  private func waitLines(_ step: Lesson.Step) -> [Line] {
    switch lesson.wait {
    case nil: held(step).map { lines($0, .soft) } ?? []
    case .forResult?: lines("Waiting for the result…", .soft)
    case .forOrders?:
      [
        Line(
          text: .soft("Trying every order  ")
            + OrdersPanel.progress(of: scene.simulation.orderSearches.current))
      ]
    case .inVain(let measured)?:
      lines("This run turned out differently: \(measured).", Style(.stale))
        + keys([("R", "restart the step")]).dropFirst()
    }
  }

  /// Adds the lesson step's hint if the learner asked for it. If not, and the learner has been
  /// idle, shows which key to press for a hint.
  private mutating func addHint() {
    guard let step = lesson.step else { return }
    if scene.state.lessonStep.showsHint {
      if lesson.stage == .asking {
        let reassurance = step.predict == nil ? "" : "A wrong guess costs nothing. Next: "
        first = lines(reassurance + step.hint, .strong)
      } else {
        second += [blank] + lines(step.hint, .strong)
      }
    } else if scene.status.isWaiting,
      lesson.stage == .asking || lesson.goals.contains(where: { !$0.holds })
    {
      second += keys([("i", "show a hint")])
    }
  }

  /// Lists the keyboard shortcuts for the current step's actions. They are shown only in the first
  /// step and in steps that ask for a prediction. In other steps, the learner has to find the
  /// shortcuts.
  private func shortcuts(_ step: Lesson.Step) -> [Line] {
    guard step.predict != nil || lesson.stepIndex == 0, !step.isUnguided, step.puzzle == nil else {
      return []
    }
    let shortcuts = step.unofferedActions.compactMap { shortcut($0, step.control) }.uniqued {
      [$0, $1]
    }
    return shortcuts.isEmpty ? [] : keys(shortcuts)
  }

  private func shortcut(_ action: Action, _ control: Lesson.Control?) -> (String, String)? {
    let words = action.text.split(separator: " ").map(String.init)
    switch action {
    case .set(let path, _) where path == control?.path: return nil
    case .set:
      let key = action.shortcut
      return (key, key == "a" ? PanelKeys.tradeoff.label : "settings")
    case .restart: return ("K", "restart")
    case .heal, .recover: return ("U", "heal")
    case .read, .write, .append: return (".", "read and write")
    default: break
    }
    let name = action.record.name
    let others = scene.simulation.otherServers.map { scene.simulation.host($0).name }
    if let host = words.dropFirst().first, others.contains(host) {
      return (action.shortcut, "\(name) \(host)")
    }
    return (action.shortcut, name)
  }

  /// Adds the status of an on-call exercise. Before the incident begins, the status says that all
  /// is quiet. After that, it gives the number of failed or stale requests.
  private mutating func addAlarm(_ shift: Shift) {
    first = lines("On call", .strong) + story
    guard scene.now >= shift.fault.at else {
      second = scene.diagnosis.affectsClients ? [] : lines("No alerts so far.", .text)
      return
    }
    let left = (shift.fault.at + OnCall.length - scene.now).seconds
    second = lines("Something is wrong.", Style(.failed, .bold))
    let impact = MetricUnit.count.words(Double(OnCall.clientImpact(scene.simulation)))
    second += lines("Failed or stale since 00:00: \(impact)", .text)
    second += lines("\(Int(max(0, left)))s left in your shift", .soft)
  }

  /// Lines that list the keyboard shortcuts for finding the fault.
  private var clues: [Line] {
    if lesson.trace.subject != nil {
      return keys([(":queries", "show query costs")]) + keys([(",", "all settings")]).dropFirst()
    }
    return keys([("w", "show failures")]) + keys([("9 z", "compare servers")]).dropFirst()
  }

  /// Returns the lines that show this lesson step's adjustable setting. The possible values are
  /// laid out horizontally, with the current one marked.
  func controlLines(_ control: Lesson.Control) -> [Line] {
    let now = control.index(in: scene.settings)
    let words = control.values.map(Lesson.Control.words)
    var values = words.enumerated().map { $0 == now ? "[\($1)]" : " \($1) " }.joined()
    // If the values don't all fit, show only the current one.
    if values.columns > width - 4 { values = "[\(now.map { words[$0] } ?? "other")]" }
    return lines(control.name ?? control.path, .soft)
      + [Line(text: .key("-") + .strong(" " + values + " ") + .key("+"))]
  }

  func held(_ step: Lesson.Step) -> String? {
    guard let share = lesson.holdProgress(at: scene.now), share > 0 else { return nil }
    return "\(Int(((1 - share) * step.holdDuration.seconds).rounded(.up)))s to go"
  }

  /// The question and the learner's prediction, on one line if they fit.
  func openPrediction(_ step: Lesson.Step) -> [Line] {
    guard let predict = step.predict else { return [] }
    var guess = "Your prediction: "
    switch (lesson.answer, predict.kind) {
    case (.number(let value), .number(let metric, _, _)): guess += metric.unit.words(value)
    case (.choice(let index), .choices(let choices)): guess += choices[index].text
    default: return []
    }
    let question = lesson.text(predict.ask, in: lesson.start)
    let line = Phrase(question + " ") + .soft(guess)
    return [blank]
      + (line.columns <= width ? [Line(text: line)] : lines(question, .text) + lines(guess, .soft))
  }

  private mutating func addConclusion() {
    if lesson.hasFailed {
      first = lines("Not yet.", .strong)
      second =
        lines(lesson.failureSummary, .text) + designOutcomes
        + keys([("Enter", "change the design")])
      return
    }
    guard let result = lesson.results.last else { return }
    if let score = result.score {
      let style = score.grade.map { Style($0.role, .bold) } ?? .strong
      first = lines(Self.verdict(score), style, mark: score.grade?.mark)
      if case .number(let guess) = score.answer, let actual = score.value,
        case .number(_, _, let maxValue)? = lesson.step?.predict?.kind
      {
        first += [blank] + slider(guess, maxValue, "your prediction", actual: actual)
      }
      if let twins = lesson.twinRuns {
        first +=
          (width < 60 ? [blank] : [])
          + TwinTable(answersOf: twins, given: score.guessed).lines(width: width).map {
            Line(text: $0)
          }
      }
    } else {
      first = lines("Done.", .strong)
    }
    let offersRemedy = lesson.step?.puzzle != nil && !lesson.drawnReplays.isEmpty
    let offer = offersRemedy ? " Press \(ComparedRuns.key) to compare." : ""
    second = lines(result.conclusion + offer, .text)
    let replays = replayRows(lesson.replays.compactMap(\.items))
    if !replays.isEmpty { second += [blank] + lines("Your actions, replayed", .strong) + replays }
    second += designOutcomes + keys([("Enter", "continue")])
  }

  /// What each setup of a choice did in the same run.
  private var designOutcomes: [Line] {
    let outcomes = scene.status.lessonEnding.outcomes
    guard lesson.step?.design?.question != nil, !outcomes.isEmpty else { return [] }
    return [blank]
      + outcomes.flatMap { outcome -> [Line] in
        let name = Phrase(outcome.name, Style(outcome.verdict == nil ? .fresh : .failed, .bold))
        let mark: Unicode.Scalar = outcome.verdict == nil ? "✓" : "✗"
        let row = name + .soft(outcome.verdict.map { "  " + $0 } ?? "")
        return row.columns <= width
          ? [Line(text: row, mark: mark)]
          : [Line(text: name, mark: mark)] + lines(outcome.verdict ?? "", .soft)
      }
  }

  /// A table with one row for each variant. A row that is too wide takes two lines.
  func replayRows(_ replays: [ItemsLeft]) -> [Line] {
    guard let names = replays.map(\.name.columns).max(),
      let items = replays.map(\.itemsText.columns).max()
    else { return [] }
    return replays.flatMap { replay -> [Line] in
      let role: Role =
        switch replay.outcome {
        case .lost: .failed
        case .failed: .strong
        case .siblings, .complete: .fresh
        }
      let row =
        Phrase(replay.name.leftAligned(names + 3))
        + .bold(replay.itemsText.leftAligned(items + 3), role) + .soft(replay.outcomeText)
      guard row.columns > width else { return [Line(text: row)] }
      return lines("\(replay.name): \(replay.itemsText)", Style(role))
        + lines(replay.outcomeText, .soft)
    }
  }

  private mutating func addEnd() {
    let grades = lesson.results.compactMap(\.score?.grade)
    first = lines("Done.", .strong)
    if !grades.isEmpty { first += lines("Your predictions: \(grades.summary).", .text) }
    second = lines("You can now experiment freely with this cluster.", .text)
    guard scene.dial?.previewed == nil else { return }
    second += keys([("Enter", "next lesson"), ("t", "all lessons")])
  }
}

extension LessonRunner {
  /// Names the action that the learner should undo, if there is one.
  func mistake(in simulation: Simulation) -> String? {
    switch detour {
    case .did(let action)?: "'\(action.label(simulation))' is not part of this step."
    case .ended(let action)?: "'\(action.label(simulation))' must stay active in this step."
    case nil:
      setback.map {
        "'\($0.cause.action.label(simulation))' has undone the goal \"\(goals[$0.goal].text)\"."
      }
    }
  }
}

extension Lesson.Control {
  /// A setting's value as a learner reads it, such as `on` or `key value`.
  static func words(for value: String) -> String {
    ["true": "on", "false": "off"][value] ?? value.split(separator: "_").joined(separator: " ")
  }
}
