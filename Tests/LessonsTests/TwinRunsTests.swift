import ClusterSim
import MessageDiagrams
import Testing

@testable import Lessons
@testable import ScenarioFiles

/// Gilbert and Lynch's argument: the side that is read can't tell a run with the write from one
/// without it, so each answer is wrong in one of them.
@Suite struct TwinRunsTests {
  /// Plays the first step of `prove-cap`, whose cart begins as 1.
  private func play(_ script: [String], seed: UInt64 = 1) throws -> (LessonRunner, Simulation) {
    let scenario = try #require(try Catalog.builtIn("prove-cap"))
    var configuration = scenario.configuration
    configuration.seed = seed
    var simulation = try Lesson.begin(configuration)
    var runner = LessonRunner(try #require(scenario.lesson), in: simulation)
    for line in script {
      runner.willAct(in: simulation)
      try simulation.inject(ActionGrammar.parse(line))
      simulation.run(until: simulation.now + .seconds(1))
      runner.update(simulation)
    }
    return (runner, simulation)
  }

  private func twins(writing sides: [String], reading side: String, seed: UInt64 = 1) throws
    -> TwinRuns
  {
    let writes = sides.map { "write cart via \($0)" }
    let script = ["partition data-center west"] + writes + ["read cart via \(side)"]
    var (runner, simulation) = try play(script, seed: seed)
    try #require(runner.stage == .concluding)
    _ = try runner.next(in: simulation)
    return try #require(runner.twinRuns)
  }

  @Test func theWest_receivesOnlyTheRead() throws {
    let twins = try twins(writing: ["east"], reading: "west")
    for (_, run) in twins.namedRuns {
      #expect(
        run.deliveries.map { [$0.sender, $0.receiver, $0.content] }
          == [["the west client", "n3", "cart?"]])
      #expect(run.answer == 1)
    }
    #expect(twins.original.rightAnswer == 2 && twins.twin.rightAnswer == 1)
  }

  @Test(arguments: 1...8 as ClosedRange<UInt64>)
  func theEast_alsoHearsItsOtherReplica(seed: UInt64) throws {
    let twins = try twins(writing: ["west"], reading: "east", seed: seed)
    #expect(twins.side == "east")
    #expect(twins.twin.deliveries.map(\.content) == ["cart?", "cart?", "has 1"])
  }

  @Test func writesOnTheSideThatIsRead_stay_withTheirValues() throws {
    let twins = try twins(writing: ["east", "west", "east"], reading: "west")
    #expect(twins.omittedWrites == 2)
    #expect(twins.twin.deliveries.map(\.content) == ["cart = 3", "cart?"])
    #expect(twins.answers == [.value(3), .value(4), .nothing])
  }

  @Test func everyAnswer_isWrongInARun() throws {
    let twins = try twins(writing: ["east"], reading: "west")
    let flaws = twins.answers.map { [$0.flaw(in: twins.original), $0.flaw(in: twins.twin)] }
    #expect(flaws == [[.stale, nil], [nil, .neverWritten], [.unavailable, .unavailable]])
  }

  @Test func aReadThatMissesAWriteFromBeforeThePartition_provesNothing() throws {
    let (_, simulation) = try play([
      "write cart via n1 holding n3", "partition data-center west", "read cart via west",
    ])
    #expect(simulation.traces.notableTraces(limit: 10).contains { $0.isStale })
    #expect(TwinRuns(of: simulation) == nil)
  }
}
