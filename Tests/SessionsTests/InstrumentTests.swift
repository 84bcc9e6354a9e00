import ClusterSim
import Testing

@testable import Sessions

/// The instruments agree with each other, and with the run.
@Suite struct InstrumentTests {
  private static func text(_ keys: String, of name: String = "default") throws -> String {
    var screen = try ScriptedScreen(small: name)
    return screen.text(after: keys + " +0")
  }

  @Test func firstScreen_offersTheInstrumentOfALastingCause() throws {
    #expect(try !Self.text("+3").contains("see why"))
    #expect(try !Self.text("+3 P Enter +1.5").contains("see why"))
    #expect(try Self.text("+3 P Enter +10").contains("4 see why"))
    #expect(try Self.text("+3 ':set cache.invalidate none' Enter +8").contains("5 see why"))
  }

  @Test(arguments: ["+5", "+5 C +1", "+5 P Enter +6"])
  func databaseReads_areTheSameInThePanelAndItsZoom(_ keys: String) throws {
    let panel = try #require(
      try Self.text(keys).firstMatch(of: /([\d,]+)\/s (go )?to the database/))
    let zoom = try Self.text(keys + " 5")
    #expect(zoom.contains("\(panel.1) reads/s ▶ database"), "\(zoom)")
    let ratio = try #require(zoom.firstMatch(of: /cache (\d+%) hit/))
    let sentence = try #require(zoom.firstMatch(of: /(\d+%) (of reads never reach|so far;)/))
    #expect(sentence.1 == ratio.1)
  }

  @Test func ringPreview_namesTheReplicasThatTheValueGives() throws {
    var screen = try ScriptedScreen(small: "default")
    let preview = screen.text(after: "+1 2 Tab Right")
    var configuration = screen.simulation.configuration
    configuration.settings.ring.scheme = .modulo
    let cluster = try Simulation(configuration)
    let names = cluster.replicas(ofKey: "user:1").map { cluster.host($0).name }
    #expect(preview.contains("user:1 would be on \(names.joined(separator: " "))."), "\(preview)")
  }

  @Test func heartbeatTree_holdsStill_andFollowsTheFaults() throws {
    func tree(_ keys: String) throws -> String {
      var screen = try ScriptedScreen(builtIn: "default")
      let rows = screen.text(after: keys + " +0").split(separator: "\n")
      return rows.drop { !$0.contains("Who believes what") }.prefix(11).map { $0.dropFirst(50) }
        .joined(separator: "\n")
    }
    #expect(try tree("+3 3").contains("All 8 knew after"))
    #expect(try tree("+3 3 +1") == tree("+3 3 +1 +1 +1"))
    #expect(try tree("+3 3 +1 Down").contains("How n2's heartbeat spread"))
    #expect(try tree("+3 K +20 3").contains("How n1's last heartbeat spread"))
    #expect(try tree("+3 P Enter 3").contains("It didn't reach n6, n7 and n8."))
    #expect(try tree("+3 3 +1 K +1 [ [ [").contains("How n1's heartbeat spread"))
  }

  /// With a fanout of 1, the tree is at its deepest.
  @Test(arguments: [1, 3])
  func heartbeatTree_saysWhenEachNodeKnew(fanout: Int) throws {
    var live = try LiveDashboard(
      "default", ["workload.rate=20", "membership.fanout=\(fanout)"], width: 160, height: 48)
    live.play("+3 3 +1")
    live.settle()
    let spread = try #require(live.session.workspace.drawCache.heartbeat)
    #expect(spread.arrivals.count == 7)
    for arrival in spread.arrivals {
      let name = live.simulation.host(arrival.node).name
      let said = try #require(
        live.text.matches(of: /▶ (n\d) ([\d.]+)(m?s)/).first { $0.1 == name }, "\(live.text)")
      let seconds = Double(said.2)! / (said.3 == "ms" ? 1000 : 1)
      #expect(abs(seconds - arrival.delay.seconds) <= (said.3 == "ms" ? 0.001 : 0.05), "\(name)")
    }
  }

  @Test func nodesDial_opensAClusterOfThatSize_withoutTheFaults() throws {
    var live = try LiveDashboard("default", ["workload.rate=20"])
    live.play("+1 K 3 Tab Tab Tab Right Enter")
    let locations = live.simulation.storageViews.map(\.location)
    #expect([0, 1].map { location in locations.count { $0 == location } } == [20, 12])
    #expect(live.simulation.nodesUp == 32 && live.text.contains("▸32"), "\(live.text)")
    live.play("b")
    #expect(live.simulation.nodesUp == 7)
  }

  @Test func ringZoom_offersTheHotKey() throws {
    #expect(try Self.text("+1 2").contains("H hot key"))
  }

  @Test func quorumPicture_withoutTraffic_showsYourOwnRequests() throws {
    let keys = "':set workload.rate 0' Enter ':write user:1 via n1' Enter +1 "
    #expect(try Self.text(keys + "4").contains("no read since"))
    let text = try Self.text(keys + "':read user:1 via n7' Enter +1 4")
    // The write stands in the first frame, which is the east, and the read in the second.
    #expect(
      text.contains(/\n │ +1\. writes new/) && text.contains(/│ +2\. reads  ✓ fresh +│ *\n/),
      "\(text)")
    #expect(text.contains("Your requests.") && !text.contains("Quorum test"), "\(text)")
  }
}
