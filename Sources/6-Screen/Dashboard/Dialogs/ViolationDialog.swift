import CellUI
import ClusterSim
import Consistency
import Formatting
import MessageDiagrams

/// Shows a linearizability violation: a timeline of the conflicting requests, and a hop-by-hop
/// trace of the last request.
struct ViolationDialog: Dialog {
  private let index: Int
  private let simulation: Simulation
  private let violation: LiveChecker.Violation?

  init(_ index: Int, _ scene: Scene) {
    self.index = index
    simulation = scene.simulation
    violation = simulation.checker.concluded().violations.dropFirst(index).first
  }

  var title: String { "Linearizability violation" }
  var note: Phrase {
    guard let violation else { return "" }
    return .soft("key ") + .strong(simulation.keyName(violation.key))
      + .soft(" at \(NumberFormat.clock(Instant(nanoseconds: violation.at)))")
  }
  var width: Int { 112 }
  var keys: [ScreenKey] {
    let count = simulation.checker.concluded().violations.count
    let query = query
    return [
      ScreenKey(
        "Enter", "show the messages", .high,
        refusal: query == nil ? "The messages of these requests are no longer kept." : nil
      ) { _, reducer in
        if let query { reducer.openMessages(query) }
      },
      ScreenKey("↑ ↓", "another key", refusal: count > 1 ? nil : "") { key, reducer in
        let next = index + key.step
        if (0..<count).contains(next) { reducer.overlay = .details(.violation(next)) }
      },
      .close("back"),
    ]
  }
  func height(width: Int) -> Int {
    guard let violation else { return 3 }
    return 6 + violation.operations.count + partitions.count
  }

  private var query: MessageQuery? { violation.flatMap { MessageQuery($0, in: simulation) } }
  private var start: Int64? { violation?.operations.compactMap(\.invokeTime).min() }

  func draw(_ canvas: inout Canvas) {
    guard let violation else {
      canvas.text(1, 1, "No violation found so far.", .text)
      return
    }
    let operations = violation.operations
    canvas.phrase(1, 1, .strong(Self.explain(violation)))
    let names = operations.indices.map { name($0, in: violation) }
    let head = 3 + (names.map(\.columns).max() ?? 0)
    let times = 2 + (operations.map { time($0).columns }.max() ?? 0)
    let order = operations.flatMap { [$0.begin] + ($0.end.map { [$0] } ?? []) }.sorted()
    let timelineWidth = max(1, canvas.width - head - times)
    func column(_ event: Int) -> Int {
      head + (order.firstIndex(of: event) ?? 0) * (timelineWidth - 1) / max(1, order.count - 1)
    }
    var y = 3
    for (row, operation) in operations.enumerated() {
      canvas.phrase(1, y, names[row])
      let style = Style(row == operations.count - 1 ? .stale : .text, .bold)
      let (from, to) = (
        column(operation.begin), operation.end.map(column) ?? head + timelineWidth - 1
      )
      canvas.hline(from, y, to - from, style)
      canvas.put(from, y, canvas.glyphs.alive, style)
      canvas.put(to, y, operation.end == nil ? "→" : canvas.glyphs.alive, style)
      canvas.textRight(canvas.width - 1, y, time(operation), .soft)
      y += 1
    }
    for partition in partitions {
      canvas.phrase(1, y, .bold(partition.action.label(simulation), .failed))
      canvas.hline(head, y, timelineWidth, Style(.failed), canvas.glyphs.partition)
      y += 1
    }
    canvas.text(head, y, "order of events; time is not to scale", .soft)
  }

  /// Returns the label for one operation in the timeline, such as `east  writes 7`.
  private func name(_ row: Int, in violation: LiveChecker.Violation) -> Phrase {
    let operation = violation.operations[row]
    let tag = violation.tags.indices.contains(row) ? violation.tags[row] : 0
    let location = (tag > 0 ? simulation.traces.trace(tag) : nil).map { Int($0.location) }
    let side = location.map { Phrase.bold(simulation.locationNames[$0], .location($0)) }
    let who = side ?? .soft("client \(operation.process)")
    let value = Self.text(operation.value)
    let what =
      switch operation.function {
      case .read: "reads \(value)"
      case .write: "writes \(value)"
      case .append: "appends \(value)"
      case .cas: "changes \(Self.text(operation.from)) to \(value)"
      }
    return who + "  " + .strong(what)
  }

  private func time(_ operation: Violation.Operation) -> String {
    guard let begin = operation.invokeTime, let first = start else { return "" }
    let took = operation.completeTime.map {
      ", took \(NumberFormat.millisecondDigits(nanoseconds: $0 - begin))ms"
    }
    return "+\(NumberFormat.millisecondDigits(nanoseconds: begin - first))ms\(took ?? "")"
  }

  /// The last two network partitions that were active while the conflicting requests ran.
  private var partitions: [FaultTimeline] {
    guard let violation, let start else { return [] }
    return simulation.faults.filter {
      $0.action.isPartition && $0.at.nanoseconds <= violation.at
        && $0.endedAt?.nanoseconds ?? .max >= start
    }.suffix(2)
  }

  private static func text(_ value: HistoryValue?) -> String {
    switch value {
    case nil: "nothing"
    case .integer(let number): "\(number)"
    case .text(let text): OverlapChart.visible(text, limit: 16)
    }
  }

  static func explain(_ violation: LiveChecker.Violation) -> String {
    let operations = violation.operations
    guard violation.isSmallest else {
      return "The violation's details are no longer kept. These were the last requests for the key."
    }
    if let read = operations.last(where: { $0.function == .read }) {
      func isBefore(_ one: Violation.Operation, _ two: Violation.Operation) -> Bool {
        one.end.map { $0 < two.begin } ?? false
      }
      let source = operations.first { $0.function == .write && $0.value == read.value }
      let newer = operations.first { other in
        other.value != read.value && isBefore(other, read)
          && (source.map { isBefore($0, other) } ?? (read.value == nil))
      }
      if let newer {
        return newer.function == .read
          ? "One read returned \(text(newer.value)). A later read returned a stale value: "
            + "\(text(read.value))."
          : "The write of \(text(newer.value)) was acknowledged, but a later read returned "
            + "\(text(read.value))."
      }
    }
    return "No ordering of these \(operations.count) requests explains their results."
  }
}
