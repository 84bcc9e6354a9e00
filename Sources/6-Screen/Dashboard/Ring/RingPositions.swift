import ClusterSim
import Plots

/// Words the positions of a ring that is small enough to number them.
struct RingPositions {
  private let scene: Scene
  private let marks: RingMarks
  private let scale: RingScale
  let size: Int64

  /// Returns nil unless the picture is of a ring with a `ring.size`.
  init?(_ scene: Scene, _ marks: RingMarks) {
    scale = scene.settings.ringScale
    guard let size = scale.size, scene.simulation.placement.scheme == .ring,
      scene.simulation.targetPlacement.scheme == .ring, scene.ringPreview == nil
    else { return nil }
    (self.scene, self.marks, self.size) = (scene, marks, size)
  }

  func position(_ turns: Double) -> Int64 { scale.position(atTurns: turns) ?? 0 }

  /// The followed key, as `name(ofKey:)` words it.
  var key: String { name(ofKey: scene.state.followedKey) }

  /// A key, with its position unless the key is that number.
  func name(ofKey key: String) -> String {
    guard let position = scene.simulation.ringPosition(ofKey: key), Int64(key) != position else {
      return key
    }
    return "\(key) at \(position)"
  }

  /// The followed key's replicas with the tokens at which it finds them: `A (0), B (16)`.
  var replicas: Phrase {
    let start = scene.simulation.position(ofKey: scene.state.followedKey, in: marks.model.current)
    let stops = (start.map(marks.model.walk) ?? []).filter { $0.rank != nil }
    return stops.map { marks.label($0.node) + " (\(position($0.position)))" }.joined(", ")
  }

  /// The positions that change their owner, if they are one range.
  var movedRange: (positions: String, from: NodeID, to: NodeID)? {
    let moved = marks.model.arcs.filter { $0.previousOwner != nil }
    guard moved.count == 1, let from = moved[0].previousOwner, let to = moved[0].owner else {
      return nil
    }
    let index = marks.model.index(at: moved[0].end)
    let before = marks.model.arcs[(index + marks.model.arcs.count - 1) % marks.model.arcs.count]
    let (first, last) = ((position(before.end) + 1) % size, position(moved[0].end))
    return (first == last ? "\(last)" : "\(first) to \(last)", from, to)
  }
}
