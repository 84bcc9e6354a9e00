import CellUI
import ClusterSim
import Formatting

/// The gossip panel for clusters that are too large for one row per node. For each location, it
/// shows a line with node counts, followed by as many node names as fit.
struct GossipSummary {
  private let groups: [[Int]]
  private let first: Int
  private let area: Rect
  private let rowsPerLocation: Int
  private let cellWidth: Int
  /// The visible nodes, as indices into `scene.nodes`.
  private var cells: [(index: Int, frame: Rect)] = []

  /// - Parameter first: The location of the first group.
  init(_ groups: [[Int]], from first: Int = 0, selected: Int?, name: Int, in area: Rect) {
    (self.groups, self.first, self.area) = (groups, first, area)
    rowsPerLocation = max(1, area.height / max(1, groups.count))
    cellWidth = name + 3
    let perRow = max(1, area.width / cellWidth)
    for (location, group) in groups.enumerated() {
      var shown = Array(group.prefix(perRow * (rowsPerLocation - 1)))
      if let selected, !shown.isEmpty, !shown.contains(selected), group.contains(selected) {
        shown[shown.count - 1] = selected
      }
      for (number, index) in shown.enumerated() {
        let y = area.y + location * rowsPerLocation + 1 + number / perRow
        cells.append(
          (index, Rect(x: area.x + number % perRow * cellWidth, y: y, width: cellWidth, height: 1)))
      }
    }
  }

  func draw(_ view: Viewpoint, _ canvas: inout Canvas) {
    let scene = view.scene
    for (location, group) in groups.enumerated() {
      canvas.phrase(
        area.x + 1, area.y + location * rowsPerLocation, counts(group, first + location, view),
        end: area.maxX)
    }
    for (index, frame) in cells {
      let node = scene.nodes[index]
      canvas.clickable(frame, .host(node.id))
      if index == scene.selected { canvas.pointer(frame.x, frame.y) }
      let name = Phrase(scene.short(node.name, cellWidth - 3), scene.colors[node])
      let x = canvas.phrase(frame.x + 1, frame.y, name, end: frame.maxX - 2)
      let isPlain = view.status(index) == .alive
      let scissors = NodeMark.scissors(node, scene)
      canvas.phrase(
        x, frame.y, isPlain || !scissors.isEmpty ? scissors : NodeMark.symbol(view, index))
    }
  }

  /// A line such as `east  497 alive, 2 suspected, 1 down`.
  private func counts(_ group: [Int], _ location: Int, _ view: Viewpoint) -> Phrase {
    let scene = view.scene
    func count(_ belief: Belief) -> Int { group.count { view.belief($0) == belief } }
    let name = scene.short(scene.simulation.shortLocationNames[location], 12)
    let unnoticed = group.count { scene.nodes[$0].state != .up && view.status($0) == .looksAlive }
    var line =
      (groups.count > 1 ? LinkLine.prefix(of: location, scene) : "")
      + Phrase.bold(name, .location(location))
      + "  \(NumberFormat.count(count(.alive) - unnoticed)) alive"
    if unnoticed > 0 {
      line += ", " + .strong("◐ " + counted(unnoticed, "looks alive", "look alive"))
    }
    let running = group.count {
      view.belief($0) == .dead && scene.nodes[$0].state == .up
        && view.status($0) != .dead
    }
    let (suspected, dead) = (count(.suspect), count(.dead) - running)
    if suspected > 0 { line += ", " + .bold("\(NumberFormat.count(suspected)) suspected", .stale) }
    if running > 0 { line += ", " + .bold(counted(running, "looks dead", "look dead"), .failed) }
    if dead > 0 { line += ", " + .bold("\(NumberFormat.count(dead)) down", .failed) }
    line += NodeMark.beyondPartition(in: location, scene)
    guard NodeGridView.isShown(scene), scene.settings.actsOnGossip,
      let subject = scene.gossip.subject
    else { return line }
    let declared = scene.gossip.declaredCounts[location]
    let opinion =
      declared == 0
      ? "\(NumberFormat.count(scene.gossip.counts[location])) suspect \(subject.name)"
      : "\(NumberFormat.count(declared)) say \(subject.name) is dead"
    return .longest([line + .soft("; " + opinion), line], within: area.width - 1)
  }
}
