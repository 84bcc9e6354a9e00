import CellUI
import ClusterSim
import Formatting
import MessageDiagrams
import Products
import ScenarioFiles
import Studies
import TestSupport
import Testing

@testable import Dashboard
@testable import Sessions

/// Checks that `.` opens on what the headline reports, and draws what isn't happening.
@Suite struct MessageEvidenceTests {
  private static let scenarios = Catalog.names.filter {
    $0 != "thousand-nodes" && $0 != "sandbox" && !Catalog.onCallShifts.contains($0)
  }

  private static func product(_ id: String, nodes: String = "3", _ changes: String...) throws
    -> LiveDashboard
  {
    var cluster = UserCluster()
    try cluster.apply(product: id)
    try cluster.apply(nodes: nodes)
    return try LiveDashboard(
      cluster.scenario().applying(overrides: ["workload.rate=100"] + changes))
  }

  /// Plays the keys, waits for the diagram and returns its selected row.
  private static func row(after keys: String, _ live: inout LiveDashboard) -> MessageRow? {
    live.play(keys)
    live.session.workspace.updateMessageView(slices: .max)
    live.session.draw()
    return live.state.messageView.flatMap { view in
      view.selection.map { view.content!.lines[$0].last }
    }
  }

  /// The kinds of harm that a headline names as present. A count of earlier failures is none.
  private static func harms(in headline: String) -> [MessageRow.Harm] {
    let text = headline.replacing("No requests are failing", with: "").replacing(
      "failure", with: ""
    ).replacing(/requests? failed\./, with: "")
    let words: [(MessageRow.Harm, [String])] = [
      (.failed, ["fail"]), (.waiting, ["wait", "no answer"]), (.stale, ["stale"]),
    ]
    return words.filter { $1.contains { text.contains($0) } }.map(\.0)
  }

  @Test(arguments: UInt64(0)..<Depth.seeds(quick: 1, thorough: 8))
  func selectedRow_isWhatTheHeadlineReports(batch: UInt64) throws {
    var reported = 0
    for seed in batch * 28..<(batch + 1) * 28 {
      var random = RandomStream(seed: seed, purpose: 1)
      let turn = Int(seed / 2)
      let name =
        seed.isMultiple(of: 2)
        ? Self.scenarios[turn % Self.scenarios.count] : Product.all[turn % Product.all.count].id
      let nodes = name == "redis-cluster" ? "a=3,b=3" : random.pick(["3", "a=2,b=1", "a=3,b=2"])
      var live = try seed.isMultiple(of: 2) ? LiveDashboard(name) : Self.product(name, nodes: nodes)
      let faults = ["K", "K", "Y", "S", "L", "B", "P Enter", "P Enter", "a P Enter", "K Down K"]
      var keys = "+2 \(random.pick(faults)) +\(random.pick([1.5, 2, 3, 4, 6, 9]))"
      if random.chance(1, 3) {
        keys += " \(random.pick(faults + ["U", "U", "U"])) +\(2 + random.below(4))"
      }
      live.play(keys)
      guard live.state.overlays.isEmpty else { continue }
      let forks = live.session.timeline.counterfactuals
      let scene = Scene(live.simulation, live.state, lesson: nil, counterfactuals: forks)
      let headline = Headline(scene).phrase().text
      let row = Self.row(after: ".", &live)
      let story = "\(name) \(nodes) \(keys): \(headline)\n\(live.text)"
      let rows = try #require(live.state.messageView?.content?.diagram.rows, "\(story)")
      #expect(rows.allSatisfy { !$0.explanation.isEmpty }, "\(story)")
      let harms = Self.harms(in: headline)
      // A request that was late has been served, so only a waiting one can be shown as harmed.
      guard !harms.isEmpty, harms != [.waiting] || scene.diagnosis.stalledCount > 0 else {
        continue
      }
      reported += 1
      #expect(row?.harm.map(harms.contains) == true, "\(story)")
    }
    #expect(reported >= 10)
  }

  /// At this rate, the trace of the waiting request has left the ring of recent traces.
  @Test func aWaitingRequest_endsAtTheSilentHost_andThenFails() throws {
    var live = try Self.product("postgresql", "observe.traces=64")
    let waiting = try #require(Self.row(after: "+2 Y +4 .", &live))
    #expect(waiting.harm == .waiting && waiting.receiver == live.simulation.hostID(named: "n1"))
    #expect(waiting.explanation.contains("n1 is up, but dropping requests"))
    #expect(Self.row(after: "Space +15", &live)?.harm == .failed, "\(live.text)")
  }

