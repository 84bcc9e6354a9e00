import CellUI
import ClusterSim
import Platform
import ScenarioFiles
import Studies
import Testing

@testable import Dashboard
@testable import Dials
@testable import Sessions

/// What belongs to a cluster goes and comes back with it, and nothing else does.
@Suite struct WorkspaceTests {
  /// In each script, the second fault gets the number that the partition had.
  @Test(arguments: ["Z 1 +1 S", "{ 1 Space +1 S"])
  func quorumGrid_inAnotherRun_isMeasuredAgain(_ restart: String) throws {
    var live = try LiveDashboard("default", ["workload.rate=50"])
    func failedWithMajorities() throws -> Double {
      live.play("4")
      live.settle()
      live.play("1")
      let dial = QuorumPanel.dials(live.simulation)[0]
      let figures = live.session.workspace.zooms.dial.figures(
        of: dial, in: live.simulation)
      let present = try #require(dial.present(in: live.simulation.settings))
      return try #require(figures[present].first?.value)
    }
    live.play("+2 P Enter +2")
    #expect(try failedWithMajorities() > 0.1)
    live.play(restart + " +2")
    #expect(try failedWithMajorities() == 0)
  }

  @Test(arguments: ["X", "Esc"])
  func lesson_whenLeft_returnsToTheClusterAndCanBeResumed(_ leave: String) throws {
    var live = try LiveDashboard()
    live.play("+1 Down K +1 +")
    let (hash, state) = (live.simulation.stateHash, live.state)
    live.command("lesson one-page-expires")
    live.play("Enter +1")
    let lessonHash = live.simulation.stateHash
    live.play(leave)
    #expect(live.session.activeLesson == nil && live.simulation.stateHash == hash)
    #expect(live.state.selectedHost == state.selectedHost && live.state.undo == state.undo)
    #expect(live.state.speed == 2)
    // Going further back doesn't lead into the lesson.
    live.play("b")
    #expect(live.simulation.stateHash == hash)
    live.play("t Enter")
    #expect(live.session.activeLesson?.id == "one-page-expires")
    #expect(live.simulation.stateHash == lessonHash)
  }

  @Test func reset_afterALesson_resetsTheUsersCluster() throws {
    var live = try LiveDashboard("web-tier")
    live.play("+1 t Enter X Z")
    #expect(live.simulation.configuration.name == "web-tier" && live.simulation.now == .zero)
    #expect(!live.session.timeline.objectives.isEmpty)
  }

  @Test func manyClusters_makeRoomByDroppingUntouchedOnes() throws {
    var live = try LiveDashboard()
    live.play("Z K Z Z Z Z Z Z b b b")
    #expect(live.simulation.nodesUp == 7)
    live.play("b")
    #expect(live.simulation.nodesUp == 8 && live.session.leftWorkspaces.previous == nil)
  }

  @Test func manyChangedClusters_sayWhichGoes_andKeepTheFirst() throws {
    var live = try LiveDashboard("default", ["workload.rate=10"])
    live.play("K +1 Z K +2 Z K Z K Z K")
    #expect(live.text.contains("will close Leaderless (2) at 00:02.0"), "\(live.text)")
    live.play("Z")
    #expect(live.text.contains("Closed Leaderless (2) at 00:02.0"), "\(live.text)")
    live.play("b b b b")
    #expect(live.simulation.now == .second(1) && live.session.leftWorkspaces.previous == nil)
  }

  @Test func goingBack_keepsTheClusterInTheList() throws {
    var live = try LiveDashboard("default", ["workload.rate=20"])
    live.command("open web-tier")
    live.play("+1 9 A A +1")
    let hash = live.simulation.stateHash
    #expect(live.session.shown.line(0).contains("web-tier › System"), "\(live.text)")
    live.play("b P Enter +1")
    #expect(live.session.shown.line(0).contains("Leaderless"), "\(live.text)")
    live.play("O")
    #expect(live.text.contains("web-tier at 00:02.0"), "\(live.text)")
    live.play("Down Enter")
    #expect(live.simulation.stateHash == hash)
    live.play("b")
    #expect(live.session.workspace.name == "default" && live.session.openClusters.count == 2)
  }

  @Test func unfinishedLesson_isInTheList() throws {
    var live = try LiveDashboard()
    live.command("lesson one-page-expires")
    live.play("X O Down Enter")
    #expect(live.session.activeLesson?.id == "one-page-expires")
  }

