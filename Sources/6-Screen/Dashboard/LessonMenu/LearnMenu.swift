import CellUI
import Lessons
import ScenarioFiles

/// The learning menu. It opens on the main learning paths. One entry leads to the other paths, the figures
/// and the topics, each with its lessons, claims about system design and interview questions. Typing starts
/// a search.
struct LearnMenu: PageDialog {
  let overlay: Overlay
  let state: LearnState
  let course: Course
  /// The search results, or nil if the search field is empty.
  let found: MenuSearch?
  /// The index of the selected row, in the course or in the search results.
  let row: Int
  let chosen: Course.Row?
  private let rowCount: Int

  init(_ overlay: Overlay, _ state: LearnState, _ lessons: [LessonEntry]) {
    self.overlay = overlay
    self.state = state
    (course, found) = overlay.contents(lessons, state.userTopics)
    let results = found?.rows
    rowCount =
      results?.count ?? (overlay.row >= course.firstTopicRow ? course.count : course.firstTopicRow)
    row = min(overlay.row, max(0, rowCount - 1))
    chosen = if let results { results.dropFirst(row).first } else { course.row(row) }
  }

  var keys: [ScreenKey] {
    let label = chosen?.enterLabel ?? ""
    let enter = ScreenKey(
      "Enter", label, .high, help: "Open the selected row.", refusal: label.isEmpty ? "" : nil
    ) { self.enter(&$1) }
    if let found {
      return [enter, .rows("choose", help: "Select a row.")] + keys(among: found.results)
    }
    let index = course.sectionIndex(of: row)
    func topic(_ name: String, _ priority: ScreenKey.Priority) -> ScreenKey {
      ScreenKey(name, "topic", priority, help: "Go to another topic.") { key, reducer in
        let next = index + key.step
        guard listedSections.contains(next) else { return }
        (reducer.overlay.row, reducer.overlay.first) = (first(of: next), nil)
      }
    }
    let pane: [ScreenKey] =
      overlay.isInLeftPane
      ? [
        enter, topic("↑ ↓", .high),
        ScreenKey("→", "its lessons", .high) { $1.overlay.isInLeftPane = false },
      ]
      : [
        enter, .rows("choose", .normal, help: "Select a row."),
        ScreenKey("←", "topics", help: "Go to the list of topics. → comes back.") {
          $1.overlay.isInLeftPane = true
        },
        .note("→", "For another topic, press ← and then ↑ or ↓. Tab goes to the next one."),
      ]
    return pane + [
      topic("Tab S-Tab", .helpOnly),
      .typing("a…z", "search", .normal, accepts: \.beginsSearch, action: search),
      .close("back"),
    ]
  }

  /// Edits the search field. The results are a screen of their own, for as long as it has text.
  private func search(_ key: Key, _ reducer: inout AppReducer) {
    if found == nil { reducer.state.overlays.append(Overlay(.lessons).named("Search")) }
    reducer.filter(key)
    if reducer.overlay.filter.text.isEmpty { reducer.state.pop() }
  }

  private func keys(among found: Course.SearchResults) -> [ScreenKey] {
    [
      ScreenKey("Tab", "all pros and cons", refusal: found.statements.isEmpty ? "" : nil) {
        open(found.statements[0], among: found.statements, then: found.lessons.first?.id, &$1)
      },
      .close("back"),
      .typing("a…z", "search", action: search),
    ]
  }

  func count(_ size: Size) -> Int { max(1, rowCount) }
  var firstRow: Int { found == nil && isInTopic ? course.firstTopicRow : 0 }
  func page(_ size: Size) -> Int { 10 }
  var isFilterable: Bool { true }

  private var section: Course.Section { course.sections[course.sectionIndex(of: row)] }

  private var isInTopic: Bool { row >= course.firstTopicRow }

  /// The sections that the left column lists.
  private var listedSections: Range<Int> {
    isInTopic ? course.frontCount..<course.sections.count : 0..<course.frontCount
  }

  // MARK: Keys

