import ClusterSim
import Consistency
import Formatting
import TestSupport
import Testing

@testable import Reports
@testable import ScenarioFiles

/// Replays the scenarios in `Library/Published`. Each test expects the mechanism that its source describes,
/// and checks that the manual's table shows what was measured. A row that misses its published
/// figure expects nothing of it. `CLUSTERTOP_RECORD=1` writes the table's last column again.
@Suite(.serialized) struct PublishedResultsTests {
  @Test func redis_losesWhatTheOldMasterAcknowledged() throws {
    let end = try run("jepsen-redis")
    // The west has two fifths of the clients, and is partitioned for four fifths of the run.
    #expect(try (0.25...0.5).contains(lostShare(end)))
    try show("jepsen-redis", lost(end))
  }

  @Test func mongoDB_rollsBack_unlessWritesWaitForAMajority() throws {
    let single = try run("jepsen-mongodb")
    let majority = try run("jepsen-mongodb", "replication.mode=majority")
    #expect(try value("lost_writes", single) > 0 && value("lost_writes", majority) == 0)
    try show("jepsen-mongodb", "\(lost(single)); with majority, none")
  }

  @Test func kafka_losesWhatTheLeaderAloneHad_unlessEitherFixIsOn() throws {
    let end = try run("jepsen-kafka")
    #expect(try lostShare(end) > 0.3)
    for fix in ["replication.min_in_sync=2", "replication.unclean_election=false"] {
      #expect(try value("lost_writes", run("jepsen-kafka", fix)) == 0, "\(fix)")
    }
    try show("jepsen-kafka", "\(lost(end)); with either later fix, none")
  }

  @Test func riak_losesOneSidesItems_unlessItKeepsSiblings() throws {
    let end = try run("jepsen-riak")
    #expect((0.3...0.7).contains(lostItemShare(end)))
    #expect(lostItemShare(try run("jepsen-riak", "storage.versions=vector")) == 0)
    try show("jepsen-riak", "\(percent(lostItemShare(end))) lost; with siblings, none")
  }

  /// Both sides write the one key, so the heal discards one side's last write on every seed.
  @Test(arguments: 1...4 as ClosedRange<UInt64>) func riak_losesABlindWrite(seed: UInt64) throws {
    let end = try run("jepsen-riak", "workload.read_modify_write=false", seed: seed)
    #expect(end.lostWrites.latest.contains { (89...90.1).contains($0.acknowledged.seconds) })
  }

  @Test func riak_losesItemsToOverlappingAppends_withoutAFault() throws {
    let end = try run("jepsen-riak-healthy")
    #expect(lostItemShare(end) > 0)
    try show("jepsen-riak-healthy", "\(percent(lostItemShare(end))) lost")
  }

  @Test func cassandra_isAMiss() throws {
    let end = try run("jepsen-cassandra")
    try show("jepsen-cassandra", "\(percent(lostItemShare(end))) lost")
  }

  @Test func etcd_servesStaleReads_onlyFromLocalState() throws {
    let stale = try value("stale_reads", run("etcd-stale"))
    #expect(try stale > 0 && value("stale_reads", run("etcd-stale", "raft.reads=index")) == 0)
    try show("etcd-stale", "\(counted(Int(stale), "stale read")); with ReadIndex, none")
  }

  @Test func nats_losesTheUnsyncedEndOfItsLog() throws {
    let end = try run("jepsen-nats")
    #expect(try value("lost_writes", end) > 0)
    #expect(try value("lost_writes", run("jepsen-nats", "storage.fsync=true")) == 0)
    try show("jepsen-nats", "\(lost(end)); with fsync, none")
  }

  @Test func dynamo_rarelyReturnsSiblings() throws {
    let end = try run("dynamo-versions")
    let share = Double(end.siblingMetrics.readsWithSiblings) / Double(end.metrics.total.reads)
    #expect(share < 0.005)
    try show("dynamo-versions", "\(NumberFormat.fixed(100 - share * 100, 2))%")
  }

  @Test func retries_outliveTheirTrigger_aboveHalfTheCapacity() throws {
    let shares = try ["280", "160", "140"].map {
      try value("availability(recent)", run("metastable", "workload.rate=\($0)"))
    }
    #expect(shares[0] < 0.05 && shares[1] < 0.05 && shares[2] > 0.95)
    try show("metastable", "never recovers at 280 or 160 req/s; recovers at 140")
  }

  @Test func lostCache_neverRefills() throws {
    let share = try value("availability(recent)", run("cache-metastable"))
    #expect(share < 0.2)
    try show("cache-metastable", "\(percent(share)) succeed 50s later")
  }

  @Test func fanOut_makesTheTailTheMedian() throws {
    let median = try value("queries.p50", run("tail-at-scale"))
    #expect(median > 950)
    try show("tail-at-scale", "the median takes \(NumberFormat.duration(milliseconds: median))")
  }

