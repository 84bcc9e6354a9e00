import ClusterSim
import FileFormats
import Formatting
import ScenarioFiles
import Testing

@testable import Reports
@testable import Sessions

@Suite struct LossAndCostTests {
  private static func scenario(_ engine: String, seed: UInt64) -> String {
    var stream = RandomStream(seed: seed, purpose: 74)
    let faults = ["partition: peers n1", "partition: data-center west", "wipe: n1", "kill: n1"]
    let end = stream.pick(["heal: ", "kill: n2"])
    return """
      name: losses
      seed: \(seed)
      for: 16s
      cluster: {nodes: {east: 2, west: 1}}
      storage: {engine: \(engine), n: 3, r: 1, w: 1, shards: 1}
      replication: {ship_delay: 300ms}
      cache: {enabled: false}
      workload: {rate: 60, read_share: 20%, keys: 10}
      actions: [{at: 1s, \(faults[Int(seed) % faults.count])}, {at: 11s, \(end)}]
      """
  }

  @Test(arguments: ["leaderless", "primary-replica", "multi-primary", "raft"])
  func lostWrites_areTheSameNumberEverywhere(_ engine: String) throws {
    var total = 0
    for seed in UInt64(1)...4 {
      let yaml = Self.scenario(engine, seed: seed)
      var run = try ScenarioRun(Scenario.read(Array(yaml.utf8), file: "test.yaml"))
      run.finish()
      let lost = run.simulation.lostWrites
      let json = RunReport.value(run, build: "")
      #expect(json["lost_writes"]?["count"] == .integer(lost.count))
      #expect(json["clients"]?["lost_acknowledged_writes"] == .integer(lost.count))
      #expect(LostWrite.Cause.allCases.map(lost.count).reduce(0, +) == lost.count)
      let metric = try #require(Simulation.metricDefinitions.first { $0.name == "lost_writes" })
      #expect(metric.value(run.simulation) == Double(lost.count))
      let words =
        lost.harmful > 0 || lost.count == 0
        ? "\(counted(lost.harmful, "acknowledged write")) lost"
        : "\(counted(lost.concurrent, "acknowledged write")) overwritten"
      #expect(RunReport.text(run, build: "").contains(" " + words))
      var screen = try ScriptedScreen(yaml: yaml)
      let why = screen.text(after: "+16 w")
      #expect(screen.simulation.loss.writes == lost.count)
      #expect(why.contains(" " + words) == (lost.count > 0), "\(why)")
      #expect(run.simulation.missingWrites() == 0)
      total += lost.count
    }
    #expect((total == 0) == (engine == "raft"))
  }

  @Test func strandedWrites_countFromTheFailoverOn() throws {
    var screen = try ScriptedScreen(
      product: "postgresql", nodes: "a=3", "replication.rejoin_diverged=true")
    screen.expect("+2 ':partition peers n1' Enter +5", says: ["writes at risk", " 0 lost"])
    screen.expect("+35 w", says: ["stranded on n1", "if it resyncs"])
    let lost = screen.simulation.lostWrites.count
    screen.expect("Esc U +5", says: [" \(NumberFormat.count(lost)) writes lost"])
    screen.expect("w", says: ["lost since the start"], not: ["if it resyncs"])
  }

  @Test func faultMenu_offersToRestartADeadHost() throws {
    var screen = try ScriptedScreen(builtIn: "default", "workload.rate=20")
    let rows = screen.text(after: "+1 K +1 . Esc x Tab +1").split(separator: "\n")
    let dead = rows.filter { $0.contains("│") && $0.contains(" n1 ") && $0.contains("restart ") }
    #expect(dead.count == 1, "\(rows)")
    #expect(!rows.contains { $0.contains("gray failure") && $0.contains(" n1 ") }, "\(rows)")
  }

  @Test func afterAHeal_theHeadlineHasTheLostWrites() throws {
    var live = try LiveDashboard()
    live.play("+3 P Enter +6 a +6 U +4")
    let lost = live.simulation.lostWrites.harmful
    #expect(lost > 1 && live.text.contains("Healed. \(lost) writes lost."), "\(live.text)")
    live.play("+20")
    let before = live.simulation.lostWrites.harmful
    live.play("P Enter +6 U +4")
    let more = live.simulation.lostWrites.harmful - before
    #expect(more > 1 && live.text.contains(" \(more) more writes lost."), "\(live.text)")
  }
}
