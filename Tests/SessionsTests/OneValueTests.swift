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
      text.matches(of: /(?:failed|p99) +(\d[\d.]*(?:%|ms))/).prefix(2).map(\.1)
    }
    var screen = try ScriptedScreen(lesson: lesson)
    let before = numbers(screen.text(after: keys))
    let now = screen.simulation.now
    #expect(numbers(screen.text(after: next)) == before && before.count == 2)
    #expect(screen.simulation.now == now)
  }

  @Test func slowShare_agreesWithTheP99() throws {
    var screen = try ScriptedScreen(lesson: "url-shortener")
    let estimates = String(repeating: "Enter n Enter ", count: 4)
    let text = screen.text(after: estimates + "n Enter Enter n Enter n")
    let p99 = try #require(text.firstMatch(of: /p99 +(\d+)ms/).flatMap { Int($0.1) })
    #expect(text.contains("7 of 8") && text.contains("take over 100ms") == (p99 > 100), "\(text)")
  }

  @Test func peakOfAGrowingQueue_isItsLength() throws {
    var screen = try ScriptedScreen(lesson: "the-letter-can-wait")
    let text = screen.text(after: "2 Enter +1.3 + +30")
    let length = try #require(text.firstMatch(of: /([\d,]+) +queued/)).1
    #expect(text.contains("peak: \(length)"), "\(text)")
  }

  /// The heal comes just as the old primary's failure detector is about to be asked.
  @Test(arguments: [5, 15]) func deposedPrimary_staysDeposed_afterAHeal(seconds: Int) throws {
    var screen = try ScriptedScreen(lesson: "acknowledged-and-lost")
    _ = screen.text(after: "n Enter n Enter n Enter Enter P Enter +\(seconds) U +5")
    #expect(screen.simulation.leaderNames == ["n2"])
  }

  @Test func suspicionOfADeadNode_isNotCreditedToAPartition() throws {
    var screen = try ScriptedScreen(product: "scylladb", nodes: "a=3,b=2")
    let rows = screen.text(after: "+22 Down K +12 P Enter +13 6").split(separator: "\n")
    let row = try #require(rows.first { $0.contains("P partition a") && $0.contains("first") })
    #expect(!row.contains("suspected"))
  }

  @Test func lostWrite_keepsItsNumber_belowAConclusion() throws {
    var screen = try ScriptedScreen(lesson: "mongodb-2013")
    let text = screen.text(after: "2 Enter P Enter +10 U +15")
    let number = try #require(text.firstMatch(of: /write (\d+) is lost/).flatMap { UInt64($0.1) })
    #expect(screen.simulation.lostWrites.latest.contains { $0.value == number }, "\(text)")
  }

  @Test func enter_rightAfterAWrite_deliversItsMessage() throws {
    var screen = try ScriptedScreen(small: Catalog.find("sandbox", folder: nil))
    screen.expect("+1 w Enter +1", says: ["ok"], not: ["No message was held"])
    #expect(screen.simulation.heldMessageCount == 1)
  }

  @Test func why_rowsAddUpToItsSummary() throws {
    var screen = try ScriptedScreen(builtIn: "slow-store-backs-up")
    let text = screen.text(after: "+8 ':kill n3' Enter +9 ':kill n2' Enter +4 w")
    func number(_ digits: Substring) -> Int { Int(digits.filter(\.isNumber))! }
    let rows = text.matches(of: /│ *▶? +([\d,]+)  [A-Z]/).map { number($0.1) }
    let failed = try #require(text.firstMatch(of: /([\d,]+) requests failed/)).1
    #expect(rows.reduce(0, +) == number(failed) && rows.count > 2, "\(text)")
  }

  @Test func fixThatIsStillSought_isNotSaidToBeMissing() throws {
    var live = try LiveDashboard("default", [], width: 120, height: 40)
    live.play("+2 x 1")
    #expect(live.text.contains("had not been tried yet"), "\(live.text)")
  }

  /// All of the present failures have one cause.
  @Test func shareOfACause_besideALesson_isThatOfTheHeadline() throws {
    var screen = try ScriptedScreen(lesson: "who-scales-when")
    let text = screen.text(after: "Enter + +30 Enter Enter + +12 w")
    let headline = try #require(text.firstMatch(of: /(\d+%) of requests are failing/), "\(text)")
    let cause = try #require(text.firstMatch(of: /Service overloaded +(\d+%)/), "\(text)")
    #expect(cause.1 == headline.1)
  }

  /// The cache's one key expires every few seconds, so half a second can have no hit at all.
  @Test func hitRatio_isOfTheRequestsThatTheHeadlineDescribes() throws {
    var screen = try ScriptedScreen(small: Catalog.find("stampede", folder: nil))
    let text = screen.text(after: "+11 Down Y +9 P Enter +5")
    let ratio = try #require(text.firstMatch(of: /│ east [▆▁]+ (\d+)%/), "\(text)")
    #expect(text.contains("failed    3%") && Int(ratio.1)! > 80, "\(text)")
  }

  @Test func burstsRate_leavesTheTopRowAtOnce() throws {
    var screen = try ScriptedScreen(builtIn: "wars")
    let text = screen.text(after: "+2 L +4 B +7 H +4")
    let rate = try #require(text.firstMatch(of: /([\d,]+) req\/s/)).1.filter(\.isNumber)
    #expect(abs(Double(rate)! / screen.simulation.settings.workload.rate - 1) < 0.15)
  }

  @Test func fewWrites_areCounted() throws {
    var screen = try ScriptedScreen(
      builtIn: "one-ring", "workload.read_share=99%", "storage.r=1", "storage.w=3")
    let text = screen.text(after: "+1 ':kill n1, n2' Enter +7")
    let writes = Diagnosis(screen.simulation).outcomes[.write]
    #expect((1..<writes.total).contains(writes.failed) && writes.total < 20)
    #expect(text.contains(" \(writes.failed) of \(writes.total) writes"), "\(text)")
  }
}