  @Test func aRequestThatItsServerLost_waitsForThatServer() throws {
    var killed = try Self.product("couchdb", nodes: "a=3,b=3", "workload.rate=600")
    var healed = try Self.product("etcd")
    let orphan = try #require(Self.row(after: "+3 ':outage a' Enter +3 .", &killed))
    #expect(
      orphan.harm == .waiting && orphan.explanation.contains(/n1 (is|and n\d are) dead/),
      "\(killed.text)")
    let dropped = try #require(Self.row(after: "+2 Y +3 U +2 .", &healed))
    #expect(dropped.explanation.contains("n1 lost the request"), "\(healed.text)")
  }

  @Test func aDiagramThatFallsBehind_saysSo_andThenSkipsAhead() throws {
    var live = try LiveDashboard("default", ["workload.rate=100"])
    _ = Self.row(after: "+1 . Space", &live)
    live.session.timeline.advance(to: .second(60))
    live.session.draw()
    #expect(live.text.contains("s behind"), "\(live.text)")
    live.session.timeline.advance(to: .second(240))
    live.session.draw()
    #expect(live.state.messageView?.query.from == .second(240) && !live.text.contains("behind"))
  }

  @Test(arguments: [
    ("postgresql", "the lease expires in"), ("mysql", "nobody promotes a replica"),
    ("kafka", "the voters wait"),
  ])
  func aFailoverThatHasNotBegun_saysWhatItWaitsFor(product: String, words: String) throws {
    var live = try Self.product(product)
    let row = Self.row(after: "+2 K +4 . Tab", &live)
    #expect(row?.isOngoing == true && live.text.contains(words), "\(live.text)")
    #expect(live.text.contains("voter") == (product != "mysql") && !live.text.contains("gossip"))
    live.command("messages gossip n1")
    #expect(live.state.line?.error != nil)
  }

  @Test func aFinishedFailover_saysWhatTheLogsCost() throws {
    var live = try Self.product("postgresql", "workload.read_share=0%")
    live.play("+2")
    live.command("partition peers n1")
    live.play("+30")
    let missing = NumberFormat.count(try #require(live.simulation.failovers.first?.missing))
    #expect(Self.row(after: ".", &live)?.harm == .lostWrite, "\(live.text)")
    let row = Self.row(after: "Tab", &live)
    #expect(
      row?.explanation.contains("\(missing) acknowledged writes are lost") == true, "\(live.text)")
  }

  @Test func equalFailures_shareOneRow() throws {
    var live = try Self.product("mysql", "workload.keys=1")
    live.play("+0.2 K +6")
    live.command("messages key user:1")
    _ = Self.row(after: "", &live)
    let failures = try #require(live.state.messageView?.content).diagram.rows.filter {
      $0.harm == .failed
    }
    #expect(failures.count <= 4 && failures.map(\.count).reduce(0, +) > 500, "\(live.text)")
  }

  @Test func onABusyCluster_theFirstWWritesAKeyOfItsOwn() throws {
    var live = try LiveDashboard("default", ["workload.rate=50"])
    live.play("+2 . w Right r")
    #expect(
      live.simulation.actionLog.map(\.action) == [
        .write(key: "mine", via: "east"), .read(key: "mine", via: "west"),
      ])
  }

  @Test func onAQuietCluster_theLastKeyOpens() throws {
    var live = try LiveDashboard(
      Scenario.read(
        Array("workload: {rate: 0}\ncluster: {nodes: 3}\nactions: [{at: 1s, write: cart}]".utf8),
        file: "cart.yaml"))
    _ = Self.row(after: "+5 .", &live)
    #expect(live.state.messageView?.query.subject == .key("cart"))
  }

  /// Rows that were settled while the view was open are those of a diagram that is made at once.
  @Test func aDiagramThatGrows_drawsTheSameRequests() throws {
    var live = try LiveDashboard("default", ["workload.rate=300"])
    _ = Self.row(after: "+1 . Space" + String(repeating: " +0.5", count: 12), &live)
    let view = try #require(live.state.messageView)
    var whole = MessageReplay(view.query, of: live.session.timeline)
    while !whole.advance(along: live.session.timeline) {}
    func responses(_ diagram: MessageDiagram?) -> [Int]? {
      diagram?.rows.filter { $0.outcome != nil }.map(\.id).suffix(20)
    }
    #expect(responses(view.content?.diagram)?.count == 20)
    #expect(responses(view.content?.diagram) == responses(whole.takeDiagram()))
  }
}
