import ClusterSim
import ScenarioFiles

extension LessonProof {
  /// Tests a lesson in the legacy format, in which one test covers all steps. The intended actions
  /// must complete the lesson. The test fails if doing nothing, or any wrong approach that the
  /// lesson lists, also completes it.
  mutating func play(
    _ scenario: Scenario, _ lesson: Lesson, _ proof: Lesson.Proof, seeds: [UInt64]
  ) throws(ActionError) {
    let runs =
      [("the intended actions", proof.actions, true), ("no action", [], false)]
      + proof.bypasses.map { ($0.name, $0.actions, false) }
    for seed in seeds {
      for (name, actions, mustComplete) in runs {
        let done = try stepsDone(
          scenario, lesson, seed, actions, within: proof.length, isMeasured: mustComplete)
        let isComplete = done == lesson.steps.count
        trials += 1
        guard isComplete != mustComplete else { continue }
        let result = isComplete ? "unexpectedly completes the lesson" : "stops at step \(done + 1)"
        problems.append("seed \(seed): '\(name)' \(result)")
      }
    }
  }

  private mutating func stepsDone(
    _ scenario: Scenario, _ lesson: Lesson, _ seed: UInt64, _ actions: [TimedAction],
    within length: SimDuration, isMeasured: Bool
  ) throws(ActionError) -> Int {
    var configuration = scenario.configuration
    configuration.seed = seed
    var simulation = try Simulation(configuration)
    var runner = LessonRunner(lesson, in: simulation)
    var pending = actions[...]
    while simulation.now < .zero + length, !runner.isComplete {
      while let next = pending.first, next.at <= simulation.now {
        pending.removeFirst()
        try simulation.inject(next.action)
      }
      runner.predict(.skipped)
      runner.update(simulation)
      if runner.stage == .concluding {
        if isMeasured { recordMeasurements(runner, simulation, "seed \(seed)") }
        _ = try runner.next(in: simulation)
      }
      simulation.run(until: simulation.now + Self.frame)
    }
    return runner.stepsDone
  }
}
