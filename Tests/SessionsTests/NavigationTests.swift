import CellUI
import ClusterSim
import Platform
import ScenarioFiles
import Testing

@testable import Dashboard
@testable import Sessions

/// The status line says where the user is, and no key surprises.
@Suite struct NavigationTests {
  private static let light = ["workload.rate=10", "workload.keys=20"]

  private func typed(_ text: String) -> String { text.map(String.init).joined(separator: " ") }

  private func location(_ live: LiveDashboard) -> [String] {
    live.state.location(in: live.simulation, lesson: live.session.activeLesson?.runner)
  }

  private static let moves = [
    "K", "K", "Z", "Z", "b", "4", "9", "2 z", "5 z", "z", "Tab", ".", "w", "w Tab", "w Tab t", "x",
    "x Tab", "?", ",", "O", "O r a f t Enter", "O Enter", "O Down Enter", "t", "t Enter", "t q",
    "t End Enter", "t Down Enter", "f 1 Enter", "Enter", "X", "Esc", "Esc", "Esc", "Esc", "Esc",
  ]

  @Test(arguments: 1...4 as ClosedRange<UInt64>)
  func randomTrip_escFollowsTheStatusLine_andNoChangedClusterIsLost(_ seed: UInt64) throws {
    let live = try LiveDashboard("default", Self.light)
    let session = live.session
    var random = seed
    var pressed: [String] = []
    for _ in 0..<80 {
      random = random &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      for word in Self.moves[Int(random >> 33) % Self.moves.count].split(separator: " ") {
        let (before, left) = (location(live), session.workspace)
        let open = session.leftWorkspaces.workspaces + [left]
        let changed = open.filter { $0.lesson == nil && $0.hasUserActed }
        let isStep = word == "Esc" && live.state.line == nil && !session.isBusy
        pressed.append(String(word))
        session.handleKeys(Key(String(word))!)
        if isStep {
          let expected = before.count > 1 ? before.dropLast() : before[...]
          try #require(location(live)[...] == expected, "from \(before) after \(pressed)")
        }
        let kept = session.leftWorkspaces.workspaces + [session.workspace]
        for gone in changed where !kept.contains(where: { $0 === gone }) {
          // Only the code that saves a cluster says this.
          #expect(live.state.message?.text.hasPrefix("Closed \(gone.title)") == true, "\(pressed)")
          #expect(gone !== left && session.activeLesson == nil, "\(pressed)")
        }
        let names = kept.filter { $0.lesson == nil }.map(\.label)
        #expect(Set(names).count == names.count, "\(names)")
      }
    }
  }

  @Test(arguments: ["Z b", "t Enter Esc"])
  func fifthCluster_isStillThereOnTheWayBack(_ trip: String) throws {
    var live = try LiveDashboard("default", Self.light)
    live.play("K Z K Z K Z K Z")
    let shown = live.session.workspace
    live.play(trip)
    #expect(live.session.workspace === shown)
  }

  @Test func cluster_isNamedByWhatWasChosen() throws {
    var live = try LiveDashboard("default", Self.light)
    live.session.perform([.openWith(["ring.vnodes=64"])])
    live.play("4 z")
    #expect(live.session.shown.line(0).contains("Leaderless, 64 tokens › Quorum"), "\(live.text)")
    live.play("K P Enter +1 Space")
    let line = live.session.shown.line(0)
    #expect(line.contains("…") && line.contains("7 of 8 up") && line.contains("west"), "\(line)")
    live.play("b O r a f t Enter")
    #expect(location(live) == ["Raft"] && live.session.workspace.name == "default")
  }

  @Test(arguments: ["Esc", "z"]) func plus_afterAZoom_changesTheSpeed(_ key: String) throws {
    var live = try LiveDashboard("default", Self.light)
    live.play("4 z \(key) + +")
    #expect(live.state.speed == 4 && live.simulation.actionLog.isEmpty)
    live.play("4 + + +")
    #expect(live.simulation.settings.storage.r == 3)
  }

  @Test func tab_staysInItsZoom() throws {
    var live = try LiveDashboard("default", Self.light)
    live.play("1 z Tab")
    #expect(location(live) == ["Leaderless", "Clients"])
  }

