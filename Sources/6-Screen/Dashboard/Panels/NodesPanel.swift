import CellUI
import ClusterSim
import Dials
import Formatting
import Studies

/// The failure detector's panel. It shows each location's nodes, with their heartbeats or silence as the
/// detector sees them: with gossip, as one observer node does. It also shows the links between locations and
/// the latest changes in membership.
enum NodesPanel: Panel {
  static let id = PanelID.nodes

  /// Indices into `scene.nodes`, grouped by location. In large clusters, unhealthy nodes come
  /// first.
  static func groups(_ scene: Scene) -> [[Int]] {
    scene.simulation.locationNames.indices.map { location in
      unhealthyFirst(
        scene.nodes.indices.filter {
          let node = scene.nodes[$0]
          return node.location == location && node.state != .left
        }, scene)
    }
  }

  /// In a large cluster, puts the suspected nodes first, and then the other unhealthy ones.
  private static func unhealthyFirst(_ indices: [Int], _ scene: Scene) -> [Int] {
    guard scene.nodes.count > 16 else { return indices }
    var ranks: [[Int]] = [[], [], []]
    for index in indices {
      let belief = scene.belief(index)
      let isHealthy = belief == .alive && Situation.hostFault(scene.nodes[index]) == nil
      ranks[belief == .suspect ? 0 : isHealthy ? 2 : 1].append(index)
    }
    return ranks.flatMap { $0 }
  }

  /// Indices into `scene.nodes` in the order in which the selection moves.
  static func order(_ scene: Scene) -> [Int] { unhealthyFirst(groups(scene).flatMap { $0 }, scene) }

  static func selectNode(_ move: Move, _ state: inout AppState, _ scene: Scene) {
    let order = order(scene)
    guard !order.isEmpty else { return }
    let row = scene.selected.flatMap(order.firstIndex).map { moved($0, move, count: order.count) }
    state.selectedHost = scene.nodes[order[row ?? 0]].id
  }

  /// The ways to display the nodes, from most to least detailed.
  private enum Form {
    /// Each node gets its own line.
    case rows(NodeColumns)
    /// A square for each node.
    case grid
    case summary(GossipSummary)
  }

  private static func form(_ scene: Scene, _ size: Size) -> Form {
    if NodeGridView.fits(scene, size) { return .grid }
    let (groups, name) = (groups(scene), scene.nameWidth)
    let area = Rect(size).inset(left: 1, top: 1)
    return NodeColumns(groups, name: name, in: area).map(Form.rows)
      ?? .summary(GossipSummary(groups, selected: scene.selected, name: name, in: area))
  }

