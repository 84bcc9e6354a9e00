import ClusterSim
import ScenarioFiles
import Testing

@testable import Lessons

@Suite struct GradingTests {
  /// The goal holds as soon as the read is sent, and its reply needs a round trip of 600ms.
  @Test(arguments: [("", 0), ("", 50), (" holding n3", 0)])
  func prediction_isGradedAfterTheRequestHasReturned(holding: String, rate: Int) throws {
    let text = """
      cluster: {nodes: {east: 1, west: 2}}
      storage: {n: 3, r: 2, w: 2, timeout: 2s}
      client: {timeout: 3s}
      network: {between: 300ms}
      cache: {enabled: false}
      workload: {rate: \(rate)}
      lesson:
        title: T
        topic: C
        steps:
          - say: S
            predict: {ask: A, choices: {slow: time(step) >= 600ms, fast: time(step) < 600ms}}
            goal: {sent: begun(step) >= 1}
            hint: H
            conclude: C
            act: [{read: x as alice via n1\(holding)}]
      """
    let scenario = try Scenario.read(Array(text.utf8), file: "l.yaml")
    var simulation = try Lesson.begin(scenario.configuration)
    var runner = LessonRunner(try #require(scenario.lesson), in: simulation)
    runner.predict(.choice(0))
    runner.willAct(in: simulation)
    try simulation.inject(try #require(runner.step).act[0].action)
    for _ in 0..<20 where runner.stage == .acting {
      simulation.run(until: simulation.now + LessonProof.frame)
      runner.update(simulation)
    }
    #expect(runner.results.last?.score?.isCorrect == true)
    #expect(!simulation.isWaiting(client: "alice"))
  }
}
