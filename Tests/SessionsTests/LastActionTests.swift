import ClusterSim
import MessageDiagrams
import ScenarioFiles
import TestSupport
import Testing

@testable import Dashboard

/// The headline states, and only panel 6 says what the last action added.
@Suite struct LastActionTests {
  private static func headline(_ text: String) -> Substring { text.split(separator: "\n")[1] }

  /// Plays the README's steps with ten timings for each seed, which share their start.
  @Test(arguments: UInt64(0)..<Depth.seeds(quick: 1, thorough: 5))
  func firstMinute_showsWhatTheReadmeSays(seed: UInt64) throws {
    var random = RandomStream(seed: seed, purpose: 1)
    func wait(_ least: Int, _ most: Int) -> String {
      "+\(Double(10 * least + random.below(10 * (most - least))) / 10)"
    }
    let lostWrites = /[1-9]\d*\+? (writes )?lost/
    var start = try ScriptedScreen(small: Catalog.find("default", folder: nil))
    start.expect(
      "\(wait(1, 4)) P Enter \(wait(5, 9))", says: ["% of requests", " refuse  R=2 W=2"])
    for _ in 0..<2 {
      var healed = start
      let available = healed.text(after: "\(wait(0, 2)) a \(wait(4, 8))")
      #expect(available.contains(/answer  R=1 W=1 .*% stale.* now/), "\(available)")
      let text = healed.text(after: "U +3")
      #expect(text.contains(lostWrites), "\(text)")
      for _ in 0..<5 {
        var screen = healed
        var text = screen.text(after: "\(wait(0, 4)) K \(wait(5, 7))")
        while !text.contains("No requests are failing") {
          try #require(screen.simulation.now < .second(60), "\(text)")
          text = screen.text(after: "+1")
        }
        let headline = Self.headline(text)
        #expect(headline.contains(/n1 is down\. (\d+ requests? failed\. )?No\b/), "\(text)")
        #expect(!headline.contains("lost"), "\(text)")
        // With R=1, a cache can be filled with an old value, and any harm comes first.
        let isStale = text.contains(/stale +[1-9]\d*% of reads \(cache\)/)
        let why = ["Why  Every key still has"] + (isStale ? ["Why  Cache:"] : [])
        #expect(why.contains { text.contains($0) }, "\(text)")
        #expect(text.contains(lostWrites), "\(text)")
        screen.expect(". +0", says: ["gossip about n1", "suspect"], not: ["is lost"])
      }
    }
  }

  @Test func faultThatAddsFailures_showsBothShares() throws {
    var screen = try ScriptedScreen(builtIn: "one-ring", "cache.enabled=false", "workload.rate=200")
    let text = screen.text(after: "+1 P Enter +6 ':kill n2' Enter ':kill n7' Enter +6 6")
    let shares = try #require(
      text.firstMatch(of: /kill n7 +in its first 5s: failed (\d+)% → (\d+)%/), "\(text)")
    #expect(Int(shares.2)! > Int(shares.1)! && (40...65).contains(Int(shares.1)!), "\(text)")
  }

  @Test func withoutErrors_messagesTellTheFaultsStory() throws {
    var quiet = try ScriptedScreen(builtIn: "default", "workload.rate=0")
    quiet.expect("+5 K +8 .", says: ["gossip about n1", "suspect"])
    var slow = try ScriptedScreen(product: "postgresql", nodes: "a=3")
    slow.expect("+2 S +3 .", says: [" took ", "while n1 is 10 times slower"])
    var cut = try LiveDashboard(
      "lagging-replica", ["workload.rate=20", "replication.reads=primary"])
    cut.play("+1 P Down Enter +6 .")
    #expect(cut.state.messageView?.query.subject == .gossip(cut.simulation.storageNodes[2]))
  }
}
