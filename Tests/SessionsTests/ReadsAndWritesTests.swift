import ClusterSim
import FileFormats
import ScenarioFiles
import Testing

@testable import Reports

/// What the screen says of reads and of writes is compared with a separate run on another seed.
@Suite struct ReadsAndWritesTests {
  private static let west = Action.partition(.dataCenter(location: "west"))

  private static func opening(_ changes: [String]) throws -> Scenario {
    try Catalog.find("one-ring", folder: nil).applying(overrides: changes)
  }

  /// The percentages of reads and of writes that succeed, from 5s to 10s after the fault. They are
  /// taken from the counts of requests and of latencies, which the screen doesn't use.
  private static func served(_ scenario: Scenario, under fault: Action) throws -> [Double] {
    var configuration = scenario.configuration
    configuration.seed += 1
    configuration.actions = [TimedAction(at: .second(1), action: fault)]
    var run = try Simulation(configuration)
    run.run(until: .second(6))
    let before = run.metrics.total
    run.run(until: .second(11))
    let clients = run.metrics.total.since(before)
    return [(clients.readLatency, clients.reads), (clients.writeLatency, clients.writes)].map {
      100 * Double($0.count) / Double($1)
    }
  }

  /// The percentages of reads and of writes that succeed according to panel 1.
  private static func shown(in text: String) -> [Double] {
    let rows = text.split(separator: "\n")[2...4].map { $0.prefix(32) }.filter {
      !$0.contains("stale")
    }
    let harms = rows.joined().matches(of: /([\d.]+)%(?: of)?(?: (reads|writes))?/)
    return ["reads", "writes"].map { kind in
      harms.filter { $0.2 == nil || $0.2! == kind }.reduce(100) { $0 - Double($1.1)! }
    }
  }

  private static func agree(_ shown: [Double], _ served: [Double], within points: Double) -> Bool {
    shown.count == 2 && zip(shown, served).allSatisfy { abs($0 - $1) <= points }
  }

  @Test func everyQuorum_showsWhatReadsAndWritesGet() throws {
    var opening = try ScriptedScreen(small: Self.opening([]))
    let grid = opening.text(after: "+1 P Enter +6 4 +0.1")
    // The titles have the shares that fail: of reads for each R, and of writes for each W.
    let titles = ["R", "W"].map { size in
      grid.matches(of: /([RW])=\d (\d+)% not served/).filter { $0.1 == size }.map {
        100 - Double($0.2)!
      }
    }
    try #require(titles.allSatisfy { $0.count == 3 }, "\(grid)")
    for cell in 0..<9 {
      let (r, w) = (cell % 3 + 1, cell / 3 + 1)
      let scenario = try Self.opening(["storage.r=\(r)", "storage.w=\(w)"])
      let served = try Self.served(scenario, under: Self.west)
      #expect(
        Self.agree([titles[0][r - 1], titles[1][w - 1]], served, within: 9), "\(served)\n\(grid)")
      var screen = try ScriptedScreen(small: scenario)
      let text = screen.text(after: "+1 P Enter +7")
      #expect(Self.agree(Self.shown(in: text), served, within: 14), "\(served)\n\(text)")
      guard abs(served[0] - served[1]) > 30 else { continue }
      let worse = served[0] < served[1] ? "reads" : "writes"
      #expect(text.contains("% of \(worse)") && !text.contains("% of requests"), "\(text)")
      #expect(text.contains(/(reads|writes).* now|now .*(reads|writes)/), "\(text)")
    }
  }

  private static let readReplicas = """
    cluster: {nodes: {east: 1, west: 2}}
    storage: {engine: primary-replica, n: 3, shards: 1}
    replication: {mode: majority, reads: any, failover: manual}
    cache: {enabled: false}
    """

  private static func scenario(_ yaml: String) throws -> Scenario {
    try Scenario.read(Array(yaml.utf8), file: "test.yaml")
  }

  @Test func primaryThatIsCutOff_stopsWrites_whileReplicasServeReads() throws {
    let scenario = try Self.scenario(Self.readReplicas + "\nworkload: {rate: 300}")
    let served = try Self.served(scenario, under: Self.west)
    var screen = try ScriptedScreen(small: scenario)
    let text = screen.text(after: "+1 P Enter +7")
    #expect(served[0] > 50 && served[1] == 0)
    #expect(Self.agree(Self.shown(in: text), served, within: 8), "\(served)\n\(text)")
    screen.expect(
      "", says: ["100% of writes", "writes fail"], not: [" available", " AP", "answer  R="])
  }

  @Test func rareWritesThatAllFail_areNotHealthy() throws {
    var screen = try ScriptedScreen(
      small: Self.opening([
        "storage.r=1", "storage.w=8", "storage.n=8", "workload.read_share=99.4%",
      ]))
    screen.expect("+1 K +8", says: ["100% of writes"], not: ["available"])
  }

  @Test func report_hasBothKinds_andNullForOneThatWasNotSent() throws {
    func report(readShare: String) throws -> ScenarioRun {
      var run = try ScenarioRun(
        Self.scenario(
          """
          for: 4s
          cluster: {nodes: 3}
          storage: {r: 1, w: 3}
          workload: {rate: 100, read_share: \(readShare)}
          actions: [{at: 0s, kill: n3}]
          """))
      run.finish()
      return run
    }
    let mixed = try report(readShare: "50%")
    #expect(RunReport.json(mixed, build: "").contains("\"write_availability\": 0,"))
    #expect(
      RunReport.text(mixed, build: "").contains(/Verdict\n.* writes \(.*\) failed.*\n.* reads/))
    let clients = RunReport.value(try report(readShare: "100%"), build: "")["clients"]
    #expect(clients?["write_availability"] == .null)
    #expect(clients?["read_availability"] == clients?["availability"])
  }

  @Test func forks_areComparedByTheirLostWrites() throws {
    var screen = try ScriptedScreen(builtIn: "default", "storage.r=1", "storage.w=1")
    let text = screen.text(after: "+1 P Enter +4 U +6 V")
    let lost = try #require(text.firstMatch(of: /lost writes +(\d+) +(\d+)/), "\(text)")
    #expect(Int(lost.1)! > Int(lost.2)! && Int(lost.1)! <= screen.simulation.lostWrites.count)
  }

  @Test func guarantees_showThePromise_andWhyNot() throws {
    var screen = try ScriptedScreen(small: Self.opening([]))
    screen.expect(
      "+2 w Tab",
      says: ["promised", "observed", "only some replicas have", "A cache, CDN", "t learn why"])
    screen.expect("t", says: ["Is R+W > N linearizable?"])
  }
}
