import ClusterSim
import Formatting
import TestSupport
import Testing

@testable import Products

/// Holds the simulation against what real drivers got, second by second.
@Suite struct RealStripTests {
  private static func strip(_ text: String) -> Strip {
    Strip(seconds: text.split(separator: " ").map(String.init))
  }

  @Test func phase_needsAFifthForTwoSeconds() {
    #expect(Self.strip("ooooo FFFFF ooooF ooooF oooooF oooooF w").summary == "oF@2 o@4")
  }

  @Test(arguments: [(14, false), (15, true), (30, true), (31, false)])
  func phase_mayBeginAQuarterOutsideTheRealRange(start: Int, agrees: Bool) {
    func outage(_ length: Int) -> Strip {
      Strip(seconds: Array(repeating: "f", count: length) + ["o", "o"])
    }
    #expect(outage(start).agrees(with: [outage(20), outage(24)]) == agrees)
    #expect(!Self.strip("F F o o").agrees(with: [outage(2)]))
  }

  /// The shares of strips that agree with `count` real runs, over every choice of those runs.
  private static func shares(against count: Int) throws -> (simulated: String, real: String) {
    var (simulated, real): ([Bool], [Bool]) = ([], [])
    for trial in try StripCase.all.get() {
      for name in trial.names {
        let runs = trial.realStrips(name)
        for index in runs.indices {
          let others = Array(runs[..<index] + runs[(index + 1)...])
          for chosen in count == 1 ? others.map({ [$0] }) : [others] {
            simulated.append(trial.simulated.strips[name]!.agrees(with: chosen))
            real.append(runs[index].agrees(with: chosen))
          }
        }
      }
    }
    func share(_ all: [Bool]) -> String {
      NumberFormat.percent(Double(all.count { $0 }) / Double(all.count))
    }
    return (share(simulated), share(real))
  }

  @Test func table_isCurrent() throws {
    var text = "| case | strip | real runs | clustertop | agree |\n|---|---|---|---|---|\n"
    for trial in try StripCase.all.get() {
      func row(_ cells: String...) { text += "| \(cells.joined(separator: " | ")) |\n" }
      let lost = (trial.real + [trial.simulated]).map { "\(Int($0.lostSeconds.rounded()))s" }
      row(
        "`\(trial.options)`, \(trial.fault): **\(trial.agrees ? "agrees" : "disagrees")**", "lost",
        lost.dropLast().joined(separator: "; "), lost.last!, trial.losesAsMany ? "yes" : "no")
      for name in trial.names {
        row(
          "", name, trial.realStrips(name).map(\.summary).joined(separator: "; "),
          trial.simulated.strips[name]!.summary, trial.agreeing.contains(name) ? "yes" : "no")
      }
    }
    #expect(RecordedFile("Tests/RealSystems/failover/strips/table.md").holds(text))
  }

  @Test func everyCase_losesAsManyWrites() throws {
    #expect(try StripCase.all.get().filter { !$0.losesAsMany }.map { $0.options + $0.fault } == [])
  }

  @Test func caseThatDisagrees_isNotMeasured() throws {
    for trial in try StripCase.all.get() where !trial.agrees {
      let scenario = try ProductFailure.cluster(trial.options).scenario()
      let evidence = try Evidence(
        for: [trial.actions[0]],
        in: Simulation(scenario.configuration), product: scenario.product)
      #expect(evidence?.basis != .measured, "\(trial.options) | \(trial.fault)")
    }
  }

  /// The writes of each product's first case, with one letter for every two seconds.
  private static func picture() throws -> String {
    var lines: [String] = []
    for trial in try StripCase.all.get().uniqued(by: { $0.options[...].words[1] }) {
      lines.append("\(trial.options[...].words[1]): \(trial.fault)")
      for name in trial.names.filter({ $0.hasSuffix("writes") }).prefix(2) {
        let strips = [trial.realStrips(name)[0], trial.simulated.strips[name]!]
        let length = strips[0].seconds.count
        for (label, strip) in zip([name[...].words[0] + " real", "simulated"], strips) {
          let letters = stride(from: 0, to: length - 1, by: 2).map { second in
            Strip(seconds: [strip.seconds[second] + strip.seconds[second + 1]])
              .mainOutcomes[0].last.map { $0 == "o" ? "." : $0 } ?? " "
          }
          lines.append(String(label).rightAligned(14) + "  " + String(letters))
        }
      }
    }
    return lines.joined(separator: "\n")
  }

  @Test func documents_haveThePictureAndTheShares() throws {
    let page = RecordedFile("Tests/RealSystems/failover/README.md")
    let picture = "```text\n\(try Self.picture())\n```"
    #expect(page.holds(page.text.replacing(/```text\npostgresql: [^`]*```/, with: picture)))
    #expect(page.text.contains(picture))
    let manual = RecordedFile("Sources/Manual/model.md").text.replacing("\n", with: " ")
    for (count, name) in [(1, "one real run"), (2, "either of two")] {
      let shares = try Self.shares(against: count)
      let row = "| \(name) | \(shares.simulated) | \(shares.real) |"
      let hasRow = manual.contains(row)
      #expect(hasRow, "\(row)")
    }
    let disagreeing = try StripCase.all.get().count { !$0.agrees }
    let hasCount = manual.contains("\(disagreeing) of the 26 cases disagree")
    #expect(hasCount, "\(disagreeing)")
  }
}
