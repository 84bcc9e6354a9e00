import CellUI
import ClusterSim
import Formatting
import Testing

@testable import Dashboard
@testable import Dials

/// Sentences that settings or reachability once suggested are compared with the history of the run.
@Suite struct MeasuredWordsTests {
  private static func number(_ text: Substring) -> Double {
    Double(text.filter { $0 != "," })!
  }

  /// The percentage of the requests of these seconds that failed or had no answer.
  private static func unserved(
    _ screen: ScriptedScreen, _ noun: String = "requests", in period: Range<Double>
  ) throws -> Double {
    let history = try screen.history
    return history.percent("failed", of: noun, in: period)
      + history.percent("no answer", of: noun, in: period)
  }

  @Test(arguments: ["cassandra", "scylladb"])
  func partitionedReplicas_areNotUpToDate(name: String) throws {
    var screen = try ScriptedScreen(small: name)
    screen.expect("+3 P Enter +6", says: ["Quorum"], not: ["up to date"])
    let writes = try screen.history.requests("writes", in: 3.5..<8)
    #expect(writes.contains { $0.key == screen.state.followedKey && $0.outcome == .fresh })
  }

  @Test func replicas_haveNotCaughtUpWithADeadPrimary() throws {
    var screen = try ScriptedScreen(small: "redis")
    screen.expect("+3 P Enter +6 K +3", says: ["at risk"], not: ["caught up"])
    screen.expect("4", says: ["n2", "n3"], not: ["up to date"])
    #expect(try screen.history.requests("writes", in: 3.5..<9).contains { $0.outcome == .fresh })
  }

  @Test func dial_countsWhatIsNotServedAmongAllRequests() throws {
    var screen = try ScriptedScreen(product: "consul", nodes: "5")
    let text = screen.text(after: "+6 P Enter +12 4 +0")
    let row = try #require(
      text.split(separator: "\n").first { $0.hasPrefix(" not served") }, "\(text)")
    let shares = row.matches(of: /([\d.]+)%/).map { Self.number($0.1) }
    try #require(shares.count == 3 && !row.contains("writes"), "\(text)")
    _ = screen.text(after: "+5")
    #expect(abs(shares[1] - (try Self.unserved(screen, in: 18..<22))) < 5)
    // Stale mode answers the reads.
    #expect(shares.min()! < shares.max()! / 2)
  }

  @Test func requestsWithoutAnAnswer_doNotFailInTheZooms() throws {
    var screen = try ScriptedScreen(builtIn: "cassandra")
    let text = screen.text(after: "+3 P Enter +6 4 +0")
    #expect(text.contains("% not served") && !text.contains(/% fail/), "\(text)")
    #expect(try screen.history.percent("failed", of: "requests", in: 4..<8) == 0)
  }

  @Test func dial_saysThatItLeavesOutTheCache() throws {
    var screen = try ScriptedScreen(small: "write-back-loss")
    screen.expect("+5 K +2 4 Tab +0", says: ["database alone"])
  }

  @Test func tolerance_isNotPromisedForAReplicaThatHasLeft() throws {
    var screen = try ScriptedScreen(builtIn: "riak")
    screen.expect("+3 D +6 4 +0", says: ["R=QUORUM"], not: ["tolerates"])
    _ = screen.text(after: "Esc Down K +5")
    #expect(try Self.unserved(screen, in: 11..<13) > 90)
  }

  @Test func fullQuorum_isNotSaidToSettle() throws {
    var screen = try ScriptedScreen(small: "couchdb")
    screen.expect("+3 4 +0", says: ["R+W > N"], not: ["settles"])
    #expect(try Self.unserved(screen, in: 0..<2) == 0)
  }

  @Test func deadCache_isNotFilling() throws {
    var screen = try ScriptedScreen(small: "write-back-loss")
    screen.expect("+6 ':kill c-east' Enter +10 5 +0", says: ["is down"], not: ["so far;"])
  }

  @Test func overloadedDatabase_keepsItsLoad() throws {
    var screen = try ScriptedScreen(small: "default")
    screen.expect("+3 B +4 5", says: ["% busy"])
  }

  @Test func grayLeader_lightsNoTitle() throws {
    var screen = try ScriptedScreen(product: "etcd", nodes: "3")
    screen.expect("+3 Y +8", says: ["no answer"], not: ["see why"])
  }

  @Test func rangeOfHundreds_keepsItsNoun() {
    let draws = [497, 557].map { Figure.count($0) }
    #expect(Figure(draws: draws, in: .incidents(noun: "stale")).text == "~527 stale")
  }

  // MARK: A write's word

  @Test func kill_leavesOverwrittenWritesOverwritten() throws {
    var screen = try ScriptedScreen(builtIn: "cassandra")
    screen.expect("a +20", says: [" overwritten"], not: ["writes lost"])
    screen.expect("K +5", says: [" overwritten"], not: ["writes lost"])
    let lost = screen.simulation.lostWrites
    #expect(lost.count > 10 && lost.harmful == 0)
  }

  /// Each key that both sides wrote loses one side's last write, and a heal loses no other.
  @Test func partition_losesAWriteOfEachKeyThatBothSidesWrote() throws {
    var screen = try ScriptedScreen(builtIn: "default", "workload.read_share=50%")
    let text = screen.text(after: "+2 P Enter a +8 U +8")
    let shown = try #require(text.firstMatch(of: /([\d,]+)\+? writes lost/), "\(text)")
    let (count, keys) = (Self.number(shown.1), Double(screen.simulation.overwrittenWrites))
    #expect(keys > 20 && abs(count - keys) <= keys / 4, "\(count) lost, \(keys) keys")
    #expect(Int(count) == screen.simulation.lostWrites.harmful)
  }

  // MARK: No dead end

  @Test func divergedNode_namesTheKeyThatRepairsIt() throws {
    var screen = try ScriptedScreen(small: "postgres")
    screen.expect("+3 P Enter +35 U +15", says: ["n1 has diverged", "r reinitializes it"])
    screen.expect("Right U", says: ["n1 has diverged: r reinitializes it."])
    screen.expect("r +20", says: ["n1 replica"], not: ["diverged"])
    #expect(screen.simulation.replicaGroups[0].allSatisfy { $0.isRunning && !$0.isDivergent })
    #expect(try Self.unserved(screen, in: 53..<72) == 0)
  }

  @Test func shortHarm_staysInTheHeadline() throws {
    var screen = try ScriptedScreen(small: "default")
    let text = screen.text(after: "+8 K +6")
    let shown = try #require(
      text.firstMatch(of: /n1 is down\. (\d+) (?:requests )?(?:failed|not served)/), "\(text)")
    let harmed = try screen.history.requests("requests", in: 0..<13).count {
      [.failed, .noAnswer].contains($0.outcome)
    }
    #expect(harmed > 0 && Int(shown.1) == harmed)
  }

  @Test func twoRuns_areComparedFromTheirFirstDifference() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    let text = screen.text(after: "+3 P Enter +5 a +6 V +0")
    #expect(text.contains("apart since 00:08.0") && text.contains("no changes"), "\(text)")
    let failed = try #require(text.firstMatch(of: /│ +failed +([\d.]+)%/), "\(text)")
    let real = try screen.history.percent("failed", of: "requests", in: 8..<14)
    #expect(abs(Self.number(failed.1) - real) < 2)
  }
}
