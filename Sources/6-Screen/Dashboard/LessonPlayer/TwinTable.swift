import CellUI
import Formatting
import Lessons
import MessageDiagrams

/// A table with a column for the learner's run, and one for its twin.
struct TwinTable {
  private typealias Row = (label: String, cells: [Phrase])

  private let heading: Row
  private let rows: [Row]

  /// How many messages are listed. The earlier ones are counted.
  private static let maxMessages = 3

  /// What the side that was read received, and what it had to answer.
  init(evidenceOf twins: TwinRuns) {
    let runs = twins.namedRuns.map(\.run)
    let deliveries = twins.original.deliveries
    let shown = deliveries.indices.suffix(Self.maxMessages)
    var rows: [Row] = []
    if shown.lowerBound > 0 {
      let counts = runs.map { Phrase(counted($0.deliveries.count - shown.count, "message")) }
      rows.append((label: "earlier, and equal", cells: counts))
    }
    rows += shown.map { index in
      (
        label: "\(deliveries[index].sender) → \(deliveries[index].receiver)",
        cells: runs.map { Phrase($0.deliveries[index].content) }
      )
    }
    rows.append((label: "the right answer", cells: runs.map { .strong("\($0.rightAnswer)") }))
    self.init("the \(twins.side) received", rows, twins)
  }

  /// How each answer fares in each run. The one with the text `given` is marked as the learner's.
  init(answersOf twins: TwinRuns, given: String? = nil) {
    let rows = twins.answers.map { answer in
      let cells = twins.namedRuns.map { named -> Phrase in
        answer.flaw(in: named.run).map {
          .bold($0.rawValue, $0 == .stale ? .stale : .failed)
        } ?? .bold("right", .fresh)
      }
      let text = twins.text(of: answer)
      return (label: text + (text == given ? " ◀ yours" : ""), cells: cells)
    }
    self.init("if the \(twins.side) answers", rows, twins)
  }

  private init(_ title: String, _ rows: [Row], _ twins: TwinRuns) {
    heading = (label: title, cells: twins.namedRuns.map { .soft($0.name) })
    self.rows = rows
  }

  /// The rows for `--plain`, each of which names the columns.
  var sentences: [String] {
    [heading.label.capitalizedFirst + ":"]
      + rows.map { row in
        let cells = zip(row.cells, heading.cells).map { "\($0.text) \($1.text)" }
        return "\(row.label): \(cells.joined(separator: "; "))."
      }
  }

  /// In a narrow panel, each label gets a line of its own.
  func lines(width: Int) -> [Phrase] {
    let all = [heading] + rows
    let labelWidth = 3 + (all.map(\.label.columns).max() ?? 0)
    let cellWidth = 2 + (all.map { $0.cells[0].columns }.max() ?? 0)
    let isWide = all.allSatisfy { labelWidth + cellWidth + $0.cells[1].columns <= width }
    return all.enumerated().flatMap { index, row in
      let cells = row.cells[0].leftAligned(cellWidth) + row.cells[1]
      let label = Phrase(
        isWide ? row.label.leftAligned(labelWidth) : row.label, index == 0 ? .soft : .text)
      return isWide ? [label + cells] : [label, Phrase("  ") + cells]
    }
  }
}
