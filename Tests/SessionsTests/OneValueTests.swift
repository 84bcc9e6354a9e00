import ScenarioFiles
import Studies
import Testing

/// One thing has one value on a screen, and keeps it while the clock stands still.
@Suite struct OneValueTests {
  @Test(arguments: [
    ("pacelc", "2 Enter a +15", "w"),
    ("one-big-server", "0 Enter K +15 Enter 3 Enter + +15", "Enter"),
    ("grow", "1 Enter +60 > +90", "Enter"),
  ])
  func clientsPanel_afterAConclusion_keepsItsNumbers(lesson: String, keys: String, next: String)
    throws
  {
    func numbers(_ text: String) -> [Substring] {
      text.matches(of: /(?:reads|p99) +(\d[\d.]*(?:%|ms))/).prefix(2).map(\.1)
    }
    var screen = try ScriptedScreen(lesson: lesson)
    let before = numbers(screen.text(after: keys))
    let now = screen.simulation.now
    #expect(numbers(screen.text(after: next)) == before && before.count == 2)
    #expect(screen.simulation.now == now)
  }

  @Test func peakOfAGrowingQueue_isItsLength() throws {
    var screen = try ScriptedScreen(lesson: "the-letter-can-wait")
    let text = screen.text(after: "2 Enter +1.3 + +30")
    let length = try #require(text.firstMatch(of: /([\d,]+) +queued/)).1
    #expect(text.contains("peak: \(length)"), "\(text)")
  }

  @Test func packetLossBySetting_isNamed_andHasOneWindowForMedians() throws {
    var screen = try ScriptedScreen(lesson: "the-lost-letter")
    screen.expect("3 Enter + +20", says: ["2% packet loss.", "median"], not: ["No faults", "p50"])
  }

  @Test func dialThatSetsTwoTimeouts_listsBoth() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+5 3 z Right Enter +2 Esc", says: ["suspect_after 5s, dead_after 5s"])
  }

  @Test func hotKey_amongQueries_claimsNoShareOfTheTraffic() throws {
    var screen = try ScriptedScreen(builtIn: "scatter-gather")
    screen.expect("+2 H +3", says: ["One key is hot."], not: ["of the traffic"])
  }

  @Test func nodeThatReturnsBehindAPartition_hasNotRecovered() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    screen.expect("+10 P Enter +8 P Enter +9", says: ["diverged"], not: ["recovered from"])
  }

  @Test func lossInAFailover_keepsItsTime_whenTheOldPrimaryReturns() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    screen.expect("+12 4 z +1", says: ["another crash loses"], not: ["the failover loses"])
    for keys in ["Esc +3", "+6"] { screen.expect(keys, says: ["in the failover at 00:13"]) }
  }

  @Test func why_blamesTheFaultsOfItsOwnRequests() throws {
    var cache = try ScriptedScreen(builtIn: "write-back-loss")
    cache.expect("+4 B +4 P Enter +8 w", says: ["had been lost (kill c-east)"])
    var web = try ScriptedScreen(builtIn: "web-tier")
    web.expect("+2 B +3 A +5 Down Down K +8 w", says: ["(kill n3, kill web2)"])
  }

  /// The heal comes just as the old primary's failure detector is about to be asked.
  @Test(arguments: [5, 15]) func deposedPrimary_staysDeposed_afterAHeal(seconds: Int) throws {
    var screen = try ScriptedScreen(lesson: "two-captains")
    _ = screen.text(after: "Enter P Enter +\(seconds) U +5")
    #expect(screen.simulation.leaderNames == ["n2"])
  }

  @Test func formerLeader_hasNotBeenWithoutALeaderWhileItLed() throws {
    var screen = try ScriptedScreen(lesson: "three-of-five")
    let text = screen.text(after: "Enter K +1 Down K +20 Enter +1 Enter Down K +20")
    #expect(text.contains("no leader for 343ms"), "\(text)")
  }

  @Test func replacedLeader_isNotSaidToBeMissing() throws {
    var screen = try ScriptedScreen(small: Catalog.find("shard-split", folder: nil))
    screen.expect("+5 D +9 K +3", says: ["the old one"], not: ["No leader: n2 is down"])
    screen.expect("w", says: ["since 00:"])
  }

  @Test func writeThatTwoNodesHave_isNotOnlyOnOne() throws {
    var screen = try ScriptedScreen(lesson: "mongodb-2013")
    screen.expect("2 Enter P Enter +10 U +15", says: ["stranded on n1"], not: ["only on"])
  }

  @Test func webTierThatKeepsUp_isNotCalledFull() throws {
    var screen = try ScriptedScreen(lesson: "grow")
    screen.expect(
      "2 Enter +25 A +25 Enter 2 Enter +25 A A A +30", says: ["web4"],
      not: ["no free worker", "full:"])
  }

  @Test func interview_keepsItsQuestionsOnTheScreen() throws {
    var screen = try ScriptedScreen(lesson: "url-shortener")
    screen.expect(".", says: ["1 of 8"], not: ["─ Messages"])
  }

  @Test func suspicionOfADeadNode_isNotCreditedToAPartition() throws {
    var screen = try ScriptedScreen(product: "scylladb", nodes: "a=3,b=2")
    let rows = screen.text(after: "+22 Down K +12 P Enter +13").split(separator: "\n")
    let row = try #require(rows.first { $0.contains("P partition a") && $0.contains("first") })
    #expect(!row.contains("suspected"))
  }

  @Test func why_givesEarlierFailuresNoLaterReason() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    screen.expect(
      "+3 P Enter +4 K +2 Down K +3 w", says: ["The node responsible"], not: ["No replica can get"])
  }
}
