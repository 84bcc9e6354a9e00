import CellUI
import ClusterSim
import Studies
import Testing

@testable import Dashboard
@testable import Dials
@testable import Plots

/// Zoomed panels fill the screen, and their metrics match the cluster's.
@Suite struct ZoomTests {
  private static let partition = TimedAction(at: .zero + .seconds(20), action: .partition(.halves))

  private static func fork(_ simulation: Simulation, _ action: TimedAction) -> Fork {
    var fork = Fork(simulation)
    fork.schedule(action)
    return fork
  }

  private static func zoomed(_ panel: PanelID) -> AppState {
    var state = AppState()
    state.focus = panel
    return state
  }

  @Test(arguments: [PanelID.nodes, .cache, .quorum])
  func zoom_leavesHardlyARowEmpty(_ panel: PanelID) throws {
    let cluster = try Fixture.cluster(seconds: 30, actions: [(20, Self.partition.action)])
    let state = Self.zoomed(panel)
    // The cells of a grid are blank until they are measured.
    let zooms = panel == .quorum ? ZoomStudies.measured(cluster, state) : ZoomStudies()
    for (width, height) in [(80, 24), (120, 40), (200, 50)] {
      var canvas = Canvas(width: width, height: height)
      Screen.draw(Scene(cluster, state, zooms: zooms), &canvas)
      let grid = canvas.grid.withoutColor
      let empty = (0..<height).count { row in grid.line(row).allSatisfy { " │".contains($0) } }
      // Blank rows separate the parts of a zoom, and the cells of a grid.
      #expect(empty <= height / 4, "\(panel) at \(width)x\(height): \(empty) rows")
    }
  }

  @Test func work_ofAllSeconds_isWhatTheNodeServed() throws {
    let cluster = try Fixture.cluster(seconds: 20, actions: [(12, .kill(host: "n3"))])
    for node in cluster.storageViews {
      let seconds = (0..<20).compactMap { cluster.work.served(node.id, ago: $0) }
      #expect(seconds.count == 20)
      #expect(seconds.reduce(0, +) == node.reads + node.writes, "\(node.name)")
    }
    let dead = try #require(cluster.hostID(named: "n3"))
    #expect(cluster.work.served(dead, ago: 0) == 0)
  }

