import CellUI
import ClusterSim
import Formatting
import Lessons
import ScenarioFiles

/// The last page of a lesson: the picture that decided it, the sentence to remember, the predictions
/// next to the results, and what comes next. The page also makes sense on its own as a screenshot.
struct LessonEnd: PageDialog {
  let scene: Scene
  let entry: LessonEntry?
  let next: Course.Next?

  init(_ scene: Scene, _ lessons: [LessonEntry]) {
    self.scene = scene
    // The row for a night on call stands for every incident, and says nothing about this one.
    let entry = lessons.first { $0.id == scene.status.lessonID && !$0.isOnCallShift }
    self.entry = entry
    let course = Course(lessons, userTopics: scene.state.learn.userTopics)
    next = entry.flatMap { course.next(after: $0.id, on: scene.state.learn.path) }
  }

  /// A key that the learner can press after the lesson, and a description of what to watch for.
  private var tryNow: (key: String, text: String, host: NodeID?)? {
    guard let card = entry?.card, let text = card.tryNow, let blank = text.firstIndex(of: " ")
    else { return nil }
    let host = card.target?.host(in: scene.simulation)
    guard host != nil || card.target == nil else { return nil }
    return (String(text[..<blank]), String(text[text.index(after: blank)...]), host)
  }

  private var figure: Scenario? { entry.flatMap { Scenario.figure(ofLesson: $0.id) } }

  /// The instrument whose last lesson this is, and the digit that opens its zoom.
  private var zoom: (instrument: Instrument, key: String)? {
    guard let instrument = entry?.card?.zoom, let digit = PanelCatalog.digit(PanelID(instrument))
    else { return nil }
    if case .lesson(let following, _)? = next, following.card?.zoom == instrument { return nil }
    return (instrument, "\(digit)")
  }

  private var dialedSetting: String? {
    scene.lesson.flatMap { $0.lesson.isGrowth ? nil : $0.dialedSetting(in: scene.simulation) }
  }

  var keys: [ScreenKey] {
    // A key that injects or heals a fault closes the page, so that the user can see the effect.
    let others: [Intent] = [.cap, .recover, .undo, .show(.faults)]
    let intents = FaultCatalog.all.map { Intent.fault($0.verb) } + others
    let actions: [Key] = intents.compactMap(Keymap.record(doing:)).flatMap(\.keys)
    let offers: [ScreenKey?] = [
      .enter(next == nil ? "all lessons" : "continue") { $0.commands.append(.lesson(.next)) },
      ScreenKey("PgDn", "continue, as Enter does", .helpOnly) { $1.handle(.enter) },
      tryNow.map { ScreenKey($0.key, "try it", action: tryOnDashboard) },
      dialedSetting.map { _ in ScreenKey("z", "turn the dial", .helpOnly, action: tryOnDashboard) },
      zoom.map { ScreenKey($0.key, "zoom", action: tryOnDashboard) },
      figure.map { figure in
        ScreenKey("f", "see the figure", .helpOnly) { $1.commands.append(.open(figure.name)) }
      },
    ]
    return offers.compactMap(\.self)
      + [
        ScreenKey(.copyScreen, "screenshot"),
        ScreenKey("R", "replay", refusal: entry == nil ? "" : nil) { _, reducer in
          if let entry { reducer.startLesson(entry.id) }
        },
        ScreenKey(.lessons, "all lessons"), .close("stay here"),
        ScreenKey(
          "U", "heal or break the cluster, and watch", .helpOnly,
          also: actions, action: tryOnDashboard),
      ]
  }

  // MARK: Keys

  private func tryOnDashboard(_ key: Key, _ reducer: inout AppReducer) {
    if let tryNow, let host = tryNow.host, Key(tryNow.key) == key {
      reducer.state.select(host, in: scene.simulation)
    }
    reducer.state.overlays = []
    if key == .character("z"), let dialedSetting {
      _ = reducer.openDial(changing: dialedSetting)
    } else {
      reducer.handle(key)
    }
  }

  // MARK: Drawing

  var subtitle: String { entry?.card?.term ?? "" }
  var note: Phrase { .soft(scene.lesson?.lesson.title ?? "") }

  func draw(_ page: inout Canvas) {
    guard let lesson = scene.lesson else { return }
    let width = max(8, min(120, page.width - 2))
    if lesson.lesson.isGrowth {
      let y = GrowthEnd(scene, lesson).draw(&page, page.width >= 100 ? 3 : 1)
      let lines = [point(width: width, isBrief: true), nextSteps(isBrief: true)]
      return draw(lines, from: y - 1, isSpaced: y + lines.joined().count + 2 < page.height, &page)
    }
    let blocks = [
      point(width: width, isBrief: false), comparison(lesson, width: width),
      predictions(lesson, width: width), nextSteps(isBrief: false), sources(lesson, width: width),
    ].filter { !$0.isEmpty }
    // The text gives up its blank lines before the picture shrinks, and never its words.
    let picture = ClosingPicture(scene)
    let layouts = [(true, blocks.count), (false, 1)].map { isSpaced, blanks in
      (isSpaced: isSpaced, free: page.height - blocks.joined().count - blanks)
    }
    let isPictured = picture.map { layouts[1].free >= $0.rows.lowerBound } ?? false
    let wanted = isPictured ? min(10, picture?.rows.upperBound ?? 0) : 0
    let layout = layouts.first { $0.free >= wanted } ?? layouts[1]
    var top = 0
    if let picture, layout.free >= picture.rows.lowerBound {
      top = min(layout.free, picture.rows.upperBound)
      page.inside(Rect(x: 0, y: 0, width: page.width, height: top)) { picture.draw(&$0) }
      page.textRight(page.width - 1, top, picture.caption, .soft)
      // The picture is a record, and its rows and hosts can't be selected.
      page.clickable(page.bounds, .cover)
    }
    draw(blocks, from: top, isSpaced: layout.isSpaced, &page)
  }

