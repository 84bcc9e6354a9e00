import ClusterSim
import ScenarioFiles
import Studies
import Testing

/// The row "Why" blames what harms clients now, and nothing that merely happened nearby.
@Suite struct PresentCauseTests {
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

  /// The cache's one key expires every few seconds, so half a second can have no hit at all.
  @Test func hitRatio_isOfTheRequestsThatTheHeadlineDescribes() throws {
    var screen = try ScriptedScreen(small: Catalog.find("stampede", folder: nil))
    let text = screen.text(after: "+11 Down Y +9 P Enter +5")
    let ratio = try #require(text.firstMatch(of: /replicas │ east (\d+)%/), "\(text)")
    #expect(text.contains("97% fresh") && Int(ratio.1)! > 80, "\(text)")
  }
}