  /// The fork with the cluster's own R and W must behave exactly like the cluster.
  @Test func quorumGrid_showsTheOutcomeOfEachSetting() throws {
    var cluster = try Fixture.cluster(seconds: 30, actions: [(20, Self.partition.action)])
    let dial = QuorumPanel.dials(cluster)[0]
    let study = try DialStudy(measuring: dial, in: cluster, Work())
    let cells = Dictionary(
      uniqueKeysWithValues: zip(dial.values.map(\.label), study.figures(of: dial, in: cluster)))
    func share(_ row: Dial.Row, _ label: String) throws -> Double {
      try #require(zip(dial.rows, cells[label] ?? []).first { $0.0.name == row.name }?.1.value)
    }
    #expect(cells.count == 9)
    cluster.run(until: cluster.now + .seconds(12))
    let own = cluster.metrics.outcomes.recentInDatabase(.seconds(10))
    #expect(try share(.databaseFailures, "R=2 W=2") == own.worst.share(\.unserved))
    #expect(try share(.databaseStaleReads, "R=2 W=2") == own.staleShare)
    #expect(try share(.databaseStaleReads, "R=1 W=1") > 0.1)
    // Neither side has every replica, so few writes succeed with W=3. That comes too late for the
    // writes that only one side has, and the cell must not call its reads fresh.
    #expect(
      try share(.databaseFailures, "R=1 W=3") > 0 && share(.databaseStaleReads, "R=1 W=3") > 0)
    #expect(cells["R=1 W=3"]?.contains { $0.text == "fresh for new writes" } == true)
  }

  private static func spread(in cluster: Simulation, from earlier: Fork) -> GossipSpread {
    var (spread, fork) = (GossipSpread(), earlier)
    while let next = spread.nextSample(in: cluster, fork: { _ in earlier.start.now }) {
      _ = fork.run(until: next, events: .max)
      spread.add(prediction: fork.simulation)
    }
    return spread
  }

  private static func quorumZoom(_ cluster: Simulation) -> String {
    let state = zoomed(.quorum)
    var canvas = Canvas(width: 80, height: 24)
    Screen.draw(Scene(cluster, state, zooms: .measured(cluster, state)), &canvas)
    return canvas.grid.text
  }

  /// Each cell's R and W are tried in a run on another seed, which has them from its start and is
  /// then partitioned, so that whatever can be stale is.
  @Test(arguments: [nil, Action.kill(host: "n1")], [Settings.Quorum.strict, .sloppy])
  func quorumGrid_saysWhichCellsCanBeStale_andPrintsNoZero(
    _ fault: Action?, _ kind: Settings.Quorum
  ) throws {
    func cluster(seconds: Double, seed: UInt64, _ more: [(Double, Action)], r: Int, w: Int) throws
      -> Simulation
    {
      try Fixture.cluster(
        seconds: seconds, seed: seed, actions: (fault.map { [(1, $0)] } ?? []) + more
      ) {
        ($0.storage.r, $0.storage.w, $0.storage.quorum) = (r, w, kind)
        ($0.cache.enabled, $0.workload.rate, $0.workload.keys) = (false, 100, 100)
      }
    }
    let text = Self.quorumZoom(try cluster(seconds: 6, seed: 1, [], r: 2, w: 2))
    let grid = text[try #require(text.firstRange(of: "R and W")).lowerBound...]
    #expect(!grid.contains(/\s0(\.0)?%/), "\(text)")
    let cells = grid.matches(of: /overlap|can be stale|% stale/).map {
      $0.output != "overlap"
    }
    try #require(cells.count == 9, "\(text)")
    for (index, canBeStale) in cells.enumerated() {
      let (r, w) = (1 + index % 3, 1 + index / 3)
      let run = try cluster(seconds: 20, seed: 2, [(6, .partition(.halves))], r: r, w: w)
      #expect((run.metrics.total.staleFromQuorum > 0) == canBeStale, "R=\(r) W=\(w)")
    }
  }

  /// The replicas of user:1 are n1 in east, and n7 and n8 in west.
  @Test(arguments: [
    (nil, 2, ["W=2 acknowledge", "in both", "▽ later", "R=2: the newest wins", "✓ fresh"]),
    (Action.kill(host: "n1"), 2, ["down", "╰── in both ──╯ ╰── in both ──╯", "✓ fresh"]),
    (
      .kill(host: "n8"), 3,
      ["The write reaches 2 replicas, and needs 3.", "has 2, needs 3", "✗ rejected"]
    ),
    (
      .partition(.dataCenter(location: "west")), 2,
      ["✓ in", "behind", "✂", "has 1, needs 2", "✗ rejected"]
    ),
    (.partition(.dataCenter(location: "west")), 1, ["R+W < N", "▼ old", "2. reads  stale"]),
  ])
  func quorumPicture_drawsWhatHappened(_ fault: Action?, _ size: Int, _ words: [String]) throws {
    let cluster = try Fixture.cluster(seconds: 8, actions: fault.map { [(0, $0)] } ?? []) {
      ($0.ring.vnodes, $0.storage.r, $0.storage.w) = (3, size, size)
    }
    let text = Self.quorumZoom(cluster)
    for word in words { #expect(text.contains(word), "\(text)") }
  }

  @Test func crash_gossipForecastMatchesTheRun() throws {
    var settings = Settings()
    settings.membership.detector = .swim
    let configuration = ClusterConfiguration(
      name: "sixty", seed: 1, locations: [.init(name: "east"), .init(name: "west")],
      nodes: (1...60).map { .init(name: "n\($0)", location: $0 <= 30 ? "east" : "west") },
      settings: settings)
    var cluster = try Simulation(configuration)
    cluster.run(until: .zero + .seconds(5))
    let before = cluster
    let kill = TimedAction(at: cluster.now, action: .kill(host: "n17"))
    try cluster.inject(kill.action)
    cluster.run(until: .zero + .seconds(6))
    let record = Self.spread(in: cluster, from: Self.fork(before, kill))
    #expect(record.counts.last?.heard == [29, 30])
    for count in record.counts where count.at > cluster.now {
      cluster.run(until: count.at)
      #expect(GossipSnapshot(cluster, cluster.storageViews).counts == count.heard)
    }
  }

  @Test func gossipForecast_staysWithItsFailure_whenAnotherIsPlanned() throws {
    var settings = Settings()
    (settings.membership.detector, settings.workload.rate) = (.swim, 10)
    var configuration = ClusterConfiguration(
      name: "sixty", seed: 1, locations: [.init(name: "east")],
      nodes: (1...60).map { .init(name: "n\($0)", location: "east") }, settings: settings)
    configuration.actions = [(1.0, "n1"), (5, "n17")].map {
      TimedAction(at: .zero + .seconds($0), action: .kill(host: $1))
    }
    let start = try Simulation(configuration)
    var cluster = start
    cluster.run(until: .zero + .seconds(2))
    let record = Self.spread(in: cluster, from: Fork(start, keepsPlan: true))
    let heard = record.counts.map { $0.heard[0] }
    // Only n17's death can lower the count, by one.
    #expect(heard.last == 58 && zip(heard, heard.dropFirst()).allSatisfy { $1 >= $0 - 1 })
  }

  /// The initial primaries count as leaders from time zero, not only after the first failover.
  @Test func primaries_leadFromTheStart() throws {
    let cluster = try Fixture.cluster(seconds: 3) { $0.storage.engine = .primaryReplica }
    #expect(cluster.leaderships.count == cluster.replicaGroups.count)
    #expect(cluster.leaderships.allSatisfy { $0.from == .zero && $0.until == nil })
  }

  @Test func actionWhilePaused_changesNoMetric() throws {
    var cluster = try Fixture.cluster(seconds: 30.3, actions: [(20, Self.partition.action)])
    func metrics() -> [Outcomes] {
      let diagnosis = Diagnosis(cluster)
      return [diagnosis.outcomes] + diagnosis.byLocation
    }
    let before = metrics()
    for path in ["storage.r", "storage.w"] { try cluster.inject(.set(path: path, value: "1")) }
    #expect(metrics() == before)
  }
}
