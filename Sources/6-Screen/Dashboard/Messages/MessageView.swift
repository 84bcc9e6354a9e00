import CellUI
import ClusterSim
import Formatting
import MessageDiagrams

/// The page with the sequence diagram of one subject. It takes the place of the panels.
struct MessageView {
  let view: MessageViewState
  let scene: Scene

  /// The run that is drawn. A replay's cluster may have other hosts than the open one.
  private var simulation: Simulation {
    view.replayIndex.flatMap { scene.lesson?.replays.dropFirst($0).first?.simulation }
      ?? scene.simulation
  }

  /// The host through which the user sends requests, if the diagram is open to any.
  private var side: NodeID? { view.query.isFocused || view.replayIndex != nil ? nil : view.side }

  /// The search that takes the caption's place. A lesson's gives way once the learner selects a row.
  private var orders: OrdersPanel? {
    scene.state.showsOrders || scene.lesson?.triesOrders == true && view.selected == nil
      ? OrdersPanel(scene.simulation) : nil
  }

  func draw(_ canvas: inout Canvas) {
    let (status, below) = canvas.bounds.splitTop(1)
    var (page, footer) = below.splitBottom(1)
    canvas.inside(status) { StatusLine.draw(scene, &$0) }
    // The lesson gets its usual column if that leaves the diagram the width of a standard terminal.
    let hasColumn = scene.lesson != nil && canvas.width >= 120 && canvas.height >= 30
    if scene.lesson != nil, !hasColumn {
      let banner = LessonBanner(scene, width: canvas.width, maxRows: page.height - 6)
      let (top, rest) = page.splitTop(banner.rows)
      canvas.inside(top) { banner.draw(&$0) }
      page = rest
    }
    let header = page.splitTop(StoryHeader.rows(scene.state, canvas.bounds.size))
    canvas.inside(header.0) { StoryHeader(scene)?.draw(&$0) }
    page = header.1
    let keys =
      scene.state.top == nil
      ? KeyTable(dashboard: scene) : KeyTable(rows: [])
    canvas.inside(footer) { keys.drawFooter(scene, &$0) }
    if case let rows = MessageKeys.upperFooter(scene), !rows.isEmpty {
      (page, footer) = page.splitBottom(1)
      let upper = KeyTable(rows: scene.state.top == nil ? rows : [])
      canvas.inside(footer) { upper.drawFooter(scene, &$0) }
    }
    let (column, rest) = page.splitLeft(hasColumn ? min(42, page.width - 80) : 0)
    if hasColumn { Screen.drawLesson(scene, column, &canvas) }
    canvas.inside(rest) { drawPage(&$0) }
  }

  /// Draws the title, the diagram, and below its last row what there is to say about the selected one.
  private func drawPage(_ canvas: inout Canvas) {
    let page = canvas.bounds
    let isRoomy = page.height >= 18 || canvas.width < 70
    var captionRows = isRoomy ? 3 : 2
    if let orders {
      captionRows = max(
        scene.state.showsOrders ? 4 : 3, orders.lines(width: canvas.width - 2).count)
    }
    if page.height < 8 { captionRows = 0 }
    let hasRule = page.height >= 18
    let (diagram, caption) = page.splitBottom(captionRows + (hasRule ? 1 : 0))
    let body = diagram.inset(top: 1)
    let (lines, detail) = body.splitBottom(detailRows(in: body.size))
    canvas.inside(diagram) { drawTitle(&$0) }
    var unused = 0
    canvas.inside(lines) { unused = drawDiagram(&$0, leastRows: page.height > 24 ? 6 : .max) }
    func raised(_ area: Rect) -> Rect {
      Rect(x: area.x, y: area.y - unused, width: area.width, height: area.height)
    }
    canvas.inside(raised(detail).inset(left: 1, right: 1)) { drawDetail(&$0) }
    canvas.inside(raised(caption)) { part in
      if hasRule { part.hline(0, 0, part.width) }
      part.inside(part.bounds.inset(left: 1, top: hasRule ? 1 : 0, right: 1)) { drawCaption(&$0) }
    }
  }

