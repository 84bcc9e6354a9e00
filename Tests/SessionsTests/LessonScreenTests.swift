import ClusterSim
import Testing

@testable import Dashboard
@testable import Sessions

/// A lesson fills a large terminal with its own run.
@Suite struct LessonScreenTests {
  private static func lesson(_ id: String, _ width: Int, _ height: Int, _ keys: String) throws
    -> LiveDashboard
  {
    var live = try LiveDashboard("default", ["workload.rate=0"], width: width, height: height)
    live.session.startLesson(id)
    live.settle()
    live.play(keys)
    live.settle()
    return live
  }

  private static let staleRead = "P Enter w +1 Left r +2"

  private func expect(_ words: [String], but absent: [String] = [], in live: LiveDashboard) {
    for text in words { #expect(live.text.contains(text), "no '\(text)' in\n\(live.text)") }
    for text in absent { #expect(!live.text.contains(text), "'\(text)' in\n\(live.text)") }
  }

  @Test func boxes_followTheSelectedRow() throws {
    var live = try Self.lesson("prove-cap", 160, 48, Self.staleRead)
    expect(
      ["wrote 2", "✓ acknowledged", "read 1", "! stale", "✂"], but: ["value was", "1, stale"],
      in: live)
    live.play("Up")
    expect(["wrote 2", "waiting"], but: ["! stale"], in: live)
    live.play("g")
    #expect(live.text.ranges(of: /│ +cart = 1 +│/).count == 3, "\(live.text)")
  }

  @Test func theColumn_keepsTheTaskTheConclusionsAndThePath() throws {
    var live = try Self.lesson("prove-cap", 160, 48, Self.staleRead)
    expect(
      [
        "N=3 replicas hold", "✓ a later read misses it", "▸ Prove CAP by hand", "Where is my milk?",
      ],
      but: ["Could a smarter"], in: live)
    live.play("Enter")
    expect(["✓ Both sides answered", "Could a smarter"], but: ["Gilbert"], in: live)
  }

  @Test(arguments: [(80, 24), (120, 30), (120, 40), (160, 48)])
  func theProof_hasBothRunsOrItsTable(_ width: Int, _ height: Int) throws {
    var live = try Self.lesson("prove-cap", width, height, Self.staleRead + " Enter")
    let isDrawn = live.text.contains("Without your write: the right answer is 1")
    #expect(isDrawn == (height >= 40))
    #expect(isDrawn != live.text.contains(/the right answer +2 +1/), "\(live.text)")
    expect([], but: ["never written"], in: live)
    live.play("3 Enter")
    #expect(live.text.contains(/cart = 2(.*\n)? +right +never written/), "\(live.text)")
  }

  @Test func aReplay_standsBelowTheRun_onceItIsPredicted() throws {
    var live = try Self.lesson("quorum-is-not-enough", 160, 48, "n Enter")
    expect([], but: ["Replayed with"], in: live)
    live.play("2 Enter")
    expect(["Your run", "! went back", "Replayed with blocking read repair"], in: live)
  }

  @Test func aWriteThatShouldStayUnfinished_suggestsARestart() throws {
    var live = try Self.lesson("quorum-is-not-enough", 80, 24, "w +1")
    expect([], but: ["R restarts"], in: live)
    live.play("Enter +1")
    expect(["R restarts the step"], in: live)
  }

  @Test func underLoad_eachFrameHasItsClients_andIdleNodesHaveNoBars() throws {
    let live = try Self.lesson("two-coasts", 160, 48, "n Enter Enter +1")
    expect(["clients: 100% fresh", "clients: 100% fail", "Quorum test"], in: live)
    #expect(live.simulation.storageNodes.allSatisfy { live.simulation.host($0).utilization < 0.5 })
    expect([], but: ["% busy"], in: live)
    expect(["% busy"], in: try Self.lesson("range-or-hash", 160, 48, "+1"))
  }
}
