import CellUI
import ClusterSim
import Formatting

/// The details of one node: what the failure detector believes about it, and its share of the load.
struct NodeDialog: Dialog {
  private let host: HostView
  private let scene: Scene
  private let others: [HostView]

  init(_ id: NodeID, _ scene: Scene) {
    self.scene = scene
    host = scene.nodes.first { $0.id == id } ?? scene.simulation.host(id)
    others = scene.nodes.filter { $0.id != id && $0.state != .left }
  }

  var title: String { "Node \(host.name)" }
  var note: Phrase {
    let location = scene.simulation.locationNames[host.location]
    let truth = Words.truth(host, .ascii)
    return .bold(location, .location(host.location)) + "   " + Phrase(truth.word, truth.style)
  }
  var width: Int { 100 }
  var keys: [ScreenKey] {
    let all = scene.nodes.map(\.id)
    return [
      onNode(.fault(.kill), host.state == .killed ? "restart" : "kill"),
      onNode(.fault(.slow), "slow"), onNode(.fault(.lossy), "lossy link"),
      onNode(.fault(.gray), "gray failure"), onNode(.fault(.decommission), "remove", .helpOnly),
      onNode(.observer, "node's view"),
      ScreenKey("↑ ↓", "another node", .low, refusal: all.count > 1 ? nil : "") { key, reducer in
        let index = (all.firstIndex(of: host.id) ?? 0) + key.step
        guard all.indices.contains(index) else { return }
        reducer.state.selectedHost = all[index]
        reducer.overlay = .details(.node(all[index]))
      },
      .close(),
    ]
  }
  func height(width: Int) -> Int {
    max(14, min(others.count, 24) + (scene.settings.actsOnGossip ? 4 : 9)) + ringHeight
  }
  private var ringHeight: Int { hasRing ? 4 : 0 }
  /// The other engines place whole shards, so a node's tokens mean nothing there.
  private var hasRing: Bool { scene.settings.storage.engine == .leaderless }

  func draw(_ canvas: inout Canvas) {
    let upper = canvas.height - ringHeight
    guard hasRing, upper >= 14 else { return drawBeliefsAndLoad(&canvas) }
    canvas.inside(canvas.bounds.inset(bottom: ringHeight)) { drawBeliefsAndLoad(&$0) }
    canvas.inside(canvas.bounds.inset(top: upper)) { drawRing(&$0) }
  }

  /// Draws the hash ring unrolled as a horizontal strip. Each cell covers a range of keys, and its
  /// shading shows the share of those keys stored on this node.
  private func drawRing(_ canvas: inout Canvas) {
    let width = canvas.width - 2
    guard width > 0 else { return }
    var (kept, all) = (Array(repeating: 0, count: width), Array(repeating: 0, count: width))
    for key in scene.simulation.keyReplicas(on: host.id) {
      let cell = min(width - 1, Int(key.turns * Double(width)))
      all[cell] += 1
      if key.isKept { kept[cell] += 1 }
    }
    canvas.text(1, 1, "This node's ranges on the ring", .strong)
    for x in 0..<width {
      let quarters = all[x] == 0 ? 0 : (kept[x] * 4 + all[x] - 1) / all[x]
      canvas.put(1 + x, 2, canvas.glyphs.shade(quarters), scene.colors[host].on(.track))
    }
    guard kept.contains(where: { $0 > 0 }) else { return }
    canvas.text(
      1, 3,
      kept == all
        ? "This node has a replica of every key."
        : (scene.simulation.hasGivenRing
          ? scene.simulation.positions(of: host.id).count : scene.settings.ring.vnodes) > 1
          ? "Its keys are not contiguous, so if it dies, many nodes share its load."
          : "Its keys are contiguous, so if it dies, a few nodes take all its load.", .soft)
  }

