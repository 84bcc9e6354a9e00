import ClusterSim
import FileFormats
import ScenarioFiles
import Studies

// How `clustertop risks` prints the search for sequences of faults.
extension SequenceFinding {
  var json: JSONValue {
    let actions = example?.actions.map {
      JSONValue.object([
        ("at", .number(($0.at - Instant.zero).seconds)), ("action", .string($0.action.text)),
      ])
    }
    return .object([
      ("harm", .string(harm.rawValue)), ("tries", .integer(tries)),
      ("needs", example.map { .string($0.need.rawValue) } ?? .null),
      ("actions", actions.map(JSONValue.array) ?? .null),
      ("scenario", scenario.map(JSONValue.string) ?? .null),
    ])
  }

  /// The section of the report. `findings` is nil if there was no search.
  static func lines(_ findings: [SequenceFinding]?, _ scenario: Scenario)
    -> [String]
  {
    guard let findings else {
      return [
        "", "Only single failures were tried. Some losses take several in a row: add --sequences.",
      ]
    }
    var lines = [
      "", "Sequences of faults, at \(SequenceSearch.workload). Finding none proves nothing.",
    ]
    let promises = Promises(scenario.configuration).database
    for finding in findings {
      let doubts = scenario.openDoubts(after: finding.example?.actions.map(\.action) ?? [])
      let parts = [finding.harm.title, finding.summary()] + doubts.map { $0.text() }
      lines += ["", parts.joined(separator: ", ") + "."]
      if let text = finding.milderTriesText { lines.append(text) }
      if finding.harm == .staleReads, let rule = promises.freshReads.unmodeled {
        lines.append(rule.reason)
      }
      if finding.harm == .lostWrites, promises.durability.hazards.contains(.conflicts) {
        lines.append("Writes can also be lost to conflicts, which this search leaves out.")
      }
      guard let scenario = finding.scenario else { continue }
      lines += [""] + scenario.split(separator: "\n").map { "    \($0)" }
    }
    if findings.contains(where: { $0.example != nil }) {
      lines += ["", "Save a scenario as a file; `clustertop FILE` plays it."]
    }
    return lines
  }
}
