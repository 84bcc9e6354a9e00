import CellUI
import ClusterSim
import Formatting
import Lessons
import Plots

/// A panel that replaces the clients panel during a lesson that is not about the database. It lists
/// up to three metrics, and charts the one that the lesson explains.
enum SubjectPanel: Panel {
  static let id = PanelID.clients

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    guard let trace = scene.lesson?.trace, let subject = trace.subject else { return }
    drawTitle(subject.title, scene, &canvas)
    let values = subject.values.enumerated().map { index, value in
      let rate = value.isRate ? trace.value(index, at: trace.samples.count - 1) : nil
      return words(value.isRate ? rate : value.metric.value(in: scene.simulation), value)
    }
    let end = 1 + (values.map(\.columns).max() ?? 0)
    for (index, value) in subject.values.enumerated() {
      let isMain = index == subject.main
      canvas.textRight(
        max(6, end), 1 + index, values[index], isMain ? .strong : Style(.text, .bold))
      canvas.phrase(max(6, end) + 2, 1 + index, Phrase(value.label, isMain ? .text : .soft))
    }
    canvas.inside(canvas.bounds.inset(left: 1, top: values.count + 1, right: 1)) {
      drawChart(scene, trace, &$0)
    }
  }

  private static func words(_ value: Double?, _ of: LessonSubject.Value) -> String {
    guard let value, value.isFinite else { return "-" }
    return of.metric.unit.words(of.isRate ? value.rounded() : value)
  }

  /// Charts the main metric over the last minute, with the user's actions marked below it.
  static func drawChart(_ scene: Scene, _ trace: LessonTrace, _ canvas: inout Canvas) {
    guard let subject = trace.subject, let first = trace.samples.first, first.at <= scene.now,
      canvas.height > 2, canvas.width > 8
    else { return }
    let start = max(first.at, scene.now - .seconds(60))
    let window = max(20, (scene.now - start).seconds)
    let width = canvas.width
    func column(_ at: Instant) -> Int { Int((at - start).seconds / window * Double(width - 1)) }
    var columns = [Double?](repeating: nil, count: width)
    // While the run is rewound, the trace still has samples from later.
    for index in trace.samples.indices where (start...scene.now).contains(trace.samples[index].at) {
      let x = column(trace.samples[index].at)
      columns[x] = [columns[x], trace.value(subject.main, at: index)].compactMap(\.self).max()
    }
    let main = subject.values[subject.main]
    let present = main.isRate ? nil : main.metric.value(in: scene.simulation)
    let highest = (columns + [present]).compactMap { $0 }.max() ?? 0
    let maxValue = max(1, highest)
    let rows = canvas.height - 1
    var value: Double?
    for x in 0...min(width - 1, column(scene.now)) {
      value = columns[x] ?? value
      canvas.inside(canvas.bounds.inset(bottom: 1)) {
        $0.column(x, share: (value ?? 0) / maxValue, .soft)
      }
    }
    if highest > 0 {
      canvas.text(0, 0, "peak: " + words(highest, main), .text)
    }
    var end = width
    for row in ActionRows.rows(scene, limit: 12) where row.at >= start {
      let x = column(row.at)
      guard x < end else { continue }
      canvas.phrase(x, rows, row.mark)
      if x + 2 + row.label.text.columns < end { canvas.text(x + 2, rows, row.label.text, .text) }
      end = x - 1
    }
  }
}
