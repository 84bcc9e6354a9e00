import ClusterSim
import Formatting
import ScenarioFiles

// A learner who predicts correctly, and then presses a key of the footer on another node than the
// lesson's author had in mind, must not be told that the prediction was wrong.
extension LessonProof {
  /// The most nodes on which each key is tried.
  private static let maxNodes = 8

  /// Replaces each request and each kill of the step's solution by what the same keys do on every
  /// other node. The step need not end, but if it does, the right answer must be the same.
  mutating func tryOtherNodes(_ stepStart: StepStart) {
    guard let step = stepStart.runner.step, step.predict != nil else { return }
    let stepName = stepStart.runner.stepName
    if step.expectation == nil {
      warnings.append(
        "\(stepName): the prediction has no `expect`, so any run that reaches the goal is graded")
    }
    var findings: [(press: String, answer: String)] = []
    for (press, act) in Self.variants(of: step, stepStart) {
      let limit = stepStart.elapsed + .seconds(3)
      guard let (runner, simulation) = attempt(act, from: stepStart.state, within: limit),
        let score = runner.results.last?.score
      else { continue }
      var isMisgraded = runner.correctChoices(in: simulation) != stepStart.correctChoices
      if case .number(_, let tolerance, let maximum)? = step.predict?.kind,
        let intended = stepStart.score?.value, let value = score.value
      {
        isMisgraded = abs(value - intended) > 2 * Lesson.Prediction.margin(tolerance, maximum)
      }
      if isMisgraded { findings.append((press.text, score.measured)) }
    }
    guard let first = findings.first else { return }
    let others = findings.map(\.press).uniqued.dropFirst().map { "'\($0)'" }
    doubts.append(
      "\(stepName): '\(first.press)' reaches the goal, but changes the correct answer from "
        + "'\(stepStart.score?.measured ?? "-")' to '\(first.answer)'"
        + (others.isEmpty ? "" : "; also \(others.joined(separator: ", "))")
        + "; rule that out with a goal or `expect`")
  }

  /// The solutions that differ from the step's by one key press.
  private static func variants(
    of step: Lesson.Step, _ stepStart: StepStart
  ) -> [(press: Action, act: [TimedAction])] {
    let simulation = stepStart.simulation
    let nodes = simulation.storageNodes.prefix(maxNodes).map { simulation.host($0).name }
    let key = (step.act + simulation.configuration.actions).lazy.compactMap(\.action.requestedKey)
      .first
    // The message view offers `r` and `w`, from every location and through every node.
    var requests: [Action] = []
    if stepStart.runner.instrument == .messages {
      let key = key ?? simulation.keyName(0)
      requests = (nodes + simulation.locationNames).flatMap { side -> [Action] in
        let write: Action =
          simulation.hasItems(key: key)
          ? .append(key: key, item: simulation.items.nextName, via: side)
          : .write(key: key, via: side)
        return [.read(key: key, via: side), write]
      }
    }
    let later = step.act.map { TimedAction(at: $0.at + .seconds(1), action: $0.action) }
    var variants = requests.map { ($0, [TimedAction(at: .zero, action: $0)] + later) }
    for (index, timed) in step.act.enumerated() {
      var presses = timed.action.requestedKey == nil ? [] : requests
      if case .kill(let host) = timed.action {
        let named = step.act.compactMap(\.action.host)
        presses = peers(of: host, in: simulation).filter { !named.contains($0) }.map {
          .kill(host: $0)
        }
      }
      for press in presses where press != timed.action {
        var act = step.act
        act[index] = TimedAction(at: timed.at, action: press)
        // The learner restarts the node that they killed.
        if let host = timed.action.host, let other = press.host,
          let restart = act.firstIndex(where: { $0.action == .restart(host: host) })
        {
          act[restart] = TimedAction(at: act[restart].at, action: .restart(host: other))
        }
        variants.append((press, act))
      }
    }
    return variants
  }

  /// The running servers of the same kind as `name`.
  private static func peers(of name: String, in simulation: Simulation) -> [String] {
    guard let kind = simulation.hostID(named: name).map({ simulation.host($0).kind }) else {
      return []
    }
    return simulation.everyServer.map(simulation.host).filter { $0.kind == kind && $0.state == .up }
      .prefix(maxNodes).map(\.name)
  }
}
