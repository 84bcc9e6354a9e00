import CellUI
import ClusterSim
import Formatting
import ScenarioFiles
import TestSupport
import Testing

@testable import Dashboard

/// The rows of panel 6 must never claim more than happened.
@Suite struct CostRowTests {
  private static func bench(_ name: String = "default", _ overrides: [String] = []) throws
    -> ReducerBench
  {
    let configuration = try Catalog.find(name, folder: nil)
      .applying(overrides: ["workload.rate=80"] + overrides).configuration
    return ReducerBench(try Simulation(configuration))
  }

  private static func rows(_ bench: ReducerBench) -> [ActionRows.Row] {
    let cache = DrawCache()
    let scene = Scene(
      bench.simulation, bench.state, counterfactuals: bench.counterfactuals, cache: cache)
    return ActionRows.rows(scene, limit: 64)
  }

  private static func text(_ row: ActionRows.Row) -> String {
    row.costs.map(\.text).joined(separator: "  ")
  }

  /// Each printed share of failures is that of the run's own requests between the row's action and the next.
  @Test(arguments: UInt64(1)...Depth.seeds(quick: 5, thorough: 24))
  func randomKeys_giveRowsThatTheRunBearsOut(_ seed: UInt64) throws {
    var random = RandomStream(seed: seed, purpose: 1)
    let engine = Settings.Engine.allCases[Int(seed) % Settings.Engine.allCases.count]
    var bench = try Self.bench(
      seed.isMultiple(of: 3) ? "kill-one" : "default", ["storage.engine=\(engine.rawValue)"])
    let presses: [[Key]] = [
      ["K"], [.down, "K"], ["P", .enter], ["a"], ["B"], ["Y"], ["L"], ["U"],
    ]
    var second = 1
    for step in 1...4 {
      bench.run(until: Double(second))
      for key in step == 1 ? ["Y"] : presses[random.below(presses.count)] { bench.press(key) }
      second += 3 + random.below(3)
    }
    bench.run(until: Double(second + 3))
    var checked = 0
    for row in Self.rows(bench) {
      guard let length = Self.text(row).firstMatch(of: /in its first ([\d.]+)s/) else { continue }
      let end = row.at + .seconds(Double(length.1)! + 0.05)
      let next = bench.simulation.pastActions.first { $0.at > row.at }?.at ?? bench.simulation.now
      let outcomes = bench.simulation.metrics.outcomes.outcomes(
        in: OutcomeRecord.slices(from: row.at, to: end))
      #expect(
        end - next <= .milliseconds(100)
          || Self.rows(bench).contains { $0.at == next && $0.costs.isEmpty })
      for pair in Self.text(row).matches(of: /(?:(reads|writes) )?failed [\d.]+% → ([\d.]+%)/) {
        let requests = pair.1.map { outcomes[$0 == "reads" ? .read : .write] } ?? outcomes
        #expect(pair.2 == NumberFormat.percent(requests.share(\.failed)), "\(Self.text(row))")
        checked += 1
      }
    }
    #expect(checked > 0)
  }

  @Test func row_freezesAtTheNextAction() throws {
    var bench = try Self.bench()
    bench.run(until: 2)
    bench.press("P", .enter)
    bench.run(until: 6.5)
    bench.press("K")
    bench.run(until: 12)
    let served = bench.simulation.metrics.outcomes.outcomes(in: 16..<52)
    let failed = NumberFormat.percent(served.share(\.failed))
    #expect(Self.rows(bench)[1].costs.first?.text == "in its first 4.5s: failed 0% → \(failed)")
  }

  /// `a` trades failed requests for stale reads. Its row must report both effects or neither.
  @Test func switchToAP_reportsBothEffects_andTheHealWhatItOverwrites() throws {
    var bench = try Self.bench("default", ["workload.keys=50", "workload.read_share=60%"])
    bench.run(until: 2)
    bench.press("P", .enter)
    bench.run(until: 8)
    bench.press("a")
    var cost = ""
    for second in 10...19 {
      bench.run(until: Double(second))
      cost = Self.text(Self.rows(bench)[0])
      #expect(cost.contains("stale") == cost.contains("failed"), "\(second): \(cost)")
    }
    let failed = try #require(cost.firstMatch(of: /failed (\d+)% → (\d+)%/))
    #expect(Int(failed.1)! > 2 * Int(failed.2)!)
    #expect(Self.rows(bench)[0].label.text == "R=1 W=1")
    bench.press("U")
    let before = bench.simulation.lostWrites.count
    bench.run(until: 25)
    let lost = bench.simulation.lostWrites.count - before
    #expect(lost > 1)
  }

  /// Restarting one of two dead nodes leaves the other one's replicas behind.
  @Test func divergentKeys_areNotCreditedToARestart_whileAnotherFaultIsActive() throws {
    var bench = try Self.bench()
    for host in ["n1", "n2"] {
      try bench.counterfactuals.inject(.kill(host: host), &bench.simulation)
    }
    bench.run(until: 10)
    try bench.counterfactuals.inject(.restart(host: "n1"), &bench.simulation)
    bench.run(until: 15)
    #expect(bench.simulation.differingKeys > 0)
    #expect(Self.rows(bench)[0].effect == nil)
  }

  @Test func plannedAction_doesNotLookLikeAKey() throws {
    var bench = try Self.bench("kill-one")
    bench.run(until: 21)
    bench.press("K")
    let rows = Self.rows(bench)
    #expect(rows.map(\.mark) == [.pressed("K"), .soft(ActionRows.plannedMark)])
    #expect(rows.map(\.label.text) == ["kill n1", "kill n3 (planned)"])
  }
}