  @Test func clusterThatCannotBeSaved_closesOnlyOnRequest() async {
    await #expect(processExitsWith: .success) {
      Environment.set("XDG_STATE_HOME", to: "/dev/null/state")
      var live = try LiveDashboard("default", ["workload.rate=10"])
      live.session.keepsProgress = true
      live.play("K Z K Z K Z K Z K Z")
      precondition(live.text.contains("Close Leaderless (2) at"), live.text)
      live.play("Enter")
      precondition(live.state.top == nil && live.simulation.nodesUp == 7, live.text)
      live.play("Z D")
      precondition(live.simulation.nodesUp == 8 && live.session.openClusters.count == 5, live.text)
    }
  }

  @Test(arguments: [
    (":kill n1\r:set storage.r 1\r:set cache.ttl 30s\r", "", false),
    (
      "Datacenter: a\rUN 10.0.0.1 1 GiB 16 100% 5f0c1e9a-0000-4000-8000-000000000001 r1\r", "", true
    ),
    ("these lines are\rnot a status table\r", "O Enter", true),
    ("these lines are\rnot a status table\r", "O", false),
  ])
  func unmarkedText_isAPaste_inTheFormOrIfRecognized(text: String, keys: String, isPaste: Bool)
    throws
  {
    var live = try LiveDashboard()
    live.play(keys)
    #expect(live.session.isPaste(text) == isPaste)
  }

  @Test func previousCluster_keepsTheMouseAndTheHistory() throws {
    var live = try LiveDashboard()
    live.play("Z m")
    live.command("speed 2")
    live.play("b")
    #expect(!live.state.profile.isMouseOn && live.state.profile.history == ["speed 2"])
  }

  @Test(arguments: ["default", "web-shop", "failover-async"])
  func kill_inEveryPanel_hitsTheHostThatTheScreenNames(_ name: String) throws {
    var start = try LiveDashboard(name, width: 120, height: 40)
    start.play("+0.2")
    for keys in (1...9).flatMap({ ["\($0)", "\($0) Down", "\($0) Down 1"] }) {
      var live = start
      live.play(keys)
      let scene = Scene(live.simulation, live.state, lesson: nil)
      guard let named = scene.selectedHost else { continue }
      if live.text.contains("K  kill") { #expect(live.text.contains("K  kill \(named.name) ")) }
      #expect(scene.selected.map { scene.nodes[$0].id == named.id } ?? (named.kind != .storage))
      live.play("K")
      #expect(live.simulation.pastActions.last?.action == .kill(host: named.name), "\(keys)")
    }
  }

  @Test func click_onTheUnfocusedDiagram_selectsThatBox() throws {
    var start = try LiveDashboard("web-tier", ["cache.enabled=false"], width: 200, height: 50)
    start.play("+1 1")
    for (title, tier) in [(" Database", SystemTier.database), (" Balancer", .balancer)] {
      var live = start
      try live.click(title)
      #expect(live.state.focus == .path && live.state.diagram.box == .tier(tier))
    }
  }

  @Test func escape_inAFailureOfMyOwnCluster_returnsToTheResults() throws {
    var live = try LiveDashboard()
    live.session.startMyClusterTrial()
    while live.state.shownFailures == nil,
      live.session.doBackgroundWork()
    {}
    live.play("Enter")
    #expect(live.state.top == nil && live.session.workspace.name != "default")
    live.play("Esc")
    #expect(live.state.top?.kind == .proposal && live.session.workspace.name == "default")
  }

  @Test(arguments: 1...8 as ClosedRange<UInt64>)
  func escape_fromAnyScreen_endsOnTheDashboard(_ seed: UInt64) throws {
    let keys =
      "1 2 3 4 5 6 7 8 9 z z t x I w d p P O , ? : / F . . V o Enter Enter Enter Down Right Tab K"
      .split(separator: " ").map(String.init)
    let live = try LiveDashboard()
    var random = seed
    for _ in 0..<6 {
      var pressed: [String] = []
      for _ in 0..<8 {
        random = random &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
        pressed.append(keys[Int(random >> 33) % keys.count])
        live.session.handleKeys(Key(pressed.last!)!)
      }
      for _ in 0..<8 { live.session.handleKeys(.escape) }
      let state = live.state
      #expect(state.top == nil && state.line == nil && live.session.activeLesson == nil)
      #expect(state.messageView == nil && state.dial.preview == nil, "\(pressed)")
      #expect(state.focus == .clients && !state.isZoomed && !state.home.isExample, "\(pressed)")
    }
  }
}
