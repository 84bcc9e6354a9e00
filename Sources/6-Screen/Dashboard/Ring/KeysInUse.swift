import CellUI
import ClusterSim
import Formatting
import Plots

/// Lists the keys that have been read or written in a cluster without traffic, each with its
/// replicas and their stand-ins: `◆ K at 45   B ✗C D   E for C`.
struct KeysInUse {
  private let scene: Scene
  private let marks: RingMarks
  /// The keys in the order of their first use. The followed key is among them, even if unused.
  let keys: [String]

  /// Returns nil under traffic.
  init?(_ scene: Scene, _ marks: RingMarks) {
    guard scene.simulation.isQuiet else { return nil }
    (self.scene, self.marks) = (scene, marks)
    let used = scene.simulation.pastActions.compactMap(\.action.requestedKey)
    let followed = scene.hidesFollowedKey ? [] : [scene.state.followedKey]
    keys = (used + followed).uniqued
  }

  /// Draws a title row, and the list below it.
  func drawSection(_ canvas: inout Canvas) {
    let note = canvas.height > keys.count ? "replicas" : "\(canvas.height - 1) of \(keys.count)"
    canvas.section("Keys in use", .soft(note))
    canvas.inside(canvas.bounds.inset(left: 1, top: 1)) { draw(&$0) }
  }

  /// Draws as many keys as fit around the followed one.
  func draw(_ canvas: inout Canvas) {
    guard !keys.isEmpty else {
      canvas.text(2, 0, "none yet", .soft)
      return
    }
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
      let wordings = marksOfChange(of: key).map { line + "  " + $0 }
      let marked = Phrase.longest(wordings, within: canvas.width - width - 4)
      canvas.phrase(width + 4, y, marked.isEmpty ? line : marked)
    }
  }

  /// If a figure's variant has put the key elsewhere, says so in wordings from long to short.
  private func marksOfChange(of key: String) -> [Phrase] {
    guard let story = scene.state.home.story, scene.now >= story.run.end,
      let former = story.baseline?.holders[key], former != scene.simulation.holders(ofKey: key)
    else { return [] }
    return [.changeMark + .soft(" was " + former.joined(separator: " ")), .changeMark]
  }
}

extension Scene {
  /// The stand-ins that the observing node would choose for a key.
  func standIns(ofKey key: String) -> [StandIn] {
    guard let observer, !hidesCause else { return [] }
    return simulation.standIns(ofKey: key, chosenBy: nodes[observer].id)
  }
}
