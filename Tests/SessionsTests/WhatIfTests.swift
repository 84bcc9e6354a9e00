import ClusterSim
import ScenarioFiles
import Studies
import Testing

/// The what-if runs that `w` quotes are the runs that a user gets by not pressing a key.
@Suite struct WhatIfTests {
  /// A script, and for each name on the screen the actions that its run lacks, by their order.
  private static let cases: [(scenario: String, keys: String, omissions: [String: [Int]])] = [
    (
      "default", "+3 P Enter +4 Down K +5 Down Y +6",
      ["the partition": [0], "kill n2": [1], "gray n3": [2], "any fault": [0, 1, 2]]
    ),
    ("bigger-server", "+2 H +3 Y +5", ["the hot key": [0], "gray n1": [1], "any fault": [0, 1]]),
    ("burst-overload", "+8 B +4 K +7", ["the bursts": [0, 2], "kill n1": [1]]),
  ]

  @Test(arguments: cases.indices)
  func shares_areThoseOfTheHistoryOfASeparateRun(index: Int) throws {
    let (scenario, keys, omissions) = Self.cases[index]
    var screen = try ScriptedScreen(builtIn: scenario)
    let table = screen.whatIfs(after: keys)
    let run = screen.simulation
    let diagnosis = Diagnosis(run)
    var configuration = run.configuration
    configuration.actions = []
    for (name, omitted) in omissions {
      let actions = run.pastActions.indices.filter { !omitted.contains($0) }.map {
        TimedAction(at: run.pastActions[$0].at, action: run.pastActions[$0].action)
      }
      let history = try ExportedHistory(configuration, actions, until: run.now + .seconds(2))
      let period = diagnosis.start.seconds..<diagnosis.end.seconds
      let shown = try #require(table["without " + name], "\(table)").percents
      for (measure, share) in zip(diagnosis.measures, shown) where measure != .stale {
        let requests = measure.harm(in: diagnosis.outcomes).requests?.plural ?? "requests"
        let expected = history.percent("failed or waited", of: requests, in: period)
        #expect(abs(share - expected) <= 1, "\(name): \(table)")
      }
    }
  }

  /// Either fault alone makes every quorum need the lossy n1.
  @Test func faultsThatStandInForEachOther_areOmittedTogether() throws {
    var screen = try ScriptedScreen(builtIn: "power-failure")
    let table = screen.whatIfs(after: "+12 L +5 P Enter +8 Down Down K +9")
    #expect(table["without the partition"]?.percents == [100], "\(table)")
    #expect(table["without the partition and kill n3"]?.percents[0] ?? 100 < 50, "\(table)")
  }

  /// The scenario restarts n2 at 18s and promotes it at 22s, which the second kill prevents.
  @Test func promotionThatAFaultPrevents_happensWithoutIt() throws {
    var screen = try ScriptedScreen(builtIn: "semi-sync-fallback")
    screen.expect("+3 Down K +9 P Enter +6 K +8", says: ["100% of requests"], not: ["repeats"])
    let table = screen.whatIfs(after: "")
    #expect(table["without any kill of n2"]?.percents[0] ?? 100 < 100, "\(table)")
  }

  @Test(arguments: [
    ("scatter-gather", "+5 P Enter +3 Down Y +3 K +5", "Without the partition"),
    ("bigger-server", "+3 Down Y +3 K +7", "If n2 stayed gray"),
  ])
  func barAndTable_haveOneValue(scenario: String, keys: String, run: String) throws {
    var screen = try ScriptedScreen(builtIn: scenario)
    let dashboard = screen.text(after: keys)
    let line = dashboard.split(separator: "\n").first { $0.hasPrefix(" " + run) }
    let bar = try #require(line?.firstMatch(of: /(\d+)% failed/), "\(dashboard)")
    let table = screen.whatIfs(after: "")
    let row = try #require(table[run.lowercased()], "\(table)")
    #expect(abs(Double(bar.1)! - row.percents[0]) <= 1, "\(dashboard)")
  }

  @Test func endedFaultUnderPacketLoss_isNotBlamedByChance() throws {
    var screen = try ScriptedScreen(builtIn: "lagging-replica")
    let table = screen.whatIfs(after: "+12 S +6 H +8 L +4")
    #expect(table["without lossy n1"]?.percents[0] == 0, "\(table)")
    #expect(!table.keys.contains { $0.hasPrefix("without slow n3") }, "\(table)")
  }

  @Test func lessonThatHidesItsFault_hasNoWhatIfRuns() throws {
    var screen = try ScriptedScreen(lesson: "night-box-office")
    screen.expect("+4 L +5 Y +5 w", says: ["Timeouts"], not: ["What-if"])
  }

