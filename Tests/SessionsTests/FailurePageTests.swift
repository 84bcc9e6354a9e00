import CellUI
import ClusterSim
import Formatting
import Products
import ScenarioFiles
import Studies
import TestSupport
import Testing

@testable import Dashboard
@testable import Sessions

@Suite struct FailurePageTests {
  private static let light = ["workload.rate=30", "workload.keys=100"]

  private static func dashboard(_ product: String, nodes: String = "3") throws -> LiveDashboard {
    var cluster = UserCluster()
    try cluster.apply(product: product)
    try cluster.apply(nodes: nodes)
    var live = try LiveDashboard(cluster.scenario().applying(overrides: light))
    live.play("+3")
    return live
  }

  /// Works until the selected row's fix is known, without the search for sequences.
  private static func measure(_ live: inout LiveDashboard) {
    func isDone() -> Bool {
      guard let results = live.state.shownFailures, results.isMeasured else { return false }
      return results.rows.dropFirst(live.state.top!.row).first.flatMap(results.fix) != nil
    }
    while !isDone(), live.session.doBackgroundWork() {}
    live.session.draw()
  }

  @Test(arguments: Depth.sample(["default"] + Product.all.map(\.id), quick: 4))
  func page_fitsTheSmallestScreen(_ name: String) throws {
    var live = try name == "default" ? LiveDashboard(name, Self.light) : Self.dashboard(name)
    live.play("x")
    #expect(live.text.contains("What would hurt most?"))
    Self.measure(&live)
    let results = try #require(live.state.shownFailures)
    #expect(live.text.contains(try #require(results.verdict).conclusion), "\(live.text)")
    live.play("Home")
    for row in results.rows {
      #expect(live.session.regions.truncatedTexts.isEmpty, "\(live.text)")
      try Self.expectOneLine(for: row, on: live.text)
      live.play("Down")
    }
  }

  /// Cuts the selected line at the columns of the headings, and finds one value in each piece.
  private static func expectOneLine(for row: FailureRow, on page: String) throws {
    let lines = page.split(separator: "\n", omittingEmptySubsequences: false)
    let heading = try #require(lines.first { $0.contains("at worst") })
    let index = try #require(lines.firstIndex { $0.hasPrefix(" ▶") })
    func column(_ word: String) throws -> Int {
      heading.distance(
        from: heading.startIndex, to: try #require(heading.firstRange(of: word)).lowerBound)
    }
    let (strip, recovery, lost) = (
      try column("0s "), try column("how long"), try column("lost")
    )
    let line = Array(String(lines[index]).leftAligned(80))
    let edges = [3, strip, strip + 7, recovery + 8, lost + 4]
    let cells = zip(edges, edges.dropFirst()).map { String(line[$0..<$1]) }
    let forms = [
      #"[^▁-▇·]+ "#, #"[▁-▆·]+ *"#,
      #"([ \d.]{4}% (fail|wait|fail or wait|stale|slow) +|[ \d]{5} fails? +| {6}[a-z ]+ )"#
        + #" *(([\d.]+% )?until healed|at once|[\d.]+m?s)?"#,
      #" +([\d,]+\+?|all)"#,
    ]
    for (cell, form) in zip(cells, forms) {
      #expect(cell.wholeMatch(of: try Regex(form)) != nil, "'\(cell)' in\n\(page)")
    }
    #expect(row.titles.contains(cells[0].replacing("*", with: "").trimmed), "\(page)")
    #expect(cells[0].contains("*") || row.evidence?.basis != .generic, "\(page)")
    // The next line is another row, or the space below the table.
    #expect(lines[index + 1].contains(/^   \S|^ *$|has a caveat$/), "\(page)")
    #expect(heading.contains(/s {2,}at worst {2,}how long {2,}lost/), "\(page)")
  }

  @Test func strips_shareOneScale_andEndWhereTheHarmDoes() throws {
    var screen = try ScriptedScreen(product: "postgresql", nodes: "3", "workload.rate=30")
    let page = screen.text(after: "+5 x +0")
    let scale = try #require(page.firstMatch(of: /\ (0s +(\d+)s) +at worst/))
    let row = try #require(page.firstMatch(of: /primary dies[a-z, *]+ (\S+) +100% fail +(\d+)s/))
    let cell = Double(scale.2)! / Double(scale.1.count)
    #expect(row.1.wholeMatch(of: /▆+[▁-▅]?·+/) != nil, "\(page)")
    #expect(abs(cell * Double(row.1.count { $0 != "·" }) - Double(row.2)!) <= cell, "\(page)")
    #expect(
      page.contains(try Regex("center goes down +▆{\(scale.1.count)} +100% fail ")), "\(page)")
  }

