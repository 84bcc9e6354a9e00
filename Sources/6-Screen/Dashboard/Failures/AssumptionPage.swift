import CellUI
import Formatting
import Products
import ScenarioFiles
import Studies

/// Lists what a page of failures rests on.
enum AssumptionPage {
  static func lines(_ results: FailureResults, width: Int) -> [LineWriter.Line] {
    var writer = LineWriter(width: width)
    func section(_ heading: String, _ items: [String]) {
      if !items.isEmpty { writer.heading(heading) }
      for item in items { writer.add("- " + item, hanging: 2) }
    }
    section(
      "Outcomes that could be different",
      results.rows.flatMap { row in
        results.conditions(of: row).map {
          "\(row.title): \(row.worst.cost?.effect ?? ""), \($0)."
        }
      })
    section("What was assumed", results.scenario.currentAssumptions.map(\.text))
    let evidence = results.rows.flatMap(\.allEvidence)
    section(
      "What the marks rest on",
      Basis.allCases.reversed().flatMap { basis in
        evidence.filter { $0.basis == basis }.map { "\(Phrase.mark(basis).text) \($0.sentence)" }
      }.uniqued)
    return writer.lines
  }
}

extension Overlay.Kind {
  static let assumptions = Self("assumptions") { overlay, scene, _ in
    let results = scene.state.shownFailures
    return TextDialog(
      title: "Assumptions", width: 96,
      lines: { width in results.map { AssumptionPage.lines($0, width: width) } ?? [] },
      first: overlay.row, isPage: true)
  }
}
