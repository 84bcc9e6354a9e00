import ClusterSim
import Formatting
import Products
import ScenarioFiles
import Studies

/// Words the results of `clustertop risks`.
struct RisksText {
  let results: FailureResults
  /// Whether the user named the failure, so that there is no verdict on the cluster as a whole.
  let isOneFailure: Bool

  /// The leading row, and the one that loses the most writes if that is another.
  static func rowsToFix(_ results: FailureResults) -> [FailureRow] {
    guard results.outage == nil, let lead = results.rows.dropFirst(results.leadingRowIndex).first,
      let cost = lead.worst.cost, cost.isHarmful, !cost.endsOutage
    else { return [] }
    func lost(_ row: FailureRow) -> Int { max(0, row.worst.cost?.loss.writes ?? 0) }
    let lossiest = results.rows.max { lost($0) < lost($1) } ?? lead
    return lost(lossiest) > lost(lead) ? [lead, lossiest] : [lead]
  }

  /// The verdict, and the fix for the leading row.
  var lead: [String] {
    let row = Self.rowsToFix(results).first
    guard isOneFailure else {
      let verdict = results.verdict.map { ["\($0.conclusion) \($0.support)"] } ?? []
      return verdict + (row.map { [""] + fixLines($0) } ?? [])
    }
    let trouble = results.verdictOnPresentTrouble.map { ["\($0.conclusion) \($0.support)"] } ?? []
    return trouble + (row.map(fixLines) ?? results.rows.map(summary)) + results.lossCaveat
  }

  var furtherFix: [String] { Self.rowsToFix(results).dropFirst().flatMap { [""] + fixLines($0) } }

  private func summary(_ row: FailureRow) -> String {
    let model = row.evidence?.basis == .generic ? ", in the generic model" : ""
    let name = isOneFailure ? row.worst.text : row.title
    return "\(name): \(row.worst.cost?.summary() ?? "not possible")\(model)."
      + results.caveats(of: row).map { " \($0.capitalizedFirst)." }.joined()
  }

  private func fixLines(_ row: FailureRow) -> [String] {
    switch results.fix(for: row) {
    case .found(let fix)?:
      let edits = fix.remedy.layout?.edits(to: results.scenario.configuration) ?? []
      let options = fix.remedy.assignments.map { "--set \($0.contains(" ") ? "'\($0)'" : $0)" }
      return [summary(row), "Fix: \(fix.remedy.title). \(fix.effect)"]
        + (edits.isEmpty
          ? [] : ["  Under `cluster` in the file: \(edits.joined(separator: "; "))."])
        + (options.isEmpty ? [] : ["  " + options.joined(separator: " ")])
    case .nothing(let reason)?: return [summary(row), reason]
    case nil: return []
    }
  }

  var table: [String] {
    let rows = results.rows.filter { $0.worst.cost != nil }
    let hasBasis = rows.contains { $0.evidence != nil }
    let counts = isOneFailure ? ["failed", "stale reads"] : []
    let names = isOneFailure ? ["failure"] : ["failure", "tried as"]
    let headings =
      names + ["at worst", "in the end"] + counts + ["lost writes", "detected"]
      + (hasBasis ? ["basis"] : [])
    let cells = rows.map { row in
      let cost = row.worst.cost!
      // Random variation can make the difference from the baseline negative.
      let numbers = [cost.loss.failed, cost.loss.stale].map { NumberFormat.count(max(0, $0)) }
      let first =
        (isOneFailure ? [] : [row.title]) + [
          row.worst.text, cost.cells[0].worst, cost.cells[0].end,
        ]
        + (isOneFailure ? numbers : []) + [cost.lostWritesText, detection(cost)]
        + (hasBasis ? [row.evidence?.label ?? ""] : [])
      return [first] + cost.cells.dropFirst().map { names.map { _ in "" } + [$0.worst, $0.end] }
    }
    let widths = headings.indices.map { column in
      ([headings] + cells.joined()).compactMap { $0.dropFirst(column).first?.columns }.max()!
    }
    let numeric = (names.count + 2)..<(headings.count - (hasBasis ? 1 : 0))
    func line(_ row: [String]) -> String {
      row.indices.map {
        numeric.contains($0) ? row[$0].rightAligned(widths[$0]) : row[$0].leftAligned(widths[$0])
      }.joined(separator: "  ").replacing(/\ +$/, with: "")
    }
    return [line(headings)]
      + zip(rows, cells).flatMap { row, cells in
        // The first line has the caveats of a single failure.
        let notes = row.worst.cost!.notes + (isOneFailure ? [] : results.caveats(of: row))
        return cells.map(line) + notes.map { "  \($0)" }
      }
  }

  private func detection(_ cost: Risk.Cost) -> String {
    cost.detectionTime.map { NumberFormat.duration(seconds: $0.seconds) }
      ?? (cost.isWatched ? "never" : "-")
  }
}
