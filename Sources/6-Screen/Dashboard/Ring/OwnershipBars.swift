import CellUI
import ClusterSim
import Formatting
import Plots

/// Draws a bar for each node's share of the keys. It stands beside the zoomed ring.
struct OwnershipBars {
  private let scene: Scene
  private let marks: RingMarks
  /// The nodes that own keys now or did before the rebalance.
  let owners: [HostView]

  init(_ scene: Scene, _ marks: RingMarks) {
    (self.scene, self.marks) = (scene, marks)
    owners = scene.nodes.filter { $0.state != .left || marks.model.given[$0.id] != nil }
  }

  /// Draws a title row, and below it as many nodes as fit around the selected one. The nodes form
  /// two columns if that shows all of them and one column would not.
  ///
  /// - Parameter withLoad: Whether to add a bar for the requests per second that each node serves. A
  ///   rebalance's figures take their place.
  func draw(withLoad: Bool, _ canvas: inout Canvas) {
    let isShards = marks.model.current.form == .shards
    let rows = canvas.height - 1
    guard rows > 0 else { return }
    let name = scene.nameWidth
    let isSplit = owners.count > rows && owners.count <= 2 * rows && canvas.width >= 2 * name + 22
    let height = isSplit ? (owners.count + 1) / 2 : rows
    let count = isSplit ? owners.count : min(owners.count, rows)
    let even = NumberFormat.percent(
      1 / Double(max(1, owners.count { $0.state != .left && $0.ringRole != .leaving })))
    let note =
      count < owners.count
      ? "\(count) of \(NumberFormat.count(owners.count))" : isShards ? "" : "\(even) would be even"
    let hasLoad =
      withLoad && !isSplit && canvas.width >= name + 30 && marks.model.given.isEmpty
      && !scene.simulation.isQuiet
    let (left, right) = canvas.bounds.splitRight(hasLoad ? (canvas.width - name - 2) / 2 : 0)
    canvas.inside(left) {
      $0.section(
        !isShards ? "Ownership" : marks.hasLeaders ? "Keys led" : "Keys stored", .soft(note))
    }
    if hasLoad { canvas.inside(right) { $0.section("Load", .soft("ops/s")) } }
    let busiest = owners.map(\.servedPerSecond).max() ?? 0
    let selected = owners.firstIndex { $0.id == marks.selected } ?? 0
    let first = DialView.window(count, of: owners.count, around: selected).lowerBound
    let shares = owners.map { share($0.id) }
    let largest = shares.max() ?? 0
    let width = (left.width - 1) / (isSplit ? 2 : 1)
    for place in 0..<count {
      let frame = Rect(x: place / height * width, y: 1 + place % height, width: width, height: 1)
      let (node, share) = (owners[first + place], shares[first + place])
      canvas.inside(frame) {
        draw(node, share, of: largest, nameWidth: name, hasNote: !hasLoad, &$0)
      }
      canvas.inside(Rect(x: right.x, y: frame.y, width: right.width, height: 1)) {
        drawLoad(of: node, busiest: busiest, &$0)
      }
      canvas.clickable(frame, .host(node.id))
    }
  }

  private func share(_ node: NodeID) -> Double {
    marks.hasLeaders ? marks.model.shares[node] ?? 0 : marks.model.shares(replicatedOn: [node]).some
  }

  private func draw(
    _ node: HostView, _ share: Double, of largest: Double, nameWidth: Int, hasNote: Bool,
    _ canvas: inout Canvas
  ) {
    let (isSelected, isDown) = (node.id == marks.selected, marks.down.contains(node.id))
    // The bars are the legend of the ring, so a bar is white only while its node's arcs are.
    let isLit = isSelected && marks.marksSelection
    let style = isDown ? Style(.failed) : isLit ? Style(.strong) : marks.style(node.id)
    if isSelected || isDown {
      canvas.put(1, 0, isDown ? "✗" : "▸", isDown ? style.with(.bold) : .strong)
    }
    canvas.text(2, 0, scene.short(node.name, nameWidth), style.with(.bold), width: nameWidth)
    let hasNote = hasNote && canvas.width >= 33
    let end = canvas.width - (hasNote ? 12 : 0)
    let barWidth = max(0, end - nameWidth - 8)
    canvas.text(nameWidth + 3, 0, Self.bar(share, of: largest, width: barWidth), style)
    canvas.textRight(end, 0, NumberFormat.percent(min(1, share)), .text)
    guard hasNote else { return }
    canvas.phrase(end + 2, 0, isDown ? Phrase("down", Style(.failed)) : handover(node.id))
  }

  private func drawLoad(of node: HostView, busiest: Double, _ canvas: inout Canvas) {
    guard !marks.down.contains(node.id) else {
      canvas.text(2, 0, "down", Style(.failed))
      return
    }
    let bar = Self.bar(node.servedPerSecond, of: busiest, width: canvas.width - 8)
    canvas.text(2, 0, bar, marks.style(node.id))
    let rate = NumberFormat.compact(Int(node.servedPerSecond.rounded()))
    canvas.textRight(canvas.width - 1, 0, rate, .text)
  }

  private static func bar(_ value: Double, of largest: Double, width: Int) -> String {
    String(
      repeating: "■",
      count: value > 0 ? max(1, Int((value / largest * Double(width)).rounded())) : 0)
  }

  /// Describes the share of keys that a node gave up in the rebalance, and the share that it took
  /// over.
  private func handover(_ node: NodeID) -> Phrase {
    let (given, taken) = (marks.model.given[node], marks.model.taken[node])
    let (gave, took) = (NumberFormat.percent(given), NumberFormat.percent(taken))
    return switch (given, taken) {
    case (nil, nil): ""
    case (_, nil): .soft("gave \(gave)")
    case (nil, _): .strong("took \(took)")
    default: .soft("-\(gave) ") + .strong("+\(took)")
    }
  }
}
