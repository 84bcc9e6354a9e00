import ClusterSim
import TestSupport
import Testing

@testable import Predictions
@testable import Reports
@testable import ScenarioFiles

/// Each built-in scenario as `clustertop run NAME` plays it.
@Suite struct LibraryTests {
  /// Every scenario meets its objectives and ends in its recorded state: state hash, number of
  /// events and a hash of the event log's texts.
  ///
  /// After an intended change of behavior, record again with `CLUSTERTOP_RECORD=1`, and say why.
  @Test func builtIn_meetsItsObjectives_inTheRecordedState() async throws {
    let outcomes = await withTaskGroup(of: (Int, Outcome).self) { group in
      for (index, name) in Catalog.names.enumerated() {
        group.addTask { (index, Outcome(name)) }
      }
      return await group.reduce(into: []) { $0.append($1) }.sorted { $0.0 < $1.0 }.map(\.1)
    }
    for outcome in outcomes { #expect(outcome.problems == [], "\(outcome.name)") }
    let lines = outcomes.map(\.line).filter { !$0.isEmpty }
    let file = RecordedFile("Tests/ReportsTests/state-hashes.txt")
    let isCurrent = file.holds(lines.map { $0 + "\n" }.joined())
    let changed = Set(lines).subtracting(file.text.split(separator: "\n").map(String.init))
    #expect(isCurrent, "these no longer end in their recorded state: \(changed.sorted())")
  }

  private struct Outcome: Sendable {
    let name: String
    /// The line for state-hashes.txt; empty for lessons, which are not run here.
    var line = ""
    var problems: [String] = []

    init(_ name: String) {
      self.name = name
      do {
        guard let scenario = try Catalog.builtIn(name), scenario.lesson == nil else { return }
        var run = try ScenarioRun(scenario)
        run.finish()
        problems = run.refused
        // Only keys with siblings may stay undecided.
        if run.verdict.keysUnknown.count > run.verdict.keysWithSiblings {
          problems.append("undecided: \(run.verdict.keysUnknown)")
        }
        for objective in run.objectives where objective.isMet != true {
          problems.append("missed: \(objective.condition.text)")
        }
        let simulation = run.simulation
        for row in PredictionCatalog.all(simulation) where row.misleads {
          problems.append("\(row.name): \(row.measured!), predicted \(row.predicted!)")
        }
        var texts = StateHash()
        for age in 0..<simulation.log.count {
          for byte in simulation.log.latest(age).text.utf8 { texts.mix(UInt64(byte)) }
        }
        line = "\(name) \(simulation.stateHash) \(simulation.eventsProcessed) \(texts.hex)"
      } catch { problems = ["\(error)"] }
    }
  }
}
