import Platform
import ScenarioFiles
import TestSupport
import Testing

@testable import ClusterSim
@testable import DevTools
@testable import RandomChecks

/// A few seeds of each search; the long ones are `swift run -c release Trials swarm` and the others
/// that `Trials` lists.
@Suite struct SwarmTests {
  @Test func randomCases_pass_andCheckEveryGuarantee() {
    var checked: [Guarantee] = []
    // Fewer cases may happen to promise no linearizability, so the quick depth runs them all too.
    let seeds = UInt64(1)...40
    for seed in seeds {
      let outcome = Swarm(seed: seed).outcome
      #expect(outcome.violations == [], "Trials swarm \(seed)")
      checked += outcome.guarantees
    }
    for guarantee in Guarantee.allCases {
      #expect(checked.count { $0 == guarantee } >= seeds.count / 5, "\(guarantee)")
    }
  }

  @Test(arguments: UInt64(41)...46)
  func aCase_readsBackFromItsFile(_ seed: UInt64) throws {
    let played = Swarm(seed: seed).played
    let read = SwarmCase(try Scenario.read(Array(played.file.utf8), file: "case.yaml"))
    #expect(read.configuration.settings == played.configuration.settings)
    #expect(read.configuration.nodes == played.configuration.nodes)
    #expect(read.actions == played.actions && read.end == played.end)
  }

  @Test(arguments: [WriteLedger.Bug.dropsEveryOtherLoss, .countsLossTwice])
  func aMistakeOfTheLedger_isFound(_ bug: WriteLedger.Bug) {
    let expected =
      bug == .countsLossTwice
      ? "a write is in the ledger twice" : "a lost write is not in the ledger"
    let finding = (UInt64(1)...20).first {
      Swarm(seed: $0, preset: .singleWrites(seed: $0), planting: bug).outcome.violations
        .contains(expected)
    }
    #expect(
      finding.map { Swarm(seed: $0, preset: .singleWrites(seed: $0)).outcome.violations } == [])
  }

  /// 176 writes come back, which is more than the ledger lists for display.
  @Test func aReadableWriteThatIsCountedAsLost_isFound() throws {
    let path = FileSystem.folder(of: #filePath) + "/Cases/writes-come-back.yaml"
    let swarm = Swarm(SwarmCase(try Scenario.load(path: path)), planting: .countsWriteThatCameBack)
    #expect(swarm.outcome.violations == ["a write in the ledger is not lost"])
  }

  /// Consecutive seeds take the engines in turn.
  @Test func writesToKeysOfTheirOwn_areCountedExactly() {
    var most = 0
    for seed in Depth.seeds(of: 25) {
      let outcome = Swarm(seed: seed, preset: .singleWrites(seed: seed)).outcome
      #expect(outcome.violations == [], "Trials ledger \(seed)")
      most = max(most, outcome.confirmedLosses)
    }
    #expect(most > 2 * LostWrites.kept)
  }

  /// The fork that heals without traffic need not come to rest, but it must keep its invariants.
  @Test func anInvariantThatBreaksInAFork_isAViolation() throws {
    let file = """
      {nodes: 3, cache: {enabled: false}, workload: {rate: 0}, storage: {engine: raft, shards: 1}}
      """
    var swarm = Swarm(try Scenario.read(Array(file.utf8), file: "case.yaml").configuration)
    swarm.simulation.state.maxInFlight = 0
    swarm.checkLedgerWithoutNewWrites()
    #expect(swarm.outcome.violations == ["the run has stopped"])
  }

  /// A printed case holds the checks' own actions too, and a scenario applies them all by its plan.
  @Test(arguments: UInt64(41)...44)
  func aPrintedCase_doesTheSameAsAScenario(_ seed: UInt64) throws {
    var swarm = Swarm(seed: seed)
    swarm.run(until: swarm.simulation.now + .seconds(1))
    let scenario = try Scenario.read(Array(swarm.caseSoFar.file.utf8), file: "case.yaml")
    var run = try Simulation(scenario.configuration)
    run.run(until: .zero + scenario.duration)
    #expect(run.messageCounts.sent == swarm.simulation.messageCounts.sent)
    #expect(run.metrics.total.ok == swarm.simulation.metrics.total.ok)
    #expect(run.lostWrites.latest == swarm.simulation.lostWrites.latest)
  }

  /// Each file in `Cases` is a shrunk case that once failed.
  @Test func formerFailures_pass() throws {
    let folder = FileSystem.folder(of: #filePath) + "/Cases"
    let names = FileSystem.names(in: folder)
    #expect(!names.isEmpty)
    for name in names {
      let scenario = try Scenario.load(path: "\(folder)/\(name)")
      #expect(Swarm(SwarmCase(scenario)).outcome.violations == [], "\(name)")
    }
  }

  @Test func everyActionOfTheCatalog_isDrawn() throws {
    let simulation = try Simulation(RandomCluster(seed: 1).configuration)
    for record in FaultCatalog.all {
      var actions = RandomActions(seed: 1) { $0.verb == record.verb }
      #expect(actions.next(for: simulation).verb == record.verb)
    }
  }

  @Test func shrinking_keepsOnlyWhatTheFailureNeeds() {
    let played = Swarm(seed: 1).played
    let needed = [played.actions[2], played.actions[6]]
    let small = played.shrunk { needed.allSatisfy($0.actions.contains) }
    #expect(small.actions == needed)
  }

  @Test(arguments: [Settings.Engine.primaryReplica, .multiPrimary])
  func movingShards_holdEveryClaim(_ engine: Settings.Engine) {
    var moved = 0
    let seeds = Depth.seeds(of: 20)
    for seed in seeds {
      let swarm = Swarm(seed: seed, preset: .groups(engine).movingShards)
      #expect(swarm.outcome.violations == [], "Trials \(engine.rawValue)-shards \(seed)")
      moved += swarm.simulation.shardMoves.count { $0.state == .moved }
    }
    // With several primaries, shards are split but not moved.
    #expect(engine == .multiPrimary ? moved == 0 : moved > seeds.count / 2)
  }

  @Test(arguments: [Settings.Engine.primaryReplica, .raft, .multiPrimary])
  func addingAndRemovingNodes_holdsEveryClaim(_ engine: Settings.Engine) {
    var changes = 0
    let seeds = Depth.seeds(of: 12)
    for seed in seeds {
      let swarm = Swarm(seed: seed, preset: .groups(engine).scaling)
      #expect(swarm.outcome.violations == [], "\(engine.rawValue), seed \(seed)")
      changes += swarm.played.actions.count { [.add, .remove].contains($0.action.verb) }
    }
    #expect(changes > 3 * seeds.count)
  }

  @Test func membersThatDiffer_holdEveryClaim() {
    let outcomes = Depth.seeds(of: 20).map { Swarm(seed: $0, preset: .members).outcome }
    #expect(outcomes.flatMap(\.violations) == [], "Trials members 1-20")
    #expect(outcomes.count { $0.guarantees.contains(.durability) } >= outcomes.count / 2)
  }

  @Test(arguments: [Settings.Engine.primaryReplica, .raft, .multiPrimary])
  func harmedShards_holdWhatIsLeft(_ engine: Settings.Engine) {
    for seed in Depth.seeds(of: 16) {
      let swarm = Swarm(seed: seed, preset: .groups(engine, harm: .init(seed: seed)).movingShards)
      #expect(swarm.outcome.violations == [], "Trials \(engine.rawValue)-shards-harmed \(seed)")
    }
  }
}