  @Test func page_announcesItsAdvice_untilItIsThere() throws {
    var live = try LiveDashboard("default", ["workload.rate=10", "workload.keys=20"])
    live.play("+1 x")
    var slices = 0
    while !live.text.contains("try fix"), live.session.doBackgroundWork() {
      #expect(live.text.contains("Advice will follow"), "\(live.text)")
      slices += 1
      if slices % 20 == 0 || live.state.shownFailures?.isMeasured == true { live.session.draw() }
    }
    #expect(slices > 20 && !live.text.contains("Advice will follow"), "\(live.text)")
  }

  @Test func onlyThePageHasResults_andTypingFindsAFault() throws {
    var live = try Self.dashboard("postgresql")
    live.play("x")
    Self.measure(&live)
    #expect(live.text.contains(/primary dies.* 100% fail +2\ds/), "\(live.text)")
    live.play("k i l l")
    #expect(live.text.contains("Break something") && !live.text.contains("% fail"), "\(live.text)")
    live.play("Enter")
    #expect(live.state.top == nil && live.simulation.faults.map(\.action) == [.kill(host: "n1")])
  }

  @Test func fix_opensItsOwnPage_andEscReturns() throws {
    var live = try Self.dashboard("etcd", nodes: "2")
    live.play("x")
    Self.measure(&live)
    #expect(live.text.contains("You can't lose even one node."))
    live.play("1")
    Self.measure(&live)
    #expect(live.text.contains("3 nodes, with the fix"), "\(live.text)")
    #expect(live.text.contains("You can lose any one node, with "), "\(live.text)")
    live.play("Esc 2")
    #expect(live.session.activeLesson?.id == "three-of-five")
    live.play("Esc")
    #expect(live.text.contains("You can't lose even one node."), "\(live.text)")
    #expect(live.simulation.storageNodes.count == 2)
  }

  @Test func page_isAboutTheClusterAsItIsNow() throws {
    var live = try Self.dashboard("etcd")
    live.command("kill n1")
    live.play("+5 x")
    Self.measure(&live)
    #expect(live.text.contains("You can't lose even one node."), "\(live.text)")
  }

  @Test func form_mentionsPasting_andShowsBothKindsOfPostgreSQL() throws {
    var live = try LiveDashboard()
    live.play("O Enter")
    #expect(live.text.contains("or paste: nodetool status"))
    #expect(live.text.contains("PostgreSQL (Patroni)  Plain PostgreSQL"), "\(live.text)")
    live.play("Down Right")
    #expect(live.state.own.cluster.product.id == "postgresql-plain")
  }

  @Test func spikeThatTheBaselineHasToo_isNoHarmOfAFailure() throws {
    var screen = try ScriptedScreen(builtIn: "stampede")
    let page = screen.text(after: "+5 x +1")
    // The values that were cached at the start expire together, with or without a fault.
    var usual = try Simulation(screen.simulation.configuration)
    usual.run(until: .second(30))
    #expect(Diagnosis(wholeRun: usual).outcomes.failed > 0)
    for fault in ["clock skew", "is 10x slower", "50% of requests"] {
      #expect(page.contains(try Regex(fault + " +[·▁-▇]+ +unclear")), "\(page)")
    }
  }

  @Test func pageOfFailures_showsTheMasterWithTheMostRequests() throws {
    var screen = try ScriptedScreen(product: "redis-cluster", nodes: "6", "workload.rate=100")
    let page = screen.text(after: "+5 x +0")
    let row = try #require(page.firstMatch(of: /master dies or is wiped[ *·▁-▇]+ (\d+)%/))
    #expect(Int(row.1)! > 35, "\(page)")
    // The verdict agrees with the rows, both in its share of requests and in its lost writes.
    let verdict = try #require(screen.state.shownFailures?.verdict)
    #expect(verdict.support.contains("master dies, \(row.1)% of requests"), "\(verdict.support)")
    let lost = try #require(page.firstMatch(of: /Worst for data: (\d+) writes .* its peers/))
    #expect(page.contains(try Regex("partitioned from its peers .* \(lost.1)\\b")), "\(page)")
  }
}
