import ClusterSim
import ScenarioFiles
import Studies
import Testing

@testable import Products

@Suite struct FailureRowTests {
  private static func results(_ options: String) throws -> FailureResults {
    try ProductFailure.study(ProductFailure.scenario(options)).results
  }

  @Test func equalFailures_shareARow_andEveryFailureIsInOne() throws {
    let results = try Self.results("--kind etcd --nodes 3")
    let followers = try #require(results.rows.first { $0.title.hasPrefix("Any follower dies") })
    #expect(followers.risks.map(\.text).filter { $0.hasPrefix("kill") } == ["kill n2", "kill n3"])
    #expect(
      results.rows.flatMap(\.risks).map(\.text).sorted()
        == results.risks.filter { $0.cost != nil }.map(\.text).sorted())
    #expect(2 * results.rows.count < results.risks.count)
    #expect(results.verdict?.conclusion == "You can lose any one node, with 1.0s of failures.")
  }

  @Test(arguments: [
    ("--kind mysql --nodes 3", "You can't lose the primary."),
    ("--kind etcd --nodes 2", "You can't lose even one node."),
    (
      "--kind consul --nodes a=2,b=1",
      "You can lose any one node, with T of failures, but not all of a."
    ),
    ("--kind postgresql --nodes 3", "It recovers from losing any one node, with T of failures."),
  ])
  func verdict_saysWhatCanBeLost(_ options: String, _ expected: String) throws {
    // At this rate, every failover catches a write that has not been replicated.
    let scenario = try ProductFailure.scenario(options, overrides: ["replication.ship_delay=1s"])
    let conclusion = try ProductFailure.study(scenario).results.verdict?.conclusion
    #expect(conclusion?.replacing(/[\d.]+m?s of/, with: "T of") == expected)
  }

  /// The deposed primary serves until its lease runs out, so the outage begins late.
  @Test func outageThatBeginsLate_hasItsInterval_andItsLossIsInTheVerdict() throws {
    let results = try Self.results("--kind postgresql --nodes 3")
    let cost = try #require(results.risks.first { $0.text == "partition peers n1" }?.cost)
    #expect(
      cost.effect.contains(/^100% fail from 1\ds to [23]\ds; \d+% of reads are stale/),
      "\(cost.effect)")
    #expect(results.verdict?.support.contains("Worst for data: \(cost.lossText)") == true)
  }

  @Test(arguments: [
    ("postgresql", "kill n1", true), ("postgresql", "kill n3", false), ("etcd", "kill n1", false),
  ])
  func runThatLosesNothing_hasACaveatUnlessALossIsRuledOut(
    _ product: String, _ failure: String, _ hasCaveat: Bool
  ) throws {
    let scenario = try ProductFailure.scenario(
      "--kind \(product) --nodes 3", overrides: ["workload.read_share=100%"])
    let results = try ProductFailure.study(scenario, of: failure).results
    let cost = try #require(results.rows[0].worst.cost)
    #expect(cost.lostWritesText == "0" && cost.mayMissLoss == hasCaveat)
  }

  /// Whether a failover catches an unreplicated write is chance, so it is no price of the fix.
  @Test func fixOfAFailoverThatLostNothing_isNotSaidToLoseWrites() throws {
    var compared = 0
    for seed in 1...6 {
      var scenario = try ProductFailure.scenario("--kind redis --nodes 3")
      scenario.configuration.seed = UInt64(seed)
      var study = try ProductFailure.study(scenario, of: "kill n1")
      let row = study.results.rows[0]
      study.results.fixes[row.worst.text] = try study.fix(for: row, Work())
      guard case .found(let fix)? = study.results.fix(for: row), row.worst.cost!.losesNoWrite else {
        continue
      }
      compared += 1
      #expect(!fix.effect.contains("lost"), "\(fix.effect)")
    }
    #expect(compared > 0)
  }

  @Test func requestsInFlightToADeadNode_areCounted() throws {
    let scenario = try ProductFailure.scenario(
      "--kind cassandra --nodes a=3,b=3 --between 80ms --write quorum --read quorum",
      overrides: ["workload.rate=600", "storage.relay_writes=false"])
    let cost = try #require(ProductFailure.study(scenario, of: "kill n2").results.risks[0].cost)
    #expect(cost.effect.hasPrefix("\(cost.clients.failed) request") && cost.clients.failed > 0)
  }

  /// A gray n1 harms a larger share of the writes, and a gray n2 a larger share of all requests.
  @Test func worstCase_isWorstForAllRequests() throws {
    let scenario = try ProductFailure.scenario(
      "--kind kafka --nodes a=2,b=2,c=1 --write all --min-insync 1",
      overrides: ["workload.rate=200"])
    var run = try Simulation(scenario.configuration)
    run.run(until: .second(5))
    let faults = try ProductFailure.actions("gray n1,gray n2,gray n3,gray n4,gray n5")
    var study = FailureStudy(RiskStudy(run, actions: faults), on: run, of: scenario)
    try study.measure(Work())
    func endShare(_ risk: Risk) -> Double {
      risk.cost!.seconds.suffix(10).reduce(Outcomes(), +).share(Harm.Kind.failedOrWaited.count)
    }
    for row in study.results.rows {
      #expect(endShare(row.worst) > row.risks.map(endShare).max()! - 0.08, "\(row.title)")
    }
  }

  /// No follower stands for election before its timeout, however few requests wait for over a second.
  @Test func leadersDeath_recoversNoSoonerThanTheElectionTimeout() throws {
    let scenario = try ProductFailure.scenario(
      "--kind etcd --nodes 3", overrides: ["workload.rate=400"])
    let risks = try ["kill n1", "kill n2", "kill n3"].map {
      try ProductFailure.study(scenario, of: $0).results.risks[0]
    }
    let times = risks.compactMap { if case .after(let time)? = $0.recovery { time } else { nil } }
    #expect(try #require(times.max()) >= scenario.configuration.settings.raft.electionMin)
  }

  @Test func faultThatEndsByItself_recoversFromItsEnd() throws {
    let scenario = try Catalog.find("one-ring", folder: nil)
    let risk = try ProductFailure.study(scenario, of: "burst x5 10s").results.risks[0]
    let until = try #require(risk.cost?.worstHarm?.until)
    guard case .after(let time)? = risk.recovery else {
      Issue.record("\(risk.cost!.effect)")
      return
    }
    // The queues still reject a few requests for nearly 8s after the burst's 10s.
    #expect(until > .seconds(9) && time == .seconds(7.75))
    #expect(risk.cost?.recoveryTime == .seconds(17.75))
  }

  @Test(arguments: ["cassandra", "scylladb"]) func readsOfFewReplicas_areGeneric(_ product: String)
    throws
  {
    for targets in ["all", "quorum"] {
      let scenario = try ProductFailure.scenario(
        "--kind \(product) --nodes 3", overrides: ["storage.read_targets=\(targets)"])
      let evidence = try #require(
        ProductFailure.study(scenario, of: "kill n1").results.rows[0].evidence)
      #expect(evidence.basis == (targets == "all" ? .documented : .generic))
      #expect(
        (evidence.difference?.contains("speculative retries") == true) == (targets == "quorum"))
    }
  }

  @Test func genericOutcome_neverReassures() throws {
    let results = try Self.results("--kind multi-primary --nodes 3")
    let verdict = try #require(results.verdict)
    #expect(results.rows.allSatisfy { $0.evidence?.basis == .generic })
    #expect(verdict.tone == .unknown && !verdict.conclusion.contains("You can lose"))
  }

  @Test func worstHarm_namesWritesIfReadsAreFine() throws {
    let scenario = try ProductFailure.scenario("--kind cassandra --nodes 3 --write all")
    let cost = try ProductFailure.study(scenario, of: "kill n1").results.rows[0].worst.cost
    #expect(cost?.effect == "100% of writes fail from then on")
  }

  @Test(arguments: [
    ("--kind postgresql --nodes 3", "kill n1", "sold-paid-gone"),
    ("--kind redis --nodes 3", "kill n1", "sold-paid-gone"),
    ("--kind redis --nodes 3", "partition peers n1", "acknowledged-and-lost"),
    ("--kind etcd --nodes 2", "kill n1", "three-of-five"),
    ("--kind cassandra --nodes 3 --write all", "kill n1", "nobody-noticed"),
    ("--kind kafka --nodes 3 --shards 1 --min-insync 3", "kill n2", "kafka-2013"),
  ])
  func lesson_followsTheEngineAndTheCause(_ options: String, _ failure: String, _ id: String) throws
  {
    let scenario = try ProductFailure.scenario(options)
    #expect(try ProductFailure.study(scenario, of: failure).results.rows[0].lesson == id)
    let engine = try Catalog.find(id, folder: nil).configuration.settings.storage.engine
    #expect(engine == scenario.configuration.settings.storage.engine)
  }
}
