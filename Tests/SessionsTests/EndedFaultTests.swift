import Testing

/// A fault that is over keeps the blame for what it did, and gets none for what happens now.
@Suite struct EndedFaultTests {
  @Test func burstsRate_leavesTheTopRowAtOnce() throws {
    var screen = try ScriptedScreen(builtIn: "wars")
    let text = screen.text(after: "+2 L +4 B +7 H +4")
    let rate = try #require(text.firstMatch(of: /([\d,]+) req\/s/)).1.filter(\.isNumber)
    #expect(abs(Double(rate)! / screen.simulation.settings.workload.rate - 1) < 0.15)
  }
}
