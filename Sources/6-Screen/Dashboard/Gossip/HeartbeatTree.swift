import CellUI
import ClusterSim
import Formatting
import MessageDiagrams

/// Draws how one heartbeat spread, with the time at which each node knew. Later ones stand further right:
///
///     n1 0ms
///     ├▶ n2 1.0ms
///     │  └────────▶ n4 310ms
///     ├───────────────────▶ n6 510ms
///     └✂ n7
struct HeartbeatTree {
  private let scene: Scene
  private let spread: HeartbeatSpread

  /// The columns in which a tree can be read.
  static func width(_ scene: Scene, within all: Int) -> Int {
    max(all >= 110 ? 42 : 33, 4 * (scene.nameWidth + 4))
  }

  init?(_ scene: Scene) {
    // A tree can outlast the nodes that it names, if the run is rewound.
    guard let spread = scene.heartbeat,
      ([spread.origin] + spread.arrivals.map(\.node) + spread.losses.map(\.node) + spread.missed)
        .allSatisfy({ scene.index(of: $0) != nil })
    else { return nil }
    (self.scene, self.spread) = (scene, spread)
  }

  func draw(_ canvas: inout Canvas) {
    let origin = scene.short(scene.name(spread.origin), 8)
    let beat = spread.isLast ? "last heartbeat" : "heartbeat"
    let titles = ["How \(origin)'s \(beat) spread", "\(origin)'s \(beat)"].map(Phrase.strong)
    canvas.phrase(0, 0, .longest(titles.map { " " + $0 + " " }, within: canvas.width))
    let end = draw(spread.origin, at: .zero, x: 0, y: 1, scale(width: canvas.width), &canvas)

    var lines = [result, .soft("Repeated messages aren't drawn.")]
    lines = Array(lines.prefix(max(1, canvas.height - end)))
    let y = canvas.height - lines.count
    canvas.lines(0, y, lines.map { $0.columns <= canvas.width ? $0 : count })
  }

  private var total: Int { 1 + spread.arrivals.count + spread.missed.count }

  private var count: Phrase { .bold("It missed \(counted(spread.missed.count, "node")).", .failed) }

  private var result: Phrase {
    guard spread.missed.isEmpty else {
      return Phrase("It didn't reach \(spread.missed.map(scene.name).listed).", Style(.failed))
    }
    guard let last = spread.arrivals.last else { return .soft("No other node is running.") }
    return Phrase("All \(total) knew after \(DetectorText.time(last.delay)).")
  }

  /// In columns: how far a node stands right of its sender at least, and how far for each second.
  private typealias Scale = (indent: Int, perSecond: Double)

  /// The largest scale at which every branch fits.
  private func scale(width: Int) -> Scale {
    // The longest chain of messages that begins at each node.
    var depths: [NodeID: Int] = [:]
    for arrival in spread.arrivals.reversed() {
      depths[arrival.sender] = max(depths[arrival.sender] ?? 0, 1 + (depths[arrival.node] ?? 0))
    }
    let room = max(0, width - scene.nameWidth - " 999ms".count)
    let indent = min(3, room / (depths[spread.origin] ?? 1))
    let limits = spread.arrivals.map {
      Double(room - indent * (depths[$0.node] ?? 0)) / max($0.delay.seconds, 1e-6)
    }
    return (indent, limits.min() ?? 0)
  }

  /// Draws a node and those that it told. Returns the row below them.
  private func draw(
    _ node: NodeID, at delay: SimDuration, x: Int, y top: Int, _ scale: Scale,
    _ canvas: inout Canvas
  ) -> Int {
    let time = Phrase(" " + (node == spread.origin ? "0ms" : DetectorText.time(delay)))
    canvas.phrase(x, top, scene.coloredName(node, width: scene.nameWidth) + time)
    let told = spread.arrivals.filter { $0.sender == node }
    let lost = node == spread.origin ? spread.losses : []
    let line = Style(.soft, shade: 5)
    var (y, lastBranch) = (top + 1, top)
    for index in 0..<told.count + lost.count {
      canvas.vline(x, lastBranch + 1, y - lastBranch - 1, line)
      canvas.put(x, y, index == told.count + lost.count - 1 ? "└" : "├", line)
      lastBranch = y
      if index < told.count {
        let arrival = told[index]
        let next = max(x + scale.indent, Int(arrival.delay.seconds * scale.perSecond))
        if next - x >= 3 {
          canvas.hline(x + 1, y, next - x - 3, line)
          canvas.put(next - 2, y, "▶", line)
        }
        y = draw(arrival.node, at: arrival.delay, x: next, y: y, scale, &canvas)
      } else {
        let loss = lost[index - told.count]
        let name = scene.short(scene.name(loss.node), scene.nameWidth)
        canvas.text(x + 1, y, (loss.fate == .blocked ? "✂ " : "✗ ") + name, Style(.failed))
        y += 1
      }
    }
    return y
  }
}
