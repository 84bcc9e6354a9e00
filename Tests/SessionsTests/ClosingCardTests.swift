import CellUI
import ClusterSim
import ScenarioFiles
import Testing

@testable import Sessions

/// Plays each lesson to its last page, and presses the key that the page suggests.
@Suite struct ClosingCardTests {
  private static let cards = Catalog.review.flatMap(\.lessons).filter { $0.tryNow != nil }

  private func start(_ id: String) throws -> HeadlessDashboard {
    var dashboard = try HeadlessDashboard(id, [], size: Size(width: 80, height: 24))
    dashboard.startLesson(id)
    return dashboard
  }

  private func finish(_ dashboard: inout HeadlessDashboard) throws {
    for _ in try #require(dashboard.lesson).lesson.steps {
      for key in [Key.character(":"), .paste("skip"), .enter] { dashboard.press(key) }
      try #require(dashboard.lesson?.stage == .concluding)
      dashboard.press(.enter)
    }
  }

  @Test(arguments: cards.map(\.id)) func suggestedKey_doesWhatTheCardSays(id: String) throws {
    let text = try #require(Self.cards.first { $0.id == id }?.tryNow)
    let words = text.split { " .,?".contains($0) }.map(String.init)
    var dashboard = try start(id)
    try finish(&dashboard)
    #expect(dashboard.draw().text.contains("try now: " + words[1]))
    let before = dashboard.simulation
    dashboard.press(try #require(Key(words[0])))
    switch words[0] {
    case "x": return #expect(dashboard.draw().text.contains("hat would hurt most?"))
    case "Q": return #expect(dashboard.draw().text.contains("Query costs"))
    case "P": dashboard.press(.enter)
    default: break
    }
    let action = try #require(
      dashboard.simulation.actionLog.dropFirst(before.actionLog.count).first
    )
    .action
    if words[0] == "K" { #expect(action.verb == (words[1] == "restart" ? "restart" : "kill")) }
    if words.starts(with: ["K", "kill", "the", "slow"]) {
      #expect(before.host(try #require(action.host.flatMap(before.hostID))).slowFactor > 1)
    }
    if let named = words.first(where: { before.hostID(named: $0) != nil }) {
      #expect(action.text.split(separator: " ").contains(Substring(named)))
    }
  }

  /// A learner may freeze the slow leader instead of killing it, and then there is nothing to restart.
  @Test func suggestion_isLeftOut_ifItsHostDoesNotExist() throws {
    var dashboard = try start("the-slow-captain")
    if dashboard.lesson?.stage == .asking { dashboard.press(.enter) }
    dashboard.press(.character(":"))
    dashboard.press(.paste("freeze n4"))
    dashboard.press(.enter)
    dashboard.advance(.seconds(20))
    try #require(dashboard.lesson?.stage == .concluding)
    dashboard.press(.enter)
    let text = dashboard.draw().text
    #expect(text.contains("next: ") && !text.contains("try now"), "\(text)")
  }
}
