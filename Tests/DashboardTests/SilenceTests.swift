import CellUI
import ClusterSim
import Studies
import Testing

@testable import Dashboard
@testable import Dials

/// The bars of the failure detector's picture agree with what the detector does.
@Suite struct SilenceTests {
  private static func cluster(_ settings: [String], seconds: Double = 10) throws -> Simulation {
    var configuration = Fixture.configuration { ($0.workload.rate, $0.workload.keys) = (5, 50) }
    for pair in settings.map({ $0.split(separator: "=").map(String.init) }) {
      try configuration.settings.set(pair[0], to: pair[1])
    }
    var cluster = try Simulation(configuration)
    cluster.run(until: .zero + .seconds(seconds))
    return cluster
  }

  /// How many thresholds the drawn bar of a node covers.
  private static func crossed(_ cluster: Simulation, _ node: Int, observer: NodeID? = nil) -> Int {
    var state = AppState()
    state.observers = [observer].compactMap { $0 }
    let scene = Scene(cluster, state, lesson: nil)
    guard let silence = scene.silence(node) else { return 0 }
    var canvas = Canvas(width: 30, height: 1)
    SilenceBar(scene, width: 30).draw(silence, .text, &canvas, x: 0, y: 0)
    return silence.thresholds.count - canvas.grid.text.count { $0 == "┊" }
  }

  private static func firstEntry(_ text: String, _ cluster: Simulation) -> LogEntry? {
    (0..<cluster.log.count).map(cluster.log.latest).last { $0.text.contains(text) }
  }

  @Test(arguments: [
    ["membership.detector=heartbeat"], ["membership.detector=phi"],
    ["membership.detector=phi", "membership.phi_model=normal"], ["membership.detector=swim"],
    ["membership.detector=swim", "membership.lifeguard=true"],
  ])
  func bar_crossesEachThreshold_whenTheLogReportsIt(_ settings: [String]) throws {
    var cluster = try Self.cluster(settings)
    try cluster.inject(.kill(host: "n4"))
    var ahead = cluster
    ahead.run(until: cluster.now + .seconds(30))
    for (passed, words) in [(1, " suspects n4"), (2, " declares n4 dead")] {
      let entry = try #require(Self.firstEntry(words, ahead))
      let observer = cluster.hostID(named: String(entry.text.prefix(2)))
      var run = cluster
      run.run(until: Instant(nanoseconds: entry.at.nanoseconds - 1))
      #expect(Self.crossed(run, 3, observer: observer) < passed)
      // The threshold is where the detector acts, give or take the rounds in which it checks.
      let silence = try #require(run.silences(seenBy: observer)[3])
      let late = silence.progress - silence.thresholds[passed - 1]
      #expect((-0.001...0.501).contains(late.seconds), "\(words): \(late)")
      run.run(until: Instant(nanoseconds: entry.at.nanoseconds + 1))
      #expect(Self.crossed(run, 3, observer: observer) >= passed)
    }
  }

  @Test func lease_crossesItsThresholds_whenThePrimaryIsFencedAndReplaced() throws {
    var cluster = try Self.cluster(
      [
        "storage.engine=primary-replica", "storage.shards=1", "replication.decider=members",
        "replication.step_down=1200ms", "replication.lease=2700ms",
      ], seconds: 2)
    try cluster.inject(.partition(.isolate(node: "n1")))
    for _ in 0..<50 {
      cluster.run(until: cluster.now + .milliseconds(100))
      let reports = ["n1 stops serving", "the voters declare n1 failed"]
      #expect(Self.crossed(cluster, 0) == reports.count { Self.firstEntry($0, cluster) != nil })
    }
    #expect(Self.crossed(cluster, 0) == 2)
  }

  @Test func electionTimer_crossesItsThreshold_whenItsFollowerCampaigns() throws {
    var cluster = try Self.cluster(["storage.engine=raft", "storage.shards=1"], seconds: 2)
    let group = cluster.raftGroups[0]
    let follower = try #require(group.servers.first { $0.host != group.leader }).host
    try cluster.inject(.partition(.isolate(node: cluster.host(follower).name)))
    for _ in 0..<40 {
      cluster.run(until: cluster.now + .milliseconds(10))
      let term = try #require(cluster.raftGroups[0].servers.first { $0.host == follower }).term
      #expect(Self.crossed(cluster, follower.index) == (term > group.term ? 1 : 0))
    }
    #expect(Self.crossed(cluster, follower.index) == 1)
  }

  private static func figures(_ dial: Dial, _ cluster: Simulation) -> [[Figure]] {
    let study = try! DialStudy(measuring: dial, in: cluster, Work())
    return study.figures(of: dial, in: cluster)
  }

