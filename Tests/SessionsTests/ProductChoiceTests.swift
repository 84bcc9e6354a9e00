import CellUI
import ClusterSim
import Products
import ScenarioFiles
import Sessions
import Studies
import TestSupport
import Testing

/// A product's name opens a cluster on which `P` and `a` show its own choice.
@Suite struct ProductChoiceTests {
  /// `PartitionWritesTests` has the choices about writes.
  private static let choosing = [
    "cassandra", "scylladb", "riak", "postgresql", "postgresql-plain", "mysql", "mongodb", "redis",
    "etcd", "consul",
  ]

  private static func scenario(_ name: String) throws -> Scenario {
    try NamedCluster.find(name, folder: nil).applying(overrides: ["workload.rate=200"])
  }

  /// A product's cluster whose last data center has neither the leader nor a majority.
  private static func scenario(withLeaderSafe name: String) throws -> Scenario {
    var cluster = try #require(Product.find(name)).typicalCluster
    if cluster.locations.map(\.nodes) == [1, 2] { try cluster.apply(nodes: "east=2,west=1") }
    return try cluster.scenario().applying(overrides: ["workload.rate=200"])
  }

  @Test(arguments: NamedCluster.names + Product.all.flatMap(\.aliases))
  func everyName_opensAHealthyCluster(name: String) throws {
    var simulation = try Simulation(Self.scenario(name).configuration)
    simulation.run(until: .second(3))
    let outcomes = simulation.metrics.outcomes.recent(.seconds(1))
    #expect(outcomes.unserved == 0 && outcomes.succeeded > 100)
  }

  @Test func onlyThreeProducts_lackAChoice() {
    let lacking = Product.all.filter { $0.choices().usual.options.isEmpty }
    #expect(lacking.map(\.id) == ["cockroachdb", "couchdb", "multi-primary"])
  }

  /// Three replicas on eight nodes leave some keys in one data center, where LOCAL_QUORUM would fail.
  @Test(arguments: ["", "product: cassandra"])
  func switch_withoutAFault_failsNoRequest(product: String) throws {
    let file = "\(product)\nstorage: {read_level: quorum, write_level: quorum}"
    var dashboard = try HeadlessDashboard(
      Scenario.read(Array(file.utf8), file: "test.yaml"), size: Size(width: 80, height: 24))
    dashboard.press(.character("a"))
    dashboard.advance(.seconds(3))
    #expect(dashboard.simulation.settings.storage.readLevel == .one)
    #expect(dashboard.simulation.metrics.outcomes.recent(.seconds(2)).unserved == 0)
  }

  /// The partition outlasts every product's failover timer. Riak, which would take a minute, gets a quick one.
  @Test(arguments: choosing, [true, false])
  func minority_isRejected_orReadsStaleData(id: String, isStrict: Bool) throws {
    var configuration = try Self.scenario(withLeaderSafe: id).configuration
    // etcd's own client would also send the majority's requests to the minority.
    if id == "etcd" { configuration.settings.client.discovery = .monitor }
    if id == "riak" { configuration.settings.membership = Settings().membership }
    let options = try #require(Product.find(id)).choices().usual.options
    for (path, value) in isStrict ? [] : options[1].settings {
      try configuration.settings.set(path, to: value)
    }
    let minority = configuration.locations.last!.name
    let partition = TimedAction(at: .second(2), action: .partition(.dataCenter(location: minority)))
    let history = try ExportedHistory(
      configuration, [partition], until: .second(42), withPaths: true)
    // Riak uses its fallbacks, and Consul leaves a server, only once it has detected the partition.
    let answered = Self.answeredReads(history, in: 10..<40, by: minority, configuration)
    let unserved = history.percent("fail or wait", of: "reads", in: 10..<40)
    if isStrict {
      // Each data center has as many clients as any other.
      #expect(answered.isEmpty && abs(unserved - 100 / Double(configuration.locations.count)) < 3)
      #expect(history.percent("stale", of: "reads", in: 0..<42) == 0)
    } else {
      #expect(unserved == 0 && answered.count > 1000)
      #expect(answered.count(where: \.isStale) > answered.count / 3)
    }
  }

  private static func answeredReads(
    _ history: ExportedHistory, in period: Range<Double>, by location: String,
    _ configuration: ClusterConfiguration
  ) -> [ExportedHistory.Request] {
    let nodes = configuration.nodes.filter { $0.location == location }.map(\.name)
    return history.requests("reads", in: period).filter {
      !$0.hasFailed && $0.path?.coordinator.map(nodes.contains) == true
    }
  }

