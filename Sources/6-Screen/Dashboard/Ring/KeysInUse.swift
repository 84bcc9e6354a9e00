import CellUI
import ClusterSim
import Formatting
import Plots

/// Lists the keys that have been read or written in a cluster without traffic, each with its
/// replicas and their stand-ins: `◆ K at 45   B ✗C D   E for C`.
struct KeysInUse {
  private let scene: Scene
  private let marks: RingMarks
  /// The keys in the order of their first use. The followed key is always among them.
  let keys: [String]

  /// Returns nil under traffic.
  init?(_ scene: Scene, _ marks: RingMarks) {
    guard scene.simulation.isQuiet else { return nil }
    (self.scene, self.marks) = (scene, marks)
    var seen: Set<String> = []
    let used = scene.simulation.pastActions.compactMap(\.action.requestedKey)
    keys = (used + [scene.state.followedKey]).filter { seen.insert($0).inserted }
  }

  /// Draws a title row, and the list below it.
  func drawSection(_ canvas: inout Canvas) {
    let note = canvas.height > keys.count ? "replicas" : "\(canvas.height - 1) of \(keys.count)"
    canvas.hline(0, 0, canvas.width)
    canvas.title(nil, "Keys in use", .soft(note))
    canvas.inside(canvas.bounds.inset(left: 1, top: 1)) { draw(&$0) }
  }

  /// Draws as many keys as fit around the followed one.
  func draw(_ canvas: inout Canvas) {
    let followed = keys.firstIndex(of: scene.state.followedKey) ?? 0
    let shown = keys[DialView.window(canvas.height, of: keys.count, around: followed)]
    let names = shown.map { RingPositions(scene, marks)?.name(ofKey: $0) ?? $0 }
    let width = min(canvas.width / 2, names.map(\.columns).max() ?? 0)
    for (y, (key, name)) in zip(shown, names).enumerated() {
      let isFollowed = key == scene.state.followedKey
      canvas.put(0, y, isFollowed ? "◆" : "○", .strong)
      canvas.text(2, y, name, isFollowed ? .strong : .text, width: width)
      let line = scene.standIns(ofKey: key).reduce(RingPanel.replicas(scene, marks, of: key)) {
        $0 + "  " + marks.label($1.node) + .soft(" for " + marks.name($1.replica))
      }
      canvas.phrase(width + 4, y, line)
    }
  }
}

extension Scene {
  /// The stand-ins that the observing node would choose for a key.
  func standIns(ofKey key: String) -> [StandIn] {
    guard let observer, !hidesCause else { return [] }
    return simulation.standIns(ofKey: key, chosenBy: nodes[observer].id)
  }
}
