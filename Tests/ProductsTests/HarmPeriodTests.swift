import TestSupport
import Testing

@testable import ClusterSim
@testable import Products
@testable import ScenarioFiles
@testable import Studies

@Suite struct HarmPeriodTests {
  private static let load = ["workload.rate=200", "workload.read_share=60%"]

  /// The failover ends the outage of reads, but leaves too few replicas for a write.
  @Test(arguments: [
    "redis --nodes 3 --min-replicas 2", "postgresql --nodes 2 --write strict",
    "mongodb --nodes 2 --voters 1 --write majority", "kafka --nodes 3 --min-insync 3 --shards 1",
  ])
  func readsThatReturn_areNotSaidToStayDown(options: String) throws {
    let scenario = try ProductFailure.scenario("--kind " + options)
    let effect = try ProductFailure.study(scenario, of: "kill n1").results.risks[0].cost!.effect
    let pattern = /^(100|99\.\d)% [a-z ]+ for [\d.]+s, and 100% of writes still [a-z ]+ at the end/
    #expect(effect.contains(pattern), "\(effect)")
  }

  @Test(arguments: [
    ("postgresql --nodes 3", "kill n1", true), ("etcd --nodes 3", "kill n1,kill n2", true),
    ("etcd --nodes 3", "kill n1,kill n2,kill n3", false),
  ])
  func restartDuringAnOutage_saysWhetherServiceIsBack(
    options: String, faults: String, isBack: Bool
  ) throws {
    var scenario = try ProductFailure.scenario("--kind " + options)
    scenario.configuration.actions = try ProductFailure.actions(faults).map {
      TimedAction(at: .second(1), action: $0)
    }
    let effect = try ProductFailure.study(scenario, of: "restart n1").results.risks[0].cost!.effect
    #expect(effect.contains(isBack ? "service is back" : "from then on"), "\(effect)")
  }

  @Test func lastingWait_getsAFix() throws {
    let scenario = try ProductFailure.scenario(
      "--kind postgresql --nodes 2 --write sync")
    var study = try ProductFailure.study(scenario, of: "delay n2 600ms")
    let row = study.results.rows[0]
    #expect(row.worst.cost?.effect == "100% of writes wait from then on")
    #expect(row.worst.cost?.recoveryTime == nil)
    study.results.fixes[row.worst.text] = try study.fix(for: row, Work())
    guard case .found(let fix)? = study.results.fix(for: row) else {
      Issue.record("\(String(describing: study.results.fix(for: row)))")
      return
    }
    #expect(fix.effect.hasPrefix("Then: no errors"), "\(fix.effect)")
  }

  @Test(arguments: UInt64(1)...Depth.seeds(quick: 1, thorough: 4))
  func verdict_quotesTheRowOfTheCrash(seed: UInt64) throws {
    var scenario = try ProductFailure.scenario("--kind etcd --nodes 3", overrides: Self.load)
    scenario.configuration.seed = seed
    let results = try ProductFailure.study(scenario).results
    let row = try #require(results.rows.first { $0.title.hasPrefix("The leader dies") })
    let support = try #require(results.verdict).support
    #expect(support.contains(row.worst.cost!.consequence), "\(support)")
  }

  @Test func row_hasTheWorstShareAndLossOfItsTrials() throws {
    let scenario = try ProductFailure.scenario(
      "--kind redis-cluster --nodes a=3,b=3", overrides: ["workload.rate=100"])
    var run = try Simulation(scenario.configuration)
    run.run(until: .second(5))
    let kills = try ProductFailure.actions("kill n1,kill n2,kill n3,kill n4,kill n5,kill n6")
    var study = FailureStudy(RiskStudy(run, actions: kills), on: run, of: scenario)
    try study.measure(Work())
    let costs = study.results.risks.map { $0.cost! }
    let shown = try #require(study.results.rows[0].worst.cost)
    #expect(study.results.rows[0].risks.count == 3)
    #expect(shown.worstShare >= costs.map(\.worstShare).max()! - 0.02)
    #expect(shown.loss.writes == costs.map(\.loss.writes).max())
  }
}