  static func dials(_ simulation: Simulation) -> [Dial] {
    simulation.settings.actsOnGossip
      ? GossipDials.all(simulation) : FailoverDial.make(simulation).map { [$0] } ?? []
  }

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    if scene.showsLeaderPicture { return FailoverPanel.draw(scene, &canvas) }
    if scene.isInSpotlight(id), canvas.width >= 60, canvas.height >= 12 {
      let text = DetectorText(scene)
      let hasTree = GossipPicture.hasTree(scene, in: canvas.bounds.size)
      let rule = Phrase.longest(text.roundNotes, within: canvas.width - 16)
      drawTitle(
        id.title(in: scene.simulation), note: hasTree ? rule : note(scene, canvas.width), scene,
        &canvas)
      return ZoomFrame.draw(scene, sentences: text.sentences, &canvas) {
        hasTree ? GossipPicture.drawWithTree(scene, &$0) : GossipPicture.draw(scene, &$0)
      }
    }
    if GossipPicture.isOnlyTree(scene, in: canvas.bounds.size) {
      drawTitle(id.title(in: scene.simulation), note: note(scene, canvas.width), scene, &canvas)
      let (sentences, rows) = (DetectorText(scene).sentences, scene.nodes.count)
      return ZoomFrame.draw(scene, sentences: sentences, pictureRows: rows, &canvas) { picture in
        picture.inside(picture.bounds.inset(left: 1, top: 1, right: 1)) {
          HeartbeatTree(scene)?.draw(&$0)
        }
      }
    }
    switch form(scene, canvas.bounds.size) {
    case .grid:
      drawTitle("Gossip", note: NodeGridView.note(scene), scene, &canvas)
      NodeGridView.draw(scene, &canvas)
    case .summary(let summary):
      drawTitle(id.title(in: scene.simulation), note: note(scene, canvas.width), scene, &canvas)
      summary.draw(scene, &canvas)
    case .rows(let columns):
      let below = canvas.bounds.inset(left: 2, top: columns.end, right: 1)
      let legend = DetectorText(scene).legend
      // If the only free row is needed for an event, the title names the thresholds.
      let hasLegendRow =
        !legend.isEmpty && below.height > (events(scene, below.size).isEmpty ? 0 : 1)
      drawTitle(
        id.title(in: scene.simulation),
        note: note(scene, canvas.width, legend: hasLegendRow ? [] : legend),
        scene, &canvas)
      guard !columns.rows.isEmpty else { return }
      drawLocations(scene, columns, &canvas)
      canvas.inside(below) { part in
        if hasLegendRow { part.phrase(0, 0, .longest(legend, within: part.width)) }
        let top = (hasLegendRow ? 1 : 0) + (part.height >= 5 ? 1 : 0)
        part.lines(0, top, events(scene, part.bounds.inset(top: top).size))
      }
    }
  }

  /// - Parameter legend: Wordings of the bars' legend, if the note has to hold it.
  private static func note(_ scene: Scene, _ width: Int, legend: [Phrase] = []) -> Phrase {
    note(scene, within: width - id.title(in: scene.simulation).columns - 9, legend: legend)
  }

  static func note(_ scene: Scene, within room: Int, legend: [Phrase] = []) -> Phrase {
    let title = id.title(in: scene.simulation)
    if let warning = deadObserver(scene, within: room) { return warning }
    var (notes, extras) = (scene.detection.notes(scene.settings), [Phrase]())
    if scene.settings.actsOnGossip, let observer = scene.observer {
      let words = (Heartbeats.hasTraces(scene) ? ["heartbeats that reach "] : []) + ["seen by "]
      notes = words.map { .soft($0) + scene.label(scene.nodes[observer]) }
      extras = [.key("o") + .soft(" observer")]
    } else if scene.situation.isPartitioned, scene.detection.exists,
      scene.settings.storage.engine == .primaryReplica
    {
      // Each side of a partition hears other nodes.
      notes = [.soft("seen by a majority of voters"), .soft("seen by a majority")]
    }
    if title != scene.detection.title, scene.detection.exists {
      notes = notes.map { .soft(scene.detection.title + ": ") + $0 } + notes
    }
    func with(_ extras: [Phrase]) -> [Phrase] {
      extras.flatMap { extra in notes.map { [$0, extra].joined("   ") } }
    }
    let stale = Phrase.strong("☆") + .soft(" stale \(scene.leaders.word)")
    // Traces need their name more than their threshold or a key.
    guard !Heartbeats.hasTraces(scene) || scene.leaders.isSplit else {
      let named = (legend + extras).map { notes[0] + "   " + $0 }
      return .longest(named + notes, within: room)
    }
    let wordings = scene.leaders.isSplit ? with([stale]) : with(legend) + legend + with(extras)
    return .longest(wordings + notes, within: room)
  }

  /// Says that the observer which the user chose is down, and how to get another.
  static func deadObserver(_ scene: Scene, within width: Int) -> Phrase? {
    guard scene.settings.actsOnGossip, !scene.hidesCause, let observer = scene.observer,
      case let node = scene.nodes[observer], node.id == scene.state.observer, node.state != .up
    else { return nil }
    let wordings = [
      ("observer \(node.name) is down, and hears nothing", "choose another"),
      ("observer \(node.name) is down", "another"), ("\(node.name) is down", "observer"),
    ]
    return .longest(
      wordings.map { .bold($0, .failed) + "   " + .key("o") + .soft(" " + $1) }, within: width)
  }

  /// The latest events. If two nodes both claim to be the leader, their election terms come first.
  private static func events(_ scene: Scene, _ size: Size) -> [Phrase] {
    let isSplit = scene.leaders.isSplit && scene.leaders.groups == 1
    let terms =
      isSplit ? scene.simulation.locationNames.indices.compactMap { term(in: $0, scene) } : []
    // The event log names faults, which a learner may have to find.
    guard !scene.hidesCause else { return terms }
    return terms
      + RecentEvents.lines(scene.simulation, width: size.width, rows: size.height - terms.count)
  }

  /// Names the leader that a location follows, and that leader's term.
  static func term(in location: Int, _ scene: Scene) -> Phrase? {
    let side = scene.simulation.side(ofLocation: location)
    let leadership = scene.simulation.leaderships.last {
      side.contains($0.host) && scene.leaders.leads[$0.host] != nil
    }
    guard let leadership else { return nil }
    let isStale = scene.leaders.leads[leadership.host]?.claims ?? 0 > 0
    return .bold(scene.simulation.shortLocationNames[location], .location(location))
      + .soft(isStale ? " still follows " : " follows ") + scene.label(leadership.host)
      + .strong(", term \(leadership.term)")
  }

  // MARK: Locations

  /// The columns that the pointer, the shortest bar, the load and the gaps take in a node's row.
  private static let besideStatus = 14
  /// The width, without the name, in which a row has room for any status too.
  private static let fullRow = besideStatus + NodeMark.unreachable.columns + 1

  private static func drawLocations(_ scene: Scene, _ columns: NodeColumns, _ canvas: inout Canvas)
  {
    let width = columns.rows[0].frame.width - scene.nameWidth
    // Show the load only if there is room for its label, either in the box's bottom border or in
    // the heading, and beside the words of every running node's status.
    var hasRoom: Bool {
      columns.rows.allSatisfy { index, _ in
        scene.nodes[index].state != .up
          || max("● alive".columns, NodeMark.phrase(scene, index).columns) + besideStatus <= width
      }
    }
    let showsLoad =
      columns.isBoxed
      || columns.frames.allSatisfy { $0.width >= fullRow } && (width >= fullRow || hasRoom)
    let showsHints = columns.isBoxed && width >= 36 && scene.settings.storage.engine == .leaderless
    let headings = LocationHeadings(scene)
    // All headings get the same room, so that they use the same words.
    let narrowest = columns.frames.map(\.width).min()!
    for (location, frame) in columns.frames.enumerated() {
      canvas.inside(frame) { part in
        if columns.isBoxed {
          part.frame(Style(.location(location)))
          part.phrase(2, 0, " " + headings.phrase(location, width: narrowest - 6) + " ")
          part.phraseRight(
            part.width - 1, part.height - 1, .soft(showsHints ? " ops/s  hints " : " ops/s "))
        } else {
          part.phrase(1, 0, headings.phrase(location, width: narrowest - (showsLoad ? 8 : 1)))
          if showsLoad { part.textRight(part.width - 1, 0, "ops/s", .soft) }
        }
      }
      guard location + 1 < columns.frames.count else { continue }
      let gap = columns.frames[location + 1].x - frame.maxX
      let height = frame.height - (columns.isBoxed ? 2 : 1)
      canvas.inside(Rect(x: frame.maxX, y: frame.y + 1, width: gap, height: height)) {
        drawLink(scene, from: location, &$0)
      }
    }
    for (index, frame) in columns.rows {
      canvas.inside(frame) { drawRow(scene, index, load: showsLoad, hints: showsHints, &$0) }
      canvas.clickable(frame, .host(scene.nodes[index].id))
    }
  }

  /// Draws the link to the next location, with its latency or a partition marker.
  static func drawLink(_ scene: Scene, from: Int, _ canvas: inout Canvas) {
    let outbound = scene.simulation.links(from: from, to: from + 1)
    let inbound = scene.simulation.links(from: from + 1, to: from)
    guard outbound.pairs > 0 else { return }
    let middle = (canvas.height - 1) / 2
    func centered(_ y: Int, _ text: Phrase) {
      if text.columns <= canvas.width { canvas.phrase((canvas.width - text.columns) / 2, y, text) }
    }
    guard outbound.blocked + inbound.blocked == 0 else {
      let isPartial = max(outbound.blocked, inbound.blocked) < outbound.pairs
      // Some links still work, so the scissors belong beside the nodes that are apart.
      guard !isPartial else {
        guard canvas.width >= "partly".columns else { return }
        centered(middle, .bold("partly", .failed))
        return centered(middle + 1, .bold("apart", .failed))
      }
      for y in 0..<canvas.height { centered(y, Phrase("┊", Style(.failed))) }
      // For a one-way partition, draw an arrow in the direction that messages can still travel.
      centered(
        middle, .bold(outbound.blocked == 0 ? "→" : inbound.blocked == 0 ? "←" : "✂", .failed))
      return
    }
    guard canvas.width >= 3 else { return }
    canvas.hline(0, middle, canvas.width, .soft, "━")
    // A fault on only some of the links is marked at its node.
    let isDegraded = max(outbound.degraded, inbound.degraded) == outbound.pairs
    let added = isDegraded ? Double(max(outbound.added, inbound.added)) : 0
    if added == 0, isDegraded, !scene.hidesCause {
      centered(middle + 1, .strong("lossy"))
    } else if let latency = outbound.latency {
      let text = NumberFormat.duration(seconds: (latency + added) / 1e9)
      centered(middle + 1, Phrase(text, added > 0 ? .strong : .soft))
    }
  }

  // MARK: Nodes

  static func drawRow(
    _ scene: Scene, _ index: Int, load: Bool, hints: Bool, _ canvas: inout Canvas
  ) {
    let node = scene.nodes[index]
    let name = scene.nameWidth
    drawName(scene, index, &canvas, 0, 0)
    var x = name + 2
    if canvas.width - name >= 34 {
      if scene.replicas.contains(node.id) { canvas.put(x, 0, "◆", .strong) }
      x += 2
    }
    let loadEnd = canvas.width - (hints ? 8 : 1)
    // The longest node status, `✗ unreachable`, takes 13 columns. If there isn't that much room,
    // show only the status symbol.
    let hasTraces = Heartbeats.hasTraces(scene)
    let longest = hasTraces ? "looks alive".columns + 1 : 14
    let words = canvas.width - name >= fullRow && load ? longest + 5 + (hints ? 7 : 0) : longest
    let hasWords = canvas.width - x - words >= (hasTraces ? -1 : 4)
    var status = hasWords ? NodeMark.phrase(scene, index) : NodeMark.symbol(scene, index)
    if hasTraces, hasWords {
      (x, status) = drawTrace(scene, index, before: status, x: x, room: words, &canvas)
    } else {
      let bar = SilenceBar(scene, width: min(30, canvas.width - x - (hasWords ? words : 3)))
      if hasTraces, index != scene.observer {
        Heartbeats.drawTrace(scene, index, &canvas, x: x, width: bar.width)
      } else if let silence = scene.silence(index) {
        bar.draw(silence, scene.colors[node], &canvas, x: x, y: 0)
      } else if scene.settings.actsOnGossip, index == scene.observer, bar.width >= 4 {
        canvas.text(x, 0, bar.width >= 6 ? "itself" : "self", .soft)
      }
      x += bar.width + 1
    }
    let served = Int(node.servedPerSecond.rounded())
    // The rate is an average over 3s, so at first that of a gray node is of its healthy past.
    let isOutdated =
      node.gray && served > 0 && !scene.hidesCause
      && scene.disruptions.contains {
        $0.host == node.name && $0.action.degradation == .gray && scene.now - $0.at < .seconds(4)
      }
    let rates =
      node.state == .up && !isOutdated
      ? [NumberFormat.count(served), NumberFormat.compact(served)] : ["-"]
    // Gossip's verdict tells who is across a partition, once it has one and that is shown.
    let hasVerdict =
      scene.settings.actsOnGossip && status != scene.leaders.mark(node.id)
      && (scene.belief(index) != .alive || scene.hidesCause)
    let isAcross =
      hasWords && !hasVerdict
      && !scene.simulation.reachable(scene.simulation.clientHosts[node.location], node.id)
    let scissors = Phrase.bold(isAcross ? " ✂" : "", .failed)
    if status.columns <= 11 { status += scissors }
    // The load of a running node is never left out. It gets shorter first, and then the status does.
    if load, node.state == .up, x + status.columns + rates.last!.columns >= loadEnd {
      status = NodeMark.symbol(scene, index) + (status == NodeMark.unreachable ? "" : scissors)
    }
    x = canvas.phrase(x, 0, status)
    if load, let rate = rates.first(where: { loadEnd - $0.columns > x }) {
      canvas.textRight(loadEnd, 0, rate, node.state == .up ? .text : .soft)
    }
    guard hints else { return }
    canvas.textRight(
      canvas.width - 1, 0, NumberFormat.count(node.hintsAwaited),
      node.hintsAwaited > 0 ? .strong : .soft)
  }

  /// Draws a node's trace, or says that it is the observer. Returns the status that follows, and its
  /// column. In a narrow column, a long status takes the place of the trace.
  ///
  /// - Parameter room: The columns to leave free for the status and the figures.
  private static func drawTrace(
    _ scene: Scene, _ index: Int, before status: Phrase, x: Int, room: Int, _ canvas: inout Canvas
  ) -> (x: Int, status: Phrase) {
    // The trace stands for the symbol of a node that is believed alive.
    let isPlain = ["●", "◐"].contains(status.parts[0].text)
    let word = isPlain ? Phrase(String(status.text.dropFirst(2))) : status
    let usual = min(29, max(Heartbeats.traceWidths.usual, canvas.width - x - room))
    let width = min(usual, canvas.width - x - 1 - word.columns)
    guard width >= Heartbeats.traceWidths.least else { return (x, word) }
    guard index == scene.observer else {
      Heartbeats.drawTrace(scene, index, &canvas, x: x, width: width)
      return (x + width + 1, word)
    }
    let (role, rest) = ("observer", word.text == "alive" ? "" : word)
    let end = x + max(width, role.columns) + 1
    guard scene.nodes[index].state == .up, rest.isEmpty || end + rest.columns <= canvas.width else {
      return (x + width + 1, rest)
    }
    canvas.text(x, 0, role, .soft)
    return (end, rest)
  }

  /// Draws a node's name, after a column for the pointer.
  static func drawName(_ scene: Scene, _ index: Int, _ canvas: inout Canvas, _ x: Int, _ y: Int) {
    if index == scene.selected { canvas.pointer(x, y) }
    let width = scene.nameWidth
    canvas.phrase(x + 1, y, scene.label(scene.nodes[index], width: width), end: x + 1 + width)
  }

}
