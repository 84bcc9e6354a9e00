import CellUI
import ClusterSim
import Formatting
import Plots

/// Draws a large cluster as one square per node. A square lights up when its node learns of a
/// failure through gossip.
enum NodeGridView {
  static func isShown(_ scene: Scene) -> Bool { scene.present >= GossipSnapshot.minNodes }

  /// Whether the nodes can be drawn as a grid of squares. This requires a large cluster and a panel
  /// with room for every node.
  static func fits(_ scene: Scene, _ size: Size) -> Bool {
    hasSquares(scene) && size.height >= 6 && grid(scene, size).isComplete
  }

  static func hasSquares(_ scene: Scene) -> Bool { isShown(scene) && scene.settings.actsOnGossip }

  /// Whether the cost panel shows how news of a failure spreads by gossip. The panel shows this
  /// until 10s after all nodes have learned of the failure.
  static func showsGossipSpread(_ scene: Scene) -> Bool {
    guard hasSquares(scene), let fault = scene.gossip.fault else {
      return false
    }
    // Among several faults, it matters more which of them harms clients.
    if scene.disruptions.count > 1, scene.diagnosis.affectsClients, scene.lesson == nil {
      return false
    }
    return fault.agreement.map { scene.now - $0 < .seconds(10) } ?? true
  }

