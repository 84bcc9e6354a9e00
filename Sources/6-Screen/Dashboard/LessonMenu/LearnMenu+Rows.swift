import CellUI
import Formatting
import ScenarioFiles

// This extension builds and draws the learning menu's list, which holds either one section's
// entries or the search results.
extension LearnMenu {
  /// One screen line in the learning menu's list. A menu entry may take up several lines. A heading
  /// line belongs to no entry.
  struct Line {
    var text: Phrase = ""
    var row: Int?
    var isDone = false
    /// A note that is shown at the right edge of the menu line if there is room.
    var note: Phrase = ""
  }

  private static let indent = 4

  func lines(_ section: Course.Section, width: Int) -> [Line] {
    var lines = Phrase.wrapped(section.topic.about, .soft, width: max(8, width - 3)).map {
      Line(text: $0)
    }
    var heading: String?
    for (offset, row) in section.rows.enumerated() {
      let own = section.topic.path == Course.ddiaPath ? row.chapterHeading : row.heading
      if own != heading {
        heading = own
        lines.append(Line())
        if !own.isEmpty { lines.append(Line(text: .strong(own))) }
      }
      lines += self.lines(row, section.first + offset, width: width)
    }
    guard !section.topic.terms.isEmpty else { return lines }
    let terms = section.topic.terms.map(\.name).joined(separator: " · ")
    return lines + [Line(), Line(text: .strong("Terms") + .soft("   type a term to look it up"))]
      + TextWrap.lines(terms, width: max(8, width - 6)).map { Line(text: .soft("   " + $0)) }
  }

  func lines(_ found: MenuSearch, width: Int) -> [Line] {
    var lines: [Line] = []
    var index = 0
    for (title, rows) in found.groups {
      if !lines.isEmpty { lines.append(Line()) }
      if !title.isEmpty { lines.append(Line(text: .strong(title))) }
      for row in rows {
        lines += self.lines(row, index, width: width)
        index += 1
      }
    }
    return lines
  }

  private func lines(_ row: Course.Row, _ index: Int, width: Int) -> [Line] {
    func wrapped(_ text: String?, _ style: Style) -> [Line] {
      guard let text else { return [] }
      return TextWrap.lines(text, width: max(8, width - Self.indent - 2))
        .map { Line(text: Phrase($0, style), row: index) }
    }
    let isWide = width >= 76
    switch row {
    case .lesson(let entry):
      let skipped = entry.stepsSkipped ?? 0
      let note =
        skipped > 0 ? "\(skipped) skipped" : entry.minutes > 0 ? "\(entry.minutes) min" : ""
      let title = Line(
        text: Phrase(entry.title, entry.isDone ? .text : .strong), row: index,
        isDone: entry.isDone && skipped == 0, note: .soft(note))
      return [title] + (isWide ? wrapped(entry.about, .soft) : [])
    case .miss, .question, .noEntry: return wrapped(row.title, .text)
    case .results(let path):
      return wrapped(found == nil ? row.title : "Cheat sheet: " + path.name, .text)
    case .userCluster: return wrapped(row.title, .strong)
    case .figure(let name):
      let source = Scenario.figure(name)?.source?.text ?? ""
      return [Line(text: .strong(row.title), row: index, note: .soft(source))]
    case .topic(let topic):
      let (done, count) = Course.lessons(of: topic, among: course.lessons).progress
      let progress = count > 0 ? "\(done)/\(count)" : ""
      return [Line(text: .strong(topic.name), row: index, note: .soft(progress))]
    case .term(let term):
      let place = course.lesson(term.lesson).map { "lesson \"\($0.title)\"" } ?? term.command
      return wrapped(term.name, .strong) + wrapped(term.definition, .text)
        + wrapped(term.pointer(to: place), .soft)
    case .statement(let statement):
      let isSeen = state.mark(of: statement) != nil
      let kind = Phrase.soft(isWide ? statement.kind.rawValue.leftAligned(5) : "")
      let room = max(8, width - Self.indent - 2 - max(2, kind.columns))
      var lines = TextWrap.lines(statement.sentence, width: room).enumerated().map {
        Line(
          text: ($0 == 0 ? kind : "  ") + Phrase($1, isSeen ? .soft : .text), row: index,
          isDone: isSeen && $0 == 0)
      }
      if let values = state.values(statement), !lines.isEmpty {
        lines[lines.count - 1].note = .soft(values.first + " → ") + .strong(values.last)
      }
      return lines
    }
  }

  /// Draws the visible lines, beginning with the one at index `first`.
  func draw(_ lines: [Line], from first: Int, _ part: inout Canvas) {
    let pointerLine = lines.firstIndex { $0.row == row }
    part.scrolling(lines, from: first) { line, y, part in
      let isChosen = line.row == row && !overlay.isInLeftPane
      if isChosen, first + y == pointerLine { part.pointer(0, y, "▶") }
      if line.isDone { part.put(2, y, "✓", Style(.fresh)) }
      let end = part.phrase(line.row == nil ? 1 : Self.indent, y, line.text, end: part.width - 1)
      if end + line.note.columns + 2 < part.width { part.phraseRight(part.width - 2, y, line.note) }
      if isChosen { part.shade(Rect(x: 0, y: y, width: part.width - 1, height: 1), .chip) }
      if let row = line.row { part.clickable(y: y, .row(row)) }
    }
  }
}

extension Course.Row {
  /// The first thing that the row shows.
  var title: String {
    switch self {
    case .lesson(let entry): entry.title
    case .miss(_, let miss): miss.question
    case .results: "Your score, and a cheat sheet"
    case .statement(let statement): statement.sentence
    case .question(let question): question.text
    case .term(let term): term.name
    case .userCluster: "My own cluster, in five questions"
    case .figure(let name): Scenario.figure(name)?.story?.title ?? name
    case .topic(let topic): topic.name
    case .noEntry(let query): "No entry for '\(query)'."
    }
  }

  /// The heading shown above menu entries of this kind within a section. It is empty if this kind
  /// has no heading.
  var heading: String {
    switch self {
    case .lesson, .results, .term, .figure, .noEntry: ""
    case .userCluster, .topic(Course.figuresTopic): "Experiments"
    case .topic(let topic): topic.path == nil ? "Topics" : "Paths"
    case .miss(let entry, _): entry.title
    case .statement: "Pros, cons and limits"
    case .question: "Interview questions"
    }
  }

  /// The chapter of DDIA's first edition that a lesson cites, or that a figure such as `ddia-5-3` is from.
  var ddiaChapter: Int? {
    switch self {
    case .lesson(let entry): entry.ddiaChapter
    case .figure(let name) where name.hasPrefix("ddia-"): Int(name.split(separator: "-")[1])
    default: nil
    }
  }

  var chapterHeading: String {
    let titles = [
      5: "Replication", 6: "Partitioning", 7: "Transactions",
      8: "The Trouble with Distributed Systems", 9: "Consistency and Consensus",
    ]
    return ddiaChapter.map { "\($0). " + (titles[$0] ?? "") } ?? ""
  }

  var enterLabel: String {
    switch self {
    case .lesson: "play"
    case .miss: "try again"
    case .results: "show"
    case .statement(let statement): statement.trial == nil ? "explanation" : "simulate"
    case .question: "model answer"
    case .term(let term):
      term.lesson != nil ? "play the lesson" : term.scenario != nil ? "open scenario" : ""
    case .noEntry: ""
    case .userCluster: "start"
    case .figure, .topic: "open"
    }
  }
}
