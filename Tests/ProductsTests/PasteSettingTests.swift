import ClusterSim
import Studies
import Testing

@testable import Products
@testable import ScenarioFiles

/// A setting in a paste is applied, or agrees with the scenario, or stands beside the verdicts.
@Suite struct PasteSettingTests {
  private typealias Paste = PasteSignTests

  private static let patroni = Paste.patroni("Replica | streaming | 3 | 0 |")
  private static let redis = Paste.redisInfo("state=online,offset=900000000,lag=0")
  private static let kafka = "Topic: a Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3\n"
  private static let mongo = Paste.replicaSet("stateStr: 'SECONDARY'")
  private static let ring = Paste.ring("UN").replacing("100%", with: "?")
  private static let etcd = Paste.etcd("90000, 90000, ")

  private static func contradicted(_ text: String, _ options: String = "") throws -> [String] {
    try ProductFailure.cluster(options, pasting: text).scenario().currentAssumptions
      .filter(\.isContradicted).map { String($0.note.prefix { $0 != " " }) }
  }

  /// `@` stands for the value: first the assumed one, then another.
  @Test(arguments: [
    (patroni, "synchronous_standby_names", "synchronous_standby_names = '@'", "", "*"),
    (
      patroni, "synchronous_standby_names",
      "db=# show synchronous_standby_names;\n synchronous_standby_names\n-----\n @\n(1 row)", "",
      "*"
    ),
    (redis, "sentinels", "# Sentinel\nmaster0:name=a,status=ok,slaves=1,sentinels=@", "2", "5"),
    (redis, "quorum", "sentinel monitor a 10.0.0.1 6379 @", "2", "1"),
    (mongo, "w", "getLastErrorDefaults: {\n w: @,\n wtimeout: 0 }", "1", "3"),
    (
      redis, "appendfsync", "appendonly yes\n$ redis-cli config set appendfsync @\nOK", "everysec",
      "sometimes"
    ),
    (etcd, "pre-vote", "pre-vote: true\npre-vote: @", "true", "false"),
    (patroni, "ttl", "ttl: 30\nttl: @", "30", "40"),
  ])
  func otherValue_isContradicted_andTheAssumedOneIsNot(
    _ status: String, _ name: String, _ line: String, _ assumed: String, _ other: String
  ) throws {
    #expect(try Self.contradicted(status + line.replacing("@", with: assumed)) == [])
    #expect(try Self.contradicted(status + line.replacing("@", with: other)) == [name])
  }

