import CellUI
import ClusterSim
import Formatting
import Products
import Studies

/// Panel 2 of a cluster with one leader: each data center's clients, their wires, and a box with its nodes.
///
///       east clients                     │     west writes     west reads
///        │ reads and writes              │      │ 100% fail     │ 78% stale
///        │                               ✗──────╯               │
///      ╭─▼────────────────────────────╮  │    ╭─────────────────▼────────────╮
///      │▸n1 ★ primary                 │  ✂    │ n3 replica  16s behind       │
///      │ n2 replica  18ms behind      │  │    │                              │
///      ╰─ east ───────────────────────╯  │    ╰─ west ───────────────────────╯
struct LeaderPicture {
  private static let maxLocations = 3
  /// The rows of the title, the clients, their wires and a box's border.
  static let frameRows = 6
  /// The rows of a node's own box on the map.
  static let cardRows = 4

  private let scene: Scene
  let members: [GroupMember]
  let latest: Leadership?
  private var simulation: Simulation { scene.simulation }

  /// The rows of nodes in the fullest box, if the cluster began as one group of all its nodes in a few data
  /// centers. Otherwise nil. No action changes the answer, so none changes the layout.
  static func nodeRows(_ simulation: Simulation) -> Int? {
    let cluster = simulation.configuration
    let storage = cluster.settings.storage
    guard [.raft, .primaryReplica].contains(storage.engine),
      cluster.locations.count <= maxLocations,
      cluster.shards.isEmpty ? storage.shards == 1 : cluster.shards.count == 1
    else { return nil }
    // A Raft learner is in no group, but no spare either.
    let expected = cluster.nodes.count { storage.engine != .raft || $0.properties.votes }
    guard cluster.shards.first?.count ?? storage.n >= expected else { return nil }
    let counts = cluster.locations.map { place in cluster.nodes.count { $0.location == place.name }
    }
    // A lone box has room for three nodes in a row.
    return counts.count == 1 ? (counts[0] + 2) / 3 : counts.max()
  }

  init(_ scene: Scene, _ glyphs: Glyphs) {
    self.scene = scene
    members = GroupMember.all(in: scene.followedGroup, scene, glyphs)
    latest = scene.simulation.latestLeadership(ofGroup: scene.followedGroup)
  }

  /// What follows the panel's title: the program that manages failovers, or that there is one partition.
  var subtitle: String {
    if scene.settings.replication.decider == .controllers { return ", one partition" }
    return scene.product?.failoverManager.map { ", with " + $0 } ?? ""
  }

  /// The mode of replication and what it guarantees now.
  func caption(width: Int) -> Phrase {
    if simulation.hasSplitBrain { return .bold("✗ split brain", .failed) }
    let (replication, servers) = (scene.settings.replication, simulation.replicaGroups.joined())
    let level = scene.product?.writeLevels.first {
      $0.settings.first?.value == replication.mode.rawValue
    }
    let mode =
      scene.settings.storage.engine == .raft
      ? "Raft"
      : (level?.name ?? replication.mode.rawValue)
        + (servers.contains(where: \.hasFallenBack) ? ", now async" : "")
    guard replication.decider == .controllers, !servers.isEmpty else {
      return .soft(mode + ": ") + QuorumPanel.guarantee(scene, width: width - mode.columns - 2)
    }
    let count = servers.count(where: \.isInSync)
    let inSync = Phrase.bold("\(count) in sync", count < replication.minInSync ? .failed : .text)
    let state = inSync + .soft(", min.insync.replicas=\(replication.minInSync)")
    return .longest([.soft(mode + ", ") + state, state], within: width)
  }

  /// The nodes, and the voters of a site that would otherwise be empty.
  var hosts: [HostView] {
    let nodes = scene.nodes.filter { $0.state != .left }
    return nodes
      + scene.votes.voters.map(simulation.host).filter { voter in
        voter.kind != .storage && !nodes.contains { $0.location == voter.location }
      }
  }

  /// Where not all hosts have room, those with the lowest ranks are shown.
  private func rank(_ host: HostView) -> Int {
    host.id == scene.selectedHost?.id ? 0 : leads(host) ? 1 : isTroubled(host) ? 2 : 3
  }

