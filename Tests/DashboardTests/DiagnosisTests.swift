import ClusterSim
import ScenarioFiles
import Studies
import Testing

@testable import Dashboard

/// In each case, the real cause was established by running again without one of the actions.
@Suite struct DiagnosisTests {
  private static let west = Action.partition(.dataCenter(location: "west"))

  /// Runs a scenario without its planned actions, and with these at whole seconds.
  private static func scene(
    _ name: String = "default", _ settings: [String] = [], _ actions: [(Int, Action)] = [],
    until end: Int
  ) throws -> Scene {
    var configuration = try Catalog.find(name, folder: nil).applying(overrides: settings)
      .configuration
    configuration.actions = []
    var simulation = try Simulation(configuration)
    var replay = Fork(simulation)
    for (second, action) in actions {
      simulation.run(until: .second(second))
      try simulation.inject(action)
      replay.schedule(TimedAction(at: simulation.now, action: action))
    }
    simulation.run(until: .second(end))
    var study = WhatIfStudy()
    while study.advance(simulation, .init(), earlier: { _ in replay }) {}
    return Scene(simulation, AppState(), whatIfs: study.whatIfs, cache: DrawCache())
  }

  private static func why(_ scene: Scene) -> String {
    Why(scene).lines(width: 112, rows: 3).map(\.text).joined(separator: " ")
  }

  /// The actions that the best what-if run omits.
  private static func cure(_ scene: Scene) -> [Action]? {
    if case .without(let subject)? = scene.explanation.whatIfs?.quoted.first?.variant {
      subject.actions
    } else {
      nil
    }
  }

  @Test func healthyCluster_isCalm_andNamesTheCacheAsTheSourceOfItsStaleReads() throws {
    let scene = try Self.scene(until: 8)
    #expect(scene.diagnosis.outcomes.stale > 0 && !scene.diagnosis.affectsClients)
    #expect(scene.diagnosis.staleReads.first?.kind.source == "cache")
    #expect(Headline(scene).phrase().text == "Healthy. east and west are served.")
  }

  @Test func partitionWithQuorums_isCP_andItsStaleReadsComeFromTheCache() throws {
    let scene = try Self.scene("default", [], [(4, Self.west)], until: 6)
    #expect(scene.diagnosis.mainFailures.map(\.kind) == [.noQuorum])
    #expect(scene.diagnosis.mainStaleReads.map(\.kind) == [.cache])
    #expect(scene.capLabel(with: scene.settings) == .cp)
    #expect(Headline(scene).phrase().text.hasPrefix("Partitioned."))
    #expect(Self.why(scene).contains("invalidations can't cross the partition"))
  }

  @Test(arguments: [
    (["storage.r=1", "storage.w=1"], CAPLabel?.some(.ap)), (["storage.quorum=sloppy"], nil),
    (["storage.r=1", "storage.w=2"], nil), (["storage.r=1", "storage.w=3"], .cp),
    (["storage.r=3", "storage.w=1"], nil), (["storage.engine=raft"], .cp),
    (["storage.read_level=local_quorum", "storage.write_level=local_quorum"], nil),
    (["storage.engine=raft", "raft.reads=any"], nil), (["storage.engine=multi-primary"], .ap),
    (["storage.engine=primary-replica", "replication.mode=async"], nil),
    (["storage.engine=primary-replica", "replication.mode=majority"], .cp),
    (["storage.engine=primary-replica", "replication.fencing=false"], .ap),
  ])
  func label_followsFromTheSettings(settings: [String], label: CAPLabel?) throws {
    let scene = try Self.scene("default", settings, [(2, Self.west)], until: 4)
    #expect(scene.capLabel(with: scene.settings) == label)
  }

  @Test func lostQuorumWithoutAPartition_hasNoTradeoff_andNamesTheDeadNodes() throws {
    let kills = ["n1", "n2"].map { (2, Action.kill(host: $0)) }
    let scene = try Self.scene(
      "default", ["storage.n=8", "storage.r=7", "storage.w=7"], kills, until: 7)
    #expect(scene.capLabel(with: scene.settings) == nil)
    #expect(Headline(scene).phrase().text.hasPrefix("n1 and n2 are down."))
  }

