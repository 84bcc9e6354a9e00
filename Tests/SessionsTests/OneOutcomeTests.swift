import ClusterSim
import Formatting
import Products
import ScenarioFiles
import Studies
import TestSupport
import Testing

/// On the named databases, panels 1 and 6 count each request by what its client had after one second.
@Suite struct OneOutcomeTests {
  private static let databases = ["postgresql", "redis", "kafka", "mongodb", "etcd", "cassandra"]

  @Test(arguments: databases, UInt64(0)..<Depth.seeds(quick: 1, thorough: 6))
  func panels_countTheRunsOwnOperations(name: String, seed: UInt64) throws {
    var random = RandomStream(seed: seed, purpose: UInt64(name.count))
    var screen = try ScriptedScreen(
      small: NamedCluster.find(name, folder: nil).applying(overrides: ["workload.rate=100"]))
    let second = random.pick(["", "", "':slow n2 x10' Enter", "':kill n3' Enter"])
    var harmed = 0
    for keys in ["+3 P Enter", second, "", "", "U", ""] {
      let text = screen.text(after: "\(keys) +\(4 + random.below(9))")
      let (run, history) = (screen.simulation, try screen.history)
      try Self.expectShares(in: text, of: run, history)

      let partition = run.faults[0]
      let totals = try #require(run.writes(sentDuring: partition))
      let period = partition.at.seconds..<(partition.endedAt ?? run.now).seconds
      let unserved = history.unservedWrites(history.requests("writes", in: period), at: run.now)
      #expect((totals.failed, totals.noAnswer) == unserved, "\(text)")
      let counts = [
        "lost": run.lostWrites.count, "failed": unserved.failed, "no answer": unserved.noAnswer,
        "not served": unserved.failed + unserved.noAnswer,
      ]
      let row =
        text.split(separator: "\n").first { $0.contains("◀ now") && !$0.contains("%") } ?? ""
      for figure in row.matches(of: /([\d,]+) (lost|failed|no answer|not served)/) {
        #expect(figure.1 == NumberFormat.count(counts[String(figure.2)]!), "\(text)")
      }
      #expect(totals.lost + totals.unserved >= harmed, "\(text)")
      harmed = totals.lost + totals.unserved
    }
    #expect(harmed > 50)
  }

  private static func expectShares(in text: String, of run: Simulation, _ history: ExportedHistory)
    throws
  {
    let diagnosis = Diagnosis(run)
    let period = diagnosis.start.seconds..<diagnosis.end.seconds
    let rows = text.split(separator: "\n")[2...4].map { $0.prefix(32) }
    for (word, outcome) in [
      ("failed", RequestOutcome.failed), ("stale", .stale), ("no answer", .noAnswer),
    ] {
      let row = rows.first { $0.contains(word) }
      let figure = row?.firstMatch(of: /([\d.]+%)(?: of)?(?: (reads|writes))?/)
      let requests = history.requests(
        figure?.2 ?? (outcome == .stale ? "reads" : "requests"), in: period
      ).filter {
        $0.hasOutcome(at: run.now)
      }
      let share = Double(requests.count { $0.outcome == outcome }) / Double(requests.count)
      #expect(figure?.1 ?? "0%" == NumberFormat.percent(share), "\(word)\n\(text)")
    }
  }
}
