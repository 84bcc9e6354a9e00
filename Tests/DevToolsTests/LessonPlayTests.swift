import CellUI
import ClusterSim
import ScenarioFiles
import Sessions
import TestSupport
import Testing

@testable import DevTools

/// Plays a lesson once: with a newcomer's keys where a step has verbs for them, and otherwise by its
/// solution. Every check branches off from that one play.
@Suite struct LessonPlayTests {
  @Test(arguments: Depth.sample(Catalog.lessonNames, quick: 16))
  func lesson_takesANewcomersKeys_survivesRandomOnes_andSuggestsOneThatWorks(id: String) throws {
    Child.useEmptyHome()
    var dashboard = try HeadlessDashboard(id, [], size: Size(width: 80, height: 24))
    dashboard.startLesson(id)
    let suggestion = Catalog.review.flatMap(\.lessons).first { $0.id == id }?.tryNow
    let steps = LessonStep.all.filter { $0.lesson == id }
    for step in steps {
      try #require(dashboard.lesson?.stepIndex == step.index)
      pressRandomKeys(in: step, dashboard)
      if let finished = Newcomer.play(step, dashboard) {
        dashboard = finished
      } else {
        guard suggestion != nil || step.index < steps.count - 1 else { return }
        dashboard.type("skip")
      }
      try #require(dashboard.lesson?.stage == .concluding)
      dashboard.press(.enter)
    }
    if let suggestion { try follow(suggestion, &dashboard) }
  }

  private func pressRandomKeys(in step: LessonStep, _ dashboard: HeadlessDashboard) {
    let seed = step.lesson.utf8.reduce(UInt64(step.index)) { $0 &* 31 &+ UInt64($1) }
    let rounds = Depth.seeds(quick: 1, thorough: 3)
    let monkey = Monkey(in: step, seed: seed, presses: rounds * KeyTrial.round)
    // Only `Trials keys` judges how long a key takes, which depends on the machine.
    let problem = KeyTrial.play(monkey, from: dashboard)
    #expect(problem?.hasPrefix("no response") != false, "\(problem ?? ""): \(monkey.presses)")
  }

  /// Presses the key that the last page suggests, and checks that it does what the page says.
  private func follow(_ suggestion: String, _ dashboard: inout HeadlessDashboard) throws {
    let words = suggestion.split { " .,?".contains($0) }.map(String.init)
    #expect(dashboard.draw().text.contains("try now: " + words[1]))
    let before = dashboard.simulation
    dashboard.press(try #require(Key(words[0])))
    switch words[0] {
    case "x": return #expect(dashboard.draw().text.contains("hat would hurt most?"))
    case ":":
      for scalar in words[2].unicodeScalars { dashboard.press(.character(scalar)) }
      dashboard.press(.enter)
      return #expect(dashboard.draw().text.contains("Query costs"))
    case "O": return #expect(dashboard.draw().text.contains("In a simulated 40s partition"))
    case "P": dashboard.press(.enter)
    default: break
    }
    let action = try #require(
      dashboard.simulation.actionLog.dropFirst(before.actionLog.count).first
    )
    .action
    if words[0] == "K" { #expect(action.verb == (words[1] == "restart" ? .restart : .kill)) }
    if words.starts(with: ["K", "kill", "the", "slow"]) {
      #expect(before.host(try #require(action.host.flatMap(before.hostID))).slowFactor > 1)
    }
    if let named = words.first(where: { before.hostID(named: $0) != nil }) {
      #expect(action.text.split(separator: " ").contains(Substring(named)))
    }
  }
}
