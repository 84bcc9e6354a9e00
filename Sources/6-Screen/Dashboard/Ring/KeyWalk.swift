import CellUI
import ClusterSim
import Plots

/// Draws the clockwise walk from the followed key to its replicas, as a straight piece of the ring
/// with evenly spaced tokens.
enum KeyWalk {
  static let rows = 4

  static func draw(_ scene: Scene, _ marks: RingMarks, _ canvas: inout Canvas) {
    let (key, space) = (scene.state.followedKey, marks.model.current)
    let positions = RingPositions(scene, marks)
    canvas.section("◆ " + (positions?.key ?? key), .soft("clockwise"))
    guard let position = scene.simulation.position(ofKey: key, in: space) else { return }
    let walk = marks.model.walk(from: position)
    let nameWidth = walk.reduce(4) { max($0, min(8, marks.label($1.node).columns)) }
    let room = (canvas.width - 5) / (nameWidth + 1)
    // If the tokens don't all fit, leave out those that the walk skips.
    let stops = walk.count <= room ? walk : walk.filter { $0.rank != nil }
    let step = max(nameWidth + 1, min(8, (canvas.width - 7) / max(1, stops.count)))
    canvas.hline(1, 2, canvas.width - 3, .soft)
    canvas.put(canvas.width - 2, 2, "▶", .soft)
    canvas.put(3, 2, "◆", .strong)
    for (index, stop) in stops.prefix(max(0, room)).enumerated() {
      let x = 6 + index * step
      let name = marks.label(stop.node)
      let numbered = positions.map { [name + .soft(" \($0.position(stop.position))")] } ?? []
      canvas.phrase(x, 1, numbered.first { $0.columns < step } ?? name, end: x + step - 1)
      canvas.put(
        x, 2, "●", marks.down.contains(stop.node) ? Style(.failed) : marks.style(stop.node))
      canvas.phrase(x, 3, stop.rank.map { .strong("#\($0)") } ?? .soft("skip"))
    }
  }
}
