import Testing

@testable import ClusterSim
@testable import Products
@testable import ScenarioFiles
@testable import Studies

/// Reads a verdict as a user would, and compares it with a plain run of the same failure.
@Suite struct HarmPeriodTests {
  private static let levels = [
    "redis", "redis --min-replicas 1", "redis --min-replicas 2", "redis-cluster", "postgresql",
    "postgresql --write strict", "mongodb", "mongodb --write majority", "kafka",
    "kafka --min-insync 2", "kafka --min-insync 3 --shards 1", "mysql --write semi-sync", "etcd",
    "consul", "cockroachdb", "cassandra --write all", "cassandra --read quorum --write quorum",
    "scylladb", "riak", "couchdb",
  ]
  private static let load = ["workload.rate=200", "workload.read_share=60%"]

  /// The outcomes of each second after a failure at 5s.
  private static func seconds(_ count: Int, of scenario: Scenario, after failure: String) throws
    -> [Outcomes]
  {
    var run = try Simulation(scenario.configuration)
    run.run(until: .second(5))
    for action in try ProductFailure.actions(failure) { try run.inject(action) }
    return (5..<5 + count).map { second in
      run.run(until: .second(second + 3))
      return run.metrics.outcomes.outcomes(
        in: OutcomeRecord.slices(from: .second(second), to: .second(second + 1)))
    }
  }

  private static func harmed(_ seconds: ArraySlice<Outcomes>, _ requests: RequestKind?) -> Double {
    let sum = seconds.reduce(Outcomes(), +).of(requests)
    return 100 * Double(sum.failed + sum.stalled + sum.late) / Double(max(1, sum.total))
  }

  @Test(arguments: 1...40) func verdict_holdsForAsLongAsItSays(seed: Int) throws {
    var stream = RandomStream(seed: UInt64(seed), purpose: 1)
    let level = Self.levels[seed % Self.levels.count]
    let shapes = level == "redis-cluster" ? ["a=3,b=3"] : ["a=2,b=1", "a=1,b=1,c=1", "a=3,b=2"]
    let options = "--kind \(level) --nodes \(shapes[stream.below(shapes.count)])"
    let failures = [
      "kill n1", "kill n1,kill n2", "outage a", "outage b", "partition peers n1",
      "partition isolate n1", "partition data-center a",
    ]
    let failure = failures[stream.below(failures.count)]
    var scenario = try ProductFailure.scenario(options, overrides: Self.load)
    scenario.configuration.seed = UInt64(seed)
    let cost = try #require(ProductFailure.study(scenario, of: failure).results.risks[0].cost)
    let comment = Comment(rawValue: "\(options), \(failure): \(cost.effect)")
    let seconds = try Self.seconds(
      Int(cost.worstHarm?.observed.seconds ?? 20), of: scenario, after: failure)

    // The clauses on requests that fail or wait. A share without a subject keeps the earlier one.
    let verdict = cost.effect.split(separator: "; ")[0]
    let isAboutService = verdict.contains(/%.* (fail|wait)/)
    var (shares, end) = ([RequestKind?: Double](), Double?.some(0))
    for clause in isAboutService ? verdict.split(separator: ", then ") : [] {
      let earlier = shares.keys.first ?? nil
      shares = [:]
      for match in clause.matches(of: /([\d.]+)%(?: of (\w+))?/) {
        let named = match.2.map { word in RequestKind.allCases.first { $0.plural == word } }
        shares[named ?? earlier] = Double(match.1)
      }
      let time = clause.firstMatch(of: /(?:for|to|until|first|at) ([\d.]+)(m?s)/)
      end = time.map { Double($0.1)! / ($0.2 == "s" ? 1 : 1000) }
    }
    guard let end else {
      for (requests, share) in shares {
        #expect(abs(Self.harmed(seconds.suffix(5), requests) - share) <= 10, comment)
      }
      for requests in RequestKind.allCases where shares[nil] == nil && shares[requests] == nil {
        #expect(Self.harmed(seconds.suffix(5), requests) <= 10, comment)
      }
      return
    }
    // Times are rounded to whole seconds.
    let after = seconds.dropFirst(Int(end + 1.5))
    for requests in RequestKind.allCases {
      #expect(Self.harmed(after.prefix(5), requests) <= 10, comment)
      #expect(Self.harmed(after.suffix(5), requests) <= 10, comment)
    }
  }

  /// The failover ends the outage of reads, but leaves too few replicas for a write.
  @Test(arguments: [
    "redis --nodes 3 --min-replicas 2", "postgresql --nodes 2 --write strict",
    "mongodb --nodes 2 --voters 1 --write majority", "kafka --nodes 3 --min-insync 3 --shards 1",
  ])
  func readsThatReturn_areNotSaidToStayDown(options: String) throws {
    let scenario = try ProductFailure.scenario("--kind " + options)
    let effect = try ProductFailure.study(scenario, of: "kill n1").results.risks[0].cost!.effect
    #expect(effect.contains(/^(100|99\.\d)% [a-z ]+ for [\d.]+s, then 100% of writes/), "\(effect)")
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

  @Test(arguments: UInt64(1)...4) func verdict_quotesTheRowOfTheCrash(seed: UInt64) throws {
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
    while study.measure(events: .max) {}
    let costs = study.results.risks.map { $0.cost! }
    let shown = try #require(study.results.rows[0].worst.cost)
    #expect(study.results.rows[0].risks.count == 3)
    #expect(shown.worstShare >= costs.map(\.worstShare).max()! - 0.02)
    #expect(shown.loss.writes == costs.map(\.loss.writes).max())
  }
}
