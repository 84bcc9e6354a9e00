import ClusterSim
import ScenarioFiles

/// An action of the learner's that has undone a goal which was met.
public struct Setback: Equatable, Sendable {
  public let cause: TimedAction
  /// The goal's index.
  public let goal: Int
}

/// Notices setbacks by comparing the goals of one frame with those of the next.
struct Setbacks {
  private(set) var current: Setback?
  /// Whether the next actions only take back earlier ones.
  var forgivesNext = false
  /// The learner's latest action if the step didn't ask for it, and the goals that held before it.
  private var suspect: (action: TimedAction, met: [Bool])?
  private var actionCount = 0

  mutating func update(
    from before: [LessonRunner.GoalStatus], to goals: [LessonRunner.GoalStatus],
    of step: Lesson.Step, _ simulation: Simulation
  ) {
    let log = simulation.actionLog
    if log.count != actionCount {
      let action = log.dropFirst(actionCount).first { !step.asks(for: $0.action, in: simulation) }
      suspect = forgivesNext ? nil : action.map { ($0, before.map(\.holds)) }
      forgivesNext = false
    } else if simulation.settings.workload.hasTraffic {
      // Traffic can undo a goal by itself, so only an immediate effect is the action's.
      suspect = nil
    }
    actionCount = log.count
    if let setback = current, goals[setback.goal].holds || !log.contains(setback.cause) {
      current = nil
    }
    guard current == nil, let suspect, log.contains(suspect.action) else { return }
    current = suspect.met.indices.first { suspect.met[$0] && !goals[$0].holds }
      .map { Setback(cause: suspect.action, goal: $0) }
  }
}
