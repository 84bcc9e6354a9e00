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
      let isHealthy = belief == .alive && scene.facts(of: scene.nodes[index]).isSound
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
    if scene.isInSpotlight(id), canvas.width >= 60, canvas.height >= 12 {
      guard !FailoverZoom.isShown(scene.simulation) else {
        return FailoverZoom.draw(scene, &canvas)
      }
      let text = DetectorText(scene)
      let rule =
        SilenceChart(scene) == nil ? "" : Phrase.longest(text.roundNotes, within: canvas.width - 16)
      drawTitle(
        id.title(in: scene.simulation), note: rule.isEmpty ? note(scene, canvas.width) : rule,
        scene, &canvas)
      return ZoomFrame.draw(scene, sentences: text.sentences, &canvas) {
        GossipPicture.draw(scene, &$0)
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
      summary.draw(scene.viewpoint, &canvas)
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
    var (notes, extras) = (scene.detection.notes(scene.settings), [Phrase]())
    if let note = observerNote(scene.viewpoint) {
      (notes, extras) = ([note], [.key("o") + .soft(" observer")])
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
    let legend = Heartbeats.hasTraces(scene) ? [] : legend
    let wordings = scene.leaders.isSplit ? with([stale]) : with(legend) + legend + with(extras)
    return .longest(wordings + notes, within: room)
  }

  /// Such as `as n1 sees it`. Nil without gossip, or without a running node.
  static func observerNote(_ view: Viewpoint) -> Phrase? {
    guard view.scene.settings.actsOnGossip, let observer = view.observer else { return nil }
    return .soft("as ") + view.scene.label(view.scene.nodes[observer]) + .soft(" sees it")
  }

  /// The latest events. If two nodes both claim to be the leader, their election terms come first.
  private static func events(_ scene: Scene, _ size: Size) -> [Phrase] {
    let isSplit = scene.leaders.isSplit && scene.leaders.groups == 1
    let terms =
      isSplit ? scene.simulation.locationNames.indices.compactMap { term(in: $0, scene) } : []
    return terms
      + RecentEvents.lines(scene, width: size.width, rows: size.height - terms.count)
  }

  /// Names the leader to which a location's writes go, and that leader's term.
  static func term(in location: Int, _ scene: Scene) -> Phrase? {
    guard let route = RequestRoute(.write, from: location, scene.simulation), route.obstacle == nil,
      let leadership = scene.simulation.leaderships.last(where: { $0.host == route.leader })
    else { return nil }
    let isStale = scene.leaders.leads[leadership.host]?.claims ?? 0 > 0
    return .bold(scene.simulation.shortLocationNames[location], .location(location))
      + .soft(isStale ? " still follows " : " follows ") + scene.label(leadership.host)
      + .strong(", term \(leadership.term)")
  }

  // MARK: Locations

  /// The columns that the pointer, the shortest bar, the load and the gaps take in a node's row.
  private static let besideStatus = 14
  /// The width, without the name, in which a row has room for any status too.
  static let fullRow = besideStatus + NodeMark.width + 1

  private static func drawLocations(_ scene: Scene, _ columns: NodeColumns, _ canvas: inout Canvas)
  {
    let width = columns.rows[0].frame.width - scene.nameWidth
    // Show the load only if there is room for its label, either in the box's bottom border or in
    // the heading, and beside the words of every running node's status.
    var hasRoom: Bool {
      columns.rows.allSatisfy { index, _ in
        scene.nodes[index].state != .up
          || max("● alive".columns, NodeMark.phrase(scene.viewpoint, index).columns) + besideStatus
            <= width
      }
    }
    let showsLoad =
      columns.isBoxed
      || columns.frames.allSatisfy { $0.width >= fullRow } && (width >= fullRow || hasRoom)
    let showsHints = columns.isBoxed && width >= 36 && scene.settings.storage.engine == .leaderless
    // All headings get the same room, so that they use the same words.
    let narrowest = columns.frames.map(\.width).min()!
    let isStacked = columns.frames.last!.y > columns.frames[0].y
    let headings = LocationHeadings(scene).names(
      width: narrowest - (columns.isBoxed ? 6 : showsLoad ? 8 : 1) - (isStacked ? 2 : 0))
    for (location, frame) in columns.frames.enumerated() {
      canvas.inside(frame) { part in
        if columns.isBoxed {
          part.frame(Style(.location(location)))
          let link = isStacked ? LinkLine.prefix(of: location, scene) : ""
          part.phrase(2, 0, " " + link + headings[location] + " ")
          part.phraseRight(
            part.width - 1, part.height - 1, .soft(showsHints ? " ops/s  hints " : " ops/s "))
        } else {
          part.phrase(1, 0, headings[location])
          if showsLoad { part.textRight(part.width - 1, 0, "ops/s", .soft) }
        }
      }
      guard location + 1 < columns.frames.count, !isStacked else { continue }
      let width = columns.frames[location + 1].x - frame.maxX
      let gap = Rect(x: frame.maxX, y: frame.y, width: width, height: frame.height)
      let middle = frame.y + (frame.height - (columns.isBoxed ? 1 : 0)) / 2
      LinkLine.draw(after: location, in: gap, y: middle, scene, &canvas)
    }
    let row = NodeRow(view: scene.viewpoint, name: scene.nameWidth)
    for (index, frame) in columns.rows {
      canvas.inside(frame) { row.draw(index, load: showsLoad, hints: showsHints, &$0) }
      canvas.clickable(frame, .host(scene.nodes[index].id))
    }
  }

  /// Draws a node's name, after a column for the pointer.
  static func drawName(_ scene: Scene, _ index: Int, _ canvas: inout Canvas, _ x: Int, _ y: Int) {
    if index == scene.selected { canvas.pointer(x, y) }
    let width = scene.nameWidth
    canvas.phrase(x + 1, y, scene.label(scene.nodes[index], width: width), end: x + 1 + width)
    canvas.phrase(x + 1 + width, y, NodeMark.scissors(scene.nodes[index], scene))
  }
}