  private func enter(_ reducer: inout AppReducer) {
    reducer.state.learn.path = found == nil ? section.topic.path : nil
    switch chosen {
    case .lesson(let entry)?: reducer.startLesson(entry.id)
    case .miss(let entry, let miss)?:
      reducer.commands.append(.lesson(.start(id: entry.id, missedStep: miss.step)))
    case .results(let path)?: reducer.state.overlays.append(.results(path))
    case .question(let question)?: reducer.state.overlays.append(.answer(question))
    case .statement(let statement)?:
      let all = found?.results.statements ?? section.topic.statements
      open(statement, among: all, then: nil, &reducer)
    case .term(let term)?:
      if let lesson = term.lesson { return reducer.startLesson(lesson) }
      if let scenario = term.scenario { reducer.commands.append(.open(scenario)) }
    case .userCluster?: reducer.commands.append(.showMyClusterForm)
    case .figure(let name)?: reducer.commands.append(.open(name))
    case .topic(let topic)?:
      guard let index = course.sections.lastIndex(where: { $0.topic.name == topic.name })
      else { return }
      reducer.state.overlays.append(.topics(row: first(of: index)))
    case .noEntry?, nil: break
    }
  }

  /// Returns the menu row of the section's first unfinished lesson. If all its lessons are
  /// finished, returns the section's first row.
  private func first(of sectionIndex: Int) -> Int {
    let section = course.sections[sectionIndex]
    return section.row { !$0.isDone } ?? section.first
  }

  /// Opens the page that demonstrates one claim about system design. Pressing Esc on that page
  /// returns to this menu.
  private func open(
    _ statement: Statement, among all: [Statement], then lesson: String?,
    _ reducer: inout AppReducer
  ) {
    reducer.state.learn.playlist = all
    reducer.state.learn.nextLesson = lesson
    reducer.state.overlays.append(.statement(statement))
  }

  // MARK: Layout

  private func isLarge(_ size: Size) -> Bool { size.width >= 100 && size.height >= 30 }

  /// The frames of the topic column and the list. A small page has no topic column.
  private func frames(_ size: Size) -> (topics: Rect?, list: Rect) {
    guard found == nil else {
      let top = size.height >= 12 ? 2 : 1
      return (nil, Rect(x: 0, y: top, width: size.width, height: size.height - top))
    }
    guard size.width >= 72, size.height >= 18 else { return (nil, Rect(size)) }
    let (left, top) = (32, isLarge(size) ? 9 : 5)
    let height = size.height - top
    return (
      Rect(x: 0, y: top, width: left, height: height),
      Rect(x: left + 2, y: top, width: size.width - left - 2, height: height)
    )
  }

  private func lines(width: Int) -> [Line] {
    overlay.cached(
      for: width, overlay.filter.text, found == nil ? section.first : 0, course.lessons, state.seen,
      state.results
    ) {
      found.map { lines($0, width: width) } ?? lines(section, width: width)
    }
  }

  /// Returns the index of the first visible line, scrolling to keep the selected entry visible. If
  /// the first or last entry is selected, the list scrolls as far toward that end as it can, to
  /// show the text beyond the entry.
  private func offset(_ lines: [Line], _ height: Int) -> Int {
    guard let top = lines.firstIndex(where: { $0.row == row }),
      let bottom = lines.lastIndex(where: { $0.row == row })
    else { return 0 }
    let isFirst = lines[..<top].allSatisfy { $0.row == nil }
    let isLast = lines[(bottom + 1)...].allSatisfy { $0.row == nil }
    return [isLast ? lines.count - 1 : bottom, isFirst ? 0 : top, top].reduce(overlay.first ?? 0) {
      Scroll.offset($0, selected: $1, rows: height, count: lines.count)
    }
  }

  func first(_ size: Size) -> Int? {
    let list = frames(size).list
    return offset(lines(width: list.width), list.height)
  }

  // MARK: Drawing

  /// The progress in the selected learning path, or else in the one that the learner follows.
  var note: Phrase {
    let selected = found == nil ? section.topic.path : nil
    guard let path = (selected ?? state.path).flatMap(course.section(ofPath:)) else { return "" }
    return .soft("\(path.topic.name): \(path.lessons.progressText)")
  }

  func draw(_ page: inout Canvas) {
    let frames = frames(page.bounds.size)
    if found != nil {
      Page.drawField(overlay.filter, "Search", &page, y: 0)
      if frames.list.y > 1 { page.hline(0, 1, page.width) }
    } else if let topics = frames.topics {
      drawTop(&page, isLarge: isLarge(page.bounds.size), height: topics.y - 2)
      page.vline(topics.width, topics.y, topics.height)
      page.inside(topics) { drawTopics(&$0) }
    }
    page.inside(frames.list) { part in
      let lines = lines(width: part.width)
      draw(lines, from: offset(lines, part.height), &part)
    }
  }

