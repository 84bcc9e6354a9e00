import CellUI
import ScenarioFiles
import Sessions
import Testing

/// A figure shows its point on the screen on which it opens.
@Suite struct FigureScreenTests {
  @Test(arguments: [
    ("ring-of-64", "60 walks clockwise to A (0), B (16), C (32)."),
    ("dynamo-figure2", "K at 45 walks clockwise to B (50), C (60), D (0)."),
    ("dynamo-figure3", "D1 D2 D3 (Sx 2, Sy 1) and D1 D2 D4 (Sx 2, Sz 1)"),
    ("ddia-9-6", "not linearizable"), ("ddia-5-3", "stale"), ("ddia-5-10", "repair: 2"),
    ("gossip-merge", "keeps"), ("stale-set", "stale"), ("belady-anomaly", "3 hits and 9 misses"),
  ])
  func figure_opensOnItsPoint(name: String, point: String) throws {
    var dashboard = try HeadlessDashboard(name, [], size: Size(width: 80, height: 24))
    dashboard.settle()
    let grid = dashboard.draw()
    let rows = (0..<grid.height).map { y in
      String(String.UnicodeScalarView((0..<grid.width).map { grid[$0, y].scalar }))
    }
    let words = rows.joined(separator: " ").split(separator: " ").joined(separator: " ")
    #expect(words.contains(point), "\(rows.joined(separator: "\n"))")
  }

  @Test func figure9_6_canBePlayedFromThePrompt_releasedAndUndone() throws {
    var screen = try ScriptedScreen(
      yaml: "nodes: 3\nstorage: {read_repair: false}\nworkload: {rate: 0}")
    screen.expect(
      ":write_x_as_writer_holding_n2_n3 +1 :read_x_as_first_from_n1_n2 +1 "
        + ":read_x_as_second_from_n2_n3 +1 :messages +1",
      says: ["writer", "second", "1, held", "after 1 was read", "release 2 held"])
    screen.expect("e +1", says: ["ok, W=2"], not: ["release 2 held"])
    screen.expect("u +0.1", says: ["release 2 held"], not: ["ok, W=2"])
  }

  @Test func join_showsTheOneRangeThatMoves() throws {
    var screen = try ScriptedScreen(builtIn: "ring-of-64")
    screen.expect("Space +5", says: ["The range 1 to 8 moved from B to E.", "B→E 8"])
  }

  @Test func openMenu_findsAFigureBySourceAndNumber() throws {
    var screen = try ScriptedScreen(yaml: "nodes: 1\nworkload: {rate: 0}")
    screen.expect("O 9 - 6", says: ["Textbook figures", "figure 9-6"], not: ["figure 2"])
  }
}