  private var subjectTitle: Phrase {
    var title = Phrase.strong(" Messages ") + Phrase("── ", Style(.rule))
    let role = view.showsExample ? "shortest failing order" : view.isNetwork ? "you deliver" : nil
    // The names of two keys leave no room for the other subjects.
    let twoKeys = view.content.flatMap { $0.diagram.keys.isEmpty ? nil : $0.diagram }
    // In a lesson or a figure, they would only distract from its own. The sandbox needs Tab itself.
    let hasTabs =
      role == nil && twoKeys == nil && !scene.isInLesson && scene.state.home.story == nil
      && SandboxKeys(scene) == nil
    for subject in AppReducer.subjects(around: view.query.subject, scene.state, simulation)
    where hasTabs || subject == view.query.subject && !view.showsExample {
      let name =
        twoKeys.map { MessageText.name(of: $0, simulation) }
        ?? MessageText.name(of: subject, simulation)
      title +=
        subject == view.query.subject
        ? Phrase(" \(name) ", Style(.text, .bold, on: .chip)) + " " : .soft(" \(name)  ")
    }
    if let role { title += .strong(view.showsExample ? "\(role) " : " \(role) ") }
    return title
  }

  private func drawTitle(_ canvas: inout Canvas) {
    canvas.hline(0, 0, canvas.width)
    let scores = view.content.map { self.scores(of: $0.diagram) } ?? []
    let room = canvas.width - 3 - (scores.last?.columns ?? 0)
    let title = ComparedRuns.of(view, scene).map { runs in
      runs.titles.first { $0.columns <= room } ?? runs.titles[1]
    }
    let end = canvas.phrase(1, 0, title ?? subjectTitle)
    guard let content = view.content else { return }
    var notes = scores
    if let selection = view.selection {
      let position =
        "row \(NumberFormat.count(selection + 1)) of \(NumberFormat.count(content.lines.count))"
      notes = [.soft(" \(position) ")]
      if let score = scores.first {
        notes = [notes[0] + Phrase("──", Style(.rule)) + score] + scores
      } else if content.diagram.hidden > 0, !view.query.isFocused {
        let others = counted(content.diagram.hidden, "other message")
        notes.insert(.soft(" \(position); \(others) left out "), at: 0)
      }
      if let lag = view.lag {
        let behind = NumberFormat.duration(lag) + " behind"
        notes = [.bold(" \(behind) the clock ", .stale), .bold(" \(behind) ", .stale)]
      }
    }
    canvas.phraseRight(canvas.width - 1, 0, .longest(notes, within: canvas.width - end - 2))
  }

  /// Where there is no traffic, the quorum sizes and whether the key's history is linearizable so far,
  /// in wordings from long to short.
  private func scores(of diagram: MessageDiagram) -> [Phrase] {
    guard let answer = diagram.linearizable, simulation.isQuiet, !diagram.query.isFocused else {
      return []
    }
    let word: Phrase =
      switch answer {
      case .yes: .bold("yes ", .fresh)
      case .no: .bold("no ", .stale)
      case .unknown: .soft("- ")
      }
    let verdict = Phrase.soft(" linearizable: ") + word
    // A bare "yes" beside the settings would be taken for their guarantee.
    let verdicts = answer == .yes ? [verdict + .soft("so far "), verdict] : [verdict]
    guard simulation.settings.storage.engine == .leaderless else { return verdicts }
    let marked = SandboxKeys(scene).map { $0.letter + "=" }
    let sizes = PromiseText.sizes(simulation.promises, simulation.settings).split(separator: " ")
      .map { marked.map($0.hasPrefix) == true ? Phrase.strong(" ▸\($0)") : Phrase(" \($0)") }
    return verdicts.map { sizes.joined("") + "  " + $0 } + verdicts
  }

  // MARK: The diagram

