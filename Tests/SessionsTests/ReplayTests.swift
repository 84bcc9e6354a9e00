import ClusterSim
import Lessons
import MessageDiagrams
import ScenarioFiles
import Testing

@testable import Dashboard
@testable import Sessions

/// The learner's run, replayed with one change, against a separate run with that change.
@Suite struct ReplayTests {
  private func start(_ id: String) throws -> LiveDashboard {
    var live = try LiveDashboard("default", ["workload.rate=0"])
    live.command("lesson " + id)
    return live
  }

  private func words(_ live: LiveDashboard) -> String {
    live.text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  /// Checks that the screen shows a replay which has each of the learner's requests, at its time.
  private func expectOwnRequests(_ live: LiveDashboard, with change: String) throws {
    let diagram = try #require(live.state.messageView?.content?.diagram)
    #expect(live.state.messageView?.replayIndex == 0)
    #expect(live.text.contains("with " + change), "\(live.text)")
    for done in live.simulation.actionLog where done.action.requestedKey != nil {
      #expect(diagram.rows.contains { $0.sentAt == done.at }, "\(done.action.text)\n\(live.text)")
    }
  }

  private static let puzzles = [
    "broken-promise", "lying-cache", "future-write", "vanishing-value", "forgetful-quorum",
    "nothing-failed",
  ]

  /// Whether the goals ever hold if the learner's actions are the plan of the cluster with the remedy.
  private func separateRunReachesGoals(_ step: Lesson.Step, _ played: Simulation) throws -> Bool {
    var cluster = try #require(step.puzzle).remedy.cluster
    cluster.seed = played.configuration.seed
    cluster.actions = played.configuration.actions + played.actionLog
    var run = try Simulation(cluster)
    while run.now < played.now + .seconds(5) {
      run.run(until: run.now + .milliseconds(50))
      if step.goals.allSatisfy({ $0.condition.status(in: run).holdsNow }) { return true }
    }
    return false
  }

  @Test(arguments: puzzles) func puzzle_endsWithTheLearnersRun_andThenItsRemedy(id: String) throws {
    let first = try start(id)
    let step = try #require(first.session.activeLesson?.runner.step)
    let puzzle = try #require(step.puzzle)
    let solution = step.act.map(\.action.text)
    let key = try #require(step.act.compactMap(\.action.requestedKey).first)
    let ways = [
      (solution, 0.1), (solution, min(7, puzzle.longestWait.seconds)),
      (["read \(key) via east"].filter { _ in id != "future-write" } + solution, 0.7),
    ]
    var verdicts: Set<Bool> = []
    for (actions, gap) in ways {
      var live = first
      for action in actions {
        live.command(action)
        live.play("+\(gap)")
      }
      live.play("+10")
      try #require(live.session.activeLesson?.runner.stage == .concluding, "\(gap)\n\(live.text)")
      #expect(live.state.messageView?.followsRun == true && !live.text.contains("≠"))
      #expect(words(live).contains("Press s to compare."), "\(live.text)")
      live.play("s")
      try expectOwnRequests(live, with: puzzle.remedy.name)
      let isBeaten = try separateRunReachesGoals(step, live.simulation)
      verdicts.insert(isBeaten)
      let verdict = isBeaten ? "You have beaten the remedy" : "these actions no longer work"
      #expect(words(live).contains(verdict), "\(gap)\n\(live.text)")
      #expect(isBeaten || live.text.contains("≠"), "\(live.text)")
      live.play("s")
      #expect(live.state.messageView?.followsRun == true && !live.text.contains("≠"))
    }
    // A learner who is quicker than the TTL beats that remedy.
    #expect(verdicts.contains(false) && (id != "lying-cache" || verdicts.contains(true)))
  }

  /// The write is held at n1. Its messages are 1 and 2, alice's are 3 and 4, and bob's follow.
  private static let badOrders: [(actions: [String], alice: String, bob: String)] = [
    (["alice n1", "release 3", "bob n2", "release 6"], "n1 n2", "n2 n3"),
    (["alice n1", "release 4", "bob n2", "release 6"], "n1 n3", "n2 n3"),
    (["alice n3", "release 3", "bob n3", "release 6"], "n3 n1", "n3 n2"),
    (
      ["drop 1", "alice n1", "drop 3", "release 4", "bob n2", "drop 6", "release 7"], "n1 n3",
      "n2 n3"
    ),
    // The second reply starts a read repair, whose messages stay held.
    (["alice n1", "release 3", "release 4", "bob n2", "release 8"], "n1 n2", "n2 n3"),
  ]

  private func play(_ order: [String]) throws -> LiveDashboard {
    var live = try start("quorum-is-not-enough")
    for action in ["write x as writer via n1 holding replicas"] + order {
      let words = action.split(separator: " ")
      let isRead = ["alice", "bob"].contains(words[0])
      live.command(isRead ? "read x as \(words[0]) via \(words[1]) holding replicas" : action)
      live.play("+0.5")
    }
    try #require(live.session.activeLesson?.runner.stage == .concluding, "\(live.text)")
    return live
  }

  /// The values that the reads have returned, or nil for one that is still waiting.
  private func reads(_ run: Simulation) -> [UInt64?] {
    (1...run.traces.count).compactMap(run.traces.trace).filter(\.isRead)
      .map { $0.outcome == .ok ? $0.value : nil }
  }

  /// The separate run numbers no message: its reads name the replicas that they hear from.
  @Test(arguments: badOrders.indices, ["blocking_read_repair true", "hints false"])
  func badOrder_isReplayedByItsMessages_notByTheirNumbers(index: Int, change: String) throws {
    let order = Self.badOrders[index]
    let played = try play(order.actions).simulation
    var cluster = played.configuration
    let setting = change.split(separator: " ").map(String.init)
    try cluster.settings.set("storage." + setting[0], to: setting[1])
    var replay = try #require(ReplayedRun(played, on: cluster))
    replay.run(until: played.now + .seconds(1))

    cluster.settings.storage.readRepair = false
    var separate = try Simulation(cluster)
    for text in [
      "write x as writer via n1 holding n2 n3", "read x as alice from \(order.alice)",
      "read x as bob from \(order.bob)",
    ] {
      try separate.inject(ActionGrammar.parse(text, names: ActionNames(of: separate)))
      separate.run(until: separate.now + .seconds(1))
    }
    #expect(reads(replay.simulation) == reads(separate))
    #expect(reads(separate) == [1, setting[0] == "hints" ? 0 : 1])
    #expect(
      replay.simulation.checker.concluded().linearizable
        == separate.checker.concluded().linearizable)
  }

