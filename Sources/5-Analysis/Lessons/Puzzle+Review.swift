import ClusterSim
import Formatting
import ScenarioFiles

extension Puzzle {
  /// Compares a solution with the shortest one known, and says what the remedy does to it.
  ///
  /// - Parameter isRevealed: Whether the learner has asked to see that shortest solution.
  func review(actions count: Int, isRevealed: Bool, beatsRemedy: Bool) -> String {
    let comparison =
      if isRevealed {
        solutionText
      } else if count == par {
        "You took \(counted(count, "action")), the fewest known"
      } else {
        "You took \(counted(count, "action")), and the fewest known \(count < par ? "were" : "are") \(par)"
      }
    return beatsRemedy
      ? "\(comparison). You have beaten the remedy: with \(remedy.name), these actions still work."
      : "\(comparison). Replayed with \(remedy.name), these actions no longer work."
  }
}

extension LessonProof {
  /// Checks what a puzzle promises: its solution has no action to spare and needs no timing, the
  /// remedy defeats it, and no other puzzle's solution works.
  mutating func checkPuzzle(_ stepStart: StepStart) {
    guard let step = stepStart.runner.step, let puzzle = step.puzzle else { return }
    let name = stepStart.runner.stepName
    func solve(_ actions: [Action], every gap: Double = 1) -> LessonRunner? {
      let timed = actions.enumerated().map {
        TimedAction(at: .zero + .seconds(gap * Double($0)), action: $1)
      }
      let limit = SimDuration.seconds(gap * Double(actions.count) + 15)
      return attempt(timed, from: stepStart.state, within: limit)?.runner
    }
    let solution = step.act.map(\.action)
    for gap in [0.6, puzzle.longestWait.seconds] {
      guard let solved = solve(solution, every: gap) else {
        problems.append("\(name): the solution fails with \(gap)s between its actions")
        continue
      }
      if solved.beatsRemedy {
        problems.append("\(name): the solution still works with \(puzzle.remedy.name)")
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
