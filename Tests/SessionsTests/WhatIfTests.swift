import ClusterSim
import Studies
import Testing

/// The runs that `w` lists are the runs that a user gets by not pressing a key.
@Suite struct WhatIfTests {
  /// A script, and for each name on the screen the actions that its run lacks, by their order.
  private static let cases: [(scenario: String, keys: String, omissions: [String: [Int]])] = [
    (
      "default", "+3 P Enter +4 Down K +5 Down Y +6",
      [
        "without the partition": [0], "without kill n2": [1], "without gray n3": [2],
        "only kill n2": [0, 2], "without any fault": [0, 1, 2],
      ]
    ),
    (
      "bigger-server", "+2 H +3 Y +5",
      ["without the hot key": [0], "without gray n1": [1], "without any fault": [0, 1]]
    ),
    (
      "burst-overload", "+8 B +4 K +7",
      ["without 2 bursts": [0, 2], "without kill n1": [1]]
    ),
  ]

  /// A new run of the screen's cluster, without the actions of these indexes.
  private func history(of run: Simulation, without omitted: [Int]) throws -> ExportedHistory {
    var configuration = run.configuration
    configuration.actions = []
    let actions = run.pastActions.indices.filter { !omitted.contains($0) }.map {
      TimedAction(at: run.pastActions[$0].at, action: run.pastActions[$0].action)
    }
    return try ExportedHistory(configuration, actions, until: run.now + .seconds(2))
  }

  @Test(arguments: cases.indices)
  func shares_areThoseOfTheHistoryOfASeparateRun(index: Int) throws {
    let (scenario, keys, omissions) = Self.cases[index]
    var screen = try ScriptedScreen(builtIn: scenario)
    let table = screen.whatIfs(after: keys)
    let diagnosis = Diagnosis(screen.simulation)
    let requests = diagnosis.experience.harms[0].requests?.plural ?? "requests"
    for (name, omitted) in omissions {
      let expected = try history(of: screen.simulation, without: omitted).percent(
        "fail or wait", of: requests, in: diagnosis.start.seconds..<diagnosis.end.seconds)
      #expect(abs(try #require(table[name], "\(table)")[0] - expected) <= 1, "\(name): \(table)")
    }
  }

  /// Requests went to n1 for a few seconds after each kill. The slow n5 is harmless.
  @Test func pastCause_hasItsShareInEveryRun() throws {
    var screen = try ScriptedScreen(builtIn: "default", "cache.enabled=false", "workload.rate=200")
    let table = screen.whatIfs(after: "+2 ':slow n5 x2' Enter +1 K +12")
    let period = 0..<Diagnosis(screen.simulation).end.seconds
    for (name, omitted) in ["the real run": [], "without slow n5": [0], "without kill n1": [1]] {
      let expected = try history(of: screen.simulation, without: omitted).percent(
        "failed", of: "requests", in: period)
      let shown = try #require(table[name], "\(table)")
      #expect(
        shown.count == 1 && abs(shown[0] - expected) <= 0.5 && (shown[0] > 0) == (omitted != [1]),
        "\(table)")
    }
  }

  /// The scenario restarts n2 at 18s and promotes it at 22s, which the second kill prevents.
  @Test func promotionThatAFaultPrevents_happensWithoutIt() throws {
    var screen = try ScriptedScreen(builtIn: "semi-sync-fallback")
    screen.expect("+3 Down K +9 P Enter +6 K +8", says: ["100% "])
    let table = screen.whatIfs(after: "")
    #expect(table["without kill n2"]?[0] ?? 100 < 100, "\(table)")
  }

  /// A wipe stops a running node, so a run that kept it would still have a fault.
  @Test func wipeOfADeadNode_isOmittedWithItsKill() throws {
    var screen = try ScriptedScreen(product: "redis-cluster", nodes: "3")
    screen.expect("+5 K +5 ':wipe n1' Enter +8 H +8", says: ["% of "])
    #expect(screen.whatIfs(after: "")["without any fault"]?[0] == 0)
  }

  @Test func lessonThatHidesItsFault_hasNoWhatIfRuns() throws {
    var screen = try ScriptedScreen(lesson: "night-box-office")
    screen.expect("+4 L +5 Y +5 w", says: ["Timeouts"], not: ["the real run"])
  }
}