  @Test(arguments: badOrders.indices) func badOrder_isShownWithItsCure(index: Int) throws {
    var live = try play(Self.badOrders[index].actions)
    live.play("Enter 1 Enter")
    try expectOwnRequests(live, with: "blocking read repair")
    for text in ["linearizable: yes", "write back", "≠", "Wrong: the answer is \"no\"."] {
      #expect(live.text.contains(text), "\(live.text)")
    }
    guard index == 0 else { return }
    #expect(live.text.contains("Every order of these 3 requests"), "\(live.text)")
    live.play("s")
    #expect(live.text.contains("linearizable: no"), "\(live.text)")
    live.play("Enter")
    #expect(words(live).contains("Your run, replayed with blocking read repair"), "\(live.text)")
  }

  /// Under R=1, the read's own replica was enough, so the learner delivered none of its messages.
  @Test func largerQuorum_getsTheRepliesThatItNowWaitsFor_andNoOthers() throws {
    var cluster = try Catalog.find("sandbox", folder: nil).configuration
    cluster.settings.storage.r = 1
    var played = try Simulation(cluster)
    for text in ["write x via n1 holding replicas", "release 1", "read x via n3 holding replicas"] {
      try played.inject(ActionGrammar.parse(text, names: ActionNames(of: played)))
      played.run(until: played.now + .seconds(1))
    }
    cluster.settings.storage.r = 2
    var replay = try #require(ReplayedRun(played, on: cluster))
    replay.run(until: played.now)
    #expect(reads(played) == [0] && reads(replay.simulation) == [1])
    #expect(replay.simulation.heldMessageNumbers.starts(with: [2, 3]))
  }
}
