import ClusterSim
import Testing

@testable import Lessons
@testable import ScenarioFiles

/// Tests the problems that `verify-lessons` finds other than wrong actions.
@Suite struct LessonProofTests {
  private func problems(_ text: String) throws -> [String] {
    let scenario = try Scenario.read(Array(text.utf8), file: "l.yaml")
    return try #require(try LessonProof(scenario, seeds: [1, 2])).problems
  }

  /// With `w: 3`, every write fails while a node is dead. A learner who sets it to 1 too late sees
  /// those failures.
  @Test(arguments: [("", true), ("few got none: unknown(step) < 100", false)])
  func settingChangedTooLate_isFound(_ goal: String, _ isFound: Bool) throws {
    let problems = try problems(
      """
      cluster: {nodes: {here: 3}}
      storage: {w: 3}
      cache: {enabled: false}
      workload: {rate: 200, read_share: 0%}
      lesson:
        title: T
        topic: C
        steps:
          - say: Let one copy confirm. Then kill n1, and start it again.
            predict:
              ask: How many writes get no answer?
              number: {metric: unknown(step), tolerance: 5, max: 500}
            goal:
              one copy is enough: settings.storage.w = 1
              n1 died, and runs again: faults(step) >= 1 and faults.active = 0
              \(goal)
            for: 1s
            hint: K
            conclude: "{unknown(step)} writes got no answer."
            act: [{set: storage.w 1}, {at: 1s, kill: n1}, {at: 4s, restart: n1}]

      """)
    #expect(
      problems.contains { $0.contains("'a setting changed during the fault' reaches the goal") }
        == isFound, "\(problems)")
  }

  /// Only n3 is partitioned, so a read through another node succeeds.
  @Test(arguments: ["", "expect: failed(step) >= 1"])
  func readThroughAnotherNode_thatChangesTheAnswer_isADoubt(_ expectation: String) throws {
    let text = """
      cluster: {nodes: {here: 3}}
      cache: {enabled: false}
      workload: {rate: 0}
      lesson:
        title: T
        topic: C
        show: messages
        steps:
          - say: Cut n3 off, and read through it.
            predict:
              ask: What happens?
              choices: {a value: failed(step) = 0, an error: failed(step) >= 1}
            goal: {cut: "not reachable(n1, n3)", ended: operations(step) >= 1}
            \(expectation)
            hint: H
            conclude: C
            act: [{partition: peers n3}, {read: x via n3}]

      """
    var proof = try #require(
      try LessonProof(try Scenario.read(Array(text.utf8), file: "l.yaml"), seeds: [1]))
    #expect(proof.holds)
    #expect(proof.doubts.contains { $0.contains("'read x via n1'") } == expectation.isEmpty)
    #expect(proof.warnings.contains { $0.contains("no `expect`") } == expectation.isEmpty)
    proof.resolveDoubts(asWarnings: false)
    #expect(proof.holds != expectation.isEmpty)
  }

  /// A design teaches nothing if maxing out everything passes.
  @Test(arguments: [("", true), ("budget: 40", false)])
  func designWithoutChoice_isFound(_ budget: String, _ isFound: Bool) throws {
    let problems = try problems(
      """
      cluster: {nodes: {here: 3}}
      cache: {enabled: false}
      host: {workers: 1, queue: 20, read_service: exponential 10ms}
      workload: {rate: 200, read_share: 100%}
      storage: {n: 3, r: 1, w: 1, read_targets: quorum}
      lesson:
        title: T
        topic: C
        steps:
          - say: How many servers?
            design:
              \(budget)
              for: 8s
              parts: [{name: servers, set: servers, values: 3 4 8, price: 10}]
              wins: {four: 4}
            goal:
              everybody is served: availability(recent) > 95%
            hint: More.
            conclude: Enough.

      """)
    #expect(
      problems.map { $0.contains("the most expensive design") } == (isFound ? [true] : []))
  }
}
