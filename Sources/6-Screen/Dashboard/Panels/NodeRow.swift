import CellUI
import ClusterSim
import Formatting

/// Draws a row of the failure detector's list: a name, the heartbeats or the silence, and a status.
struct NodeRow {
  let view: Viewpoint
  /// The columns of the names.
  let name: Int

  private var scene: Scene { view.scene }

  func draw(_ index: Int, load: Bool = false, hints: Bool = false, _ canvas: inout Canvas) {
    let node = scene.nodes[index]
    NodesPanel.drawName(scene, index, &canvas, 0, 0)
    var x = start(in: canvas.width)
    if x > name + 2, scene.replicas.contains(node.id) { canvas.put(name + 2, 0, "◆", .strong) }
    let loadEnd = canvas.width - (hints ? 8 : 1)
    // The longest node status, `✗ unreachable`, takes 13 columns. If there isn't that much room,
    // show only the status symbol.
    let hasTraces = Heartbeats.hasTraces(scene)
    let longest = hasTraces ? "looks alive".columns + 1 : 14
    let words =
      canvas.width - name >= NodesPanel.fullRow && load ? longest + 5 + (hints ? 7 : 0) : longest
    let hasWords = canvas.width - x - words >= (hasTraces ? -1 : 4)
    var status = hasWords ? NodeMark.phrase(view, index) : NodeMark.symbol(view, index)
    if hasTraces, hasWords {
      (x, status) = drawTrace(index, x: x, room: words, &canvas)
    } else {
      let bar = SilenceBar(scene, width: min(30, canvas.width - x - (hasWords ? words : 3)))
      if hasTraces, index != view.observer {
        Heartbeats.drawTrace(
          of: [index], view.belief(index), view, scene.colors[scene.nodes[index]], &canvas, x: x,
          width: bar.width)
      } else if let silence = view.silence(index) {
        bar.draw(silence, scene.colors[node], &canvas, x: x, y: 0)
      } else if scene.settings.actsOnGossip, index == view.observer, bar.width >= 4 {
        canvas.text(x, 0, bar.width >= 6 ? "itself" : "self", .soft)
      }
      x += bar.width + 1
    }
    let served = Int(node.servedPerSecond.rounded())
    // The rate is an average over 3s, so at first that of a gray node is of its healthy past.
    let isOutdated =
      node.gray && served > 0
      && scene.disruptions.contains {
        $0.host == node.name && $0.action.degradation == .gray && scene.now - $0.at < .seconds(4)
      }
    let rates =
      node.state == .up && !isOutdated
      ? [NumberFormat.count(served), NumberFormat.compact(served)] : ["-"]
    // The load of a running node is never left out. It gets shorter first, and then the status does.
    if load, node.state == .up, x + status.columns + rates.last!.columns >= loadEnd {
      status = NodeMark.symbol(view, index)
    }
    x = canvas.phrase(x, 0, status)
    if load, let rate = rates.first(where: { loadEnd - $0.columns > x }) {
      canvas.textRight(loadEnd, 0, rate, node.state == .up ? .text : .soft)
    }
    guard hints else { return }
    canvas.textRight(
      canvas.width - 1, 0, NumberFormat.count(node.hintsAwaited),
      node.hintsAwaited > 0 ? .strong : .soft)
  }

  /// Draws a node's trace, or says that it is the observer. Returns the status that follows, and its
  /// column. In a narrow column, a long status takes the place of the trace.
  ///
  /// - Parameter room: The columns to leave free for the status and the figures.
  private func drawTrace(_ index: Int, x: Int, room: Int, _ canvas: inout Canvas) -> (
    x: Int, status: Phrase
  ) {
    let status = view.status(index)
    let word = NodeMark.besideTrace(status, of: scene.nodes[index], scene)
    let usual = traceWidth(canvas.width - x - room)
    let width = min(usual, canvas.width - x - 1 - word.columns)
    guard width >= Heartbeats.traceWidths.least else { return (x, word) }
    guard index == view.observer else {
      Heartbeats.drawTrace(
        of: [index], view.belief(index), view, scene.colors[scene.nodes[index]], &canvas, x: x,
        width: width)
      return (x + width + 1, word)
    }
    let (role, rest) = ("itself", status == .alive ? "" : word)
    let end = x + max(width, role.columns) + 1
    guard scene.nodes[index].state == .up, rest.isEmpty || end + rest.columns <= canvas.width else {
      return (x + width + 1, rest)
    }
    canvas.text(x, 0, role, .soft)
    return (end, rest)
  }

  /// Draws one row for all nodes of another data center.
  func draw(_ indices: [Int], of location: Int, _ canvas: inout Canvas) {
    let label = scene.short(scene.simulation.shortLocationNames[location], name)
    canvas.phrase(1, 0, .bold(label, .location(location)))
    let (belief, words) = NodeMark.summary(view, indices)
    let x = start(in: canvas.width)
    let usual =
      Heartbeats.hasTraces(scene)
      ? traceWidth(canvas.width - x - 12) : min(30, canvas.width - x - 14)
    let width = max(0, min(usual, canvas.width - x - 1 - words.columns))
    if Heartbeats.hasTraces(scene) {
      Heartbeats.drawTrace(
        of: indices, belief, view, Style(.location(location)), &canvas, x: x, width: width)
    }
    canvas.phrase(x + width + 1, 0, words)
  }

  /// The column after the name, and in a wide row after the mark of the followed key's replicas.
  private func start(in width: Int) -> Int { name + (width - name >= 34 ? 4 : 2) }

  private func traceWidth(_ room: Int) -> Int { min(29, max(Heartbeats.traceWidths.usual, room)) }
}
