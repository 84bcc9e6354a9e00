import ClusterSim
import MessageDiagrams
import Testing

@testable import ScenarioFiles

/// Each figure against the answer that its source gives, or that follows from it by hand.
@Suite struct FigureTests {
  private func configuration(_ name: String, _ overrides: [String] = []) throws
    -> ClusterConfiguration
  {
    try #require(try Catalog.builtIn(name)).applying(overrides: overrides).configuration
  }

  private func run(_ name: String, _ overrides: String..., until seconds: Double = 15) throws
    -> Simulation
  {
    var simulation = try Simulation(configuration(name, overrides))
    simulation.run(until: .zero + .seconds(seconds))
    #expect(simulation.refusedActions.isEmpty)
    return simulation
  }

  /// The number of the write that each read returned: 0 for none, and nil if the read failed.
  private func reads(_ simulation: Simulation) -> [UInt64?] {
    (1...simulation.traces.count).compactMap(simulation.traces.trace).filter(\.isRead).map {
      $0.outcome == .ok ? $0.value : nil
    }
  }

  private func replicas(_ key: String, _ simulation: Simulation) -> [String] {
    simulation.replicas(ofKey: key).map { simulation.host($0).name }
  }

  private func details(
    _ name: String, _ subject: (Simulation) -> MessageSubject, until seconds: Double
  )
    throws -> (details: [RowDetail], simulation: Simulation)
  {
    let start = try Simulation(configuration(name))
    let recorder = MessageRecorder(start, MessageQuery(subject(start), from: .zero))
    _ = recorder.run(until: .zero + .seconds(seconds))
    return (MessageDiagram(recorder).rows.compactMap(\.detail), recorder.simulation)
  }

  @Test(arguments: Catalog.figureNames) func figure_isSmall_andOnTheDefaultNetwork(name: String)
    throws
  {
    let scenario = try #require(try Catalog.builtIn(name))
    let actions = scenario.configuration.actions.map(\.action).filter {
      $0 != .read(key: $0.requestedKey ?? "", via: nil)
    }
    #expect(actions.count <= 8 && scenario.configuration.settings.network == Settings().network)
    #expect(scenario.name == name && scenario.source != nil && scenario.opening != nil)
    #expect(scenario.configuration.warnings.isEmpty && scenario.ignoredSettings.isEmpty)
  }

  /// A variant that owes its result to timing would end otherwise with some seed, or need its held
  /// messages released earlier than the figure's own run does.
  @Test(arguments: Catalog.figureNames) func variant_doesNotWorkByLuck(name: String) throws {
    let story = try #require(try Catalog.builtIn(name)?.story)
    let variant = try #require(story.variant).run
    let added = variant.cluster.actions.filter { !story.run.cluster.actions.contains($0) }
    #expect(!added.contains { $0.action.verb == .release })
    for seed in 1...5 as ClosedRange<UInt64> {
      var cluster = variant.cluster
      cluster.seed = seed
      var simulation = try Simulation(cluster)
      simulation.run(until: variant.end)
      #expect(variant.describes(simulation), "seed \(seed)")
    }
  }

  @Test func chord_givesEachKeyToItsSuccessor() throws {
    let (before, after) = (try run("chord-figure2", until: 2), try run("chord-figure2"))
    #expect(["1", "2", "6"].flatMap { replicas($0, before) } == ["n1", "n3", "n0"])
    #expect(["0", "3", "4", "6"].flatMap { replicas($0, after) } == ["n0", "n3", "n7", "n7"])
  }

  @Test func ringOf64_wrapsAround() throws {
    #expect(replicas("60", try run("ring-of-64", until: 2)) == ["A", "B", "C"])
    let after = try run("ring-of-64")
    #expect(["0", "1", "8", "9"].map { replicas($0, after)[0] } == ["A", "E", "E", "B"])
  }

  @Test func dynamo_storesKOnBCAndD() throws {
    let simulation = try run("dynamo-figure2")
    let holders = simulation.storageNodes.filter {
      simulation.versionTime(ofKey: "K", on: $0).map { $0 >= .zero + .seconds(1) } == true
    }
    #expect(holders.map { simulation.host($0).name } == ["B", "C", "D"])
  }

