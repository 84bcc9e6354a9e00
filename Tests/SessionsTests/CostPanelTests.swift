import CellUI
import ClusterSim
import Products
import ScenarioFiles
import Studies
import Testing

@testable import Dashboard

/// Panel 6 says what each action cost, and what it is compared with.
@Suite struct CostPanelTests {
  @Test func lostWrites_areThoseOfARunWithTheActionAndOneWithout() throws {
    let lost = try ["+2 +5", "+2 a +5"].map { keys in
      var screen = try ScriptedScreen(builtIn: "default")
      return (text: screen.text(after: keys), count: screen.simulation.loss.writes)
    }
    #expect(lost[1].count > lost[0].count)
    #expect(
      lost[1].text.contains("writes lost \(lost[0].count) → \(lost[1].count)"), "\(lost[1].text)")
  }

  @Test func lostWrites_stayWhenTheBaselineFallsBehind() throws {
    let pairs = try ["+3 B +12", "+3 B +16"].map { keys in
      var screen = try ScriptedScreen(builtIn: "global-write")
      return screen.text(after: keys).firstMatch(of: /writes lost \d+ → \d+/).map { String($0.0) }
    }
    #expect(pairs[0] != nil && pairs[0] == pairs[1], "\(pairs)")
  }

  @Test func shortestWordingOfLosses_hasTheirTotal() throws {
    var screen = try ScriptedScreen(builtIn: "split-brain")
    _ = screen.text(after: "+15")
    let lost = screen.simulation.lostWrites
    let wording = Losses.wordings(screen.simulation).last?.text ?? ""
    #expect(lost.count(.failover) < lost.count)
    #expect(wording.hasPrefix("\(lost.count) lost (\(lost.count(.failover)) in "), "\(wording)")
  }

  @Test func partOfTheLostWrites_isGivenWithTheirTotal() throws {
    var screen = try ScriptedScreen(builtIn: "split-brain")
    let text = screen.text(after: "+4 Down Down K +11 Down K +6 H +6 w")
    let lost = screen.simulation.lostWrites.count
    #expect(
      text.contains("of \(lost) lost writes are stranded"), "\(text)")
  }

  @Test func barThatIsTooNarrowForTwoHarms_keepsTheLarger() throws {
    var screen = try ScriptedScreen(builtIn: "write-back-loss")
    _ = screen.text(after: "+4 P Enter +6")
    let outcomes = Diagnosis(screen.simulation).outcomes
    #expect(outcomes[.read].stale > outcomes[.read].failed && outcomes[.read].failed > 0)
    var canvas = Canvas(width: 12, height: 1)
    OutcomeBar.draw(outcomes, of: .read, &canvas, 0, 0, width: 12)
    #expect(canvas.grid.line(0).contains(/^\d+% stale *$/), "\(canvas.grid.line(0))")
  }

  /// The run without the removal loses as many writes, once its gray node is healed.
  @Test func conflictsThatARemovalDecides_areNotItsCost() throws {
    var screen = try ScriptedScreen(product: "scylladb", nodes: "a=3,b=3", "workload.rate=600")
    screen.expect("+2 Down Y +7", says: ["+ lost"])
    let before = screen.simulation.loss.writes
    screen.expect("D +6", says: ["D remove n2"], not: ["writes lost"])
    #expect(screen.simulation.loss.writes >= before + 10)
  }

  /// The hot key causes most of the conflicts, which the burst's row must not count.
  @Test func lostWrites_areCountedUntilTheNextFault() throws {
    var screen = try ScriptedScreen(builtIn: "wars")
    let before = screen.text(after: "+5 B +3")
    let losses = try #require(
      before.firstMatch(of: /writes lost [\d,]+ → [\d,]+ in 3.0s/), "\(before)")
    screen.expect("H +5", says: [String(losses.0)])
  }

  /// The scenario kills n1 at 00:15, which is refused in the run and must happen in the baseline.
  @Test func plannedKillOfADeadNode_stillHappensWithoutTheUsersKill() throws {
    var screen = try ScriptedScreen(builtIn: "semi-sync-fallback")
    var without = try ScriptedScreen(builtIn: "semi-sync-fallback")
    let other = without.text(after: "+9 L +15")
    let fresh = try #require(other.firstMatch(of: /reads +(\d+% fresh)/), "\(other)").1
    let text = screen.text(after: "+9 L +4 K +11")
    #expect(text.firstMatch(of: /With the kill at 00:15 .*? (\d+% fresh)/)?.1 == fresh, "\(text)")
  }

  @Test func lossesAfterANewSetting_areNotTheEarlierFaults() throws {
    var screen = try ScriptedScreen(builtIn: "burst-overload")
    let rows = screen.text(after: "+2 B +5 a +2").split(separator: "\n").filter {
      $0.contains("writes lost")
    }
    #expect(rows.count == 1 && rows[0].contains("R=1 W=1"), "\(rows)")
  }

  @Test func lossesOfAPartition_includeThoseOfASlowConvergence() throws {
    var screen = try ScriptedScreen(product: "cassandra", nodes: "a=2,b=1")
    let text = screen.text(after: "+11 P Enter +27 U +60")
    let atHeal = try #require(text.firstMatch(of: /(\d+)(?: of \d+)? lost at the heal/), "\(text)")
      .1
    let inRow = try #require(text.firstMatch(of: /writes lost \d+ → (\d+)/), "\(text)").1
    #expect(Int(inRow)! >= Int(atHeal)!)
  }
}
