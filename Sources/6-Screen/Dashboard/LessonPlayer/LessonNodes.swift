import CellUI
import ClusterSim
import Formatting

/// The servers in a lesson's picture of the cluster, each as a row with its state or role and its load.
struct LessonNodes {
  let hosts: [HostView]
  /// Whether the rows have bars of utilization: if the lesson measures the nodes' load, or a node is over half busy.
  /// A tenth is enough where there is neither a leader nor a link to draw.
  let showsLoad: Bool
  private let scene: Scene
  private let nameWidth: Int

  init(_ scene: Scene) {
    self.scene = scene
    hosts = Self.frontServers(scene) + scene.nodes.filter { $0.state != .left }
    nameWidth = hosts.reduce(2) { max($0, min(8, $1.name.columns)) }
    let isAlone = scene.leaders.groups == 0 && scene.simulation.locationNames.count == 1
    showsLoad =
      scene.nodes.contains { $0.utilization > (isAlone ? 0.1 : 0.5) }
      || scene.lesson?.lesson.steps.contains { $0.metricNames.contains("shards.hottest") } == true
  }

  /// With a CDN, the servers that a request passes on its way to the nodes, in that order.
  private static func frontServers(_ scene: Scene) -> [HostView] {
    let entries = scene.simulation.tierMembers.before
    guard entries.contains(where: { $0.tier == "cdn" }) else { return [] }
    let origin = scene.simulation.otherServers.map(scene.shown)
      .filter { $0.kind == .balancer || $0.kind == .web }
    return entries.map { scene.shown($0.host) } + origin
  }

  func draw(_ node: HostView, _ canvas: inout Canvas) {
    let isSelected = node.id == scene.selectedHost?.id
    if isSelected { canvas.pointer(0, 0) }
    let style = isSelected ? .strong : scene.colors[node].with(.bold)
    canvas.text(1, 0, scene.short(node.name, nameWidth), style, width: nameWidth)
    canvas.phrase(1 + nameWidth, 0, NodeMark.scissors(node, scene))
    var truth = Words.truth(node, canvas.glyphs)
    if truth.isNormal, let fault = scene.facts(of: node).fault {
      truth = Mark(glyph: "≈", word: fault.rawValue, style: .strong)
    }
    let hasRole = truth.isNormal && !ClusterPanel.hasLoneShards(scene)
    let role = hasRole ? scene.leaders.mark(node.id) ?? fence(of: node) : nil
    let status = role ?? truth.phrase
    let isPlain = truth.isNormal && role == nil
    var x = nameWidth + 2
    if canvas.width >= 30 || !isPlain || node.kind != .storage {
      let symbol = Phrase(String(status.text.prefix(1)), status.parts[0].style)
      let end = canvas.phrase(x, 0, .longest([status, symbol], within: canvas.width - x))
      x = max(end + 1, x + (scene.leaders.groups > 0 || !isPlain ? 10 : 6))
    }
    guard node.state == .up, node.kind == .storage, canvas.width - x >= 5 else { return }
    let isSaturated = node.utilization >= 0.95
    let rate = NumberFormat.compact(Int(node.servedPerSecond.rounded()))
    // The bar is the node's utilization, and is labeled where there is room.
    let busy = "\(NumberFormat.wholePercent(node.utilization))% busy"
    let room = canvas.width - x - 1
    let text =
      room >= (showsLoad ? 26 : 11)
      ? rate.rightAligned(5) + " ops/s" + (showsLoad ? busy.rightAligned(11) : "")
      : (rate + "/s").rightAligned(6)
    let shown = String(text.drop { $0 == " " })
    if showsLoad, room - text.columns >= 4 {
      ShareBar.draw(
        node.utilization, isSaturated ? .failed : .location(node.location), &canvas, x, 0,
        width: room - text.columns)
    } else if canvas.width < 30, isPlain, room - shown.columns >= 2 {
      canvas.put(x, 0, truth.glyph, scene.colors[node])
    }
    canvas.textRight(canvas.width - 1, 0, shown, .soft)
  }

  /// The mark of a primary that runs but doesn't serve.
  private func fence(of node: HostView) -> Phrase? {
    let server = scene.simulation.replicaGroups.joined().first {
      $0.host == node.id && $0.role == .primary && $0.isReady && !$0.isServing
    }
    return server.map { Words.server($0, .braille, scene.settings).phrase }
  }
}