  /// Draws blocks of text below an empty row.
  private func draw(_ blocks: [[Phrase]], from top: Int, isSpaced: Bool, _ page: inout Canvas) {
    page.lines(1, top + 1, Array(blocks.joined(separator: isSpaced ? [""] : [])))
    page.placeCursor(0, top + 1)
  }

  /// Wraps `text` to the right of `label`.
  private func lines(_ label: Phrase, _ text: String, _ style: Style, width: Int) -> [Phrase] {
    Phrase.wrapped(text, style, width: max(8, width - label.columns), after: label)
  }

  /// The sentence that one would say in an interview.
  private func point(width: Int, isBrief: Bool) -> [Phrase] {
    guard let card = entry?.card, let takeaway = card.takeaway else {
      let pictured = scene.lesson?.decisiveMoment?.lesson ?? scene.lesson
      return lines("", pictured?.results.last?.conclusion ?? "", .strong, width: width)
    }
    let bar = Phrase("▌ ", Style(.fresh))
    let sentence = TextWrap.lines(takeaway, width: width - 2).map { bar + .strong($0) }
    // What a design ends on has the learner's own numbers.
    let last = scene.lesson?.lesson.steps.last
    let hasNumbers = last?.design != nil && last?.conclude.metrics.isEmpty == false
    let own = hasNumbers ? scene.lesson?.results.last : nil
    guard let more = own?.conclusion ?? (isBrief ? nil : card.advice) else { return sentence }
    return sentence + TextWrap.lines(more, width: width - 2).map { bar + Phrase($0) }
  }

  /// The learner's result beside the published one.
  private func comparison(_ lesson: LessonRunner, width: Int) -> [Phrase] {
    zip(lesson.lesson.steps, lesson.results).flatMap { step, result -> [Phrase] in
      guard let published = step.published, let own = result.ownFigure else { return [] }
      let indent = max(8, published.source.columns) + 2
      return lines(.soft("Your run".leftAligned(indent)), own, .strong, width: width)
        + lines(.soft(published.source.leftAligned(indent)), published.figure, .text, width: width)
    }
  }

  /// Each question with what was measured, and what the learner said if that was something else.
  private func predictions(_ lesson: LessonRunner, width: Int) -> [Phrase] {
    zip(lesson.lesson.steps, lesson.results).flatMap { step, result -> [Phrase] in
      guard let score = result.score else { return [] }
      let mark = score.grade.map { Phrase("\($0.mark) ", Style($0.role, .bold)) } ?? .soft("· ")
      if case .scope = step.kind { return lines(mark, score.verdict ?? "", .soft, width: width) }
      let isSame = score.grade == nil || score.guessed == score.measured
      let answer = Phrase(score.measured) + .soft(isSame ? "" : " (you: \(score.guessed))")
      let lastSentence = score.question.split(separator: ". ").last.map(String.init) ?? ""
      let oneLine = [score.question, lastSentence].map { mark + .soft($0 + " ") + answer }
      if let line = oneLine.first(where: { $0.columns <= width }) { return [line] }
      let question = lines(mark, score.question, .soft, width: width)
      guard answer.columns + 2 > width else { return question + [Phrase("  ") + answer] }
      return question + lines("  ", score.measured, .text, width: width)
        + (isSame ? [] : lines("  ", "you: \(score.guessed)", .soft, width: width))
    }
  }

  private func sources(_ lesson: LessonRunner, width: Int) -> [Phrase] {
    guard !lesson.lesson.sources.isEmpty else { return [] }
    return lines(
      "", "Source: " + lesson.lesson.sources.joined(separator: "; "), .soft, width: width)
  }

  private func nextSteps(isBrief: Bool) -> [Phrase] {
    var rows: [Phrase] = []
    func add(_ key: String, _ label: String, _ text: String) {
      rows.append(.key(key) + "".leftAligned(6 - key.columns) + .soft(label) + text)
    }
    if let tryNow { add(tryNow.key, "try now: ", tryNow.text) }
    if let dialedSetting,
      let dial = try? DialSelection(changing: dialedSetting, in: scene.simulation).title
    {
      add("z", "turn the dial: ", dial)
    }
    if let zoom {
      add(zoom.key, "look inside: ", "the \(zoom.instrument) zoom, here or on the dashboard")
    }
    if let title = figure?.story?.title { add("f", "see the figure: ", title) }
    switch next {
    case .lesson(let entry, let why)?:
      add("Enter", "next: ", entry.title)
      if !isBrief { add("", why, "") }
    case .results(let path)?: add("Enter", "\(path.name): ", "your score and cheat sheet")
    case nil: break
    }
    return rows
  }
}
