import ClusterSim
import Testing

@testable import Lessons
@testable import ScenarioFiles

/// Regression tests for wrong actions that once led to a conclusion that contradicted the screen.
@Suite struct LessonDetourTests {
  private static let quorumOfOne: [Action] = ["storage.r", "storage.w"].map {
    .set(path: $0, value: "1")
  }
  private static let burst = Action.burst(factor: 5, length: .seconds(10))

  static let cases: [(String, Int, [Action])] = [
    ("two-coasts", 0, quorumOfOne), ("two-coasts", 0, [.kill(host: "n1")]),
    ("nobody-noticed", 1, quorumOfOne), ("any-three", 0, quorumOfOne),
    ("same-price", 0, quorumOfOne),
    ("nobody-noticed", 0, [.set(path: "storage.w", value: "1")]),
    ("the-knee", 0, [.slow(host: "n1", factor: 10)]), ("the-knee", 0, [.kill(host: "n1")]),
    ("one-slow-counter", 0, [.kill(host: "web1")]), ("one-slow-counter", 0, [burst]),
    ("one-big-server", 2, [burst]), ("one-department", 0, [.kill(host: "n1")]),
  ]

  @Test(arguments: cases)
  func wrongAction_keepsTheStepOpen(_ id: String, _ stepIndex: Int, _ wrong: [Action]) throws {
    let scenario = try #require(try Catalog.builtIn(id))
    let steps = try #require(scenario.lesson).steps[...stepIndex]
    let step = steps[stepIndex]
    // A step without its own cluster continues with the previous one.
    let start = try Lesson.begin(steps.compactMap(\.cluster).last ?? scenario.configuration)
    func detour(_ actions: [Action]) throws -> LessonRunner.Detour? {
      var simulation = start
      for action in actions { try simulation.inject(action) }
      simulation.run(until: simulation.now + .milliseconds(1))
      return step.detour(LessonChanges(from: start, to: simulation), in: simulation)
        ?? step.disturbance(from: start.now, in: simulation)
    }
    #expect(try detour(wrong + step.act.map(\.action)) != nil)
    #expect(try detour(step.act.map(\.action)) == nil)
  }

  /// If the goals name a server, acting on another server of the same kind is a detour.
  @Test(arguments: [("the-wrong-neighbour", "n8", "n7"), ("one-department", "n3", "n7")])
  func wrongServer_isADetour(_ id: String, _ wrong: String, _ expected: String) throws {
    let scenario = try #require(try Catalog.builtIn(id))
    let step = try #require(scenario.lesson).steps[0]
    let start = try Simulation(scenario.configuration)
    func detour(_ host: String) throws -> LessonRunner.Detour? {
      var simulation = start
      try simulation.inject(.kill(host: host))
      return step.detour(LessonChanges(from: start, to: simulation), in: simulation)
    }
    #expect(try detour(wrong) == .did(.kill(host: wrong)))
    #expect(try detour(expected) == nil)
  }

  /// A two-way partition does not satisfy a step that asks for a one-way partition.
  @Test func oneWayStep_rejectsAFullPartition() throws {
    let scenario = try #require(try Catalog.builtIn("one-way"))
    let step = try #require(scenario.lesson).steps[0]
    let start = try Simulation(scenario.configuration)
    var simulation = start
    try simulation.inject(.partition(.halves))
    #expect(step.detour(LessonChanges(from: start, to: simulation), in: simulation) != nil)
  }

  /// A burst may leave servers overloaded for good, so it is a detour even though it ends by
  /// itself.
  @Test func burst_isADetourAfterItEnds() throws {
    let scenario = try #require(try Catalog.builtIn("one-big-server"))
    let step = try #require(scenario.lesson).steps[0]
    var simulation = try Simulation(scenario.configuration)
    let shortBurst = Action.burst(factor: 2, length: .seconds(1))
    try simulation.inject(shortBurst)
    simulation.run(until: .zero + .seconds(2))
    #expect(step.disturbance(from: .zero, in: simulation) == .did(shortBurst))
    #expect(step.disturbance(from: simulation.now, in: simulation) == nil)
  }

  @Test func subject_staysTheSame_fromStepToStep() throws {
    for (id, title) in [
      ("the-letter-can-wait", "The queue"), ("paid-twice", "The payments"),
      ("the-knee", "The server"),
    ] {
      let steps = try #require(try Catalog.builtIn(id)?.lesson).steps
      #expect(steps.map { LessonSubject.of($0)?.title } == [title, title])
    }
  }
}
