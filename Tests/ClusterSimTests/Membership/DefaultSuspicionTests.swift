import Testing

@testable import ClusterSim

/// The default suspicion timeout in large clusters.
@Suite struct DefaultSuspicionTests {
  /// The expected values are I (2 ln n + 12) / (f q), rounded up to 0.1s, and never below the
  /// built-in default.
  @Test func defaultTimeout_matchesTheFormula() {
    var settings = Settings.Membership()
    for (nodes, expected) in [
      (1, 1.5), (8, 1.5), (20, 1.5), (21, 1.6), (100, 1.8), (1000, 2.2), (1024, 2.2),
      // q = .4464, .1943, .0998.
      (2000, 5.1), (5000, 12.5), (10_000, 25.5),
    ] {
      #expect(settings.defaultSuspectAfter(nodes: nodes).seconds == expected, "\(nodes)")
    }
    settings.fanout = 1
    settings.gossipInterval = .seconds(1)
    #expect(settings.defaultSuspectAfter(nodes: 1000).seconds == 25.9)
    // Small groups keep the built-in default, even if they need more.
    #expect(settings.neededSuspectAfter(nodes: 20).seconds == 18)
    #expect(settings.defaultSuspectAfter(nodes: 20).seconds == 1.5)
    settings.packet = 8
    settings.gossipInterval = .seconds(600)
    #expect(settings.defaultSuspectAfter(nodes: 10_000) == .seconds(600))
  }

  /// In a round, 6 n^2 ln n e^(-f t) silences are longer than t. Tested at two values of t a round
  /// apart, where that is e^3 = 20 times fewer, and within a factor of three, because chance
  /// decides how far a heartbeat spreads in its first round.
  @Test func falseSuspicions_matchTheFormula() throws {
    let (nodes, seconds, seeds) = (150, 12.0, 4 as UInt64)
    for limit in [1000, 1250] {
      var count = 0.0
      for seed in 1...seeds {
        var sim = try cluster(nodes, seed: seed, [("membership.suspect_after", "\(limit)ms")])
        sim.run(seconds: 3)
        let before = sim.falseSuspicions
        sim.run(seconds: seconds)
        count += Double(sim.falseSuspicions - before)
      }
      let n = Double(nodes)
      let formula =
        seconds * 4 * Double(seeds) * 6 * n * n * PortableMath.log(n)
        * PortableMath.exp(-3 * Double(limit) / 250)
      #expect(
        count > formula / 3 && count < formula * 3, "\(limit) ms: \(count), formula \(formula)")
    }
  }
  /// With the default timeout, no running node is suspected and all nodes detect a killed one, both
  /// with whole tables and with bounded packets.
  @Test func defaultTimeout_suspectsOnlyDeadNodes() throws {
    for packet in ["1024", "40"] {
      for seed: UInt64 in 1...2 {
        var sim = try cluster(120, seed: seed, [("membership.packet", packet)], isDefault: true)
        sim.run(seconds: 10)
        #expect(sim.falseSuspicions == 0, "packet \(packet), seed \(seed)")
        try sim.inject(.kill(host: "n7"))
        let limit = sim.settings.membership.suspectAfter
        sim.run(until: sim.now + limit * 2 + .seconds(4))
        let timeline = try #require(sim.faults.first)
        #expect(timeline.firstSuspicion != nil && timeline.agreement != nil, "packet \(packet)")
        #expect(sim.falseSuspicions == 0, "packet \(packet), seed \(seed)")
      }
    }
  }

  @Test func shortTimeout_warnsWithTheRequiredTimeout() throws {
    let sim = try cluster(100, seed: 1, [("membership.suspect_after", "1500ms")])
    let warning = try #require(sim.configuration.warnings.first)
    #expect(warning.paths.contains("membership.suspect_after") && warning.text.contains("1.8s"))
    #expect(try cluster(100, seed: 1, [], isDefault: true).configuration.warnings.isEmpty)
  }

  @Test func phiThatSuspectsHealthyNodes_isWarnedOf() throws {
    for (phi, isTooLow) in [("0.2", true), ("5", false)] {
      var sim = try cluster(
        6, seed: 1, [("membership.detector", "phi"), ("membership.phi_suspect", phi)])
      sim.run(seconds: 10)
      #expect((sim.falseSuspicions > 0) == isTooLow)
      #expect(
        sim.configuration.warnings.map(\.paths[0]) == (isTooLow ? ["membership.phi_suspect"] : []))
    }
  }

  private func cluster(
    _ nodes: Int, seed: UInt64, _ changes: [(String, String)], isDefault: Bool = false
  ) throws -> Simulation {
    let sim = try Clusters.two(
      east: nodes / 2, west: nodes - nodes / 2, seed: seed,
      [
        ("workload.rate", "0"), ("workload.keys", "10"), ("ring.vnodes", "1"),
        ("cache.enabled", "false"), ("client.ping_interval", "600s"), ("client.down_after", "600s"),
      ] + changes)
    guard isDefault else { return sim }
    var configuration = sim.configuration
    configuration.settings.membership.suspectAfter = configuration.defaultSuspectAfter
    return try Simulation(configuration)
  }
}