  @Test(arguments: ["around", "nine", "one", "quite"])
  func estimate_takesEveryLetter(_ word: String) throws {
    var live = try LiveDashboard("default", Self.light)
    live.command("lesson a-million-people")
    live.play(typed(word))
    #expect(live.state.estimate.text == word && live.session.activeLesson?.runner.stage == .asking)
  }

  @Test(arguments: ["traffic", "add"]) func pageOfFailures_takesEveryLetter(_ word: String) throws {
    var live = try LiveDashboard("default", Self.light)
    live.play("x " + typed(word))
    #expect(live.state.top?.filter.text == word && live.session.activeLesson == nil)
  }

  @Test(arguments: ["", "O"]) func statusTable_opensTheFilledForm(_ keys: String) throws {
    var live = try LiveDashboard("default", Self.light)
    live.play(keys)
    live.press(
      .paste("Datacenter: a\nUN 10.0.0.1 1 GiB 16 100% 5f0c1e9a-0000-4000-8000-000000000001 r1\n"))
    #expect(live.state.overlays.map(\.kind) == [.userCluster] && live.state.own.cluster.isPasted)
  }

  @Test(arguments: [("O", "partition"), ("t", "ddia-9-6"), ("t", "two-coasts")])
  func exactName_comesFirst(menu: String, name: String) throws {
    var live = try LiveDashboard("default", Self.light)
    live.play("\(menu) \(typed(name)) Enter")
    #expect(live.session.workspace.name == name)
  }

  @Test func help_opensOnOnePage_thatLeadsToTheRest() throws {
    var live = try LiveDashboard("default", Self.light)
    live.play("?")
    #expect(live.text.contains("Start here") && live.text.contains("Show all"), "\(live.text)")
    live.play("End Enter End")
    #expect(live.text.contains("Suspend"), "\(live.text)")
  }

  @Test func lessonMenu_foldsTheTopics_andCountsOnlyLessons() throws {
    var live = try LiveDashboard("default", Self.light)
    live.play("t")
    #expect(live.text.contains("Textbook figures") && !live.text.contains("Load balancer"))
    live.play("Tab Tab Tab")
    let count = try #require(live.text.firstMatch(of: /On call: 0 of (\d+) lessons/)).1
    #expect(live.text.firstMatch(of: /On call +0\/(\d+)/)?.1 == count, "\(live.text)")
    live.play("End Enter")
    #expect(location(live).suffix(2) == ["Learn", "Topics"])
  }

  @Test func figure_thatAsksForIt_startsPaused() throws {
    let start = try DashboardStart(Catalog.find("chord-figure2", folder: nil), seed: nil)
    let session = DashboardSession(
      start, theme: try ThemeStore.find("dark"), terminal: ScriptedTerminal(), keepsProgress: false)
    #expect(session.state.isPaused)
  }

  @Test func savedFix_keepsTheObjectivesTheActionsAndTheDuration() async {
    await #expect(processExitsWith: .success) {
      let folder = try FileSystem.makeTemporaryFolder(prefix: "/tmp/clustertop-fix-")
      Environment.set("XDG_STATE_HOME", to: folder)
      var shop = try Catalog.find("kill-one", folder: nil).applying(overrides: [
        "workload.rate=10", "workload.keys=20", "storage.n=1", "storage.r=1", "storage.w=1",
      ])
      shop.duration = .seconds(90)
      shop.objectives = try Catalog.find("web-tier", folder: nil).objectives
      precondition(!shop.objectives.isEmpty && !shop.configuration.actions.isEmpty)
      var live = try LiveDashboard(shop)
      live.play("+1 x")
      live.settle()
      let results = live.state.shownFailures!
      let fix = results.rows.lazy.compactMap {
        if case .found(let fix)? = results.fix(for: $0) { fix } else { nil }
      }.first!
      live.session.perform([.tryFix(fix, on: results.scenario), .saveProposal])
      let saved = try Scenario.load(path: folder + "/clustertop/fixed-cluster.yaml")
      let state = folder + "/clustertop"
      for path in [state + "/fixed-cluster.yaml", state, folder] { FileSystem.remove(path) }
      precondition(saved.duration == shop.duration)
      precondition(saved.objectives.map(\.text) == shop.objectives.map(\.text))
      precondition(saved.configuration.actions == shop.configuration.actions)
    }
  }
}