  /// Returns the number of rows that stay empty.
  ///
  /// - Parameter leastRows: How far the lifelines reach if the messages end earlier.
  @discardableResult
  func drawDiagram(_ canvas: inout Canvas, leastRows: Int = .max) -> Int {
    guard let content = view.content else {
      canvas.text(1, 1, "Replaying the run…", .soft)
      return 0
    }
    let changes = ComparedRuns.of(view, scene)?.changes(in: content.diagram)
    let formerStates = changes?.formerStates ?? [:]
    // A lesson may turn to its replay at once, before the learner has seen how their own run ended.
    let formerHarm = view.replayIndex == nil ? nil : changes?.formerHarm
    let lastStates = lastStates(content.diagram, differ: !formerStates.isEmpty)
    let lastRows = formerHarm != nil ? 1 : lastStates == nil ? 0 : formerStates.isEmpty ? 1 : 2
    let room = canvas.height - 2 - lastRows
    let visible = visibleLines(content, rows: room, changed: changes?.newRows ?? [])
    let names = PartyNames(content.diagram, simulation)
    let columns = DiagramColumns(
      parties(content, visible, names, canvas.width), names, scene.colors, width: canvas.width)
    let painter = DiagramPainter(
      subject: view.query.subject, columns: columns, simulation: simulation)
    painter.drawNames(marking: side, 0, &canvas)
    let first =
      visible.isEmpty ? content.diagram.rows.count : content.lines[visible.lowerBound].index
    canvas.text(0, 1, MessageText.statesLabel(of: view.query.subject), .soft)
    painter.drawStates(content.diagram.states(before: first), 1, &canvas)

    // With room to spare, an empty line comes before each new moment.
    let breaks = visible.dropFirst().filter {
      content.lines[$0].elapsed == nil && content.lines[$0].first.action == nil
        && content.lines[$0 - 1].first.action == nil
    }
    let isSpaced = visible.count + breaks.count <= room
    var y = 2
    var previousTime = ""
    for index in visible {
      let line = content.lines[index]
      if isSpaced, breaks.contains(index) {
        painter.drawLifelines(content.lines[index - 1].last.faults, y, &canvas)
        y += 1
      }
      let isSelected = index == view.selection
      let time = line.time
      if let number = line.first.heldNumber {
        canvas.textRight(DiagramColumns.margin - 1, y, "#\(number)", .strong)
      } else if time != previousTime {
        canvas.textRight(DiagramColumns.margin - 1, y, time, isSelected ? .text : .soft)
      }
      previousTime = line.first.heldNumber == nil ? time : ""
      painter.draw(line, y, &canvas)
      let isNew = line.rows.contains { changes?.newRows.contains($0.id) == true }
      let isProof = content.diagram.provingRows.contains(line.first.id)
      let marks: Phrase = (isNew ? .changeMark : "") + (isProof ? .bold("!", .stale) : "")
      canvas.phrase(DiagramColumns.margin - 1, y, marks)
      canvas.clickable(y: y, .row(index))
      if isSelected {
        canvas.pointer(0, y)
        canvas.shade(Rect(x: 0, y: y, width: canvas.width, height: 1), .bar)
      }
      y += 1
    }
    let faults = view.query.isFocused ? content.lines.last?.last.faults : nil
    let end = min(canvas.height, max(leastRows, y + lastRows + 1))
    for row in y..<max(y, end) {
      painter.drawLifelines(faults ?? content.diagram.faults, row, &canvas)
    }
    if content.lines.isEmpty, let key = MessageKeys.firstKey(view, scene) {
      let text = " " + Phrase.soft("Start with ") + key.hint + " "
      canvas.phrase((canvas.width - text.columns) / 2, min(4, canvas.height - 1), text)
    }
    if let formerHarm,
      [formerHarm.sender, formerHarm.receiver].compactMap(\.self).allSatisfy({
        columns.column(of: $0, in: formerHarm)?.party != nil
      })
    {
      painter.draw(DiagramLine(index: 0, rows: [formerHarm]), y, &canvas)
      canvas.phrase(0, y, .soft("original") + .changeMark)
    } else if let lastStates, visible.upperBound == content.lines.count {
      painter.drawStates(lastStates, y, &canvas)
      canvas.phraseRight(DiagramColumns.margin, y, .soft("now "))
      if !formerStates.isEmpty {
        painter.drawStates(formerStates, y + 1, &canvas)
        canvas.phrase(0, y + 1, .soft("original") + .changeMark)
      }
    }
    return canvas.height - end
  }

  /// The hosts' states after the last row, if they need a row of their own: because they `differ` from
  /// another run's, or because a figure's column would end on a state that no longer holds.
  private func lastStates(_ diagram: MessageDiagram, differ: Bool) -> [NodeID: HostLabel]? {
    guard differ || scene.state.home.story != nil && simulation.isQuiet else { return nil }
    let states = diagram.states(before: diagram.rows.count)
    var drawn = diagram.states(before: 0)
    for state in diagram.rows.flatMap(\.states) { drawn[state.host] = state }
    return differ || drawn != states ? states : nil
  }