  @Test func requestsSentToADeadNode_areBlamedOnIt_evenBehindACache() throws {
    let scene = try Self.scene("default", [], [(4, .kill(host: "n3"))], until: 6)
    let main = try #require(scene.diagnosis.failures.first)
    #expect(main.kind == .unresponsive && main.share == 1)
    #expect(main.hosts.map(scene.name) == ["n3"])
  }

  @Test func grayFailureDuringAHarmlessPartition_isBlamed() throws {
    let actions = [(1, Action.partition(.bridge(node: "n3"))), (3, .gray(host: "n1"))]
    let scene = try Self.scene("bridge", [], actions, until: 7)
    #expect(Self.cure(scene) == [.gray(host: "n1")])
  }

  @Test func retryStorm_outlastsItsBurst_andOnlyTheRunWithoutAnyFaultServes() throws {
    let burst = Action.burst(factor: 4, length: .seconds(3))
    let scene = try Self.scene("retry-storm", [], [(1, burst), (6, .kill(host: "n4"))], until: 11)
    let runs = try #require(scene.explanation.whatIfs).quoted
    #expect(runs.map(\.variant) == [.noFault] && runs[0].outcomes.unserved == 0)
    #expect(Self.why(scene).contains("retries after errors add"))
  }

  @Test func webQueueBehindASlowDatabase_pointsToTheDatabase() throws {
    let planned = try Catalog.find("slow-store-backs-up", folder: nil).configuration.actions
    let slowdowns = planned.filter { $0.at == planned[0].at }.map { (2, $0.action) }
    let scene = try Self.scene("slow-store-backs-up", [], slowdowns, until: 7)
    #expect(scene.simulation.webServer(0).refused > 0)
    #expect(scene.bottleneck == .tier(.database))
  }

  @Test func partitionBehindAWebTier_hasNoBottleneck() throws {
    let scene = try Self.scene(
      "web-shop", ["path.cdn.static=0%"], [(2, .partition(.halves))], until: 8)
    #expect(scene.diagnosis.isDisrupted)
    #expect(scene.bottleneck == nil)
    #expect(scene.diagnosis.staleReads.first?.kind.source == "CDN")
  }

  @Test func deadPrimary_isNamedUntilItIsReplaced() throws {
    let scene = try Self.scene("failover-async", [], [(2, .kill(host: "n1"))], until: 4)
    #expect(Self.why(scene).hasPrefix("Primary unavailable"))
  }

  @Test func staleReadsAfterASplitBrain_areNotBlamedOnClocks() throws {
    let scene = try Self.scene(
      "split-brain", [], [(1, .partition(.halves)), (9, .heal(fault: nil))], until: 12)
    #expect(scene.diagnosis.isStale)
    #expect(scene.simulation.metrics.total.count(of: .clockSkew) == 0)
  }

  /// Clients time out after 1s, so most requests that fail here were sent before the gray failure.
  @Test func newFault_isNotBlamedForRequestsThatWereAlreadyOverdue() throws {
    let lossy = Action.lossy(host: "n1", share: 0.2)
    let scene = try Self.scene(
      "add-replica", ["storage.engine=multi-primary"], [(3, lossy), (9, .gray(host: "n1"))],
      until: 10)
    #expect(scene.diagnosis.failures.first?.faults.first?.action == lossy)
  }

