import CellUI
import ClusterSim
import Formatting
import MessageDiagrams

/// Draws how one heartbeat spread, with a column for each hop:
///
///     n1 ─┬─▶ n2 ───▶ n4
///         ├─▶ n6
///         └─✂ n7
struct HeartbeatTree {
  private let scene: Scene
  private let spread: HeartbeatSpread
  private let hops: Int

  /// The columns that a tree of three or four hops needs.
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
    hops = max(1, spread.arrivals.map(\.hop).max() ?? 0)
  }

  func draw(_ canvas: inout Canvas) {
    let origin = scene.short(scene.name(spread.origin), 8)
    let beat = spread.isLast ? "last heartbeat" : "heartbeat"
    let titles = ["How \(origin)'s \(beat) spread", "\(origin)'s \(beat)"].map(Phrase.strong)
    canvas.phrase(0, 0, .longest(titles, within: canvas.width))
    let step = max(3, min(scene.nameWidth + 9, (canvas.width - scene.nameWidth - 3) / hops))
    canvas.text(0, 1, "hop", .soft)
    for hop in 1...hops { canvas.text(hop * step, 1, "\(hop)", .soft) }
    let end = draw(spread.origin, hop: 0, y: 2, step: step, &canvas)

    var lines = [result, .soft("Repeated messages aren't drawn.")]
    lines = Array(lines.prefix(max(1, canvas.height - end - 1)))
    let y = canvas.height - lines.count
    canvas.lines(0, y, lines.map { $0.columns <= canvas.width ? $0 : count })
    guard end < y else { return }
    let countY = min(end + 1, y - 1)
    canvas.phrase(0, countY, .longest(["knew it", "knew"].map(Phrase.soft), within: step - 1))
    for hop in 1...hops {
      let known = Phrase.strong("\(1 + spread.arrivals.count { $0.hop <= hop })")
      let room = hop < hops ? step - 1 : canvas.width - hop * step
      canvas.phrase(
        hop * step, countY, .longest([known + .soft(" of \(total)"), known], within: room))
    }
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

  /// Draws a node and those that it told. Returns the row below them.
  private func draw(_ node: NodeID, hop: Int, y top: Int, step: Int, _ canvas: inout Canvas) -> Int
  {
    let name = scene.coloredName(node, width: hop < hops ? step - 1 : scene.nameWidth)
    let start = canvas.phrase(hop * step, top, name) + 1
    let told = spread.arrivals.filter { $0.sender == node }
    let lost = hop == 0 ? spread.losses : []
    let (next, line) = ((hop + 1) * step, Style(.soft, shade: 5))
    let head = next - (step > name.columns + 3 ? 2 : 1)
    let fork = min(head, max(start, head - 3))
    var (y, lastBranch) = (top, top)
    for index in 0..<told.count + lost.count {
      let isLast = index == told.count + lost.count - 1
      canvas.vline(fork, lastBranch + 1, y - lastBranch - 1, line)
      canvas.hline(index == 0 ? start : fork, y, head - (index == 0 ? start : fork), line)
      canvas.put(fork, y, index == 0 ? (isLast ? "─" : "┬") : isLast ? "└" : "├", line)
      lastBranch = y
      if index < told.count {
        canvas.put(head, y, "▶", line)
        y = draw(told[index].node, hop: hop + 1, y: y, step: step, &canvas)
      } else {
        let loss = lost[index - told.count]
        canvas.put(head, y, loss.fate == .blocked ? "✂" : "✗", Style(.failed))
        canvas.text(next, y, scene.short(scene.name(loss.node), scene.nameWidth), Style(.failed))
        y += 1
      }
    }
    return max(y, top + 1)
  }
}
