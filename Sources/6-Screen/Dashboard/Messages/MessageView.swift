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
    let isTall = canvas.height >= 30
    let hasColumn = scene.lesson != nil && canvas.width >= 120 && isTall
    if scene.lesson != nil, !hasColumn {
      let banner = LessonBanner(
        scene, width: canvas.width,
        maxRows: page.height - 6 - table(canvas.width).count - designRows)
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
    let (column, rest) = page.splitLeft(
      hasColumn ? min(LessonPanel.width(on: page.width), page.width - 80) : 0)
    if hasColumn { Screen.drawLesson(scene, column, &canvas) }
    let (top, lower) = rest.splitTop(designRows + (designRows > 0 && hasColumn ? 1 : 0))
    let shown = view.replayIndex.flatMap { scene.lesson?.replays.dropFirst($0).first?.row?.name }
    canvas.inside(top) { DesignTable(scene.lesson)?.draw(marking: shown, &$0) }
    canvas.inside(lower) { drawPage(isTall: isTall, &$0) }
  }

  private var designRows: Int { DesignTable(scene.lesson).map { 1 + $0.count } ?? 0 }

  /// The evidence for the proof's open question.
  private func table(_ width: Int) -> [Phrase] {
    let twins = scene.lesson?.stage == .asking ? scene.lesson?.twinRuns : nil
    return twins.map { TwinTable(evidenceOf: $0).lines(width: width - 2) } ?? []
  }

  /// Draws the diagram, and below it what there is to say about the selected row.
  private func drawPage(isTall: Bool, _ canvas: inout Canvas) {
    // The proof's table counts as part of the lesson's text.
    let page = canvas.bounds.inset(bottom: table(canvas.width).count)
    let isRoomy = page.height >= 18 || canvas.width < 70
    var captionRows = isRoomy ? 3 : 2
    if let orders {
      captionRows = max(
        scene.state.showsOrders ? 4 : 3, orders.lines(width: canvas.width - 2).count)
    }
    if page.height < 8 { captionRows = 0 }
    let hasRule = page.height >= 18
    let (diagram, caption) = canvas.bounds.splitBottom(captionRows + (hasRule ? 1 : 0))
    let head = 1 + (isTall ? HostBoxes.rows : 2)
    let (runs, detail) = diagram.splitBottom(detailRows(in: diagram.inset(top: head).size))
    canvas.inside(runs) { drawRuns(isTall: isTall, &$0) }
    canvas.inside(detail.inset(left: 1, right: 1)) { drawDetail(&$0) }
    canvas.inside(caption) { part in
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

  /// - Parameter name: What the run is called beside another.
  private func drawTitle(_ name: Phrase?, _ canvas: inout Canvas) {
    canvas.hline(0, 0, canvas.width)
    let scores = view.content.map { self.scores(of: $0.diagram) } ?? []
    let room = canvas.width - 3 - (scores.last?.columns ?? 0)
    let title = ComparedRuns.of(view, scene).map { runs in
      runs.titles.first { $0.columns <= room } ?? runs.titles[1]
    }
    let end = canvas.phrase(1, 0, name ?? title ?? subjectTitle)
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

  // MARK: The diagrams

  /// The run that the view shows, once it has been replayed.
  func picture(hasBoxes: Bool) -> DiagramPicture? {
    guard let content = view.content else { return nil }
    var picture = DiagramPicture(content, view.query, simulation, scene, hasBoxes: hasBoxes)
    (picture.selection, picture.anchor) = (view.selection, content.line(of: view.anchor))
    picture.side = side
    if content.lines.isEmpty { picture.firstKey = MessageKeys.firstKey(view, scene) }
    picture.changes = ComparedRuns.of(view, scene)?.changes(in: content.diagram)
    // A lesson may turn to its replay at once, before the learner has seen how their own run ended.
    picture.quote = view.replayIndex == nil ? .states : .harm
    return picture
  }

  /// Draws the run with its title, or the two that the lesson's step compares. If only one run of the proof's open
  /// question fits, a table below it has what the other would show.
  private func drawRuns(isTall: Bool, _ canvas: inout Canvas) {
    let picture = picture(hasBoxes: isTall)
    let pair = picture.flatMap { RunPair($0, view, scene) }.flatMap {
      $0.fits(canvas.height) ? $0 : nil
    }
    let lines = pair == nil ? table(canvas.width) : []
    let area = canvas.bounds.inset(
      bottom: lines.isEmpty ? 0 : min(canvas.height, lines.count + (isTall ? 1 : 0)))
    canvas.lines(1, canvas.height - lines.count, lines)
    if isTall, !lines.isEmpty { canvas.hline(0, area.maxY, canvas.width) }
    canvas.inside(area) { part in
      if let pair { return pair.draw(&part) { drawTitle($0, &$1) } }
      drawTitle(nil, &part)
      guard let picture else {
        _ = part.text(1, 2, DiagramPicture.waiting, .soft)
        return
      }
      part.inside(part.bounds.inset(top: 1)) { picture.draw(&$0) }
    }
  }

  // MARK: The selected row's state

  /// How many of the diagram's rows go to the state that lifelines can't show. Under traffic, it gets
  /// only those that the messages leave over.
  private func detailRows(in size: Size) -> Int {
    guard let lines = view.content?.lines,
      let detail = lines.last(where: { $0.last.detail != nil })?.last.detail
    else { return 0 }
    let needed = DetailLines.maxCount(like: detail)
    let spare = size.height - (simulation.isQuiet ? 7 : lines.count)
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
    guard view.content != nil, scene.lesson?.step?.design == nil else { return "" }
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
