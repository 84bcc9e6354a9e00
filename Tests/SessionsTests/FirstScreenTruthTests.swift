import CellUI
import ClusterSim
import ScenarioFiles
import Studies
import TestSupport
import Testing

@testable import Dashboard

/// What the instruments of the first screen say is compared with the run that they are about.
@Suite struct FirstScreenTruthTests {
  private static let locations = ["a", "b", "c"]

  private static let engines = [
    "storage: {r: 2, w: 2}", "storage: {r: 1, w: 3}", "storage: {r: 1, w: 1}",
    "storage: {quorum: sloppy}", "storage: {partial_quorum: true}",
    "storage: {n: {a: 2, b: 2, c: 2}, read_level: local_one, write_level: local_quorum}",
    "storage: {engine: raft}", "storage: {engine: raft}\nraft: {reads: local}",
    "storage: {engine: primary-replica}",
    "storage: {engine: primary-replica}\nreplication: {mode: majority, reads: any}",
    "storage: {engine: multi-primary}",
  ]

  /// All requests are for the followed key, and none meets a cache.
  private static func cluster(_ settings: String, seed: UInt64, actions: [String]) throws
    -> Simulation
  {
    let yaml = """
      seed: \(seed)
      cluster: {nodes: {a: 2, b: 2, c: 2}}
      cache: {enabled: false}
      workload: {rate: 90, read_share: 50%, keys: 1}
      actions: [\(actions.joined(separator: ", "))]
      \(settings)
      """
    return try Simulation(Scenario.read(Array(yaml.utf8), file: "test.yaml").configuration)
  }

  private static func rows(of panel: PanelID, _ simulation: Simulation, cache: DrawCache? = nil)
    throws -> [String]
  {
    var state = AppState()
    state.followedKey = simulation.keyName(0)
    var canvas = Canvas(width: 120, height: 40)
    Screen.draw(Scene(simulation, state, cache: cache ?? DrawCache()), &canvas)
    let region = try #require(canvas.regions.first { $0.meaning as? ClickTarget == .panel(panel) })
    return canvas.picture(of: region.frame.inset(left: 1, top: 1)).text.split(separator: "\n")
      .map(String.init)
  }

