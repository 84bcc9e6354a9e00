import ClusterSim
import ScenarioFiles
import Studies
import Testing

/// `w` counts each request under the cause that it recorded.
@Suite struct WhyDialogTests {
  @Test func requestsStrandedByAPartition_haveTheirOwnRow() throws {
    var screen = try ScriptedScreen(product: "postgresql-plain", nodes: "a=3,b=3")
    // The partition strands only the requests of b, also those that were queued at n1.
    let text = screen.text(after: "+11 S +6 B +2 P Enter +8 w")
    let row = try #require(
      text.firstMatch(of: /([\d,]+) +Primary unreachable +0 +([\d,]+)/), "\(text)")
    #expect(row.1 == row.2 && text.contains("\(row.1) requests got no answer"), "\(text)")
  }

  /// The node is lossy and then gray, which the exercise must not give away.
  @Test func hiddenCauses_shareOneRow() throws {
    var screen = try ScriptedScreen(lesson: "night-box-office")
    let text = screen.text(after: "+4 L +5 Y +5 w")
    let shown = try #require(text.firstMatch(of: /([\d,]+) +Timeouts/), "\(text)").1
    let causes = Diagnosis(wholeRun: screen.simulation).failures.filter {
      [.packetLoss, .unresponsive, .slow].contains($0.kind)
    }
    #expect(causes.count > 1)
    #expect(Int(shown.filter(\.isNumber)) == causes.map(\.count).reduce(0, +), "\(text)")
  }

  /// The scenario kills two nodes at 15s, which hold requests that wait for the other side.
  @Test func requestsThatWereStuckAlready_areNotBlamedOnAKill() throws {
    var screen = try ScriptedScreen(builtIn: "federation")
    _ = screen.text(after: "+4 B +3 P Enter +9")
    let main = try #require(Diagnosis(screen.simulation).failures.first)
    #expect(main.kind == .noQuorum && main.share > 0.95)
  }

  @Test func lateRequests_addUpToTheHistory_withTheStaleOnes() throws {
    var screen = try ScriptedScreen(builtIn: "jepsen-riak")
    let text = screen.text(after: "+4 L +3 Down S +6 H +2 w")
    let counts = text.matches(of: /(\d+) (?:succeeded|were stale)/).map { Int($0.1)! }
    // The exported history has 105 operations that succeeded after more than 1s.
    #expect(counts.count == 2 && counts.reduce(0, +) == 105, "\(text)")
  }

  @Test func readsThatWaitAtTheCDN_haveTheCauseBehindIt() throws {
    var screen = try ScriptedScreen(builtIn: "web-shop")
    screen.expect("+15 ':kill service1' Enter +4", says: ["service1"])
    let causes = Diagnosis(screen.simulation).failures.map(\.kind)
    #expect(causes == [.unresponsive])
  }

  @Test func staleReadsAfterASplitBrain_areOfLostWrites() throws {
    var screen = try ScriptedScreen(builtIn: "split-brain")
    _ = screen.text(after: "+8 Down K +23")
    #expect(Diagnosis(screen.simulation).staleReads.map(\.kind) == [.lostWrite])
  }

  @Test func staleReadsOfAHealedPartition_areNotCalledReplicaLag() throws {
    var screen = try ScriptedScreen(builtIn: "cassandra")
    let text = screen.text(after: "+3 P Enter +10 a +10 U +15 w")
    func shown(_ title: String) throws -> Int {
      let row = try #require(text.split(separator: "\n").first { $0.contains(title) }, "\(text)")
      let count = try #require(row.firstMatch(of: /([\d,]+) +Stale/), "\(text)").1
      return Int(count.filter(\.isNumber))!
    }
    let (partition, lag) = (try shown("Stale: Partition"), try shown("Stale: Replica lag"))
    let history = try screen.history
    let during = history.requests("reads", in: 3..<23).count(where: \.isStale)
    #expect(partition <= during && partition > during * 9 / 10, "\(text)")
    #expect(lag >= history.requests("reads", in: 23..<37).count(where: \.isStale), "\(text)")
  }

  /// Most of the row's reads are from the partition, and too old to be kept.
  @Test func causeThatOutlastsAPartition_stillHasAnExample() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    let text = screen.text(after: "+3 P Enter +10 U +12 w")
    #expect(text.contains(/▶ +[\d,]+ +Stale: Cache/) && text.contains("show an example"), "\(text)")
  }

  @Test func pastCause_isDatedByItsLastRequest() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    let text = screen.text(after: "+4 K +12 w")
    let date = try #require(text.firstMatch(of: /No response[^\n]*last 00:(\d\d)/), "\(text)")
    let last = try screen.history.requests("requests", in: 0..<16).last(where: \.hasFailed)
    #expect(Int(date.1) == last.map { Int($0.began) })
  }
}
