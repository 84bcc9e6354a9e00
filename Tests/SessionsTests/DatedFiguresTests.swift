import ClusterSim
import ScenarioFiles
import Testing

/// The figures that cover another time than panel 1's agree with the run's history.
@Suite struct DatedFiguresTests {
  private func history(of screen: ScriptedScreen) throws -> ExportedHistory {
    let run = screen.simulation
    return try ExportedHistory(run.configuration, run.actionLog, until: run.now)
  }

  @Test func failuresSinceAnUnmeasuredKill_areALowerBound() throws {
    var screen = try ScriptedScreen(builtIn: "shard-split")
    let text = screen.text(after: "+3 K +18")
    let bound = try #require(text.firstMatch(of: /rising: (\d+)% so far/), "\(text)")
    let counted = try history(of: screen).percent("failed", of: "requests", in: 20..<21)
    #expect(abs(Double(bound.1)! - counted) <= 1)
    #expect(text.contains("Main cause since 00:20.0: No quorum."), "\(text)")
  }

  @Test func pastCause_isDatedByItsLastRequest() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    let text = screen.text(after: "+4 K +12 w")
    let date = try #require(text.firstMatch(of: /No response[^\n]*last sent 00:(\d\d)/), "\(text)")
    let last = try history(of: screen).requests("requests", in: 0..<16).last(where: \.hasFailed)
    #expect(Int(date.1) == last.map { Int($0.began) })
  }

  @Test func lullUnderPacketLoss_isComparedOverALongerPeriod() throws {
    var screen = try ScriptedScreen(product: "riak", nodes: "east=3,west=2", "workload.rate=600")
    let table = screen.whatIfs(after: "+7 Down Y +3 L +2 L +9")
    let shown = try #require(table["the real run"], "\(table)").percents
    screen.expect("", says: ["sent 00:12-00:20"])
    let counted = try history(of: screen).percent("fail or wait", of: "requests", in: 12..<20)
    #expect(shown.count == 1 && abs(shown[0] - counted) <= 1, "\(table)")
  }

  @Test func p99ThatRisesByHalf_isACost() throws {
    var screen = try ScriptedScreen(builtIn: "slow-node")
    let text = screen.text(after: "+7 H +6 K +9")
    let pair = try #require(text.firstMatch(of: /first 6.0s: p99 \d+ms → (\d+)ms/), "\(text)")
    let counted = try #require(try history(of: screen).latency(0.99, in: 15..<21, pendingSince: 21))
    #expect(abs(Double(pair.1)! - 1000 * counted) <= 1.5)
  }
}
