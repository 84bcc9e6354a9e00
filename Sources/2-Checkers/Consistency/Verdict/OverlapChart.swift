import Formatting

/// Draws operations as bars in rows, to show which of them overlapped.
///
/// The horizontal axis shows the order of the events and is not a time scale: every invocation and
/// completion gets its own column. A bar that ends in `...` is an operation whose end is unknown.
public enum OverlapChart {
  /// Returns the rows of the chart, without line feeds. At most `limit` operations are drawn, and a
  /// final row says how many were left out.
  ///
  /// - Parameter width: The number of columns available. If the operations' times don't fit beside
  ///   the bars, they are listed below the chart.
  public static func rows(
    _ operations: [Violation.Operation], limit: Int = 40, width availableWidth: Int = .max
  ) -> [String] {
    let shown = Array(operations.prefix(limit))
    let positions = shown.flatMap { [$0.begin] + ($0.end.map { [$0] } ?? []) }.sorted()
    var columns: [Int: Int] = [:]
    let heads = shown.map(head)
    let left = heads.map { $0.unicodeScalars.count }.max() ?? 0
    // Reserve five columns: two for the gap before the bars, and three for the `...` after an
    // operation whose end is unknown.
    let step = max(2, min(6, min(60, availableWidth - left - 5) / max(1, positions.count)))
    for (order, position) in positions.enumerated() { columns[position] = order * step }
    let width = positions.count * step + 3
    let longest = shown.map { times($0).unicodeScalars.count }.max() ?? 0
    let beside = longest <= availableWidth - left - width - 4
    var rows = shown.indices.map { row -> String in
      let operation = shown[row]
      let from = columns[operation.begin] ?? 0
      let padding = String(repeating: " ", count: left - heads[row].unicodeScalars.count)
      var bar = String(repeating: " ", count: from) + "|"
      if let end = operation.end, let to = columns[end] {
        bar += String(repeating: "-", count: max(0, to - from - 1)) + "|"
        bar += String(repeating: " ", count: max(0, width - to - 1))
      } else {
        bar += String(repeating: "-", count: max(0, width - from - 4)) + "..."
      }
      return trimmed("\(heads[row])\(padding)  \(bar)" + (beside ? "  \(times(operation))" : ""))
    }
    if !beside { rows += shown.indices.map { "\(heads[$0]): \(times(shown[$0]))" } }
    if operations.count > limit { rows.append("and \(operations.count - limit) more") }
    return rows
  }

  /// A row's label, such as `process 3  write 42`.
  static func head(_ operation: Violation.Operation) -> String {
    "process \(operation.process)  \(what(operation))"
  }

  /// Describes an operation, as in `write 42`, `read -> 41`, `cas 1 to 2` or `cas 1 to 2 failed`.
  public static func what(_ operation: Violation.Operation) -> String {
    switch operation.function {
    case .read: return "read -> \(shown(operation.value))"
    case .write: return "write \(shown(operation.value))"
    case .append: return "append \(shown(operation.value))"
    case .cas:
      let failed = operation.kind == .fail ? " failed" : ""
      return "cas \(shown(operation.from)) to \(shown(operation.value))\(failed)"
    }
  }

  private static func shown(_ value: HistoryValue?) -> String {
    switch value {
    case nil: return "nil"
    case .integer(let number): return "\(number)"
    case .text(let text): return visible(text, limit: 24)
    }
  }

  /// Makes text from a history file safe to print. Control characters are replaced, and the text is
  /// shortened to `limit` characters.
  public static func visible(_ text: String, limit: Int = 60) -> String {
    var result = String.UnicodeScalarView()
    for scalar in text.unicodeScalars.prefix(limit) {
      result.append(scalar.safeSubstitute ?? scalar)
    }
    if text.unicodeScalars.count > limit { result.append("\u{2026}") }
    return String(result)
  }

  private static func times(_ operation: Violation.Operation) -> String {
    guard let begin = operation.invokeTime else { return "line \(operation.line)" }
    let end =
      operation.end == nil ? "never ended" : operation.completeTime.map(milliseconds) ?? "?"
    return "\(milliseconds(begin)) to \(end) ms, line \(operation.line)"
  }

  /// Formats a time in nanoseconds as milliseconds with three decimals.
  public static func milliseconds(_ nanoseconds: Int64) -> String {
    let micro = nanoseconds.magnitude / 1000
    let digits = "\(micro % 1000)"
    let padded = String(repeating: "0", count: 3 - digits.utf8.count) + digits
    return "\(nanoseconds < 0 ? "-" : "")\(micro / 1000).\(padded)"
  }

  private static func trimmed(_ text: String) -> String {
    var text = text
    while text.last == " " { text.removeLast() }
    return text
  }
}