  /// The last column has what differs from the scenario without the line.
  @Test(arguments: [
    (patroni, "use_pg_rewind: true", "replication.rejoin_diverged=true"),
    (patroni, "PATRONI_TTL=20", ""),
    (patroni, "statement_timeout = 20s", "storage.timeout=20s"),
    (patroni, "statement_timeout = 15s", ""), (patroni, "statement_timeout = 0", ""),
    (patroni, #"{"ttl":30,"loop_wait":10}"#, ""), (ring, "max_hint_window: 180m", ""),
    (patroni, "retry_timeout: 8", "replication.step_down=13s"),
    (
      patroni, "$ patronictl edit-config -s 'loop_wait=4' --force",
      "replication.lease=28s replication.step_down=12s replication.in_sync_timeout=2s"
    ),
    (
      redis + "appendonly yes\n", "db> config get appendfsync\n1) \"appendfsync\"\n2) \"always\"",
      "storage.fsync=true"
    ),
    (
      Paste.redisNodes("slave", "connected"), "cluster-require-full-coverage no",
      "replication.full_coverage=false"
    ),
    (mongo, "$ mongosh 'mongodb://db1/?appName=a&wtimeoutMS=5000'", "storage.timeout=5s"),
    (kafka, "KAFKA_CFG_REPLICA_LAG_TIME_MAX_MS: 400", "replication.in_sync_timeout=500ms"),
    (ring, "max_hint_window: 1h", "storage.hint_window=1h"),
    (ring, "commitlog_sync: batch", "storage.fsync=true"),
    (etcd, "ExecStart=/bin/etcd --name a --pre-vote=false", "raft.pre_vote=false"),
  ])
  func value_isApplied_andItsLineIsNamed(_ status: String, _ line: String, _ changes: String) throws
  {
    let expected = try UserCluster(pasting: status).scenario().applying(
      overrides: changes[...].words.map(String.init))
    let scenario = try UserCluster(pasting: status + line).scenario()
    #expect(scenario.configuration.settings == expected.configuration.settings)
    #expect(try Self.contradicted(status + line) == [])
    let numbers = PasteAccountingTests.lineNumbers(
      in: scenario.assumptions.map(\.note).filter { $0.contains("of the paste sets") })
    #expect(changes.isEmpty || numbers.contains { $0 > status.count(where: \.isNewline) })
  }

  /// The adjusted timers are those of `_validate_and_adjust_timeouts` in Patroni's `config.py`.
  @Test(arguments: [
    ("ttl: 20", "20 1 9"), ("ttl: 10", "20 1 9"), ("ttl: 25", "25 5 10"),
    ("retry_timeout: 60", "30 1 14"), ("retry_timeout: 1\nloop_wait: 0", "30 1 3"),
  ])
  func patronisTimers_areAdjusted(_ lines: String, _ timers: String) throws {
    let seconds = timers[...].words.map { Double($0)! }
    let own = try UserCluster(pasting: Self.patroni + lines).scenario().configuration.settings
    #expect(own.replication.lease == .seconds(seconds[0] - seconds[1] / 2))
    #expect(own.replication.stepDown == .seconds(seconds[1] / 2 + seconds[2]))
  }

  @Test(arguments: [
    (patroni, "2026-03-03 10:15:02,120 INFO: Changed ttl from 30 to 60"),
    (patroni, "WARNING: loop_wait=5 is too short"), (patroni, "ttl: 30\n-- ttl: 60"),
    (etcd, #"{"level":"info","msg":"starting","election-timeout":"5s"}"#),
    (patroni, "# ttl: 60"), (patroni, "64 bytes from gw: icmp_seq=1 ttl=64"),
    (patroni, "$ grep synchronous_standby_names postgresql.conf"),
    (redis, "OK 2 usable Sentinels. Quorum and failover authorization can be reached"),
    (ring, "system_auth -> Replication class: SimpleStrategy {replication_factor=1}"),
  ])
  func nameWithoutAValue_changesNothing(_ status: String, _ line: String) throws {
    let scenario = try UserCluster(pasting: status + line).scenario()
    #expect(try scenario.configuration == UserCluster(pasting: status).scenario().configuration)
    #expect(try Self.contradicted(status + line) == [])
  }

  /// The options are another way to the same scenario.
  @Test(arguments: [
    (patroni, #""ttl": 20,"#, "--failover-timeout 20s"),
    (patroni, "ttl: 5", "--failover-timeout 5s"),
    (mongo, "$ mongosh 'mongodb://db1/?appName=a&w=1'", "--write 1"),
    (kafka, "$ kafka-console-producer --producer-property acks=1", "--write 1"),
    (kafka, "acks=-1", "--write all"),
    (ring, "Consistency level set to QUORUM.", "--read quorum --write quorum"),
    (patroni, "#\nttl: 50\n#\n# The end.", "--failover-timeout 50s"),
    (patroni, "-ttl: 30\n+ttl: 45", "--failover-timeout 45s"),
    (patroni, #"{"synchronous_mode": "on", "synchronous_node_count": 2}"#, "--min-replicas 2"),
    (redis, "sentinel down-after-milliseconds a 5000", "--failover-timeout 5s"),
    (redis, "min-slaves-to-write 1", "--min-replicas 1"),
    (kafka, "min.insync.replicas=2", "--min-insync 2"),
    (mongo, "rs0> cfg.settings.electionTimeoutMillis = 4000", "--failover-timeout 4s"),
    (etcd, "ETCD_ELECTION_TIMEOUT=\"2500\"", "--failover-timeout 2500ms"),
    (ring, "replication = {'class': 'NetworkTopologyStrategy', 'dc': '1'}", "--replicas 1"),
    (patroni, "bootstrap:\n dcs:\n  synchronous_mode: true\n  pause: true", "--write async"),
    (patroni, "$ show\nttl: 40\n$ cat\nbootstrap:\n dcs:\n  ttl: 60", "--failover-timeout 40s"),
  ])
  func settingThatIsModeled_isApplied(_ status: String, _ line: String, _ options: String) throws {
    let expected = try ProductFailure.cluster(options, pasting: status).scenario().configuration
    #expect(try UserCluster(pasting: status + line).scenario().configuration == expected)
    #expect(try Self.contradicted(status + line) == [])
  }

  @Test func option_endsTheContradiction() throws {
    #expect(try Self.contradicted(Self.redis + "sentinels=5", "--voters 5") == [])
    #expect(try Self.contradicted(Self.kafka + "acks=1\nacks=0", "--write 1") == [])
  }

  /// The catalog of products names its settings with `_`, `-` or `.` between the words.
  @Test(arguments: [
    "cassandra", "postgresql", "postgresql-plain", "kafka", "redis", "redis-cluster", "etcd",
    "consul",
  ])
  func everySettingThatAFixNames_isLookedFor(_ id: String) throws {
    let product = try #require(Product.find(id))
    let all = RealSetting.all(of: product)
    let named = product.terms.values.flatMap { $0.split { " =,".contains($0) } }
      .filter { $0.first!.isLetter && $0.contains(where: "_-.".contains) }
    #expect(named.filter { !all.flatMap(\.names).contains(String($0)) } == [])
    #expect(all.compactMap(\.path).filter { SettingCatalog.find($0) == nil } == [])
  }

  private static func study(_ cluster: UserCluster, _ failure: String) throws -> FailureResults {
    let scenario = try cluster.scenario().applying(overrides: ["workload.rate=40"])
    var study = try ProductFailure.study(scenario, of: failure)
    study.results.reversals = try study.reversals(Work())
    let row = study.results.rows[0]
    study.results.fixes[row.worst.text] = try study.fix(for: row, Work())
    return study.results
  }

  private static func fix(_ results: FailureResults) -> String {
    if case .found(let fix)? = results.fix(for: results.rows[0]) { fix.remedy.title } else { "" }
  }

  @Test(arguments: [("use_pg_rewind: maybe", false), ("retry_timeout: soon", true)])
  func contradiction_concernsOnlyItsVerdicts_andBarsItsFix(_ line: String, _ bears: Bool) throws {
    let results = try Self.study(UserCluster(pasting: Self.patroni + line), "kill db1")
    #expect(results.rows[0].evidence?.basis == (bears ? .generic : .measured))
    #expect(results.caveats(of: results.rows[0]).contains { $0.contains("line 4") } == bears)
    #expect(Self.fix(results).contains("retry_timeout") == !bears)
  }

  @Test(arguments: [
    ("--kind mongodb --nodes 7 --voters 1", "at most 7"),
    ("--kind consul --nodes 3 --failover-timeout 200ms", "less than 1s"),
    ("--kind consul --nodes 3 --failover-timeout 11s", "more than 10s"),
  ])
  func clusterThatCannotExist_saysSoBesideTheVerdict(_ options: String, _ words: String) throws {
    let scenario = try ProductFailure.scenario(options)
    let evidence = try Evidence(
      for: [.kill(host: "n2")], in: Simulation(scenario.configuration), of: scenario)
    #expect(evidence?.basis == .generic && evidence?.difference?.contains(words) == true)
  }

  @Test func ttlBelowTheMinimum_isRaised_unlessTheLeaseIsSetItself() throws {
    let scenario = try ProductFailure.scenario("--kind patroni --nodes 2 --failover-timeout 19s")
    #expect(scenario.configuration.settings.replication.lease == .milliseconds(19_500))
    #expect(scenario.assumptions.contains { $0.note.contains("raises ttl to its minimum of 20s") })
    let short = try scenario.applying(overrides: ["replication.lease=14s"])
    let evidence = try Evidence(
      for: [.kill(host: "n2")], in: Simulation(short.configuration), of: short)
    #expect(evidence?.basis == .generic && evidence?.difference?.contains("less than 20s") == true)
  }

  @Test(arguments: [
    (5, "kill n1,kill n2,kill n3", true), (7, "kill n1,kill n2,kill n3,kill n4", false),
  ])
  func fix_addsNoEighthVoter(_ count: Int, _ failure: String, _ adds: Bool) throws {
    let results = try Self.study(ProductFailure.cluster("--kind mongodb --nodes \(count)"), failure)
    #expect(Self.fix(results).contains("nodes instead") == adds)
  }

  /// On Redis 8.8, one master's return gave the other's replica the votes to take over.
  @Test func masterThatIsDown_hadItsReplicaBefore() throws {
    let rows = ["0-5460", "5461-10922", "10923-16383"].enumerated().map { index, slots in
      let (master, replica) = (
        String(repeating: "\(index)", count: 40), String(repeating: "\(index + 5)", count: 40)
      )
      return
        "\(master) 10.0.0.\(index):1 master\(index > 0 ? ",fail?" : "") - 0 0 1 connected \(slots)\n"
        + "\(replica) 10.0.1.\(index):1 slave \(master) 0 0 1 connected\n"
    }
    var simulation = try Simulation(
      UserCluster(pasting: rows.joined()).scenario().applying(overrides: ["workload.rate=40"])
        .configuration)
    simulation.run(until: .second(25))
    #expect(try ProductFailure.cost(simulation, of: "restart n3").endsOutage)
  }

  @Test(arguments: [
    ("127.0.0.1,port=6380", "127.0.0.1,port=6381", 0, false),
    ("172.17.0.1,port=6379", "172.17.0.1,port=6379", 0, true),
    ("10.0.0.2,port=6380", "10.0.0.2,port=6381", 2, false),
  ])
  func replicasAddresses_showMachinesOnlyIfTheyAreTheirOwn(
    _ one: String, _ two: String, _ machines: Int, _ isGeneric: Bool
  ) throws {
    let text = "role:master\nslave0:ip=\(one),state=online\nslave1:ip=\(two),state=online\n"
    let scenario = try UserCluster(pasting: text).scenario()
    #expect(scenario.configuration.zones.count == machines)
    #expect(scenario.assumptions.contains(where: \.isGeneric) == isGeneric)
  }

  /// The stale share of reads that may go to any node.
  private static func staleShare(_ text: String) throws -> Double {
    let scenario = try ProductFailure.cluster("--read any", pasting: text).scenario()
    var simulation = try Simulation(
      scenario.applying(overrides: ["workload.keys=100"]).configuration)
    simulation.run(until: .second(5))
    return try #require(try Metric.parse("stale_share").value(in: simulation, since: nil))
  }

  @Test func replicaWithNoloadbalance_servesNoReads() throws {
    let lagging = "Replica | streaming | 3 | 900 |"
    #expect(try Self.staleShare(Paste.patroni(lagging)) > 0.25)
    #expect(try Self.staleShare(Paste.patroni(lagging + " noloadbalance: true")) == 0)
    #expect(try Self.contradicted(Paste.patroni(lagging + " noloadbalance: true")) == [])
    #expect(try Self.contradicted(Self.patroni + "noloadbalance: true") == ["noloadbalance"])
  }

  @Test(arguments: ["'30min'", "'30 min'", "1800000"])
  func applyDelay_putsItsStandbyBehind(_ value: String) throws {
    func delays(_ text: String) throws -> [Double] {
      try UserCluster(pasting: text).scenario().configuration.nodes.map(
        \.properties.replayLag.seconds)
    }
    let (line, current) = ("recovery_min_apply_delay = \(value)", "a | streaming | async | ")
    #expect(try delays(Paste.standbys(current) + line) == [0, 1800])
    #expect(try Self.staleShare(Paste.standbys(current) + line) > 0.25)
    let lagging = Paste.standbys(current, "b | streaming | async | 00:00:09")
    #expect(try delays(lagging + line) == [0, 0, 1800])
    let alike = Paste.standbys(current, "b | streaming | async | ")
    #expect(try delays(alike + line) == [0, 0, 0])
    #expect(try Self.contradicted(alike + line) == ["recovery_min_apply_delay"])
  }
}
