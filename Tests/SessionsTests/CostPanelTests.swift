import CellUI
import ClusterSim
import Products
import ScenarioFiles
import Sessions
import Studies
import Testing

@testable import Dashboard

/// Panel 6 says what each action cost, and what it is compared with.
@Suite struct CostPanelTests {
  @Test func lostWrites_areThoseOfARunWithTheActionAndOneWithout() throws {
    let lost = try ["+2 +5", "+2 a +5 6"].map { keys in
      var screen = try ScriptedScreen(builtIn: "default")
      return (text: screen.text(after: keys), count: screen.simulation.loss.writes)
    }
    #expect(lost[1].count > lost[0].count)
    #expect(
      lost[1].text.contains("writes overwritten \(lost[0].count) → \(lost[1].count)"),
      "\(lost[1].text)")
  }

  @Test(arguments: [(80, 24), (120, 30), (120, 40), (160, 48)])
  func staleReads_haveOneFigure_andTheKeysOneRow(width: Int, height: Int) throws {
    var dashboard = try HeadlessDashboard("default", [], size: Size(width: width, height: height))
    _ = try ExplanationCheck(&dashboard, after: "+3 P Enter +5 a +6")
    let screen = dashboard.draw().text
    let panel = screen.split(separator: "\n").drop { !$0.contains("─ 6 ") }.dropLast()
    let text = panel.joined(separator: "\n")
    let headline = try #require(
      screen.firstMatch(of: /(\d+)% (?:of reads|stale +0 lost)/), "\(screen)"
    ).1
    #expect(text.matches(of: /(\d+)% stale/).map(\.1) == [headline], "\(screen)")
    #expect(!text.contains(/stale \S+ →|U heal/), "\(text)")
    #expect(screen.contains(/─ 6 CAP trade-off .* V both runs/), "\(screen)")
    #expect(text.contains("toward CP") == (width >= 100), "\(text)")
  }

  @Test(arguments: [(80, 3, "PK"), (80, 5, "PKt"), (120, 3, "PtK"), (120, 5, "PKt")])
  func suggestions_keepTheMostUsefulThatFit(width: Int, height: Int, keys: String) throws {
    let scene = Scene(try ScriptedScreen(builtIn: "default").simulation, AppState())
    var canvas = Canvas(width: width, height: height)
    Suggestions.draw(Suggestions.faults(scene), &canvas)
    #expect(canvas.grid.text.matches(of: /\s(\w)  \w/).map(\.1).joined() == keys)
  }

  @Test func lostWrites_stayWhenTheBaselineFallsBehind() throws {
    let pairs = try ["+3 B +12 6", "+3 B +16 6"].map { keys in
      var screen = try ScriptedScreen(builtIn: "global-write")
      return screen.text(after: keys).firstMatch(of: /writes overwritten \d+ → \d+/).map {
        String($0.0)
      }
    }
    #expect(pairs[0] != nil && pairs[0] == pairs[1], "\(pairs)")
  }

  @Test(arguments: [true, false]) func lostWrites_haveOneFigure(isSmall: Bool) throws {
    var screen = try isSmall ? ScriptedScreen(small: "split-brain") : .init(builtIn: "split-brain")
    for keys in ["+16", "+8"] {
      let text = screen.text(after: keys)
      let figures = text.matches(of: /([\d,]+)\+? (?:more |writes? )?lost(?! \d)/).map(\.1)
      // The headline repeats the figure of panel 1.
      let count = Substring("\(screen.simulation.lostWrites.count)")
      #expect(figures == [count, count], "\(text)")
    }
  }

  @Test func partOfTheLostWrites_isGivenWithTheirTotal() throws {
    var screen = try ScriptedScreen(builtIn: "split-brain")
    let text = screen.text(after: "+4 Down Down K +11 Down K +6 H +6 w")
    let lost = screen.simulation.lostWrites.count
    #expect(
      text.contains("of \(lost) lost writes are stranded"), "\(text)")
  }

  /// The run without the removal loses as many writes, once its gray node is healed.
  @Test func conflictsThatARemovalDecides_areNotItsCost() throws {
    var screen = try ScriptedScreen(
      product: "scylladb", nodes: "a=3,b=3", "workload.rate=600", "storage.relay_writes=false",
      "client.discovery=reconnect", "client.down_after=1200ms")
    screen.expect("+2 Down Y +7", says: ["+ overwritten"])
    let before = screen.simulation.loss.writes
    screen.expect("D +6 6", says: ["D remove n2"])
    #expect(!screen.text(after: "").contains(/writes (lost|overwritten) [\d,]+ →/))
    #expect(screen.simulation.loss.writes >= before + 10)
  }

  /// The hot key causes most of the conflicts, which the burst's row must not count.
  @Test func lostWrites_areCountedUntilTheNextFault() throws {
    var screen = try ScriptedScreen(builtIn: "wars")
    let before = screen.text(after: "+5 B +3 6")
    let losses = try #require(
      before.firstMatch(of: /writes overwritten [\d,]+ → [\d,]+ in 3s/), "\(before)")
    screen.expect("H +5", says: [String(losses.0)])
  }

  @Test func lossesAfterANewSetting_areNotTheEarlierFaults() throws {
    var screen = try ScriptedScreen(builtIn: "burst-overload")
    let rows = screen.text(after: "+2 B +5 a +2 6").split(separator: "\n").filter {
      $0.contains(/writes overwritten [\d,]+ →/)
    }
    #expect(rows.count == 1 && rows[0].contains("R=1 W=1"), "\(rows)")
  }

  @Test func lossesOfAPartition_includeThoseOfASlowConvergence() throws {
    var screen = try ScriptedScreen(product: "cassandra", nodes: "a=2,b=1")
    _ = screen.text(after: "+11 P Enter +27")
    _ = screen.text(after: "U")
    // The run's own count at each second after the heal, and whether a conflict is still to be lost.
    var seconds: [(lost: Int, isSettled: Bool)] = []
    for _ in 0..<30 {
      seconds.append(
        (screen.simulation.lostWrites.harmful, !screen.simulation.hasUnsettledConflicts))
      _ = screen.text(after: "+1")
    }
    let text = screen.text(after: "6")
    let row = try #require(text.firstMatch(of: /writes lost \d+ → (\d+) in (\d+)s/), "\(text)")
    let settled = try #require(seconds.firstIndex { $0.isSettled })
    let end = Int(row.2)! - 27
    #expect(settled > 5 && (settled...settled + 1).contains(end), "\(settled) \(text)")
    #expect(Int(row.1) == seconds[end].lost && seconds[end].lost > 50, "\(text)")
  }

  @Test func headlineAndCost_beginWithTheSameRequests() throws {
    var screen = try ScriptedScreen(builtIn: "default", "cache.enabled=false", "workload.rate=200")
    let text = screen.text(after: "+4 Y +2")
    let zoom = screen.text(after: "6")
    let cost = try #require(zoom.firstMatch(of: /first 1s: failed 0% → (\d+%)/), "\(zoom)").1
    #expect(text.contains("\(cost) of requests"), "\(text)")
  }

  @Test func p99ThatRisesByHalf_isACost() throws {
    var screen = try ScriptedScreen(builtIn: "slow-node")
    let text = screen.text(after: "+7 H +6 K +9")
    let pair = try #require(text.firstMatch(of: /first 6s: p99 \d+ms → (\d+)ms/), "\(text)")
    let counted = try #require(try screen.history.latency(0.99, in: 15..<21, pendingSince: 21))
    #expect(abs(Double(pair.1)! - 1000 * counted) <= 1.5)
  }

  @Test func countOfLostWritesThatWillRise_isALowerBound() throws {
    var screen = try ScriptedScreen(product: "scylladb", nodes: "3", "workload.rate=600")
    let counts = try ["+11 P Enter +9 Y +9 Down K +7", "+8"].map { keys in
      let text = screen.text(after: keys)
      return try #require(text.firstMatch(of: /(\d+)(\+?) (?:writes )?lost( so far)?/), "\(text)")
    }
    #expect(counts[0].2 == "+" || counts[0].3 != nil)
    #expect(Int(counts[0].1)! < Int(counts[1].1)!)
  }

  @Test func burstWithoutSteadyTraffic_isRefused() throws {
    var screen = try ScriptedScreen(small: "jepsen-cassandra")
    screen.expect("+2 B", says: ["no steady traffic"])
    #expect(screen.simulation.actionLog.isEmpty)
  }

  @Test func repeatedFault_goesOnBeingMeasured() throws {
    var screen = try ScriptedScreen(small: "cache-loss")
    let text = screen.text(after: "+3 L +3 L +6 6")
    let pair = try #require(text.firstMatch(of: /first 8s: failed 0% → (\d+)%/), "\(text)")
    let run = screen.simulation
    let history = try ExportedHistory(run.configuration, run.actionLog, until: run.now)
    #expect(abs(Double(pair.1)! - history.percent("failed", of: "requests", in: 3..<11)) <= 0.5)
  }

  @Test func itemsThatAHealthyClusterLost_areNoCostOfAFault() throws {
    var screen = try ScriptedScreen(small: "jepsen-riak-healthy")
    _ = screen.text(after: "+6")
    let early = screen.simulation.items.lost
    screen.expect(
      "Down Down K +2 P Enter +4 Down Y +5",
      says: ["at least \(early) items lost, \(early) before any fault", "% stale"])
  }
}
