import ClusterSim
import ScenarioFiles
import Studies
import Testing

/// Panel 1 says which faults are active and what clients get.
@Suite struct HeadlineTests {
  @Test func fewWrites_areCounted() throws {
    var screen = try ScriptedScreen(builtIn: "scatter-gather")
    let text = screen.text(after: "+7 B +4 Down L +7")
    let writes = Diagnosis(screen.simulation).outcomes[.write]
    #expect(text.contains("\(writes.succeeded)/\(writes.total) ok"))
  }

  /// The failover ends in the middle of the period that panel 1 describes.
  @Test func failuresThatHaveStopped_areInThePast() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    let text = screen.text(after: "+3 L +12")
    let end = try #require(text.firstMatch(of: /failed, but none since 00:([\d.]+\d)/), "\(text)")
    let run = screen.simulation
    let history = try ExportedHistory(run.configuration, run.actionLog, until: run.now)
    let last = history.requests("requests", in: 0..<15).last(where: \.hasFailed)?.began ?? 0
    #expect((0..<0.25).contains(Double(end.1)! - last), "\(last)")
  }
}
