import CellUI
import ClusterSim
import Studies

/// The map of a cluster with one leader. The wires of the requests run above the nodes, and the leader's
/// log below them.
///
///      ╭ clients ─────────╮   │   ╭ clients ──────────╮
///      │ reads and writes │   │   │ 100% get no answer│
///      ╰────────┬─────────╯   │   ╰─────────┬─────────╯
///               ▼             ✗─────────────╯
///      ╭ n1 ──────────────╮   │   ╭ n2 ───────────────╮
///      │ ★ primary        │   │   │ replica           │
///      │ 718 at risk      │   │   │ 12s behind        │
///      ╰────────┬─────────╯   │   ╰───────────────────╯
///               ╰─ its log ───✗
struct LeaderMap {
  private let scene: Scene
  private let frames: Frames
  private let picture: LeaderPicture

  /// The clients' boxes, their wires, the nodes and the log.
  static let pictureRows = 3 + 3 + LeaderPicture.cardRows + 2

  init(_ scene: Scene, _ frames: Frames, _ glyphs: Glyphs) {
    (self.scene, self.frames, picture) = (scene, frames, LeaderPicture(scene, glyphs))
  }

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    guard let frames = Frames(count: scene.simulation.locationNames.count, in: canvas.bounds)
    else { return }
    LeaderMap(scene, frames, canvas.glyphs).draw(&canvas)
  }

  private func draw(_ canvas: inout Canvas) {
    var rows = RowShares(canvas.height - 1, least: [6, 1 + Self.pictureRows])
    rows.grow(0, to: 7)
    rows.grow(1, to: 3 + Self.pictureRows)
    rows.spread(over: [0, 1])
    let bands = rows.bands(width: canvas.width)
    frames.draw(scene, linkY: bands[1].y, &canvas)
    ClientsBand.draw(scene, frames, in: bands[0], &canvas)
    frames.drawTitle(of: RingPanel.self, title, in: bands[1], scene, &canvas) {
      .longest([picture.caption(width: $0)], within: $0)
    }
    drawPicture(in: bands[1].inset(top: 1), &canvas)
  }

  /// Draws the clients' boxes, the nodes, and the wires between them.
  func drawPicture(in band: Rect, _ canvas: inout Canvas) {
    let top = band.y + (band.height - Self.pictureRows) / 2
    let cards = picture.drawCards(picture.hosts, frames, y: top + 6, &canvas)
    drawRequests(to: cards, y: top, &canvas)
    drawLog(between: cards, &canvas)
  }

  /// The rows of `drawGroup`, with the frames' borders.
  static let groupRows = 1 + 1 + LeaderPicture.cardRows + 2 + 1 + 2 + 1

  /// Draws only the followed key's group: its members, the log between them, and the votes.
  func drawGroup(_ canvas: inout Canvas) {
    let box = frames.boxes[0]
    frames.draw(scene, linkY: box.y + 1, &canvas)
    let hosts = scene.replicas.sorted().map(scene.shown)
    let top = box.y + 2 + (box.height - Self.groupRows) / 2
    drawLog(between: picture.drawCards(hosts, frames, y: top, &canvas), &canvas)
    guard scene.settings.storage.engine != .multiPrimary else { return }
    VotesPanel.drawVotes(scene, frames, in: box.inset(bottom: 1).splitBottom(2).bottom, &canvas)
  }

  private var title: String {
    let full = "Replication" + picture.subtitle
    return full.utf8.count + 4 <= frames.width ? full : "Replication"
  }

  /// Draws a box for each data center's clients, or one for their reads and one for their writes if those part.
  private func drawRequests(to cards: [NodeID: Rect], y: Int, _ canvas: inout Canvas) {
    var starts: [(wire: Wire, start: Point)] = []
    for location in frames.boxes.indices {
      let wires = Wire.all(from: location, scene)
      let widest = max(39, (wires.map { $0.words[0].columns + 4 }.max() ?? 0) | 1)
      let boxes = frames.row(wires.count, in: location, widths: 1...widest, y: y, height: 3) ?? []
      for (wire, box) in zip(wires, boxes) {
        canvas.inside(box) {
          $0.frame(Style(.location(location)))
          $0.phrase(1, 0, .bold(" \(wire.kind?.plural ?? "clients") ", .location(location)))
          $0.centered(1, wire.words)
        }
        if wire.route != nil { canvas.put(box.middle, y + 2, "┬", Style(.location(location))) }
        starts.append((wire, Point(box.middle, y + 2)))
      }
    }
    Wire.draw(starts, bends: y + 3...y + 4, frames, scene, &canvas) { wire, route, _ in
      ends(of: route, from: wire.location).compactMap { cards[$0] }.map { Point($0.middle, y + 5) }
    }
  }

  /// The leader, or else the replicas that may answer.
  private func ends(of route: RequestRoute, from location: Int) -> [NodeID] {
    route.leader.map { [$0] }
      ?? picture.members.map(\.host).filter {
        let host = scene.simulation.host($0)
        return host.location == route.end && host.state == .up
          && scene.simulation.areConnected(scene.simulation.clientHosts[location], $0)
      }
  }

  /// Draws the way of the latest leader's log, to each running replica that follows it or to the partition
  /// before that.
  private func drawLog(between cards: [NodeID: Rect], _ canvas: inout Canvas) {
    guard let leader = (picture.latest?.host).map(scene.simulation.host), leader.state == .up,
      picture.members.contains(where: { $0.host == leader.id && $0.leads }),
      let source = cards[leader.id]
    else { return }
    var (lines, ends) = (JoinedLines(), [Int]())
    let start = [Point(source.middle, source.maxY - 1), Point(source.middle, source.maxY + 1)]
    for member in picture.members
    where !member.leads && !member.isPrimary && !scene.divergedNodes.contains(member.host) {
      let host = scene.simulation.host(member.host)
      guard let card = cards[host.id], host.state == .up else { continue }
      if scene.simulation.reachable(leader.id, host.id) {
        let end = Point(card.middle, card.maxY)
        lines.add(start + [Point(end.x, end.y + 1), end], .soft)
        lines.end(at: end, "▲", .soft)
        ends.append(end.x)
      } else if let cut = scene.links.firstPartition(from: leader.location, to: host.location) {
        let end = Point(frames.line(after: cut), card.maxY + 1)
        lines.add(start + [end], .soft)
        lines.end(at: end, "✗", Style(.failed, .bold))
        ends.append(end.x)
      }
    }
    guard let nearest = ends.min(by: { abs($0 - source.middle) < abs($1 - source.middle) }) else {
      return
    }
    lines.draw(&canvas)
    canvas.put(source.middle, source.maxY - 1, "┬", Style(.location(leader.location)))
    let label = " its log "
    guard abs(nearest - source.middle) > label.count + 3 else { return }
    let x = nearest > source.middle ? source.middle + 2 : source.middle - 1 - label.count
    canvas.text(x, source.maxY + 1, label, .soft)
  }
}
