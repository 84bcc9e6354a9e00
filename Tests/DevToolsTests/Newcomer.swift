import CellUI
import ClusterSim
import Lessons
import ScenarioFiles
import Sessions
import Testing

@testable import DevTools

/// Plays a guided step with the keys that its verbs suggest: K for kill, P for partition, U for heal,
/// w, r, and digits for a number. The step's other actions are typed at the prompt.
struct Newcomer {
  private var dashboard: HeadlessDashboard
  private let step: Lesson.Step
  private let name: String

  /// Returns the dashboard at the step's conclusion. Returns nil if the step has none of these verbs, or
  /// if a problem was recorded.
  static func play(_ place: LessonStep, _ dashboard: HeadlessDashboard) -> HeadlessDashboard? {
    guard let step = dashboard.lesson?.step, step.isGuided else { return nil }
    var newcomer = Newcomer(
      dashboard: dashboard, step: step, name: "\(place.lesson).yaml, step \(place.index + 1)")
    // A live dashboard has opened the step's screen before the first key.
    newcomer.dashboard.press(.resize)
    newcomer.answer()
    guard step.act.contains(where: { key(for: $0.action) != nil }) else { return nil }
    return newcomer.act() ? newcomer.dashboard : nil
  }

  private static func key(for action: Action) -> Unicode.Scalar? {
    switch action {
    case .kill: "K"
    case .partition: "P"
    case .heal, .recover, .restart, .thaw: "U"
    case .write, .append: "w"
    case .read: "r"
    default: nil
    }
  }

  private mutating func fail(_ text: String) -> Bool {
    Issue.record("\(name): \(text)\n\(dashboard.draw().text)")
    return false
  }

  private mutating func answer() {
    guard let kind = step.predict?.kind else { return }
    var (digits, expected) = ("2", PredictionAnswer.choice(1))
    if case .number(let metric, _, _) = kind {
      (digits, expected) = ("42", .number(metric.unit == .share ? 0.42 : 42))
    }
    for digit in digits.unicodeScalars { dashboard.press(.character(digit)) }
    dashboard.press(.enter)
    if dashboard.lesson?.answer != expected {
      _ = fail("\(digits) and Enter didn't give that answer.")
    }
  }

  private mutating func act() -> Bool {
    let start = dashboard.now
    for (index, planned) in step.act.enumerated() {
      dashboard.advance(start + (planned.at - .zero) - dashboard.now)
      guard dashboard.lesson?.stage == .acting else { break }
      // One press of U ends all the faults that the step ends at that moment.
      let together = step.act[index...].prefix { $0.at == planned.at && $0.action.endsFault }
      guard perform(together.isEmpty ? [planned.action] : together.map(\.action)) else {
        return false
      }
    }
    dashboard.advance(LessonProof.stepTimeout)
    guard let lesson = dashboard.lesson, lesson.stage != .concluding else { return true }
    let sent = dashboard.simulation.actionLog.dropFirst(lesson.start.actionLog.count)
    return fail(
      "the step doesn't end after a newcomer's keys, which did: "
        + "\(sent.map(\.action.text).joined(separator: "; ")). Loosen `goal` and `expect` so that "
        + "these count, or put each action of `act` that differs from them under `offer`.")
  }

  /// Does one action of the solution, or several repairs. Returns false after recording a problem.
  private mutating func perform(_ actions: [Action]) -> Bool {
    let action = (try? dashboard.simulation.resolvingLeader(in: actions[0])) ?? actions[0]
    guard let key = Self.key(for: action) else {
      dashboard.type(action.text)
      return true
    }
    var expected = dashboard.simulation
    for action in actions { try? expected.inject(action) }
    if action.endsFault, Self.faults(expected) == Self.faults(dashboard.simulation) { return true }
    let before = dashboard
    // The footer names the node or the side that the key applies to, and the arrows change it.
    for moves in 0...before.simulation.everyServer.count + before.simulation.clientHosts.count {
      var trial = before
      let arrow: Key = trial.state.messageView == nil ? .down : .right
      for _ in 0..<moves { trial.press(arrow) }
      if trial.press(key, does: action, like: expected) {
        dashboard = trial
        guard dashboard.lesson?.detour != nil || dashboard.lesson?.setback != nil else {
          return true
        }
        return fail("\(key) does '\(action.text)', and the step then asks to undo that.")
      }
    }
    dashboard.press(.character(key))
    let (message, count) = (
      dashboard.state.message?.text ?? "", dashboard.simulation.actionLog.count
    )
    if count == before.simulation.actionLog.count,
      let digit = step.offers.firstIndex(where: { $0.action == action }).map({ "\($0 + 1)" }),
      message.contains(digit)
    {
      dashboard.press(.character(digit.unicodeScalars.first!))
      return true
    }
    let done = dashboard.simulation.actionLog.dropFirst(before.simulation.actionLog.count)
    return fail(
      "`act` has '\(action.text)', but \(key) does [\(done.map(\.action.text).joined(separator: "; "))] "
        + "and says \"\(message)\", and no other selection helps. Add `offer: {LABEL: \(action.text)}` "
        + "to the step, which \(key) then performs, or change `act` to what \(key) does.")
  }

  /// The dead hosts and the blocked links.
  fileprivate static func faults(_ run: Simulation) -> [Bool] {
    let hosts = run.everyServer
    return hosts.map { run.host($0).state == .up }
      + run.storageNodes.flatMap { from in run.storageNodes.map { run.reachable(from, $0) } }
      + Array(repeating: true, count: run.activeFaultTimelines.count)
  }
}

extension HeadlessDashboard {
  mutating func type(_ command: String) {
    for key in [Key.character(":"), .paste(command), .enter] { press(key) }
  }

  /// Presses a key as the screen directs, and returns whether that had the action's effect.
  fileprivate mutating func press(
    _ key: Unicode.Scalar, does action: Action, like expected: Simulation
  )
    -> Bool
  {
    let count = simulation.actionLog.count
    press(.character(key))
    if state.message?.text.hasPrefix("Press . ") == true {
      for key in [".", key] { press(.character(key)) }
    }
    if showsDialog { press(.enter) }
    guard let done = simulation.actionLog.dropFirst(count).first?.action else { return false }
    guard action.requestedKey != nil else {
      return Newcomer.faults(simulation) == Newcomer.faults(expected)
    }
    return done.verb == action.verb && done.requestedKey == action.requestedKey
      && (action.via == nil || done.via == action.via)
  }
}