  private static func grid(_ scene: Scene, _ size: Size) -> NodeGrid {
    NodeGrid(
      scene.gossip.nodes.map(\.count),
      in: Rect(x: 2, y: 2, width: size.width - 3, height: size.height - 2))
  }

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    let grid = grid(scene, Size(width: canvas.width, height: canvas.height))
    for (location, name) in scene.simulation.shortLocationNames.enumerated() {
      let frame = grid.frames[location]
      let title = .bold(name, .location(location)) + " " + count(in: location, scene)
      canvas.phrase(frame.x, 1, title, end: frame.maxX + 6)
      drawSquares(of: location, as: location, in: grid, scene, &canvas)
    }
    for (location, (frame, next)) in zip(grid.frames, grid.frames.dropFirst()).enumerated()
    where scene.links[after: location].isPartitioned {
      let gap = Rect(x: frame.maxX, y: 2, width: next.x - frame.maxX, height: canvas.height - 2)
      LinkLine.draw(after: location, in: gap, y: gap.y + gap.height / 2, scene, &canvas)
    }
  }

  /// Such as `500 nodes`, or `212 of 499 suspect`. A square has no room for scissors, so they follow.
  static func count(in location: Int, _ scene: Scene) -> Phrase {
    let (gossip, nodes) = (scene.gossip, scene.gossip.nodes[location])
    let beyond = NodeMark.beyondPartition(in: location, scene)
    guard gossip.subject != nil else { return .strong("\(nodes.count)") + " nodes" + beyond }
    let others = nodes.count { scene.nodes[$0.index].state == .up }
    let (heard, dead) = (gossip.counts[location], gossip.declaredCounts[location])
    return .strong("\(dead == 0 ? heard : dead)")
      + " of \(others) \(dead == 0 ? "suspect" : "say dead")" + beyond
  }

  /// - Parameter part: Which of the grid's frames is the location's.
  static func drawSquares(
    of location: Int, as part: Int, in grid: NodeGrid, _ scene: Scene, _ canvas: inout Canvas
  ) {
    let nodes = scene.gossip.nodes[location]
    grid.draw(part, nodes.map { color($0, location, scene) }, &canvas)
    // Of two nodes that share a cell, the upper one is declared last, so a click selects it.
    for (number, node) in nodes.enumerated().reversed() {
      canvas.clickable(grid.square(part, number), .host(scene.nodes[node.index].id))
    }
  }

  private static func color(
    _ node: (index: Int, heard: GossipSnapshot.Awareness), _ location: Int, _ scene: Scene
  ) -> (role: Role, shade: UInt8) {
    let host = scene.nodes[node.index]
    if host.state != .up { return (.failed, 0) }
    guard scene.gossip.subject != nil else { return (.location(location), 0) }
    return switch node.heard {
    case .unaware: (.location(location), 13)
    case .justHeard: (.strong, 0)
    case .suspects: (.stale, 0)
    case .declaredDead: (.location(location), 0)
    }
  }

  static func note(_ scene: Scene) -> Phrase {
    guard let subject = scene.gossip.subject else {
      return .soft("one square per node  ") + .key("K") + .soft(" kill one")
    }
    return .soft("what the nodes think of ") + .bold(subject.name, .failed)
  }

  // MARK: Panel 6

  /// The legend for the colors of the squares, or for those of the chart if the screen has no room
  /// for the squares.
  static func legend(_ scene: Scene, screen: Size) -> Phrase {
    let locations = scene.simulation.locationNames.indices
    let layout = Layout(screen, scene.state, scene.simulation, scene.lesson)
    func squares(_ shade: UInt8) -> Phrase {
      locations.reduce("") { $0 + Phrase("■", Style(.location($1), shade: shade)) }
    }
    let charted = Phrase("■", Style(.stale)) + .soft(" suspected  ") + squares(0) + .soft(" dead")
    guard layout.tile(of: .nodes).map({ fits(scene, $0.frame.size) }) ?? !layout.map.isEmpty else {
      return note(scene) + "  " + charted
    }
    let heard = Phrase("■", Style(.strong)) + .soft(" just heard  ")
    return squares(13) + .soft(" alive  ") + heard + charted
  }

  static func drawGossipSpread(_ scene: Scene, _ canvas: inout Canvas) {
    guard let fault = scene.gossip.fault, let subject = scene.gossip.subject else { return }
    let record = scene.gossipSpread
    let width = canvas.width >= 100 ? canvas.width * 52 / 100 : canvas.width / 2 - 2
    let rows = canvas.height - 2
    let known = max(record.counts.last?.at ?? fault.at, fault.at + .seconds(5))
    let end = record.isOver(scene.nodes) ? known : max(scene.now, known)
    func instant(_ x: Double) -> Instant {
      fault.at
        + SimDuration(nanoseconds: Int64(Double((end - fault.at).nanoseconds) * x / Double(width)))
    }
    canvas.inside(Rect(x: 1, y: 1, width: width, height: rows)) { part in
      part.hline(0, rows - 1, width, Style(.track), "▁")
      part.hline(0, 0, width, Style(.track), "·")
      part.text(0, 0, "all ", .soft)
      for x in 0..<part.width {
        let at = instant(Double(x) + 0.5)
        guard let (declared, suspecting) = record.beliefs(at: at) else { continue }
        let counts = declared.enumerated().map { (Role.location($0), $1) } + [(.stale, suspecting)]
        // Even the first few nodes get a sliver, and a prediction is dim.
        let layers = counts.map { role, count -> Canvas.Layer in
          let height = count / Double(max(1, scene.up)) * Double(rows)
          return (count > 0.01 ? max(height, 0.07) : 0, role, at > scene.now ? 13 : 0)
        }
        for row in 0..<max(0, rows) { part.stack(layers, x: x, row: row) }
      }
    }
    let y = 1 + rows
    canvas.phrase(1, y, ActionRows.mark(of: fault, scene) + .soft(" " + short(fault.at)))
    let now = (0..<width).last { instant(Double($0)) <= scene.now } ?? 0
    if scene.now < end {
      if now >= 9, now + 6 < width { canvas.phrase(1 + now, y, .strong("▲ now")) }
      let isAhead = record.counts.last.map { $0.at > scene.now } ?? false
      if isAhead, now + 18 < width { canvas.textRight(1 + width, y, "run ahead", .soft) }
    } else {
      canvas.textRight(1 + width, y, scene.now == end ? "now" : short(end), .soft)
    }
    let milestones = timeline(fault, subject, scene).prefix(rows + 1)
    canvas.lines(width + 5, 1, milestones, end: canvas.width - 1)
  }

  private static func isDetectedByAll(_ scene: Scene) -> Bool {
    scene.gossip.counts.reduce(0, +) >= scene.up
  }

  /// Returns the milestones in the spread of gossip about a failure, both past and predicted.
  private static func timeline(
    _ fault: FaultTimeline, _ subject: HostView, _ scene: Scene
  ) -> [Phrase] {
    var events: [(at: Instant, words: Phrase, later: String)] = [
      (fault.at, Phrase("\(subject.name) dies"), "")
    ]
    if let first = fault.firstSuspicion {
      events.append((first, "first suspected", ""))
    }
    let record = scene.gossipSpread
    if let half = record.time(of: 0.5, of: scene.up) {
      events.append((half, "suspected by 50% of nodes", "50% will suspect it"))
    }
    if let all = record.time(of: 1, of: scene.up) {
      events.append((all, "suspected by all nodes", "all will suspect it"))
    }
    if let agreement = fault.agreement { events.append((agreement, "declared dead by all", "")) }
    var takeaway: [Phrase] = [.strong("Each node gossips to a few peers.")]
    if case .partitioned(_, let since) = scene.situation.status {
      events.append((since, .bold("network partitioned", .failed), ""))
      if !isDetectedByAll(scene) {
        takeaway = [
          .strong("Gossip can't cross the partition."),
          .strong("Detection is local to a partition."),
        ]
      }
    }
    return events.sorted { $0.at < $1.at }.map {
      .soft(short($0.at).rightAligned(7) + "  ")
        + ($0.at > scene.now ? .soft($0.later) : $0.words)
    } + takeaway
  }

  /// Formats a time as seconds, or as minutes and seconds from 100s on.
  private static func short(_ at: Instant) -> String {
    at.seconds < 99.95
      ? NumberFormat.fixed(at.seconds, 1) + "s" : NumberFormat.clock(wholeSeconds: at)
  }
}