  /// A separate run is watched in steps of 5ms, for when the origin's counter rises and when all have it.
  @Test func nodesDial_timesTheSpreadOfAHeartbeat_whichGrowsSlowly() throws {
    let cluster = try Self.cluster([], seconds: 1)
    let dial = try #require(NodesPanel.dials(cluster).last)
    #expect(dial.values.map(\.size?.nodes) == [8, 32, 128, 512])
    let means = try dial.values.prefix(3).compactMap {
      try DialTrial($0, of: dial, on: cluster, Work()).figures[0]?[0].value
    }
    #expect(means.count == 3 && means == means.sorted() && means[2] < 2 * means[1], "\(means)")

    var run = try #require(dial.values[1].fork(of: cluster)).simulation
    run.run(until: run.now + .seconds(2))
    let (start, origin) = (run, run.storageNodes[0])
    func counter(at node: NodeID) -> UInt32 { run.belief(of: node, about: origin)?.counter ?? 0 }
    let earlier = counter(at: origin)
    while counter(at: origin) == earlier { run.run(until: run.now + .seconds(0.005)) }
    let raisedAt = run.now
    try run.inject(.freeze(host: run.host(origin).name))
    while run.storageNodes.contains(where: { counter(at: $0) == earlier }) {
      run.run(until: run.now + .seconds(0.005))
    }
    let elapsed = (run.now - raisedAt).seconds
    run.run(until: run.now + .seconds(1))
    let figure = dial.rows[0].figure(.init(start: start, end: run, settings: run.settings))
    #expect(run.storageNodes.count == 32)
    #expect(abs(try #require(figure.value) - elapsed) <= 0.005)
  }

  /// A crash is known after the timeout, plus the spread of the last heartbeat and two checks.
  @Test func timeoutDial_tradesDetectionAgainstPauses() throws {
    let cluster = try Self.cluster([], seconds: 1)
    let figures = Self.figures(NodesPanel.dials(cluster)[0], cluster)
    for (timeout, own) in zip([1.0, 3, 10, 30], figures.dropFirst()) {
      #expect((-0.75...1.25).contains(try #require(own[0].value) - timeout), "\(timeout)")
      #expect(own[3].value.map { $0 >= 11.9 } == true)
    }
    #expect(figures.map { $0[1].text } == ["dead", "dead", "suspected", "unnoticed", "unnoticed"])
    #expect(figures[0][2].value! > 0 && figures[2][2].value == 0)
  }

  @Test(arguments: [
    ["storage.engine=raft"], ["storage.engine=primary-replica", "replication.decider=members"],
  ])
  func failoverDial_waitsForItsTimer_andOnlyAShortOneMistakesAPause(_ settings: [String]) throws {
    let cluster = try Self.cluster(settings + ["storage.shards=1"], seconds: 2)
    let dial = try #require(FailoverDial.make(cluster))
    let figures = Self.figures(dial, cluster)
    for (value, own) in zip(dial.values, figures) {
      let timer = try SimDuration.parse(value.label).get().seconds
      #expect((0.6 * timer...4 * timer + 1).contains(try #require(own[0].value)), "\(value.label)")
    }
    #expect(figures.first?[1].text == "yes" && figures.last?[1].text == "no")
  }

  /// The groups that have a server on n1 can't lose another, and one of them has the newest leader.
  @Test(arguments: [
    ["storage.engine=raft"], ["storage.engine=primary-replica", "replication.decider=members"],
  ])
  func failoverDial_afterACrash_hitsAGroupThatIsStillWhole(_ settings: [String]) throws {
    var cluster = try Self.cluster(settings + ["storage.shards=8"], seconds: 2)
    try cluster.inject(.kill(host: "n1"))
    let figures = Self.figures(try #require(FailoverDial.make(cluster)), cluster)
    #expect(figures.allSatisfy { $0[0].value != nil }, "\(figures.map { $0[0].text })")
  }

  @Test func failoverDial_saysWhyNobodyTakesOver() throws {
    var cluster = try Self.cluster(
      ["storage.engine=primary-replica", "replication.decider=members", "storage.shards=1"],
      seconds: 2)
    let replica = try #require(cluster.replicaGroups[0].last).host
    try cluster.inject(.kill(host: cluster.host(replica).name))
    let figures = Self.figures(try #require(FailoverDial.make(cluster)), cluster)
    #expect(
      figures[0][0].remark == "If n1 crashes too, no replica can get a majority of votes.")
  }

  private static func zoom(_ cluster: Simulation) -> String {
    var state = AppState()
    state.focus = .nodes
    return Fixture.draw(cluster, state, width: 80, height: 24).grid.text
  }

  @Test func manualFailover_hasNoTimerAndNoDial() throws {
    let cluster = try Self.cluster(
      ["storage.engine=primary-replica", "replication.decider=nobody"], seconds: 1)
    #expect(
      Self.zoom(cluster).contains("No failover comes by itself")
        && NodesPanel.dials(cluster).isEmpty)
  }

  @Test func manyNodes_listTheSuspectedOnesFirst() throws {
    var configuration = Fixture.configuration { $0.workload.rate = 5 }
    configuration.nodes = (1...70).map {
      .init(name: "n\($0)", location: $0 <= 35 ? "east" : "west")
    }
    var cluster = try Simulation(configuration)
    try cluster.inject(.kill(host: "n9"))
    cluster.run(until: .zero + .seconds(3))
    try cluster.inject(.kill(host: "n33"))
    cluster.run(until: .zero + .seconds(5.5))
    let rows = Self.zoom(cluster).split(separator: "\n").filter { $0.contains(/^ [ ▸]n\d+\s/) }
    #expect(rows[0].contains("n33") && rows[0].contains("? suspected"), "\(rows)")
    #expect(rows[1].contains("n9") && rows[1].contains("✗ dead"), "\(rows)")
  }
}
