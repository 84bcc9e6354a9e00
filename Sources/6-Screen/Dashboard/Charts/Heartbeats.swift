import CellUI
import ClusterSim

/// Draws the heartbeats that one node receives from another. Each second is a square if a heartbeat
/// arrived, and a dot otherwise.
enum Heartbeats {
  /// Draws one node's heartbeats as a row of squares. The latest square flashes when its heartbeat
  /// arrives.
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
