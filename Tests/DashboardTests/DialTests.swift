import CellUI
import ClusterSim
import Lessons
import ScenarioFiles
import Studies
import Testing

@testable import Dashboard
@testable import Dials
@testable import Plots

/// How dials are opened, turned and measured. `DialTruthTests` checks their figures.
@Suite struct DialTests {
  private static func cluster(
    _ engine: Settings.Engine = .leaderless, seed: UInt64 = 1, actions: [(Double, Action)] = [],
    _ change: (inout Settings) -> Void = { _ in }
  ) throws -> Simulation {
    try Fixture.cluster(seconds: 3, seed: seed, actions: actions) {
      ($0.storage.engine, $0.storage.shards, $0.workload.rate, $0.ring.vnodes) = (engine, 1, 100, 8)
      $0.cache.enabled = engine == .leaderless
      change(&$0)
    }
  }

  private static func measure(_ dial: Dial, _ cluster: Simulation) -> [[Figure]] {
    let study = try! DialStudy(measuring: dial, in: cluster, Work())
    return study.figures(of: dial, in: cluster)
  }

  private static func dial(_ path: String, _ cluster: Simulation) throws -> (Dial, PanelID) {
    let selection = try DialSelection(changing: path, in: cluster)
    let panel = try #require(selection.panel)
    let dials = PanelCatalog.panel(panel).dials(cluster)
    return (try #require(dials.first { $0.title == selection.title }), panel)
  }

  /// Chooses a value with the keyboard, and returns the cluster that the user then has.
  private static func choose(_ value: Int, of dial: Dial, in panel: PanelID, _ cluster: Simulation)
    throws -> Simulation
  {
    var bench = ReducerBench(cluster)
    bench.state.focus = panel
    bench.state.dial = DialSelection(panel: panel, title: dial.title)
    let columns = dial.grid?.columns.count ?? dial.values.count
    for _ in 0..<columns { bench.press(.left) }
    for _ in dial.grid?.rows ?? [] { bench.press(.up) }
    for _ in 0..<value % columns { bench.press(.right) }
    for _ in 0..<value / columns { bench.press(.down) }
    var configuration = cluster.presentConfiguration()
    for case .openWith(let changes) in bench.press(.enter) {
      for parts in changes.map({ $0.split(separator: "=").map(String.init) }) {
        try configuration.settings.set(parts[0], to: parts[1])
      }
    }
    return dial.values[value].needsNewCluster(from: cluster.settings)
      ? try Simulation(configuration) : bench.simulation
  }

  @Test(arguments: Settings.Engine.allCases)
  func everyValue_chosenWithTheKeys_becomesThePresentOne(_ engine: Settings.Engine) throws {
    let cluster = try Self.cluster(engine)
    for panel in PanelCatalog.all {
      for dial in panel.dials(cluster) where !dial.values[0].changes.isEmpty {
        for value in dial.values.indices {
          let real = try Self.choose(value, of: dial, in: panel.id, cluster)
          #expect(
            dial.present(in: real.settings) == value, "\(dial.title): \(dial.values[value].label)")
        }
      }
    }
  }

  /// The real run has another seed, waits much longer, and is counted by the cache servers.
  @Test(arguments: ["cache.ttl", "cache.capacity"])
  func hitRatio_hasSettledWhenItIsMeasured(_ path: String) throws {
    let cluster = try Self.cluster { $0.workload.rate = 300 }
    let (dial, panel) = try Self.dial(path, cluster)
    let promised = Self.measure(dial, cluster)
    for value in dial.values.indices.prefix(4) {
      let other = try Self.cluster(seed: 2) { $0.workload.rate = 300 }
      var real = try Self.choose(value, of: dial, in: panel, other)
      func counts(after seconds: Double) -> (hits: Double, misses: Double) {
        real.run(until: real.now + .seconds(seconds))
        let (east, west) = (real.cache(0), real.cache(1))
        return (Double(east.hits + west.hits), Double(east.misses + west.misses))
      }
      let (first, last) = (counts(after: 30), counts(after: 20))
      let (hits, misses) = (last.hits - first.hits, last.misses - first.misses)
      #expect(abs(try #require(promised[value][0].value) - hits / (hits + misses)) < 0.04)
      #expect(abs(try #require(promised[value][2].value) - misses / 20) < 18)
    }
  }

  /// A catalog of 100,000 items, which are read 200 times a second and cached for an hour.
  private static func catalog(actions: [(Double, Action)] = []) throws -> Simulation {
    var settings = Settings()
    (settings.workload.keys, settings.workload.rate, settings.workload.readShare) = (
      100_000, 200, 1
    )
    (settings.cache.capacity, settings.cache.ttl) = (10_000, .seconds(3600))
    var cluster = try Simulation(
      ClusterConfiguration(
        name: "catalog", locations: [.init(name: "dc")],
        nodes: (1...3).map { .init(name: "n\($0)", location: "dc") }, settings: settings,
        actions: actions.map { TimedAction(at: .zero + .seconds($0), action: $1) }))
    cluster.run(until: .zero + .seconds(3))
    return cluster
  }

