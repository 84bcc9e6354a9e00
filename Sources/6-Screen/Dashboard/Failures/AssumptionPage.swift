import CellUI
import Products
import ScenarioFiles
import Studies

/// Lists what a page of failures rests on.
enum AssumptionPage {
  static func lines(_ results: FailureResults, _ writer: inout LineWriter) {
    func section(_ heading: String, _ items: [String]) {
      if !items.isEmpty { writer.heading(heading) }
      for item in items { writer.add("- " + item, hanging: 2) }
    }
    section(
      "Outcomes that could be different",
      results.rows.flatMap { row in
        results.conditions(of: row).map { "\(row.title): \(row.worst.cost?.effect ?? ""), \($0)." }
      })
    section("What was assumed", results.scenario.currentAssumptions.map(\.text))
    section("Evidence for the verdicts", results.bases)
  }
}

extension Overlay.Kind {
  static let assumptions = Self("assumptions") { overlay, scene, _ in
    var page = overlay.text("Assumptions") {
      if let results = scene.state.shownFailures { AssumptionPage.lines(results, &$0) }
    }
    page.isPage = true
    return page
  }
}
