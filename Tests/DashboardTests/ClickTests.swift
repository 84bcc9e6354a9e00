import CellUI
import ClusterSim
import Formatting
import Testing

@testable import Dashboard

/// Everything that looks like a button can be clicked, and lists can be scrolled to both ends.
@Suite struct ClickTests {
  /// Clicks `offset` columns into the first occurrence of `text` on the screen.
  private static func click(
    _ bench: inout ReducerBench, _ text: String, offset: Int = 0,
    _ action: MouseEvent.Action = .click
  ) throws {
    let size = bench.context.size
    let grid = Fixture.draw(bench.simulation, bench.state, width: size.width, height: size.height)
      .grid
    let lines = (0..<grid.height).map(grid.line)
    let y = try #require(lines.firstIndex { $0.contains(text) }, "no '\(text)' on the screen")
    let range = try #require(lines[y].firstRange(of: text))
    bench.press(
      .mouse(MouseEvent(action, x: lines[y][..<range.lowerBound].columns + offset, y: y)))
  }

  @Test func keysInAPanel_canBeClicked() throws {
    var bench = ReducerBench()
    try Self.click(&bench, "P  partition the network")
    #expect(bench.state.top?.kind == .partition)
    bench.press(.escape)
    // The label next to a key is clickable too.
    try Self.click(&bench, "t  learn CAP", offset: 9)
    #expect(bench.state.top?.kind == .lessons)
    bench.press(.escape)
    try Self.click(&bench, "K  kill n1")
    #expect(bench.host("n1")?.state == .killed)
    // The action list now shows that K was pressed. That entry is not a button.
    try Self.click(&bench, "K kill n1")
    #expect(bench.host("n1")?.state == .killed)
  }

  @Test func title_opensTheZoom_andTheTopRowLeadsBack() throws {
    var bench = ReducerBench()
    try Self.click(&bench, "4 Quorum", offset: 4)
    #expect(bench.state.focus == .quorum && bench.state.isZoomed)
    bench.press(".")
    try Self.click(&bench, "Leaderless")
    #expect(bench.state.stack.count == 1 && !bench.state.isPaused)
  }

  @Test func valueOfADial_firstClickPreviews_secondChooses() throws {
    var bench = ReducerBench()
    bench.press("5")
    try Self.click(&bench, "60s")
    #expect(bench.commands.isEmpty && bench.state.dial.preview != nil)
    try Self.click(&bench, "60s")
    #expect(bench.simulation.settings.cache.ttl == .seconds(60))
  }

  @Test func rowOfADialog_firstClickSelects_secondOpens() throws {
    var bench = ReducerBench()
    bench.press(",")
    try Self.click(&bench, "storage.w ", offset: 3)
    #expect(bench.state.top?.kind == .settings && bench.state.line == nil)
    // The list has not moved under the pointer.
    try Self.click(&bench, "storage.w ", offset: 3, .doubleClick)
    #expect(bench.state.line?.input.text == "set storage.w ")
    bench.press(.escape, .escape, "P")
    try Self.click(&bench, "n1 can't reach any", .doubleClick)
    #expect(bench.commands == [.inject(.partition(.isolate(node: "n1")))])
  }

  @Test func keysOfADialog_canBeClicked() throws {
    var bench = ReducerBench()
    bench.press("w")
    try Self.click(&bench, "Tab consistency guarantees", offset: 6)
    #expect(bench.state.top?.kind == .consistency)
    try Self.click(&bench, "Esc close")
    #expect(bench.state.overlays.map(\.kind) == [.why])
  }

  @Test func list_homeEndAndPages() throws {
    var bench = ReducerBench()
    let overlay = Overlay(.settings)
    let count = overlay.settings(Scene(bench.simulation, bench.state)).count(bench.context.size)
    bench.press(",", .end)
    #expect(bench.state.top?.row == count - 1)
    bench.press(.home)
    #expect(bench.state.top?.row == 0)
    // PgDn moves by the visible rows, and never skips one.
    bench.press(.pageDown)
    let page = try #require(bench.state.top?.row)
    #expect((11..<count).contains(page))
    // End scrolls the last line to the bottom and no further, so a single Up scrolls back.
    bench.press(.escape)
    bench.context.size = Size(width: 80, height: 12)
    bench.state.focus = .cache
    bench.press("d", .end)
    let end = try #require(bench.state.top?.row)
    bench.press(.up)
    #expect(end > 0 && bench.state.top?.row == end - 1)
  }

  @Test func chartAndEvents_showTheClusterAtThatTime() throws {
    var bench = ReducerBench(try Fixture.cluster(seconds: 30, actions: [(20, .kill(host: "n3"))]))
    bench.context.size = Size(width: 200, height: 50)
    func target() -> Double? {
      guard case .seek(let offset)? = bench.commands.first else { return nil }
      return (bench.simulation.now + offset).seconds
    }
    try Self.click(&bench, "↑kill n3")
    #expect(target().map { abs($0 - 20) < 0.5 } == true && bench.state.isPaused)
    bench.press("6")
    try Self.click(&bench, "00:20  K")
    #expect(target() == 20)
    bench.press("1")
    // Clicking "now" does not seek.
    try Self.click(&bench, "now", offset: 2)
    #expect(target() == nil)
  }
}