  /// The expected ratios are those of an LRU simulation that shares no code with this program.
  @Test func size_ofACacheThatFillsSlowly_isForTheLongRun() throws {
    let cluster = try Self.catalog()
    let (dial, _) = try Self.dial("cache.capacity", cluster)
    #expect(dial.scope == "in the long run")
    #expect(dial.rows.map(\.name) == ["hit ratio", "database reads/s", "objects in memory"])
    for (figures, expected) in zip(Self.measure(dial, cluster).suffix(3), [0.72, 0.85, 0.91]) {
      #expect(abs(try #require(figures[0].value) - expected) < 0.02)
      #expect(abs(try #require(figures[1].value) - 200 * (1 - expected)) < 4)
    }
  }

  @Test func size_withoutAForecast_marksTheCachesThatAreStillFilling() throws {
    let cluster = try Self.catalog(actions: [(500, .kill(host: "n1"))])
    let (dial, _) = try Self.dial("cache.capacity", cluster)
    #expect(dial.scope == "after 60s")
    let marks = Self.measure(dial, cluster).map { $0[0].text.hasSuffix("so far") }
    #expect(marks == [false, false, true, true, true])
  }

  /// With x writes of a key per TTL, a hit is stale with the probability 1 - (1 - e^-x) / x.
  @Test func ttl_withoutInvalidation_hasTheStalenessOfTheLongRun() throws {
    var settings = Settings()
    (settings.workload.keys, settings.workload.rate, settings.workload.readShare) = (500, 200, 0.99)
    (settings.cache.capacity, settings.cache.ttl) = (1000, .seconds(3600))
    (settings.workload.distribution, settings.cache.invalidate) = (.uniform, .none)
    var cluster = try Simulation(
      ClusterConfiguration(
        name: "pages", locations: [.init(name: "dc")],
        nodes: (1...3).map { .init(name: "n\($0)", location: "dc") }, settings: settings))
    cluster.run(until: .second(3))
    let (dial, _) = try Self.dial("cache.ttl", cluster)
    let row = try #require(
      dial.rows.prefix(dial.mainRows).firstIndex { $0.name == "long-run stale" })
    #expect(Self.measure(dial, cluster).last?[row].text == "93%+")
  }

  @Test func cacheZoom_whileFilling_addsTheLongRunInTheBackground() throws {
    var cluster = try Self.catalog()
    var state = AppState()
    state.focus = .cache
    var zooms = ZoomStudies()
    func screen() -> String {
      var canvas = Canvas(width: 80, height: 24)
      Screen.draw(Scene(cluster, state, zooms: zooms), &canvas)
      return canvas.grid.text
    }
    #expect(screen().contains("so far; still filling."))
    zooms = .measured(cluster, state, withDial: false)
    #expect(screen().contains("so far; 72% in the long run."))
    try cluster.inject(.set(path: "cache.capacity", value: "30000"))
    #expect(screen().contains("so far; still filling."))
  }

  @Test func lease_dependsOnClocks_alsoWhileNobodyLeads() throws {
    var cluster = try Self.cluster(.raft)
    for server in cluster.raftGroups[0].servers.prefix(2) {
      try cluster.inject(.kill(host: cluster.host(server.host).name))
    }
    let (dial, _) = try Self.dial("raft.reads", cluster)
    let lease = try #require(dial.values.firstIndex { $0.label == "lease" })
    #expect(Self.measure(dial, cluster)[lease].last?.text == "can be stale")
  }

  @Test func manualFailover_afterThePrimaryDied_isMeasured() throws {
    let cluster = try Self.cluster(.primaryReplica, actions: [(2, .kill(host: "n1"))]) {
      $0.replication.decider = .nobody
    }
    let (dial, _) = try Self.dial("replication.mode", cluster)
    let row = try #require(dial.rows.firstIndex { $0.name == "the failover loses" })
    #expect(Self.measure(dial, cluster).allSatisfy { $0[row].value != nil })
  }

  @Test func key5_withoutACache_leadsToTheDialThatAddsOne() throws {
    var bench = ReducerBench(try Self.cluster { $0.cache.enabled = false })
    bench.press("5")
    let screen = Fixture.draw(bench.simulation, bench.state, width: 80, height: 24).grid.text
    #expect(screen.contains("This cluster has no cache"))
    bench.press(.right, .enter)
    let starting = Fixture.draw(bench.simulation, bench.state, width: 80, height: 24).grid.text
    #expect(starting.contains("A cache is starting") && !starting.contains("no cache"))
    bench.run(until: bench.simulation.now.seconds + 6)
    #expect(bench.simulation.settings.cache.enabled)
  }

  /// Six replicas, long names and long titles leave the least room.
  @Test(arguments: [Action.kill(host: "n1"), .partition(.halves)])
  func quorumZoom_ofAProduct_cutsNoText(_ fault: Action) throws {
    var settings = Settings()
    for (path, value) in [
      ("storage.n", "{frankfurt: 3, london: 3}"), ("storage.read_level", "local_one"),
      ("storage.write_level", "local_one"), ("storage.fsync", "false"), ("workload.rate", "50"),
    ] { try settings.set(path, to: value) }
    var cluster = try Simulation(
      ClusterConfiguration(
        name: "test", seed: 1, locations: [.init(name: "frankfurt"), .init(name: "london")],
        nodes: (1...6).map { .init(name: "n\($0)", location: $0 <= 3 ? "frankfurt" : "london") },
        settings: settings))
    try cluster.inject(fault)
    var state = AppState()
    state.focus = .quorum
    var canvas = Canvas(width: 80, height: 24)
    Screen.draw(Scene(cluster, state, zooms: .measured(cluster, state)), &canvas)
    let text = canvas.grid.text
    #expect(text.contains("frankfurt") && text.contains("london"), "\(text)")
    #expect(!text.contains("…") && !text.contains("- stale"), "\(text)")
  }

  @Test func keys_previewThenChoose_andOneUndoTakesItBack() throws {
    var bench = ReducerBench(try Self.cluster())
    #expect(bench.press("5", .right).isEmpty)
    #expect(bench.press(.enter) == [.inject(.set(path: "cache.ttl", value: "10s"))])
    bench.press("u")
    #expect(bench.simulation.settings.cache.ttl == .seconds(3))
    bench.press(.right, .escape, "5", .enter)
    #expect(bench.commands.isEmpty && bench.state.top == nil)
  }

  @Test func tab_skipsDialsWithoutEffect() throws {
    var bench = ReducerBench(
      try Self.cluster { ($0.cache.capacity, $0.cache.mode) = (5000, .cacheAside) })
    bench.press("5")
    let titles = (0..<4).map { _ in
      bench.press(.tab)
      return bench.state.dial.title
    }
    #expect(titles == ["Size", "Invalidation", "Mode", "TTL"])
  }

  @Test func prompt_opensTheDialOfASetting_orSaysWhichThereAre() throws {
    var bench = ReducerBench(try Self.cluster())
    bench.type(":dial cache.mode")
    bench.press(.enter)
    #expect(bench.state.focus == .cache && bench.state.isZoomed && bench.state.dial.title == "Mode")
    bench.type(":dial raft.reads")
    bench.press(.enter)
    let error = try #require(bench.state.line?.error)
    #expect(error.contains("only with raft") && error.contains("cache.ttl"))
  }

  @Test func plainText_namesEveryFigureOfEveryValue() throws {
    let lines = try PlainText.dial("cache.coalesce", in: try Self.cluster(), lesson: nil, Work())
    #expect(lines.count == 3 && lines[1].hasPrefix("off (now): ") && lines[2].hasPrefix("on: "))
    #expect(lines.dropFirst().allSatisfy { $0.contains("hit ratio ") && $0.contains("p99 ") })
  }

  @Test func study_runsOnlyInTheZoom_andKeepsItsFiguresWhenAValueIsChosen() throws {
    var bench = ReducerBench(try Self.cluster())
    var study = DialStudy()
    func advance() -> Bool {
      let dial = OpenDial(bench.state, bench.simulation)?.dial
      return study.update(dial, in: bench.simulation) != .idle
    }
    #expect(!advance())
    bench.press("5", .backTab)
    #expect(advance())
    while advance() {}
    bench.press(.right, .enter)
    #expect(bench.simulation.settings.cache.coalesce && !advance())
    bench.press("K")
    #expect(advance())
  }

  @Test func figures_areHiddenWhileALessonAsks() throws {
    let lesson = try #require(try Catalog.builtIn("two-coasts")?.lesson)
    let runner = LessonRunner(lesson, in: Fixture.running)
    try #require(runner.stage == .asking)
    var state = AppState()
    state.focus = .cache
    let screen = Fixture.draw(Fixture.running, state, width: 160, height: 40, lesson: runner)
    #expect(screen.grid.text.contains("hidden until you predict"))
    #expect(try PlainText.dial("cache.ttl", in: Fixture.running, lesson: runner, Work()).count == 1)
  }

  @Test func ladder_keepsFiveSteps_includingThePresentOne() {
    #expect(
      Dial.ladder([1, 3, 10, 30, 100], including: [20], size: Double.init) == [1, 3, 10, 20, 100])
    #expect(Dial.ladder([1, 1, 2], including: [5], size: Double.init) == [1, 2, 5])
  }

  /// One hot key expires, and is back after 30ms. A column of the chart covers a second.
  @Test func chart_showsAStampedeHoweverShort() throws {
    var configuration = try #require(try Catalog.builtIn("stampede")).configuration
    configuration.actions = []
    var cluster = try Simulation(configuration)
    cluster.run(until: .zero + .seconds(9))
    let chart = CacheChart(cluster, width: 9)
    let expiries = chart.spikes.filter { $0.counts.misses(.expired) * 2 > $0.counts.misses }
    #expect(expiries.count >= 3)
    var canvas = Canvas(width: 9, height: 6)
    chart.draw(&canvas)
    #expect((0..<9).count { canvas.grid[$0, 5].style.role == .text } >= 3)
  }
}
