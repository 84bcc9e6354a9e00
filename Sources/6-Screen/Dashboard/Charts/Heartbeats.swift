import CellUI
import ClusterSim

/// Draws the heartbeats that one node receives from another, second by second.
enum Heartbeats {
  /// The columns of the shortest trace that still shows a rhythm, and of one with four seconds.
  static let traceWidths = (least: 3, usual: 7)

  /// Whether the gossip panel draws traces. Only some detectors count heartbeats, and a lesson
  /// teaches with the bars of silence.
  static func hasTraces(_ scene: Scene) -> Bool {
    scene.settings.actsOnGossip && scene.settings.membership.detector != .swim
      && scene.nodes.count <= HeartbeatRecord.maxNodes && scene.lesson == nil
  }

  /// Draws a line such as `┴─┴────`, with a spike for each second in which the heartbeat counter of one of the
  /// nodes rose at the observer. The latest second is on the right.
  static func drawTrace(
    of indices: [Int], _ belief: Belief?, _ view: Viewpoint, _ color: Style, _ canvas: inout Canvas,
    x: Int, width: Int
  ) {
    guard let observer = view.observerID else { return }
    let (scene, record) = (view.scene, view.scene.simulation.heartbeats)
    let ids = indices.map { scene.nodes[$0].id }
    let style = belief == .dead ? Style(.failed) : belief == .suspect ? Style(.stale) : color
    let spike: Unicode.Scalar = canvas.glyphs.isASCII ? "^" : "┴"
    let past = Int(scene.now.seconds)
    canvas.hline(x, 0, width - 2 * past)
    for cell in 0..<min(width, 2 * past) {
      let rose =
        cell.isMultiple(of: 2)
        && ids.contains { record.received(observer, $0, ago: cell / 2) == true }
      canvas.put(x + width - 1 - cell, 0, rose ? spike : "─", rose ? color : style)
    }
  }

  /// Draws one node's heartbeats as a row of squares, with a dot for each second without one. The
  /// latest square flashes when its heartbeat arrives.
  ///
  /// - Parameter receiver: The node that receives the heartbeats, or nil for the cluster's failure
  ///   detector.
  static func draw(
    _ scene: Scene, _ canvas: inout Canvas, _ index: Int, y: Int, x: Int, seconds: Int,
    by receiver: NodeID? = nil
  ) {
    let isGossip = receiver != nil || scene.settings.actsOnGossip
    if !isGossip, case .none = scene.detection { return }
    guard let receiver = receiver ?? scene.observer.map({ scene.nodes[$0].id }) else { return }
    let simulation = scene.simulation
    let node = scene.nodes[index]
    let past = Int(scene.now.nanoseconds / 1_000_000_000)
    let age = isGossip ? simulation.belief(of: receiver, about: node.id)?.age : nil
    let isQuiet = simulation.isSilent(node.id, to: receiver)
    for cell in 0..<seconds {
      let ago = seconds - 1 - cell
      guard ago < past else { continue }
      let heard =
        isGossip
        ? simulation.heartbeats.received(receiver, node.id, ago: ago)
          ?? (!isQuiet || (age.map { $0.seconds < Double(ago) } ?? false))
        : simulation.heartbeats.wasInContact(node.id, ago: ago)
      guard heard else {
        canvas.put(x + cell, y, "·", .soft)
        continue
      }
      let isFresh = ago == 0 && (age ?? .seconds(1)) < .milliseconds(100) && receiver != node.id
      canvas.put(x + cell, y, "▪", isFresh ? Style(.strong) : scene.colors[node])
    }
  }
}