  /// Draws the small picture, with its title.
  func draw(_ canvas: inout Canvas) {
    let title =
      scene.lesson?.picturedReplay.map { "Replayed with " + $0.name } ?? "Replication" + subtitle
    RingPanel.drawTitle(
      title, note: caption(width: canvas.width - title.columns - 10), scene, &canvas)
    let groups = hosts.byLocation(scene)
    let boxes = NodeBoxes(
      groups.map(\.count), clientRows: 3, in: canvas.bounds.inset(top: 1), isWide: true)
    boxes.draw(scene, &canvas)
    var places: [NodeID: Rect] = [:]
    for (location, (box, cells)) in zip(boxes.frames.boxes, boxes.cells).enumerated() {
      for (host, cell) in zip(groups[location].lowest(cells.count, by: rank), cells) {
        draw(host, as: boxes.isTall ? .twoRows : .row, in: cell, &canvas)
        places[host.id] = cell
      }
      guard simulation.locationNames != ["here"] else { continue }
      let name = scene.short(simulation.shortLocationNames[location], 10)
      canvas.phrase(box.x + 2, box.maxY - 1, .bold(" \(name) ", .location(location)))
    }
    drawWires(above: boxes, to: places, &canvas)
  }

  private func drawWires(above boxes: NodeBoxes, to places: [NodeID: Rect], _ canvas: inout Canvas)
  {
    var starts: [(wire: Wire, start: Point)] = []
    for location in boxes.cells.indices {
      let (wires, area) = (Wire.all(from: location, scene), boxes.clients(location).inset(left: 2))
      let width = (area.width + 1) / max(1, wires.count)
      for (index, wire) in wires.enumerated() {
        let x = area.x + index * width
        let title = NodeBoxes.clientsTitle(
          scene, location, width: width - 1, noun: wire.kind?.plural ?? "clients")
        // Of two wires, each needs its kind more than its data center.
        let kind = wire.kind.flatMap {
          title.text.hasSuffix($0.plural) ? nil : Phrase.soft($0.plural)
        }
        canvas.phrase(x, area.y, kind ?? title)
        let words = Phrase.longest(wire.words, within: width - 1)
        canvas.phrase(x + (words.columns + 2 < width ? 2 : 1), area.y + 1, words)
        starts.append((wire, Point(x, area.y)))
      }
    }
    let bend = boxes.frames.boxes[0].y - 1
    Wire.draw(starts, bends: bend...bend, boxes.frames, scene, &canvas) { wire, route, start in
      let box = boxes.frames.boxes[route.end]
      if let cell = route.leader.flatMap({ places[$0] }) {
        if cell.x > box.x + 1 { return [Point(cell.x + 1, box.y)] }
        if cell.y > box.y + 1 { return [Point(box.x, cell.y)] }
      }
      let local = starts.first { $0.wire.location == route.end && $0.wire.route == route }
      return [Point(local?.start.x ?? box.x + 2, box.y)]
    }
  }

  private func leads(_ host: HostView) -> Bool {
    host.id == latest?.host || scene.leaders.leads[host.id] != nil
  }

  private func isTroubled(_ host: HostView) -> Bool {
    !scene.facts(of: host).isSound || members.contains { $0.host == host.id && $0.isLagging }
  }

  // MARK: On the map

  /// Draws a box for each host, side by side in its frame, and returns where they are.
  @discardableResult
  func drawCards(_ hosts: [HostView], _ frames: Frames, y: Int, _ canvas: inout Canvas)
    -> [NodeID: Rect]
  {
    let widths = 13...31
    var cards: [NodeID: Rect] = [:]
    for location in frames.boxes.indices {
      let own = hosts.filter { $0.location == location }
      let shown = own.lowest((frames.width + 1) / (widths.lowerBound + 1), by: rank)
      let boxes = frames.row(shown.count, in: location, widths: widths, y: y, height: Self.cardRows)
      for (host, box) in zip(shown, boxes ?? []) {
        draw(host, as: .card, in: box, &canvas)
        cards[host.id] = box
      }
      guard shown.count < own.count else { continue }
      canvas.textRight(
        frames.boxes[location].maxX - 2, y - 1, "+\(own.count - shown.count) more", .soft)
    }
    return cards
  }

  private func draw(
    _ host: HostView, as form: LeaderNode.Form, in place: Rect, _ canvas: inout Canvas
  ) {
    let node = LeaderNode(
      scene.facts(of: host), members.first { $0.host == host.id }, latest, scene)
    canvas.inside(place) { node.draw(as: form, &$0) }
    canvas.clickable(place, .host(host.id))
  }
}

extension Scene {
  /// The replica group of the followed key.
  var followedGroup: GroupID { simulation.group(ofKey: state.followedKey) ?? .first }
}