  @Test func faultsThatLeaveOnlyAGrayNode_areNamedWithIt() throws {
    let actions = [(1, Action.gray(host: "n1")), (1, .kill(host: "n3")), (1, .kill(host: "n2"))]
    let scene = try Self.scene("power-failure", [], actions, until: 8)
    #expect(
      Headline(scene).phrase().text.hasPrefix("n1 has a gray failure, and n2 and n3 are down."))
  }

  @Test func narrowHeadline_namesTheKindsOfFault_andThenCountsThem() throws {
    let actions = [
      (1, Action.gray(host: "n1")), (1, .lossy(host: "n2", share: 0.2)),
      (1, .outage(location: "west")),
    ]
    let headline = Headline(try Self.scene("dc-outage", [], actions, until: 5))
    #expect(
      headline.phrase().text.hasPrefix(
        "n1 has a gray failure, n2 loses 20% of its messages, and west is down. "))
    #expect(headline.phrase(width: 64).text.hasPrefix("Outage, n1 gray, n2 lossy. "))
    #expect(headline.phrase(width: 30).text.hasPrefix("3 faults. "))
  }

  @Test func coldCachesDuringAPartition_helpLessThanItsAbsence() throws {
    let scene = try Self.scene(
      "cold-cache", [], [(2, Self.west), (5, .coldCache(location: nil))], until: 7)
    #expect(Self.cure(scene) == [Self.west])
  }

  @Test func cacheRacesOnAHotKey_areBlamedOnIt() throws {
    let hotKey = Action.hotKey(share: 0.5, length: .seconds(30))
    let scene = try Self.scene("kill-one", [], [(2, hotKey)], until: 6)
    #expect(scene.diagnosis.mainStaleReads.map(\.kind) == [.cache])
    #expect(Self.cure(scene) == [hotKey])
    #expect(Self.why(scene).hasPrefix("Cache: "))
  }

  @Test func writesLostInAnEarlierFailover_areNotBlamedOnALaterFault() throws {
    let failover = [(2, Action.kill(host: "n1")), (8, .restart(host: "n1"))]
    let recovered = try Self.scene("failover-async", [], failover, until: 12)
    #expect(recovered.hasLostWork)
    let burst = (12, Action.burst(factor: 2, length: .seconds(10)))
    let later = try Self.scene("failover-async", [], failover + [burst], until: 16)
    #expect(!later.hasLostWork)
    #expect(later.simulation.lostWrites.count(.failover) > 0 && !Self.why(later).contains("writes"))
    #expect(Headline(later).phrase().text == "Traffic is 2x normal. east and west are served.")
  }

  @Test func restartForAResize_isNamed_whetherOrNotRequestsFail() throws {
    let resize = [(1, Action.resize(host: "n1", size: .xlarge))]
    let calm = try Self.scene("failover-async", ["storage.engine=leaderless"], resize, until: 7)
    #expect(Headline(calm).phrase().text.hasPrefix("n1 is restarting."))
    let single = ["storage.engine=leaderless", "storage.n=1", "storage.r=1", "storage.w=1"]
    let failing = try Self.scene("failover-async", single, resize, until: 6)
    #expect(Self.why(failing).hasPrefix("No replica"))
    #expect(Self.cure(failing) == [resize[0].1])
  }

  @Test func skewedClock_isTheCauseOfStaleReads() throws {
    let skew = Action.skew(host: "n2", offset: .milliseconds(500), drift: 0)
    let scene = try Self.scene("skewed-clocks", [], [(1, skew)], until: 5)
    #expect(scene.diagnosis.mainStaleReads.first?.kind == .clockSkew)
    #expect(Self.cure(scene) == [skew])
  }

  @Test func staleReads_keepTheirColorUntilTheyFallBelowTheLowerThreshold() throws {
    var simulation = try Self.scene("wars", until: 1).simulation
    var (wasStale, between) = (false, 0)
    for second in 2...40 {
      simulation.run(until: .zero + .seconds(Double(second)))
      let diagnosis = Diagnosis(simulation)
      if (0.02..<0.03).contains(diagnosis.staleShare), second > 2 {
        between += 1
        #expect(diagnosis.isStale == wasStale)
      } else if second > 2 {
        #expect(diagnosis.isStale == (diagnosis.staleShare >= 0.03))
      }
      wasStale = diagnosis.isStale
    }
    #expect(between > 0)
  }
}