  /// n3 is an async replica, so only the slow master delays requests.
  @Test func slowness_isBlamedOnTheFaultWithoutWhichItIsGone() throws {
    var screen = try ScriptedScreen(product: "redis", nodes: "5", "workload.rate=600")
    let text = screen.text(after: "+11 S +5 Down Down S +4 B +12")
    let shown = try #require(text.firstMatch(of: /Without slow n1, ([\d.]+)% take over/), "\(text)")
    let run = screen.simulation
    let others = run.pastActions.dropFirst().map { TimedAction(at: $0.at, action: $0.action) }
    let history = try ExportedHistory(run.configuration, others, until: run.now + .seconds(1))
    #expect(abs(Double(shown.1)! - history.percent("slow", of: "requests", in: 30..<32)) <= 1)
    #expect(!text.contains("n3 is slow and"), "\(text)")
  }

  /// Under packet loss, any other order of the planned kill's events gives other figures.
  @Test func whatIfAfterAPlannedFault_isTheRunWithoutTheKey() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    let table = screen.whatIfs(after: "+10 Down Down L +2 Down Down Y +3")
    let shown = try #require(table["without gray n5"], "\(table)").percents[0]
    let run = screen.simulation
    let loss = run.pastActions.filter { $0.action.degradation == .lossy }.map {
      TimedAction(at: $0.at, action: $0.action)
    }
    let history = try ExportedHistory(run.configuration, loss, until: run.now + .seconds(2))
    #expect(abs(shown - history.percent("failed", of: "requests", in: 12.125..<14)) <= 1)
  }

  @Test func faultThatHelps_hasItsRun() throws {
    var screen = try ScriptedScreen(builtIn: "split-brain")
    let table = screen.whatIfs(after: "+4 Down S +3 H +5 Down Down K +4")
    #expect(table["without kill n4"]?.cause == "Stale primary", "\(table)")
  }

  /// Without the slow node, about 17% fail in every second but the two that the table is about.
  @Test func runThatIsInALullOfPacketLoss_isLeftOut() throws {
    var screen = try ScriptedScreen(builtIn: "skewed-clocks")
    let table = screen.whatIfs(after: "+10 L +3 S +6 B +6")
    #expect(table["without lossy n1"] != nil && table["without slow n1"] == nil, "\(table)")
  }

  @Test func runWithoutTwoKillsOfOneNode_saysSo() throws {
    var screen = try ScriptedScreen(builtIn: "semi-sync-fallback")
    let table = screen.whatIfs(after: "+7 S +3 Down Down K +3 K +2")
    // The planned kill of n1 at 15s hits a few requests in flight.
    var configuration = screen.simulation.configuration
    configuration.actions.removeAll { [.kill(host: "n2"), .kill(host: "n3")].contains($0.action) }
    let without = try ExportedHistory(
      configuration, [screen.simulation.actionLog[0]], until: .second(17))
    let shown = try #require(table["without any kill of n2 or n3"], "\(table)")
    #expect(abs(shown.percents[0] - without.percent("failed", of: "requests", in: 13..<15)) < 0.3)
  }

  /// The scenario slows n2 at 15s, which the real run refuses because n2 is dead.
  @Test func runWithoutAKill_hasThePlannedFaultOfItsNode() throws {
    var screen = try ScriptedScreen(builtIn: "slow-store-backs-up")
    let table = screen.whatIfs(after: "+12 Down K +7 P Enter +5 Down Down K +8")
    let run = screen.simulation
    let without = try ExportedHistory(
      run.configuration, Array(run.actionLog.dropFirst()), until: .second(34))
    let shown = try #require(table["without kill n2 (then slow)"], "\(table)").percents
    #expect(abs(shown[0] - without.percent("failed", of: "writes", in: 30..<32)) <= 1)
  }

  /// The scenario makes n2 gray at 15s too.
  @Test func runWithoutAFault_lacksItsPlannedRepeat() throws {
    var screen = try ScriptedScreen(builtIn: "gray-failure")
    let table = screen.whatIfs(after: "+5 Down Y +4 Down K +12")
    #expect(table["without gray n2"]?.percents[0] == 0, "\(table)")
  }

  /// No read is stale without the promotion, because none is answered.
  @Test func runThatTradesOneHarmForAnother_showsBoth() throws {
    var screen = try ScriptedScreen(builtIn: "semi-sync-fallback")
    let table = screen.whatIfs(after: "+12 B +8 Down Down K +7")
    #expect(table["without the promotion of n2"]?.percents == [0, 100], "\(table)")
  }
}
