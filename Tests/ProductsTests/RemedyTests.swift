import ScenarioFiles
import TestSupport
import Testing

@testable import ClusterSim
@testable import Products
@testable import Studies

@Suite struct RemedyTests {
  /// Returns the title of the fix for a failure, or the reason why it has none.
  private static func answer(_ scenario: Scenario, _ failure: String) throws -> String {
    var study = try ProductFailure.study(scenario, of: failure)
    let row = study.results.rows[0]
    study.results.fixes[row.worst.text] = try study.fix(for: row, Work())
    switch try #require(study.results.fix(for: row)) {
    case .found(let fix): return fix.remedy.title
    case .nothing(let reason): return reason
    }
  }

  @Test(arguments: [
    ("--kind kafka --nodes 3 --replicas 2 --min-insync 2", "kill n1", "3 replicas instead of 2"),
    ("--kind redis --nodes a=1,b=1 --voters a=2,b=2", "outage a", "One more Sentinel, in a third"),
    ("--kind redis --nodes 2 --voters 2", "kill n1,kill v1", "3 Sentinels instead of 2"),
    ("--kind etcd --nodes a=3,b=2", "outage a", "Replicas in three data centers"),
    ("--kind etcd --nodes 3", "outage here", "Replicas in three data centers"),
    ("--kind etcd --nodes a=3,b=1,c=1", "outage a", "spread evenly over three data centers"),
    (
      "--kind cassandra --nodes a=3,b=3,c=3 --read local_quorum --write local_quorum", "outage b",
      "Clients fail over"
    ),
    (
      "--kind cassandra --nodes 2 --read quorum --write quorum", "outage here",
      "with 3 replicas instead of 2 and clients that fail over"
    ),
    ("--kind etcd --nodes 2", "kill n1", "3 replicas instead of 2"),
    ("--kind postgresql-plain --nodes 2 --write sync", "kill n2", "3 nodes instead of 2"),
    ("--kind redis-cluster --nodes 3", "kill n1", "2 replicas instead of 1"),
    ("--kind cockroachdb --nodes 5", "kill n1,kill n2", "5 replicas instead of 3 (num_replicas 5)"),
    ("--kind cassandra --nodes 3 --write all", "kill n1", "Quorum reads and writes"),
    ("--kind cassandra --nodes a=1,b=1", "outage a", "Clients fail over"),
    ("--kind mongodb --nodes 3 --write 1", "partition peers n1", "(w:majority)"),
    ("--kind redis --nodes 3", "kill n1", "Lower down-after-milliseconds to 10000"),
    // Clients stay with the old master, so min-replicas-to-write turns the loss into an outage.
    ("--kind redis --nodes 3", "partition peers n1", "Nothing that was tried"),
    (
      "--kind postgresql --nodes 2 --write sync", "kill n1",
      "Lower ttl to 20 and retry_timeout to 5"
    ),
    ("--kind mongodb --nodes 2 --voters 1 --write majority", "kill n2", "A data node in place of"),
    ("--kind etcd --nodes a=1,b=1,c=1 --between 300ms", "kill n1", "Nothing that was tried"),
    ("--kind etcd --nodes a=2,b=1 --between 100ms", "kill n1", "Nothing that was tried"),
    (
      "--kind etcd --nodes a=2,b=1 --between 40ms", "kill n1", "to 400 and heartbeat-interval to 40"
    ),
    ("--kind cassandra --nodes a=2,b=1", "partition data-center b", "no write is lost, but"),
    ("--kind consul --nodes 3 --no-vote n3", "kill n1", "Give n3 a vote"),
    ("--kind etcd --nodes a=2,b=2", "outage b", "Take the vote from n4 (etcdctl member remove)"),
    ("--kind patroni --nodes 2 --never-promote n2", "kill n1", "(remove the tag nofailover)"),
    ("--kind mysql --nodes 2 --write semi-sync", "kill n2", "3 nodes instead of 2"),
    ("--kind kafka --nodes 3 --shards 1", "kill n2", "Lower broker.session.timeout.ms to 4000"),
    ("--kind mysql --nodes 2", "kill n1", "only an operator"),
    ("--kind postgresql --nodes 2", "kill v1,kill v2,kill v3", "could not renew its lease"),
    ("--kind redis --nodes 3", "gray n1", "n1 still answers heartbeats"),
  ])
  func failure_getsTheFixThatGivesUpLeast_orAReason(
    _ options: String, _ failure: String, _ expected: String
  ) throws {
    let answer = try Self.answer(ProductFailure.scenario(options), failure)
    #expect(answer.contains(expected), "\(answer)")
  }

  /// The whole numbers that the printed fix for the leader's death gives to the product's settings.
  private static func printedValues(_ options: String) throws -> [Substring: Int] {
    let title = try answer(ProductFailure.scenario("--nodes 3 " + options), "kill n1")
    return title.matches(of: #/(\S+) to (\S+)/#).reduce(into: [:]) {
      let number: Int? = Int($1.2)
      #expect(number != nil, "\(title)")
      $0[$1.1] = number
    }
  }

  /// Each stall follows from the product's documented timer, less its interval between heartbeats.
  @Test(arguments: [
    ("redis --nodes 3", "10s"), ("redis-cluster --nodes 6", "5s"), ("kafka --nodes 3", "2s"),
    ("mongodb --nodes 3", "1.5s"), ("patroni --nodes 3 --write sync", "5s"),
    ("etcd --nodes 3", "270ms"),
    ("consul --nodes 3", "900ms"),
  ])
  func shorterTimer_isPricedWithTheShortestStall(_ options: String, _ stall: String) throws {
    let scenario = try ProductFailure.scenario("--kind " + options)
    let risk = try ProductFailure.study(scenario, of: "kill n1").results.risks[0]
    let remedies = try #require(Product(scenario)).remedies(for: risk, scenario.configuration)
    #expect(remedies.map(\.price).contains("a stall of \(stall) can cause a failover"))
  }

  /// Consul accepts 1 to 10, and each stands for a second of its election timeout.
  @Test(arguments: [3, 5, 10])
  func consulsFix_isAWholeMultiplier(_ present: Int) throws {
    let values = try Self.printedValues("--kind consul --failover-timeout \(present)s")
    let multiplier = try #require(values["raft_multiplier"])
    #expect(values.count == 1 && (1..<present).contains(multiplier))
  }

  /// The defaults, the minimums and the rule are those of Patroni's dynamic configuration.
  @Test(arguments: [30, 75, 120])
  func patronisFix_keepsItsRuleForTheTimers(_ present: Int) throws {
    let values = try Self.printedValues(
      "--kind patroni --write sync --failover-timeout \(present)s")
    let ttl = try #require(values["ttl"])
    let (loop, retry) = (values["loop_wait"] ?? 10, values["retry_timeout"] ?? 10)
    #expect((20..<present).contains(ttl) && retry >= 3 && loop + 2 * retry <= ttl, "\(values)")
  }

  @Test(arguments: [0, 2])
  func memberThatIsDead_isBroughtBackFirst(_ second: Int) throws {
    var scenario = try ProductFailure.scenario("--kind etcd --nodes 3")
    let time = Instant.zero + .seconds(Double(second))
    scenario.configuration.actions = [TimedAction(at: time, action: .kill(host: "n3"))]
    #expect(try Self.answer(scenario, "kill n2") == "Bring back n3")
  }

  /// Siblings would only hide this loss, and more replicas don't replace a load balancer.
  @Test(arguments: [
    ("write-back-loss", "kill c-east", "The cache writes through"),
    ("web-tier", "kill lb1", "requests depend on lb1"),
  ])
  func answer_followsTheRecordedCause(_ name: String, _ fault: String, _ expected: String) throws {
    var scenario = try Catalog.find(name, folder: nil)
    scenario.configuration.actions = []
    let answer = try Self.answer(scenario, fault)
    #expect(answer.contains(expected), "\(answer)")
  }

  /// Each fix is applied to a cluster with another seed, and judged without the search's own rule.
  @Test(
    arguments: Depth.sample(
      [
        "--kind postgresql --nodes a=2,b=1", "--kind kafka --nodes 3 --replicas 2 --min-insync 2",
        "--kind redis --nodes a=1,b=1 --voters a=2,b=2", "--kind etcd --nodes a=2,b=1",
        "--kind mongodb --nodes 2 --voters 1",
        "--kind cassandra --nodes 2 --read quorum --write quorum",
      ], quick: 2))
  func firstFixOfEveryRow_improvesThatRow(_ options: String) throws {
    var study = try ProductFailure.study(ProductFailure.scenario(options))
    var fixCount = 0
    for row in study.results.rows {
      study.results.fixes[row.worst.text] = try study.fix(for: row, Work())
      guard case .found(let fix)? = study.results.fix(for: row) else { continue }
      fixCount += 1
      var cluster = try #require(fix.remedy.applied(to: study.results.scenario.configuration))
      cluster.seed = 2
      var simulation = try Simulation(cluster)
      simulation.run(until: .second(5))
      var again = RiskStudy(simulation, simultaneous: fix.risk.actions, for: RiskStudy.span)
      try again.measure(Work())
      let (before, after) = (try #require(row.worst.cost), try #require(again.risks[0].cost))
      let isBetter =
        if let pause = before.recoveryTime {
          after.recoveryTime.map {
            $0 < pause || after.loss.writes < before.loss.writes
              || pause == .zero && after.loss.stale < before.loss.stale
          } ?? false
        } else {
          after.recoveryTime != nil
            || after.settlement.lastingShare < 0.7 * before.settlement.lastingShare
        }
      #expect(
        isBetter && again.baseline?.outage == nil,
        "\(row.title): \(before.summary()); \(fix.remedy.title): \(after.summary())")
    }
    #expect(fixCount >= 2)
  }

  /// Each fix runs by itself, with another seed, beside the cluster that it was offered for.
  @Test func offeredFix_makesNoRequestFail_onTheHealthyCluster() throws {
    let seeds = 1...Depth.seeds(quick: 5, thorough: 100)
    let applying = try seeds.count { try checkOfferedFixes(seed: $0) > 0 }
    #expect(applying >= seeds.count / 3, "too few clusters are offered a fix")
  }

  /// Returns how many fixes were offered for a random cluster.
  private func checkOfferedFixes(seed: Int) throws -> Int {
    var stream = SplitMix64(seed: UInt64(seed))
    func pick<Value>(_ values: [Value]) -> Value {
      values[Int(stream.next() % UInt64(values.count))]
    }
    let product = Product.all[5 * seed % Product.all.count]
    let options =
      "--kind \(product.id) --nodes \(pick(["a=1,b=1,c=1", "a=2,b=1", "a=2,b=2"])) "
      + "--write \(pick(product.writes).id) --between \(pick([10, 150, 700, 1500, 3000]))ms"
    let scenario = try ProductFailure.scenario(options, overrides: ["workload.rate=20"])
    func failures(_ cluster: ClusterConfiguration) throws -> Int {
      var reseeded = cluster
      reseeded.seed = 2
      return try Simulation(reseeded).fork(for: .seconds(30)).metrics.outcomes.total.failed
    }
    let usual = try failures(scenario.configuration)
    var offered = 0
    for failure in ["kill n1", "kill n2", "partition data-center a"] {
      var study = try ProductFailure.study(scenario, of: failure)
      let row = study.results.rows[0]
      study.results.fixes[row.worst.text] = try study.fix(for: row, Work())
      guard case .found(let fix)? = study.results.fix(for: row) else { continue }
      let count = try failures(fix.cluster)
      #expect(count <= (usual == 0 ? 0 : usual + 60), "\(options), \(failure): \(fix.remedy.title)")
      offered += 1
    }
    return offered
  }

  /// No rule of a product stands in the way here, so only the run without the fault can object.
  @Test func timerThatBreaksTheHealthyCluster_isNotOffered() throws {
    let etcd = try ProductFailure.scenario(
      "--kind etcd --nodes a=1,b=1,c=1 --between 450ms", overrides: ["client.discovery=reconnect"])
    let answer = try Self.answer(
      Scenario(etcd.configuration, product: nil, assumptions: []), "kill n1")
    #expect(answer.hasPrefix("Nothing that was tried"), "\(answer)")
  }

  @Test func slowerWrites_areThePrice() throws {
    let scenario = try ProductFailure.scenario("--kind mongodb --nodes a=1,b=1,c=1 --write 1")
    var study = try ProductFailure.study(scenario, of: "partition peers n1")
    let row = study.results.rows[0]
    study.results.fixes[row.worst.text] = try study.fix(for: row, Work())
    guard case .found(let fix)? = study.results.fix(for: row) else {
      Issue.record("no fix for \(row.title)")
      return
    }
    #expect(fix.effect.contains("mean write"), "\(fix.effect)")
  }

  @Test(arguments: [("v1", "v2", false), ("n1", "n3", true)])
  func alternative_isLeftOut_ifAPlannedActionWouldLackItsHost(
    _ one: String, _ two: String, _ isTried: Bool
  ) throws {
    var scenario = try ProductFailure.scenario("--kind kafka --nodes 3")
    scenario.configuration.actions = [one, two].map {
      TimedAction(at: .second(1), action: .kill(host: $0))
    }
    let assumed = Alternative.all(of: scenario, scenario.configuration).map(\.doubt.assuming)
    #expect(assumed.contains("dedicated voters") == isTried)
  }

  /// After a failover, the node that leads is a follower in a cluster that starts from the file.
  @Test func fix_onAClusterWithAHistory_isTriedOnTheLeader() throws {
    var scenario = try ProductFailure.scenario("--kind etcd --nodes 3")
    // With this seed, the election is slow enough for shorter timers to be a clear gain.
    scenario.configuration.seed = 4
    let simulation = try Simulation(scenario.configuration)
      .fork(for: .seconds(2)).fork(
        applying: ProductFailure.actions("transfer n2"), for: .seconds(3))
    var study = FailureStudy(
      RiskStudy(simulation, actions: [.kill(host: "n2")]), on: simulation, of: scenario,
      hasHistory: true)
    try study.measure(Work())
    let row = study.results.rows[0]
    study.results.fixes[row.worst.text] = try study.fix(for: row, Work())
    guard case .found(let fix)? = study.results.fix(for: row) else {
      Issue.record("no fix for \(row.title)")
      return
    }
    #expect(row.title == "The leader dies" && fix.risk.text == "kill n1")
    #expect(try #require(fix.risk.cost?.recoveryTime) > .zero)
  }

  @Test func fixAfterWhichWritesKeepFailing_helpsOnlyInPart() throws {
    var study = try ProductFailure.study(
      Catalog.find("bounded-cache", folder: nil), of: "outage east")
    let row = study.results.rows[0]
    study.results.fixes[row.worst.text] = try study.fix(for: row, Work())
    guard case .found(let fix)? = study.results.fix(for: row) else {
      Issue.record("no fix was found")
      return
    }
    #expect(fix.effect.hasPrefix("This helps only in part."))
    #expect(fix.effect.contains("100% of writes still fail at the end."), "\(fix.effect)")
  }
}