  private func drawBeliefsAndLoad(_ canvas: inout Canvas) {
    let half = canvas.width >= 70 ? max(42, canvas.width / 2) : canvas.width
    canvas.inside(Rect(x: 0, y: 0, width: half - 2, height: canvas.height)) {
      if scene.settings.actsOnGossip { drawGossip(&$0) } else { drawContact(&$0) }
    }
    guard half < canvas.width else { return }
    canvas.text(half, 1, "Load", .strong)
    let keys = Double(max(1, scene.settings.workload.keys))
    let busiest = scene.nodes.map(\.servedPerSecond).max() ?? 0
    let served = host.state == .up ? host.servedPerSecond : 0
    var y = 3
    func row(_ name: String, _ value: String, _ text: String, share: Double) {
      canvas.text(half, y, name, .soft)
      canvas.textRight(half + 24, y, value, .strong)
      Bar(share, look: .solid, style: scene.colors[host].on(.track))
        .draw(&canvas, half + 26, y, width: canvas.width - half - 28)
      canvas.text(half, y + 1, text, .soft)
      y += 3
    }
    func row(_ name: String, count: Int, _ text: String) {
      row(name, NumberFormat.count(count), text, share: Double(count) / keys)
    }
    let owned =
      hasRing
      ? "owns \(NumberFormat.percent(host.ringShare, decimals: 1)) of the ring"
      : "\(NumberFormat.percent(min(1, Double(host.keys) / keys))) of all keys"
    row("keys stored", count: host.keys, owned)
    let queued = "per second, \(host.queue) queued"
    row("requests", NumberFormat.compact(served), queued, share: served / max(1, busiest))
    guard hasRing else { return }
    row("pending hints", count: host.hintsAwaited, "held by peers for this node")
    row("hints held", count: host.hintsHeld, "held for unreachable nodes")
  }

  private func drawGossip(_ canvas: inout Canvas) {
    canvas.text(1, 1, "As seen by other nodes", .strong)
    for (y, other) in zip(3..<max(3, canvas.height), others) {
      drawName(of: other, y, &canvas)
      if let own = scene.index(of: host.id), other.state != .killed {
        Heartbeats.draw(scene, &canvas, own, y: y, x: 6, seconds: 16, by: other.id)
      }
      canvas.phrase(24, y, belief(by: other), end: canvas.width)
    }
  }

  /// Draws what the database's own failure detector knows, and which nodes can talk to this one.
  private func drawContact(_ canvas: inout Canvas) {
    let detection = scene.detection
    canvas.text(1, 1, detection.exists ? detection.title : "Health", .strong)
    if let own = scene.index(of: host.id) {
      drawName(of: host, 3, &canvas)
      Heartbeats.draw(scene, &canvas, own, y: 3, x: 6, seconds: 16)
      canvas.phrase(
        detection.exists ? 24 : 7, 3, NodeMark.phrase(scene.viewpoint, own), end: canvas.width)
    }
    canvas.phrase(1, 4, .longest(detection.notes(scene.settings), within: canvas.width - 1))
    guard !others.isEmpty else { return }
    canvas.text(1, 6, "Links to other nodes", .strong)
    for (y, other) in zip(8..<max(8, canvas.height), others) {
      drawName(of: other, y, &canvas)
      canvas.phrase(7, y, link(to: other), end: canvas.width)
    }
  }

  /// Whether this node and `other` can exchange messages, and if not, why not.
  private func link(to other: HostView) -> Phrase {
    let isBlocked = (
      out: scene.simulation.isBlocked(from: host.id, to: other.id),
      in: scene.simulation.isBlocked(from: other.id, to: host.id)
    )
    if isBlocked.out || isBlocked.in {
      return .bold(isBlocked.out == isBlocked.in ? "partitioned" : "partitioned one way", .failed)
    }
    guard let absent = [other, host].first(where: { $0.state != .up }) else { return "connected" }
    return .soft("\(absent.name) is \(absent.state == .frozen ? "frozen" : "down")")
  }

  private func drawName(of node: HostView, _ y: Int, _ canvas: inout Canvas) {
    canvas.phrase(1, y, scene.label(node, width: 5), end: 6)
  }

  /// Describes what `other` believes about this node, and how long ago `other` last received a
  /// heartbeat from it.
  private func belief(by other: HostView) -> Phrase {
    guard other.state != .killed else { return .soft("observer is down") }
    guard let view = scene.simulation.belief(of: other.id, about: host.id) else {
      return .soft("unknown member")
    }
    let age = NumberFormat.age(view.age)
    switch view.belief {
    case .alive: return Phrase("seen as alive")
    case .suspect: return .strong("? suspect") + .soft(" \(age)")
    case .dead: return .bold("declared dead", .failed)
    case .left: return .soft("left the cluster")
    }
  }

  /// A binding that acts on the node that the dialog shows, whichever panel is open.
  private func onNode(_ intent: Intent, _ label: String, _ priority: ScreenKey.Priority = .normal)
    -> ScreenKey
  {
    let binding = Keymap.record(doing: intent)!
    let isKnown = priority != .helpOnly && scene.selectedHost?.id == host.id
    return ScreenKey(
      binding.shown, label, priority, help: binding.help,
      refusal: isKnown ? scene.refusal(of: intent) : nil
    ) { _, reducer in
      reducer.state.select(host.id, in: reducer.simulation)
      reducer.press(binding)
    }
  }
}
