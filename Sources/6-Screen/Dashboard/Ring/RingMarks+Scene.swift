import CellUI
import ClusterSim
import Plots

extension RingMarks {
  init(_ scene: Scene) {
    let model = scene.ringModel
    let key =
      scene.state.marksKey && !scene.hidesFollowedKey
      ? scene.simulation.position(ofKey: scene.state.followedKey, in: model.current) : nil
    self.init(
      model, scene.simulation, nodes: scene.nodes, colors: scene.colors,
      selected: scene.selected.map { scene.nodes[$0].id }, keyPosition: key)
  }

  /// Returns a node's name in its own color. If the node is down, its name is red and
  /// has a cross before it.
  func label(_ node: NodeID) -> Phrase {
    down.contains(node)
      ? .bold("✗" + name(node), .failed) : Phrase(name(node), style(node).with(.bold))
  }
}
