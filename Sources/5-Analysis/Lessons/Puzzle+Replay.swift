import ClusterSim
import Formatting
import ScenarioFiles

extension Puzzle {
  /// How long after an action its effect on the goal is awaited.
  private static let patience = SimDuration.seconds(5)

  /// Whether the actions since `start` still reach the goals on the cluster with the remedy. They
  /// are repeated at the same times, and one that the cluster now refuses is skipped.
  func survivesRemedy(_ goals: [Lesson.Goal], from start: Simulation, to end: Simulation) -> Bool {
    var cluster = remedyCluster
    (cluster.seed, cluster.actions) = (start.configuration.seed, start.configuration.actions)
    guard var replay = try? Simulation(cluster) else { return false }
    replay.run(until: start.now)
    let before = replay
    let actions = Array(end.actionLog.dropFirst(start.actionLog.count))
    for (index, done) in actions.enumerated() {
      replay.run(until: done.at)
      try? replay.inject(done.action)
      let next = index + 1 < actions.count ? actions[index + 1].at : end.now + Self.patience
      while replay.now < min(next, done.at + Self.patience) {
        replay.run(until: min(next, replay.now + LessonProof.frame))
        if goals.allSatisfy({ $0.condition.status(in: replay, since: before).holdsNow }) {
          return true
        }
      }
    }
    return false
  }

  /// Compares a solution with the shortest one known, and says what the remedy does to it.
  ///
  /// - Parameter isRevealed: Whether the learner has asked to see that shortest solution.
  func review(of step: Lesson.Step, from start: Simulation, to end: Simulation, isRevealed: Bool)
    -> String
  {
    let count = end.actionLog.count - start.actionLog.count
    let comparison =
      if isRevealed {
        solutionText
      } else if count == par {
        "You took \(counted(count, "action")), the fewest known"
      } else {
        "You took \(counted(count, "action")), and the fewest known \(count < par ? "were" : "are") \(par)"
      }
    let verdict =
      survivesRemedy(step.goals, from: start, to: end) ? "still work" : "no longer work"
    return "\(comparison). Replayed with \(remedy), these actions \(verdict)."
  }
}

extension LessonProof {
  /// Checks what a puzzle promises: its solution has no action to spare and needs no timing, the
  /// remedy defeats it, and no other puzzle's solution works.
  mutating func checkPuzzle(_ stepStart: StepStart) {
    guard let step = stepStart.runner.step, let puzzle = step.puzzle else { return }
    let name = "step \(stepStart.runner.stepIndex + 1)"
    func solve(_ actions: [Action], every gap: Double = 1) -> Simulation? {
      var (runner, simulation) = (stepStart.runner, stepStart.simulation)
      let timed = actions.enumerated().map {
        TimedAction(at: .zero + .seconds(gap * Double($0)), action: $1)
      }
      let limit = SimDuration.seconds(gap * Double(actions.count) + 15)
      trials += 1
      return play(&runner, &simulation, timed, after: .zero, within: limit, name, strict: false)
        .map { _ in simulation }
    }
    let solution = step.act.map(\.action)
    for gap in [0.6, puzzle.longestWait.seconds] {
      guard let solved = solve(solution, every: gap) else {
        problems.append("\(name): the solution fails with \(gap)s between its actions")
        continue
      }
      if puzzle.survivesRemedy(step.goals, from: stepStart.simulation, to: solved) {
        problems.append("\(name): the solution still works with \(puzzle.remedy)")
      }
    }
    for index in solution.indices {
      var shorter = solution
      shorter.remove(at: index)
      if solve(shorter) != nil {
        problems.append("\(name): the solution works without '\(solution[index].text)'")
      }
    }
    for other in Catalog.puzzleSolutions where other.actions != solution {
      if solve(other.actions) != nil {
        problems.append("\(name): the solution of \(other.lesson) unexpectedly reaches the goal")
      }
    }
  }
}

extension Catalog {
  /// The solutions of the built-in puzzles.
  fileprivate static let puzzleSolutions = ((try? lessons()) ?? []).flatMap { id, scenario in
    (scenario.lesson?.steps ?? []).filter { $0.puzzle != nil }
      .map { (lesson: id, actions: $0.act.map(\.action)) }
  }
}