  /// The lines on screen. They don't scroll: the diagram turns a page when the selection leaves it.
  private func visibleLines(_ content: MessageContent, rows: Int, changed: Set<Int>) -> Range<Int> {
    let (rows, count) = (max(1, rows), content.lines.count)
    guard let selection = view.selection, let anchor = content.line(of: view.anchor) else {
      return 0..<0
    }
    var home = max(0, min(count, anchor + (view.query.isFocused ? 1 : 4)) - rows)
    // A page reads better if it doesn't begin in the middle of a story, unless that hides a change.
    if home > 0, home < anchor, !view.query.isFocused {
      let early = home..<min(anchor, home + rows / 2)
      home =
        early.prefix { !changed.contains(content.lines[$0 - 1].first.id) || $0 == home }
        .first { content.lines[$0].isBeginning } ?? home
    }
    let step = max(1, rows - 2)
    var first = home
    if selection < home { first -= (home - selection + step - 1) / step * step }
    if selection >= home + rows { first += ((selection - home - rows) / step + 1) * step }
    first = max(0, first)
    return first..<min(count, first + rows)
  }

  /// The parties that deserve a column, the most important first.
  private func parties(
    _ content: MessageContent, _ visible: Range<Int>, _ names: PartyNames, _ width: Int
  ) -> [DiagramColumns.Party] {
    func involved(_ lines: Range<Int>) -> [DiagramColumns.Party] {
      content.lines[lines].reversed().flatMap(\.rows).flatMap { row in
        [row.sender, row.receiver].compactMap { $0.map { names.party($0, in: row) } }
      }
    }
    var leading = side.map { [$0] } ?? []
    // Beside named clients, the anonymous ones get a column once they have sent something.
    if names.hasNamedClients { leading.removeAll(where: simulation.clientHosts.contains) }
    var standing = content.diagram.hosts
    switch view.query.subject {
    case .gossip(let node): leading = [node]
    case .key:
      if !view.query.isFocused, !names.hasNamedClients { standing += simulation.clientHosts }
    case .election: break
    }
    func distinct(_ middle: [DiagramColumns.Party], last: [NodeID]) -> [DiagramColumns.Party] {
      (leading.map { .init(host: $0) } + middle + last.map { .init(host: $0) }).uniqued
    }
    // The columns stay the same from page to page if there is room for all of them.
    let room = DiagramColumns.room(in: width)
    let all = distinct(
      involved(content.lines.indices.suffix(200)) + involved(visible), last: standing)
    guard all.count > room else { return all }
    let needed = distinct(involved(visible), last: []).count
    return Array(distinct(involved(visible), last: standing).prefix(max(needed, room)))
  }

  // MARK: The selected row's state

  /// How many of the diagram's rows go to the state that lifelines can't show. Under traffic, it gets
  /// only those that the messages leave over.
  private func detailRows(in size: Size) -> Int {
    guard let lines = view.content?.lines,
      let detail = lines.last(where: { $0.last.detail != nil })?.last.detail
    else { return 0 }
    let needed = DetailLines.maxCount(like: detail)
    let spare = size.height - 2 - (simulation.isQuiet ? 7 : lines.count)
    let wanted = max(needed, DetailLines.lines(detail, simulation, width: size.width - 2).count)
    return spare >= needed ? min(spare, wanted) : 0
  }

  private func drawDetail(_ canvas: inout Canvas) {
    guard let selection = view.selection, let detail = view.content?.lines[selection].last.detail
    else { return }
    let lines = DetailLines.lines(detail, simulation, width: canvas.width).prefix(canvas.height)
    canvas.lines(0, canvas.height - lines.count, lines)
  }

  // MARK: The caption

  private func drawCaption(_ canvas: inout Canvas) {
    if let orders, scene.state.message == nil { return orders.draw(&canvas) }
    var (text, style) = (emptyCaption, Style.text)
    if let message = scene.state.message {
      (text, style) = (message.text, message.kind == .error ? Style(.failed, .bold) : .strong)
    } else if let selection = view.selection, let line = view.content?.lines[selection] {
      text = line.last.sentence
      if TextWrap.lines(text, width: canvas.width).count > canvas.height {
        text = TextWrap.sentences(text, width: (canvas.width - 8) * canvas.height)
      }
    }
    canvas.lines(0, 0, Phrase.wrapped(text, style, width: canvas.width, rows: canvas.height))
  }

  private var emptyCaption: String {
    guard view.content != nil else { return "" }
    switch view.query.subject {
    case .key where view.isNetwork && SandboxKeys(scene) != nil:
      return "Write or read through the node marked ▸. Its messages wait for you."
    case .key(let key):
      return
        "Each column shows what that host has for \(key). w writes and r reads, from the "
        + "column marked ▸."
    case .gossip, .election: return "Nothing has happened yet. Press . to run until something does."
    }
  }
}