  @Test func twoChoices_shortenTheWait() throws {
    let means = try ["random", "two-choices"].map {
      try #require(run("two-choices", "path.balancer.policy=\($0)").metrics.total.readLatency.mean)
    }
    let times = means.map { $0 / 100e6 }
    #expect(abs(times[0] / 10 - 1) < 0.2 && abs(times[1] / 2.61 - 1) < 0.2)
    try show(
      "two-choices",
      times.map { NumberFormat.fixed($0, 1) }.joined(separator: ", against "))
  }

  @Test func lifeguard_sparesHealthyNodes() throws {
    let counts = try [false, true].map(healthyNodesDeclaredDead)
    #expect(counts[1] * 50 < counts[0])
    try show(
      "lifeguard", "healthy nodes declared dead \(counted(counts[0], "time")), then \(counts[1])")
  }

  private func healthyNodesDeclaredDead(withLifeguard: Bool) throws -> Int {
    let scenario = try scenario("lifeguard", ["membership.lifeguard=\(withLifeguard)"])
    let slow = scenario.configuration.actions.compactMap(\.action.host)
    var simulation = try Simulation(scenario.configuration)
    var count = 0
    while simulation.now < .zero + scenario.duration {
      let seen = simulation.log.total
      simulation.run(until: simulation.now + .milliseconds(100))
      for event in (0..<simulation.log.total - seen).compactMap({
        simulation.log.latest($0).hostEvent
      }) {
        if case .declaredDead = event.kind { count += event.hosts.count { !slow.contains($0) } }
      }
    }
    return count
  }

  @Test func swim_detectsInConstantTime() throws {
    let periods = try (1...40).map { seed in
      let end = try run("swim", seed: UInt64(seed))
      let delay = try #require(end.faults[0].firstSuspicion) - end.faults[0].at
      return delay.seconds / end.settings.membership.swimPeriod.seconds
    }
    let mean = periods.reduce(0, +) / Double(periods.count)
    #expect((1...3).contains(mean))
    try show("swim", "\(NumberFormat.fixed(mean, 1)) periods")
  }

  @Test func raft_electsSooner_withMoreRandomTimeouts() throws {
    let medians = try ["155ms", "300ms"].map { longest in
      try (1...21).map { try electionTime(longest: longest, seed: $0) }.sorted()[10]
    }
    #expect(medians[1] < medians[0] && medians[1] < .milliseconds(500))
    try show("raft-figure16", "median \(NumberFormat.duration(seconds: medians[0].seconds))")
  }

  private func electionTime(longest: String, seed: Int) throws -> SimDuration {
    var configuration = try scenario("raft-figure16", ["raft.election_max=\(longest)"])
      .configuration
    (configuration.seed, configuration.actions) = (UInt64(seed), [])
    var simulation = try Simulation(configuration)
    // The leader dies at a different moment between two heartbeats each time.
    simulation.run(until: .zero + .milliseconds(1000 + Int64(seed) * 7))
    let (death, term) = (simulation.now, simulation.raftGroups[0].term)
    try simulation.inject(.kill(host: "n1"))
    while simulation.now < death + .seconds(10) {
      let group = simulation.raftGroups[0]
      if group.leader != nil, group.term > term { break }
      simulation.run(until: simulation.now + .milliseconds(5))
    }
    return simulation.now - death
  }

  // MARK: Measuring

  private func scenario(_ name: String, _ overrides: [String]) throws -> Scenario {
    try #require(try Catalog.builtIn(name)).applying(overrides: overrides)
  }

  private func run(_ name: String, _ overrides: String..., seed: UInt64 = 1) throws -> Simulation {
    var scenario = try scenario(name, overrides)
    scenario.configuration.seed = seed
    var run = try ScenarioRun(scenario)
    run.finish()
    #expect(run.refused.isEmpty)
    return run.simulation
  }

  private func value(_ metric: String, _ simulation: Simulation) throws -> Double {
    try #require(try Metric.parse(metric).value(in: simulation))
  }

  /// The share of acknowledged writes that were lost, in a run without reads.
  private func lostShare(_ end: Simulation) throws -> Double {
    try value("lost_writes", end) / value("succeeded", end)
  }

  private func lostItemShare(_ end: Simulation) -> Double {
    Double(end.items.lost) / Double(end.items.acknowledged)
  }

  private func lost(_ end: Simulation) throws -> String { "\(percent(try lostShare(end))) lost" }

  private func percent(_ share: Double) -> String { NumberFormat.percent(share) }

  /// Expects the manual's row for this scenario to end with the measured result.
  private func show(_ name: String, _ result: String) throws {
    let file = RecordedFile("Sources/Manual/published.md")
    let page = file.text
    let row = try #require(page.split(separator: "\n").first { $0.hasPrefix("| `\(name)` |") })
    let current = row.split(separator: "|").dropLast().map { "|" + $0 }.joined() + "| \(result) |"
    let isCurrent = file.holds(page.replacing(row, with: current))
    #expect(isCurrent, "the row is now \(current)")
  }
}