  @Test(arguments: engines)
  func verdicts_areWhatRequestsGet(engine: String) throws {
    var seen: Set<Bool> = []
    for seed in UInt64(0)..<Depth.seeds(quick: 7, thorough: 21) {
      var random = RandomStream(seed: seed, purpose: 169)
      let (node, location) = ("n\(1 + random.below(6))", Self.locations[random.below(3)])
      let replicas = try Self.cluster(engine, seed: seed, actions: [])
      let victims = replicas.replicas(ofKey: replicas.keyName(0)).map { replicas.host($0).name }
      let faults = [
        ["kill: \(node)"], victims.prefix(2).map { "kill: \($0)" }, ["outage: \(location)"],
        ["partition: data-center \(location)"], victims.prefix(3).map { "kill: \($0)" },
        ["kill: \(victims[0])", "partition: data-center \(location)"],
        (2...6).map { "kill: n\($0)" },
      ][Int(seed) % 7]
      var simulation = try Self.cluster(
        engine, seed: seed, actions: faults.map { "{at: 3s, \($0)}" })
      simulation.run(until: .zero + .seconds(30))
      let rows = try Self.rows(of: .quorum, simulation)
      // The screen corrects a verdict that every request refutes, which must not be needed here.
      for location in Self.locations.indices {
        var key = try #require(
          KeyAvailability(ofKey: simulation.keyName(0), in: location, simulation))
        let predicted = key
        key.check(against: Diagnosis(simulation).byLocation[location])
        #expect(key == predicted, "seed \(seed), \(faults): \(rows)")
      }
      let start = simulation.currentSlice
      simulation.run(until: .zero + .seconds(40))
      let table = Diagnosis(simulation, slices: start..<start + 40).byLocation
      for (name, outcomes) in zip(Self.locations, table) {
        let row = try #require(rows.first { $0.hasPrefix(" \(name) ") }, "\(rows)")
        for kind in RequestKind.allCases where outcomes[kind].total > 0 {
          let isMixed = row.contains("✓") && row.contains("✗")
          let isPromised = row.contains(isMixed ? "✓ " + kind.plural : "✓")
          let share = outcomes[kind].share(\.succeeded)
          #expect(
            isPromised ? share > 0.95 : share < 0.05,
            "seed \(seed), \(faults): \(row), but \(share) of \(kind.plural) succeed")
          seen.insert(isPromised)
        }
      }
    }
    #expect(seen.count == 2)
  }

  @Test(arguments: ["heartbeat", "phi"])
  func spikes_areTheSecondsInWhichTheObserversCountersRose(detector: String) throws {
    var simulation = try Self.cluster(
      "membership: {detector: \(detector), gossip_interval: 700ms, fanout: 1}", seed: 2,
      actions: [
        "{at: 3.3s, kill: n3}", "{at: 9.6s, restart: n3}", "{at: 12.2s, partition: data-center c}",
        "{at: 18.9s, heal: }",
      ])
    let nodes = simulation.storageNodes
    var counters: [[[UInt32]]] = []
    var spikes: Set<Bool> = []
    for second in 1...24 {
      simulation.run(until: .zero + .seconds(Double(second)))
      counters.append(
        nodes.map { node in
          simulation.belief(of: nodes[0], about: node).map { [$0.incarnation, $0.counter] } ?? []
        })
      guard second > 4 else { continue }
      let text = try Self.rows(of: .nodes, simulation).joined(separator: "\n")
      for index in 1..<nodes.count {
        let trace = try #require(text.firstMatch(of: try Regex("n\(index + 1) [ ◆]*[┴─]{3,}")))
        for (ago, cell) in stride(from: 0, to: 3, by: 2).enumerated() {
          let rose = counters[second - 1 - ago][index] != counters[second - 2 - ago][index]
          let drawn = Array(trace.0.reversed())[cell] == "┴"
          #expect(drawn == rose, "n\(index + 1), \(ago)s before \(second)s:\n\(text)")
          spikes.insert(drawn)
        }
      }
    }
    #expect(spikes.count == 2)
  }

  /// A replica that is down or isolated has only the writes that it acknowledged before.
  @Test(arguments: [("kill", 4), ("kill", 2000), ("partition: isolate", 200)])
  func writesBehind_isTheHistorysCount_lessTheConcurrentWrites(fault: String, rate: Int) throws {
    let plain = try Self.cluster("", seed: 1, actions: [])
    let victim = plain.host(plain.replicas(ofKey: plain.keyName(0))[0]).name
    let action = "{at: 2s, \(fault)\(fault == "kill" ? ":" : "") \(victim)}"
    var configuration = try Self.cluster("", seed: 1, actions: [action]).configuration
    configuration.settings.workload.rate = Double(rate)
    var simulation = try Simulation(configuration)
    let history = try ExportedHistory(
      configuration, [], until: .zero + .seconds(12), withPaths: true)
    let cache = DrawCache()
    for second in [4.0, 10] {
      simulation.run(until: .zero + .seconds(second))
      let text = try Self.rows(of: .quorum, simulation, cache: cache).joined()
      let shown = try #require(
        text.firstMatch(of: try Regex("\(victim) is ([\\d,]+) writes? behind")))
      let count = Int(shown[1].substring!.filter(\.isNumber))!
      let missed = history.requests("writes", in: 1..<second).count { write in
        !write.hasFailed && write.began + write.latency! <= second
          && !write.path!.asked.contains { $0.node == victim && $0.answer == .acknowledged }
      }
      #expect(count > 0, "\(text)")
      #expect(rate > 4 ? count <= missed : count == missed, "\(text), not \(missed)")
    }
  }

  @Test func writesBehind_withVersionVectors_isLeftOut() throws {
    for (versions, isCounted) in [("last-write-wins", true), ("vector", false)] {
      var simulation = try Self.cluster("storage: {versions: \(versions)}", seed: 1, actions: [])
      let replica = simulation.replicas(ofKey: simulation.keyName(0))[0]
      try simulation.inject(.kill(host: simulation.host(replica).name))
      simulation.run(until: .zero + .seconds(1))
      let text = try Self.rows(of: .quorum, simulation).joined()
      #expect(text.contains("behind") == isCounted)
    }
  }

  /// Each location has two of the key's six replicas.
  @Test(arguments: [(2, false), (4, true)])
  func writesBehind_isLeftOut_whileBothSidesWrite(w: Int, isCounted: Bool) throws {
    var simulation = try Self.cluster(
      "storage: {n: 6, r: 1, w: \(w)}", seed: 1, actions: ["{at: 1s, partition: data-center a}"])
    simulation.run(until: .zero + .seconds(1.1))
    var state = AppState()
    state.followedKey = simulation.keyName(0)
    let scene = Scene(simulation, state, cache: DrawCache())
    #expect((scene.writesBehind(on: scene.replicas.map(simulation.host)) != nil) == isCounted)
  }

  /// The marked part of the ring is compared with the keys that a location can't read or write.
  @Test(arguments: [(3, "n1"), (3, "n6"), (256, "n1")])
  func ring_underAPartition_marksTheKeysWithTooFewReplicas(tokens: Int, selected: String) throws {
    let yaml = """
      cluster: {nodes: {east: 5, west: 3}}
      ring: {vnodes: \(tokens)}
      workload: {rate: 10, keys: 2000}
      actions: [{at: 1s, partition: data-center west}]
      """
    var simulation = try Simulation(
      Scenario.read(Array(yaml.utf8), file: "test.yaml").configuration)
    simulation.run(until: .zero + .seconds(2))
    var state = AppState()
    state.selectedHost = simulation.hostID(named: selected)
    var canvas = Canvas(width: 120, height: 40)
    Screen.draw(Scene(simulation, state, cache: DrawCache()), &canvas)
    let ring = try #require(canvas.regions.first { $0.meaning as? ClickTarget == .panel(.ring) })
    let picture = canvas.picture(of: ring.frame)
    let location = simulation.host(state.selectedHost!).location
    #expect(!picture.text.contains(/served|stale|fresh/))
    #expect(picture.text.contains("\(simulation.locationNames[location]) lacks replicas of"))
    func dots(_ role: Role) -> Double {
      let cells = picture.cells.filter {
        $0.style.role == role && (0x2801...0x28FF).contains($0.code)
      }
      return Double(cells.reduce(0) { $0 + ($1.code - 0x2800).nonzeroBitCount })
    }
    // A marked arc is about twice as thick as the others.
    let drawn = dots(.failed) / (dots(.failed) + 2 * dots(.soft))
    let failing = (0..<2000).count { key in
      let local = simulation.replicas(ofKey: simulation.keyName(UInt32(key))).count {
        simulation.host($0).location == location
      }
      return local < 2
    }
    #expect(abs(drawn - Double(failing) / 2000) < 0.1, "\(drawn), not \(failing) of 2,000")
  }
}