  @Test(arguments: Depth.sample(choosing, quick: 3))
  func otherBar_predictsWhatTheKeyDoes(id: String) throws {
    var dashboard = try HeadlessDashboard(
      Self.scenario(withLeaderSafe: id), size: Size(width: 80, height: 24))
    let minority = dashboard.simulation.locationNames.last!
    // By then, the keys that are read most are stale, so the share rises only slowly.
    for keys in ["+2 ':partition data-center \(minority)' Enter +25", "+12"] {
      let bar = try #require(ExplanationCheck(&dashboard, after: keys).whatIfs?.oppositeTradeoff)
      let start = dashboard.now.seconds
      _ = try ExplanationCheck(&dashboard, after: "a +22")
      let run = dashboard.simulation
      let history = try ExportedHistory(run.configuration, run.actionLog, until: run.now)
      let period = start + 16..<start + 20
      for (kind, noun) in zip(RequestKind.allCases, ["reads", "writes"]) {
        let shown = 100 * bar.outcomes[kind].share(Harm.Kind.failedOrWaited.count)
        // The bar counts about 80 writes.
        #expect(abs(shown - history.percent("fail or wait", of: noun, in: period)) < 18, "\(keys)")
      }
      let stale = 100 * bar.outcomes[.read].share(\.stale)
      #expect(abs(stale - history.percent("stale", of: "reads", in: period)) < 10, "\(keys)")
    }
  }

  @Test(arguments: [
    ("cassandra", "a=3,b=2", "storage.read_level", ["quorum", "local_quorum", "quorum"]),
    ("cassandra", "3", "storage.write_level", ["quorum", "one", "quorum"]),
    ("riak", "3", "storage.quorum", ["strict", "sloppy", "strict"]),
    ("postgresql", "3", "replication.fencing", ["true", "true", "true"]),
    ("kafka", "3", "replication.mode", ["async", "sync", "async"]),
    ("etcd", "3", "raft.reads", ["any", "index", "any"]),
  ])
  func key_goesToTheStrictSettings_andThenBackAndForth(
    product: String, nodes: String, path: String, values: [String]
  ) throws {
    var screen = try ScriptedScreen(product: product, nodes: nodes)
    let initial = screen.simulation.settings
    _ = screen.text(after: "+1 a +1 u +1")
    #expect(screen.simulation.settings == initial)
    for value in values {
      _ = screen.text(after: "a +1")
      #expect(SettingCatalog.find(path)!.text(in: screen.simulation.settings) == value)
    }
  }

  /// The high watermark has an effect only with the mode that the same key sets.
  @Test func choiceOfSeveralSettings_isNotSaidToHaveNoEffect() throws {
    var screen = try ScriptedScreen(small: "kafka")
    #expect(!screen.text(after: "+1 a").contains("no effect"))
    #expect(screen.text(after: "':set storage.w 1' Enter").contains("no effect"))
  }

  @Test func toggleQuorum_ignoresTheProduct() throws {
    var screen = try ScriptedScreen(small: "postgres")
    _ = screen.text(after: "+1 ':toggle-quorum' Enter")
    let replication = screen.simulation.settings.replication
    #expect(!replication.fencing && replication.reads == .primary)
  }

  /// In the first case, only b's reads can miss a write. In the second, nobody can write.
  @Test(arguments: [
    ("scylladb", ["storage.read_level=local_quorum", "storage.write_level=quorum"]),
    ("scylladb", ["storage.read_level=local_quorum", "storage.write_level=all"]),
    ("scylladb", ["storage.read_level=local_quorum", "storage.write_level=local_quorum"]),
    ("kafka", []),
    (
      "riak",
      ["storage.quorum=sloppy", "membership.suspect_after=1.5s", "membership.dead_after=1.5s"]
    ), ("etcd", ["raft.reads=any"]),
    ("postgres", ["replication.reads=any"]), ("redis", []), ("multi-primary", []),
  ])
  func staleWarning_isWhereReadsAreStale(name: String, changes: [String]) throws {
    let configuration = try Self.scenario(withLeaderSafe: name).applying(overrides: changes)
      .configuration
    var simulation = try Simulation(configuration)
    simulation.run(until: .second(2))
    try simulation.inject(.partition(.dataCenter(location: configuration.locations.last!.name)))
    simulation.run(until: .second(7))
    let history = try ExportedHistory(
      configuration, simulation.actionLog, until: .second(8), withPaths: true)
    for (location, name) in configuration.locations.map(\.name).enumerated() {
      let reads = Self.answeredReads(history, in: 6..<7, by: name, configuration)
      // A replica's lag makes a few reads stale on any side.
      let isStale = reads.count(where: \.isStale) * 12 > reads.count
      #expect(simulation.keyAccess(location: location).contains(.stale) == isStale, "\(location)")
    }
  }
}