  @Test func dynamo_givesEachVersionThePapersClock() throws {
    let (details, simulation) = try details("dynamo-figure3", { _ in .key("D") }, until: 15)
    var atSy: [[String]] = []
    for case .versions(let replicas) in details {
      let versions = replicas[1].versions.map { version in
        let counters = simulation.storageNodes.map { "\(version.clock.counter(of: $0))" }
        return "\(version.text.suffix(2)) \(counters.joined())"
      }
      if atSy.last != versions, !versions.isEmpty { atSy.append(versions) }
    }
    // The digits are the counters of Sx, Sy and Sz.
    #expect(atSy == [["D1 100"], ["D2 200"], ["D3 210"], ["D3 210", "D4 201"], ["D5 311"]])
  }

  @Test func replicationLag_breaksSessionGuarantees() throws {
    #expect(reads(try run("ddia-5-3")) == [0])
    #expect(reads(try run("ddia-5-4")) == [1, 0])
  }

  @Test func twoPrimaries_loseTheEarlierTitle_unlessTheyKeepSiblings() throws {
    #expect(try run("ddia-5-7").lostWrites.latest.map(\.value) == [1])
    #expect(try run("ddia-5-7", "storage.versions=vector").lostAcknowledgedWrites() == 0)
  }

  @Test func read_repairsTheReplicaThatWasDown() throws {
    let (before, after) = (try run("ddia-5-10", until: 5), try run("ddia-5-10"))
    func versions(_ simulation: Simulation) -> Int {
      Set(simulation.storageNodes.map { simulation.versionTime(ofKey: "picture", on: $0) }).count
    }
    #expect(versions(before) == 2 && versions(after) == 1)
    #expect(reads(after) == [2] && after.readRepairs == 1)
  }

  @Test func strictQuorum_isNotLinearizable_untilReadRepairBlocks() throws {
    #expect(reads(try run("ddia-9-6")) == [1, 0])
    #expect(reads(try run("ddia-9-6", "storage.blocking_read_repair=true")) == [1, 1])
  }

  @Test func gifford_oneVoteIsTooFew_andTwoIncludeTheWrite() throws {
    let before = try run("gifford-quorums", until: 5)
    let written = before.storageNodes.map {
      before.versionTime(ofKey: "B", on: $0) ?? .zero > .zero + .seconds(1)
    }
    #expect(written == [true, true, false])
    #expect(reads(try run("gifford-quorums")) == [nil, 1])
  }

  @Test func gossip_keepsTheLargerCounterOfEachEntry() throws {
    var entries: [HeartbeatMerge.Entry] = []
    for case .merge(let merge) in try details(
      "gossip-merge", { .gossip($0.storageNodes[0]) }, until: 15
    ).details {
      #expect(merge.entries.count == 4)
      entries += merge.entries
    }
    #expect(entries.allSatisfy { $0.keeps == max($0.had, $0.got ?? 0) })
    #expect(
      entries.contains { $0.had > $0.got ?? .max } && entries.contains { $0.had < $0.got ?? 0 })
  }

  @Test func lateFill_outlivesTheInvalidation() throws {
    let simulation = try run("stale-set")
    #expect(reads(simulation) == [1, 1] && simulation.metrics.total.stale == 1)
  }

  @Test func fifo_missesMoreWithMoreRoom() throws {
    let (three, four) = (try run("belady-anomaly"), try run("belady-anomaly", "cache.capacity=4"))
    #expect(three.cache(0).misses == 9 && four.cache(0).misses == 10)
    let contents = try #require(three.cacheContents(0, limit: 3))
    #expect(contents.keys == ["k5", "k3", "k4"] && contents.lastEvicted == "k2")
  }

  @Test(arguments: Settings.Policy.allCases) func evictionOrder_listsEveryKey(
    policy: Settings.Policy
  ) throws {
    for capacity in [3, 50] {
      let simulation = try run(
        "belady-anomaly", "cache.policy=\(policy.rawValue)", "cache.capacity=\(capacity)")
      #expect(Set(simulation.cacheContents(0, limit: 5)?.keys ?? []).count == min(5, capacity))
    }
  }
}
