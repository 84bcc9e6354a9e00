import CellUI
import ClusterSim
import Formatting
import Plots

/// Draws how long the observer has heard nothing new of each node, over time and under the detector's thresholds.
///
///     ╌ declared dead after 3s ╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌⡠⠊╌  n7 declared dead
///     ╌ suspected after 1.5s ╌⡠⠊ n3 silent for 2.1s ⡠⠊╌╌╌
///     ⣤⣴⣤⣤⣦⣤⣤⣴⣤⣤⣤⣦⣤⣴⣤⣤⣴⣤⣦⣤⣤⡠⠊⣤⣴⣤⣤⣦⣤⣤⣴⣤⣤⣤⣦⣤⣴⣤⣤⣴⡠⠊⣤⣴⣤⣤⣦  6 others
struct SilenceChart {
  private typealias Gap = SilencePlot.Gap

  private let scene: Scene
  private let observer: NodeID
  private let thresholds: [DetectorText.Threshold]
  private let top: SimDuration

  static let leastRows = 7

  /// Nil under SWIM, which has no heartbeats, and for a cluster that is too large to record them.
  init?(_ scene: Scene) {
    let present = DetectorText(scene).thresholds
    guard scene.settings.actsOnGossip, scene.settings.membership.detector != .swim,
      scene.nodes.count <= HeartbeatRecord.maxNodes, let observer = scene.viewpoint.observerID,
      let dead = present.last?.at
    else { return nil }
    (self.scene, self.observer) = (scene, observer)
    let previewed = scene.previewed.flatMap { $0.settings.membership.detector == .swim ? nil : $0 }
    thresholds = previewed.map { DetectorText($0).thresholds } ?? present
    // The scale stays while a preview moves the thresholds, unless they would leave it.
    top = .seconds(max(1.7 * dead.seconds, 1.15 * (thresholds.last?.at ?? dead).seconds, 0.2))
  }

  func draw(_ canvas: inout Canvas) {
    let title = "how long \(scene.name(observer)) has heard nothing new of each node"
    canvas.phrase(
      0, 0, .longest([title, "each node's silence"].map(Phrase.soft), within: canvas.width))
    let margin = canvas.width >= 100 ? 26 : canvas.width >= 70 ? 18 : 12
    let span = TimeSpan(last: OutcomeChart.span, before: scene.now, width: canvas.width - margin)
    let plot = SilencePlot(seenBy: observer, in: scene.simulation, over: span)
    let area = canvas.bounds.inset(top: 1, bottom: 1)
    let least = thresholds.first?.at ?? top
    canvas.inside(area) { part in
      var labels = Labels(in: part.bounds)
      let rows = thresholdRows(height: part.height)
      for (threshold, y) in zip(thresholds, rows) {
        part.hline(0, y, span.width, Style(threshold.role), "╌")
      }
      part.inside(part.bounds.inset(right: margin)) { lines in
        plot.draw(top: top, &lines) {
          $0.length >= least ? scene.colors[scene.simulation.host($0.node)] : nil
        }
      }
      for (threshold, y) in zip(thresholds, rows) {
        labels.write(words(threshold), x: 1, rows: [y], &part)
      }
      name(plot.gaps.filter { $0.length >= least }, span, &labels, &part)
      let others = plot.gaps.count { $0.isOpen && $0.length < least }
      let rest = others == scene.present - 1 ? counted(others, "node") : counted(others, "other")
      if others > 0 {
        labels.write([.soft(rest)], x: span.width + 1, rows: [part.height - 1], &part)
      }
    }
    canvas.inside(canvas.bounds.inset(right: margin)) { TimeAxis.draw(scene, span, &$0) }
  }

  /// Two thresholds never share a row.
  private func thresholdRows(height: Int) -> [Int] {
    let rows = thresholds.map { SilencePlot.row(of: $0.at, top: top, height: height) }
    return rows.count == 2 && rows[0] == rows[1] ? [rows[0], rows[0] - 1] : rows
  }

  private func words(_ threshold: DetectorText.Threshold) -> [Phrase] {
    let (time, name) = (
      DetectorText.time(threshold.at), threshold.role == .failed ? "declared dead" : threshold.name
    )
    let phi = threshold.value == time ? [] : [" \(name) at \(threshold.value), now \(time) "]
    return (phi + [" \(name) after \(time) "]).map { Phrase($0, Style(threshold.role)) }
  }

  /// Names the lines that have crossed a threshold: first those that still rise, and then the latest.
  private func name(_ gaps: [Gap], _ span: TimeSpan, _ labels: inout Labels, _ canvas: inout Canvas)
  {
    var rest = gaps.sorted { ($0.to, $0.length) > ($1.to, $1.length) }
    while let first = rest.first {
      // Lines that lie close together share a label.
      func isAlike(_ gap: Gap) -> Bool {
        gap.isOpen == first.isOpen && first.to - gap.to < .seconds(1)
          && verdict(gap) == verdict(first)
      }
      let group = rest.filter(isAlike)
      rest.removeAll(where: isAlike)
      let (nodes, longest) = (group.map(\.node).uniqued.sorted(), group.map(\.length).max()!)
      let names = [nodes.map { scene.label($0) }.joined(" "), Phrase(counted(nodes.count, "node"))]
      let time = NumberFormat.age(longest)
      let ends: [Phrase] =
        first.isOpen
        ? verdict(first).map { [" " + $0 + .soft(", " + time), " " + $0] } ?? [
          Phrase(" silent " + time)
        ]
        : [Phrase(" is heard again after " + time), Phrase(" " + time)]
      let y = SilencePlot.row(of: longest, top: top, height: canvas.height)
      let (x, rows) = (span.column(of: first.to) + 2, [y, y + 1, y - 1, y + 2])
      guard
        labels.write(ends.flatMap { end in names.map { $0 + end } }, x: x, rows: rows, &canvas)
          == nil,
        let row = labels.write(names, x: x, rows: rows, &canvas)
      else { continue }
      labels.write(ends, x: x - 1, rows: [row + 1], &canvas)
    }
  }

  /// What the observer believes now, of a node that is still silent.
  private func verdict(_ gap: Gap) -> Phrase? {
    switch gap.isOpen ? scene.simulation.belief(of: observer, about: gap.node)?.belief : nil {
    case .dead?: .bold("declared dead", .failed)
    case .suspect?: .bold("suspected", .stale)
    default: nil
    }
  }
}
