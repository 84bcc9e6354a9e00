import CellUI
import ClusterSim
import Formatting
import Plots
import Studies

/// Draws a database of one shard: the node that takes the writes, and below it each replica with
/// its lag. Without exactly one leader, all replicas hang from a box that says so.
struct ReplicaTree {
  private let scene: Scene
  private let marks: RingMarks
  private let members: [GroupMember]
  private let leader: GroupMember?
  private let isSplit: Bool

  init(_ scene: Scene, _ marks: RingMarks, _ glyphs: Glyphs) {
    (self.scene, self.marks) = (scene, marks)
    let group = marks.model.target.ranges[0].shard?.group ?? .first
    members = GroupMember.all(in: group, scene, glyphs)
    isSplit = marks.hasLeaders && members.count(where: \.leads) > 1
    let owner = marks.hasLeaders && !isSplit ? marks.model.arcs[0].owner : nil
    leader = members.first { $0.host == owner }
  }

  func draw(_ canvas: inout Canvas) {
    let replicas = members.filter { $0.host != leader?.host }
    let spares = scene.nodes.filter { node in
      node.state != .left && node.ringRole != .joining && !members.contains { $0.host == node.id }
    }
    let below = spares.isEmpty ? 0 : 1
    let step = max(1, min(3, (canvas.height - 3 - below) / max(1, replicas.count)))
    let used = 3 + step * replicas.count + below
    let width = min(canvas.width - 2, 44)
    let area = Rect(
      x: (canvas.width - width) / 2, y: max(0, canvas.height - used) / 2, width: width,
      height: canvas.height)
    canvas.inside(area) { part in
      part.inside(Rect(x: 0, y: 0, width: width, height: 3)) { drawRoot(&$0) }
      for (index, replica) in replicas.enumerated() {
        part.inside(Rect(x: 2, y: 3 + index * step, width: width - 4, height: step)) {
          draw(replica, isLast: index == replicas.count - 1, &$0)
        }
      }
      if !replicas.isEmpty { part.put(2, 2, "┬", rootStyle) }
      guard !spares.isEmpty else { return }
      let names = spares.reduce(Phrase()) { $0 + " " + marks.label($1.id) }
      let count = Phrase.soft(counted(spares.count, "spare node"))
      part.phrase(2, used - 1, .longest([.soft("spare:") + names, count], within: width - 2))
    }
  }

  private var rootStyle: Style {
    leader.map { marks.style($0.host) } ?? Style(marks.hasLeaders ? .failed : .soft)
  }

  private func drawRoot(_ canvas: inout Canvas) {
    canvas.frame(rootStyle)
    canvas.inside(canvas.bounds.inset(left: 1, top: 1, right: 2, bottom: 1)) { part in
      if let leader { return drawName(leader, &part, x: 0, y: 0) }
      let word = scene.leaders.word
      let lack = members.contains(where: \.isPrimary) ? "✗ no writable \(word)" : "✗ no \(word)"
      let isDeposed = members.contains(where: \.leads) && scene.leaders.isSplit
      let two = scene.simulation.hasSplitBrain ? "split brain" : "two " + scene.settings.leadersWord
      let problem = isSplit ? "✗ " + two : isDeposed ? "✗ only a deposed \(word)" : lack
      part.phrase(1, 0, marks.hasLeaders ? .bold(problem, .failed) : "writes go to any node")
    }
  }

  /// Draws a replica's branch of the tree, its name and, if it has a second row, a bar of its lag.
  private func draw(_ replica: GroupMember, isLast: Bool, _ canvas: inout Canvas) {
    let y = canvas.height > 2 ? 1 : 0
    canvas.vline(0, 0, isLast ? y : canvas.height, .soft)
    canvas.put(0, y, isLast ? "╰" : "├", .soft)
    let source = leader ?? members.first(where: \.leads)
    let isPartitioned = source.map { !scene.simulation.reachable($0.host, replica.host) } ?? false
    canvas.put(1, y, isPartitioned ? "✂" : "─", isPartitioned ? Style(.failed, .bold) : .soft)
    let lag = replica.lagWords.first { $0.columns <= 10 } ?? ""
    guard canvas.height > 1 else { return drawName(replica, note: lag, &canvas, x: 2, y: y) }
    drawName(replica, &canvas, x: 2, y: y)
    replica.drawLagBar(&canvas, 3, y + 1, width: canvas.width - 15)
    canvas.phraseRight(canvas.width, y + 1, lag)
  }

  /// Draws a member's name and role, and at the right its location unless there is another note.
  private func drawName(
    _ member: GroupMember, note: Phrase? = nil, _ canvas: inout Canvas, x: Int, y: Int
  ) {
    let host = scene.shown(member.host)
    if member.host == marks.selected { canvas.put(x, y, "▸", .strong) }
    // A gray replica's own idea of its role, such as a copy that is about to load, leads nowhere.
    let isGray = scene.facts(of: host).fault == .gray
    let mark = isGray && !member.leads ? Words.truth(host, canvas.glyphs) : member.mark
    let name = scene.label(host, width: 8) + Phrase(" ", mark.style)
    // The role gives way to the lag, or the replica that is furthest behind would show none.
    let room = canvas.width - x - 1 - (note.map { $0.columns + 1 } ?? 0)
    let symbol = Phrase(String(mark.phrase.text.prefix(1)), mark.style)
    let role = name + mark.phrase + .strong(isGray && member.leads ? ", gray" : "")
    let end = canvas.phrase(x + 1, y, .longest([role, name + symbol, name], within: room))
    let locations = scene.simulation.shortLocationNames
    let note = note ?? .soft(locations.count > 1 ? locations[host.location] : "")
    canvas.phraseRight(canvas.width, y, .longest([note], within: canvas.width - end - 1))
    canvas.clickable(y: 0, rows: canvas.height, .host(member.host))
  }
}