  /// Draws the preview of the selected row, and the search field.
  private func drawTop(_ page: inout Canvas, isLarge: Bool, height: Int) {
    page.inside(Rect(x: 0, y: 0, width: page.width, height: height)) { part in
      part.fill()
      part.clickable(part.bounds, .row(row))
      let isNext = row == course.nextRow(on: state.path)
      RowPreview(chosen: chosen, isNext: isNext, state: state).draw(&part, isLarge: isLarge)
      part.shade(part.bounds, .bar)
    }
    Page.drawField(overlay.filter, "Type any term", &page, y: height)
    let examples = ["DDIA 5", "quorum", "linearizable", "p99", "split brain"]
    var x = isLarge ? 59 : 40
    for word in examples where x + word.columns < page.width {
      x += page.text(x, height, word, .soft) + 3
    }
    page.hline(0, height + 1, page.width)
  }

  private func drawTopics(_ part: inout Canvas) {
    let (listed, chosen) = (listedSections, course.sectionIndex(of: row))
    let position = chosen - listed.lowerBound
    let offset = Scroll.offset(
      max(0, position - part.height / 2), selected: position, rows: part.height, count: listed.count
    )
    part.scrolling(Array(listed), from: offset) { index, y, part in
      drawTopic(course.sections[index], isChosen: index == chosen, y: y, &part)
      part.clickable(y: y, .row(first(of: index)))
    }
  }

  private func drawTopic(_ section: Course.Section, isChosen: Bool, y: Int, _ part: inout Canvas) {
    let name = section.topic.name
    part.text(2, y, name, isChosen ? .strong : .text, width: part.width - 3)
    let (done, count) = section.lessons.progress
    // A long name takes the room of the count, which the heading also shows.
    if count > 0, name.columns <= 23 {
      let isSolved = done == count && !section.lessons.contains { $0.stepsSkipped ?? 0 > 0 }
      part.phraseRight(
        part.width - 2, y, Phrase("\(done)/\(count)", isSolved ? Style(.fresh) : .soft))
    }
    if section.topic == Course.missesTopic {
      part.textRight(part.width - 2, y, "\(section.rows.count)", Style(.stale))
    }
    if isChosen { part.shade(Rect(x: 1, y: y, width: part.width - 2, height: 1), .chip) }
    if isChosen, overlay.isInLeftPane { part.pointer(0, y, "▶") }
  }
}

extension Overlay {
  fileprivate static func topics(row: Int) -> Overlay {
    Overlay(.lessons, row: row).named("More")
  }
}

extension AppState {
  /// Closes other dialogs and opens the lesson menu, with the next lesson to play selected. A lesson
  /// about the `instrument`, or else an unfinished one about the `database`, comes before the others.
  public mutating func openLessons(
    _ lessons: [LessonEntry], about database: String? = nil, instrument: Instrument? = nil
  ) {
    let course = Course(lessons, userTopics: learn.userTopics)
    let taught = course.paths.flatMap(\.lessons).filter {
      instrument != nil && $0.card?.zoom == instrument
    }
    let own =
      taught.first { !$0.isDone } ?? taught.first
      ?? lessons.first { database != nil && $0.card?.database == database && !$0.isDone }
    let row = course.nextRow(on: learn.path, resuming: learn.lastLeft ?? own?.id)
    overlays = [Overlay(.lessons, row: row)]
    guard row >= course.firstTopicRow else { return }
    let more = course.sections[course.frontCount - 1]
    let link = more.rows.firstIndex(of: .topic(course.sections[course.sectionIndex(of: row)].topic))
    overlays[0].row = more.first + (link ?? 0)
    overlays.append(.topics(row: row))
  }

  /// If the menu shows the path or the topic of lesson `id`, selects that lesson.
  public mutating func selectInMenu(lesson id: String, among lessons: [LessonEntry]) {
    guard let menu = top, menu.kind == .lessons, menu.filter.text.isEmpty else { return }
    let course = menu.contents(lessons, learn.userTopics).course
    let index = course.sectionIndex(of: menu.row)
    guard course.sections[index].topic != Course.missesTopic else { return }
    // A new miss has moved the rows below it, so the row may now lie in the section before.
    let row = course.sections[index...].prefix(2).compactMap { $0.row { $0.id == id } }.first
    if let row { self[page: .lessons]?.row = row }
  }
}
