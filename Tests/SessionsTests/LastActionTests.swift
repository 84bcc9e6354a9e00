import ClusterSim
import MessageDiagrams
import ScenarioFiles
import Testing

@testable import Dashboard

/// The headline states, and only panel 6 says what the last action added.
@Suite struct LastActionTests {
  private static func headline(_ text: String) -> Substring { text.split(separator: "\n")[1] }

  /// Plays the README's steps with 50 timings, of which ten share each start.
  @Test(arguments: 0..<5 as Range<UInt64>)
  func firstMinute_showsWhatTheReadmeSays(seed: UInt64) throws {
    var random = RandomStream(seed: seed, purpose: 1)
    func wait(_ least: Int, _ most: Int) -> String {
      "+\(Double(10 * least + random.below(10 * (most - least))) / 10)"
    }
    var start = try ScriptedScreen(small: Catalog.find("default", folder: nil))
    start.expect("\(wait(1, 4)) P Enter \(wait(5, 9))", says: ["% of requests", " CP"])
    for _ in 0..<2 {
      var healed = start
      let available = healed.text(after: "\(wait(0, 2)) a \(wait(4, 8))")
      #expect(available.contains(/Now .*% stale.* AP/), "\(available)")
      let text = healed.text(after: "U +3")
      #expect(text.contains(/\d+\+? lost at the heal/), "\(text)")
      for _ in 0..<5 {
        var screen = healed
        var text = screen.text(after: "\(wait(0, 4)) K \(wait(5, 7))")
        while !text.contains("No requests are failing") {
          try #require(screen.simulation.now < .second(60), "\(text)")
          text = screen.text(after: "+1")
        }
        let headline = Self.headline(text)
        #expect(headline.contains("n1 is down. No ") && !headline.contains("lost"), "\(text)")
        #expect(text.contains("Why  Every key still has"), "\(text)")
        #expect(text.contains(/\d+\+? lost at the heal/), "\(text)")
        screen.expect(". +0", says: ["gossip about n1", "suspect"], not: ["is lost"])
      }
    }
  }

  @Test func harmlessFault_isNotBlamedForAPartition() throws {
    var screen = try ScriptedScreen(builtIn: "default", "cache.enabled=false", "workload.rate=200")
    screen.expect(
      "+1 P Enter +6 :delay_n1_2ms +4",
      says: ["Partitioned, and n1", "No quorum: ", "Without the partition"])
  }

  @Test func fault_isNotBlamedForItemsThatAreLostAnyway() throws {
    var screen = try ScriptedScreen(
      builtIn: "default", "storage.engine=multi-primary", "cache.enabled=false",
      "workload.rate=100",
      "workload.read_share=50%", "workload.read_modify_write=true", "workload.keys=30")
    screen.expect("+5", says: [" items lost"])
    let text = screen.text(after: ":delay_n1_1ms +6")
    #expect(text.contains(/What it cost .*\d+ appended items lost/), "\(text)")
    #expect(!text.contains(/delay.*lost/), "\(text)")
  }

  /// West's web servers can't reach the new session store in time, with or without the outage.
  @Test func endedOutage_isNotBlamedForLaterTimeouts() throws {
    var screen = try ScriptedScreen(
      builtIn: "default", "path.web.servers=2", "network.between=110ms", "workload.rate=30",
      "workload.keys=10")
    screen.expect(
      "+1 :outage_west +2 :add_session-store +2 U +20", says: ["Distance"], not: ["sent earlier"])
  }

  @Test func appendsWhoseReadsFail_areNotCalledFine() throws {
    var screen = try ScriptedScreen(
      builtIn: "default", "storage.n=1", "storage.r=1", "storage.w=1", "cache.enabled=false",
      "workload.read_modify_write=true", "workload.read_share=50%", "workload.rate=200")
    screen.expect(
      "+1 :kill_n1 +6", says: ["of reads are failing."], not: ["are fine"])
  }

  @Test func faultThatAddsFailures_showsBothShares() throws {
    var screen = try ScriptedScreen(builtIn: "default", "cache.enabled=false", "workload.rate=200")
    let text = screen.text(after: "+1 P Enter +6 :kill_n2 :kill_n7 +6")
    let shares = try #require(
      text.firstMatch(of: /kill n7 +first 5.0s: failed (\d+)% → (\d+)%/), "\(text)")
    #expect(Int(shares.2)! > Int(shares.1)! && (40...65).contains(Int(shares.1)!), "\(text)")
  }

  @Test func withoutErrors_messagesTellTheFaultsStory() throws {
    var quiet = try ScriptedScreen(builtIn: "default", "workload.rate=0")
    quiet.expect("+5 K +8 .", says: ["gossip about n1", "suspect"])
    var slow = try ScriptedScreen(product: "postgresql", nodes: "a=3")
    slow.expect("+2 S +3 .", says: [" took ", "while n1 is 10 times slower"])
    var cut = try LiveDashboard(
      "lagging-replica", ["workload.rate=20", "replication.reads=primary"])
    cut.play("+1 P Enter +6 .")
    #expect(cut.state.messageView?.query.subject == .gossip(cut.simulation.storageNodes[2]))
  }

  @Test func keyOfASickShard_isNotServed() throws {
    var screen = try ScriptedScreen(product: "kafka", nodes: "a=3")
    let text = screen.text(after: "+2 L +12")
    #expect(text.contains(/3\/3, \d\d?% in time/), "\(text)")
  }

  @Test func quorumLargerThanTheRing_isNotBlamedOnDeadNodes() throws {
    var screen = try ScriptedScreen(
      yaml:
        "cluster: {nodes: 3}\nworkload: {rate: 50}\nstorage: {read_level: all, write_level: all}")
    screen.expect("+1 D +6", says: ["the ring has only 2 nodes", "2/2 ✗ no quorum"])
  }

  @Test func raftLearners_areNoVoters() throws {
    var screen = try ScriptedScreen(
      yaml: """
        cluster: {nodes: 5, members: {n4: {votes: false}, n5: {votes: false}}}
        storage: {engine: raft, shards: 1, n: 5}
        workload: {rate: 50}
        """)
    screen.expect("+2", says: ["2 of 3 nodes must agree"])
  }
}
