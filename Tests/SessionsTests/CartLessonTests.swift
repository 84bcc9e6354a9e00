import ClusterSim
import Lessons
import ScenarioFiles
import Testing

@Suite struct CartLessonTests {
  @Test func theLearnersKeys_loseTheMilk_andEachRowAppearsOnceItIsPredicted() throws {
    var screen = try ScriptedScreen(lesson: "where-is-my-milk", width: 76)
    func rows(after keys: String) -> [String] {
      screen.text(after: keys).split(separator: "\n")
        .map { $0.split { $0 == " " || $0 == "▸" }.joined(separator: " ") }
    }
    screen.expect("P Enter +1", says: ["add milk"], not: ["four designs"])
    screen.expect("w +1 Left w +3", says: ["+ milk", "tea milk", "+ eggs", "tea eggs"])
    let first = rows(after: "Enter Enter U +8")
    #expect(first.contains("last write wins stale ok [tea, eggs] milk lost AP"), "\(first)")
    #expect(first.contains { $0.contains("acknowledged, but lost: milk") }, "\(first)")
    for (name, end) in [
      ("Raft", "[tea, milk] CP"), ("read replicas", "[tea, milk] neither"),
      ("merged versions", "[tea, milk, eggs] AP"),
    ] {
      #expect(rows(after: "Enter").contains(name + " ? ? ?"))
      let shown = rows(after: "1 Enter")
      #expect(shown.contains { $0.hasPrefix(name) && $0.hasSuffix(end) }, "\(shown)")
    }
  }

  @Test func cells_agreeWithTheHistoryOfTheirRun() throws {
    let table = try #require(try Catalog.builtIn("where-is-my-milk")?.lesson?.table)
    for (row, measured) in zip(table.rows, try table.measured()) {
      let history = try ExportedHistory(
        row.cluster, [], until: .zero + table.length, withPaths: false)
      // The west can't hear of this write, so any answer to its read is stale.
      #expect(history.requests("writes", in: 11..<12).map(\.hasFailed) == [false])
      for (column, cell) in zip(table.columns, measured.cells) {
        switch column.measure {
        case .outcome(let at):
          let last = try #require(
            history.requests("requests", in: at.seconds..<at.seconds + 2.9).last)
          let allowed: [MeasuredRow.Cell] =
            last.hasFailed ? [.failed, .timedOut] : last.isRead ? [.stale] : [.ok]
          #expect(allowed.contains(cell), "\(row.name), \(column.name)")
        case .latency(let at):
          let read = history.requests("reads", in: at.seconds - 0.01..<at.seconds + 0.01)
          guard case .latency(let span) = cell else {
            Issue.record("\(cell)")
            continue
          }
          #expect(abs(span.seconds - (read.first?.latency ?? 0)) < 1e-6)
        case .items: break
        }
      }
    }
  }

  @Test func shop_listsEveryChoiceAsRightOrWrong() throws {
    for step in try #require(try Catalog.builtIn("run-the-shop")?.lesson).steps {
      let design = try #require(step.design)
      #expect(Set(design.trials.map(\.values)) == Set(design.parts[0].values.map { [$0] }))
    }
  }

  /// The last step's primary is on the small side, so only a majority sells the ticket once.
  @Test(arguments: 0..<4) func shop_acceptsOnlyRaftForTheLastTicket(choice: Int) throws {
    var screen = try ScriptedScreen(lesson: "run-the-shop")
    let text = screen.text(
      after: "n Enter n Enter " + String(repeating: "Left ", count: 3 - choice) + "Enter +21")
    #expect(text.contains("Not yet.") == (choice != 1), "\(text)")
    #expect(
      text.contains(/✗ read-replicas.*\n? *The ticket was sold twice/) && text.contains("✓ Raft"),
      "\(text)")
  }

  @Test(arguments: [80, 160])
  func shop_showsAWrongChoicesHarm_andLetsOneChooseAgain(width: Int) throws {
    var screen = try ScriptedScreen(lesson: "run-the-shop", width: width)
    screen.expect("n Enter", says: ["last-write-wins"], not: ["lost: milk"])
    screen.expect(
      "Enter +21", says: ["An added item was lost.", "✓ merged-versions", "change the design"])
    screen.expect("Enter Right Right Right Enter +21", says: ["Both adds worked"])
  }
}
