import CellUI
import ClusterSim
import Platform
import Products
import ScenarioFiles
import Studies
import Testing

@testable import Dashboard
@testable import Sessions

/// The status line says where the user is, and no key surprises.
@Suite struct NavigationTests {
  private static let light = ["workload.rate=10", "workload.keys=20"]

  private func typed(_ text: String) -> String { text.map(String.init).joined(separator: " ") }

  private func location(_ live: LiveDashboard) -> [String] {
    live.state.location(in: live.simulation, after: live.session.status.trail)
  }

  private static let moves = [
    "K", "K", "Z", "Z", "b", "4", "9", "2", "5", "z", "d", ".", "w", "w Tab", "w Tab t",
    "x", "3 d", "6",
    "x Tab", "?", ",", "O", "O r a f t Enter", "O Enter", "O Down Enter", "t", "t Enter", "t w",
    "t End Enter", "t Down Enter", "Enter", "X", "Esc", "Esc", "Esc", "Esc", "Esc",
  ]

  /// A lesson in each of its phases, figures, the message view and the orders. A word that begins
  /// with a colon is a command.
  private static let visits = [
    ":lesson_quorum-is-not-enough", ":lesson_quorum-is-not-enough w +1 r +1 o +1",
    ":lesson_two-coasts", ":lesson_two-coasts Enter", ":lesson_prove-cap n",
    ":lesson_prove-cap n .",
    ":lesson_one-page-expires n Enter", ":open_ddia-9-6", "O 9 - 6 Enter", "t r i n g - o f Enter",
    "Space +3 s", ":messages", "N w +1 r +1 o", "o", "Enter", "1", "O Enter b",
  ]

  @Test(arguments: zip(1...4 as ClosedRange<UInt64>, Settings.Engine.allCases))
  func randomTrip_escFollowsTheStatusLine_andNoChangedClusterIsLost(
    _ seed: UInt64, _ engine: Settings.Engine
  ) throws {
    var live = try LiveDashboard("default", Self.light + ["storage.engine=\(engine.rawValue)"])
    let moves = Self.moves + Self.visits + ["Esc", "Esc", "Esc Esc", "Esc Esc"]
    var random = seed
    var pressed: [Substring] = []
    // The top row from which each open lesson or figure was entered.
    var origins: [Int: [String]] = [:]
    for _ in 0..<80 {
      random = random &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      for word in moves[Int(random >> 33) % moves.count].split(separator: " ") {
        let (before, left) = (location(live), live.session.workspace)
        let open = live.session.leftWorkspaces.workspaces + [left]
        let changed = open.filter { $0.lesson == nil && $0.hasUserActed }
        let isStep = word == "Esc" && live.state.line == nil && live.state.own.nameInput == nil
        let leavesHeading = live.state.top?.heading != nil
        let previous = live.session.leftWorkspaces.previous
        pressed.append(word)
        live.step(word)
        let (after, shown) = (location(live), live.session.workspace)
        let trip = "from \(before) after \(pressed.joined(separator: " "))"
        if isStep, before.count == 2, left.state.home.heading != nil, shown !== left {
          try #require(origins[left.number].map { $0 == after } ?? true, "\(after) \(trip)")
        } else if isStep, leavesHeading {
          try #require(after.last == "My own cluster", "\(trip)")
        } else if isStep {
          try #require(after[...] == before.dropLast(before.count > 1 ? 1 : 0), "\(after) \(trip)")
        } else if shown !== left {
          // Any other way from one to another may change what lies below those that are open.
          origins = [:]
          // To choose the previous one in a menu is to go back, as with b.
          let isEntered =
            word == "Enter" && left.lesson == nil && shown.state.home.heading != nil
            && shown !== previous
          if isEntered, before.last == "Learn" || before.last == "Search" || before.last == "Open" {
            origins[shown.number] = before
          }
        }
        if shown.lesson != nil { #expect(!after.contains("Leaderless"), "\(after) \(trip)") }
        let kept = live.session.leftWorkspaces.workspaces + [shown]
        for gone in changed where !kept.contains(where: { $0 === gone }) {
          // Only the code that saves a cluster says this.
          #expect(live.state.message?.text.hasPrefix("Closed \(gone.title)") == true, "\(trip)")
          #expect(gone !== left && shown.lesson == nil, "\(trip)")
        }
        let names = kept.filter { $0.lesson == nil }.map(\.label)
        #expect(Set(names).count == names.count, "\(names)")
      }
    }
    for _ in 0..<20 where location(live).count > 1 || live.state.line != nil { live.play("Esc") }
    #expect(location(live).count == 1 && live.text.contains("─ 1 Clients"), "\(live.text)")
  }

  @Test(arguments: zip(1...4 as ClosedRange<UInt64>, Settings.Engine.allCases))
  func randomTrip_goesInWithADigit_andOutWithEsc(_ seed: UInt64, _ engine: Settings.Engine) throws {
    var live = try LiveDashboard("default", Self.light + ["storage.engine=\(engine.rawValue)"])
    var random = seed
    func draw(below count: Int) -> Int {
      random = random &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      return Int(random >> 33) % count
    }
    let dashboard = location(live)
    var panels = Array(1...9) + Array(1...9)
    while !panels.isEmpty {
      let panel = panels.remove(at: draw(below: panels.count))
      live.play(["K", "P Enter", "U", "a", "Down"][draw(below: 5)] + " +0.5 \(panel)")
      if (2...8).contains(panel) {
        #expect(!live.text.contains("1 Clients") && live.state.top == nil, "\(live.text)")
        #expect(live.session.shown.line(23).contains("d details"), "\(live.text)")
      }
      let above = location(live)
      live.play("d")
      #expect(live.state.top != nil && location(live).dropLast() == above[...], "\(live.text)")
      live.play("Esc")
      #expect(location(live) == above)
      live.play("Esc")
      try #require(location(live) == dashboard && live.text.contains("─ 1 Clients"), "\(live.text)")
    }
  }

  @Test(arguments: ["Hash ring", "Gossip", "Quorum", "Cache hit", "Break something"])
  func doubleClick_onATitle_onlyZooms(_ title: String) throws {
    var live = try LiveDashboard("default", Self.light)
    let lines = (0..<24).map(live.session.shown.line)
    let y = try #require(lines.firstIndex { $0.contains(title) })
    let start = try #require(lines[y].firstRange(of: title)).lowerBound
    for action in [MouseEvent.Action.click, .doubleClick] {
      live.press(.mouse(MouseEvent(action, x: lines[y][..<start].count, y: y)))
      #expect(live.state.isZoomed && live.state.top == nil, "\(live.text)")
    }
    #expect(live.simulation.actionLog.isEmpty)
  }

  @Test(arguments: ["K kill n1", "west reaches"])
  func doubleClick_inAPanel_changesNothingElse(_ text: String) throws {
    var live = try LiveDashboard("default", Self.light)
    live.play("K Down +3")
    let hash = live.simulation.stateHash
    try live.click(text)
    try live.click(text, .doubleClick)
    #expect(live.state.isZoomed && live.simulation.stateHash == hash, "\(live.text)")
  }

  @Test(arguments: 2...8) func topRow_ofAZoom_saysWhatClientsGet(_ digit: Int) throws {
    var live = try LiveDashboard("default", ["workload.rate=100"])
    live.play("+1 \(digit) +1")
    #expect(!live.session.shown.line(0).contains("%"), "\(live.text)")
    live.play("P Enter +6")
    let line = live.session.shown.line(0)
    #expect(line.contains(/✂ east.* \d+%.* fail/), "\(line)")
    live.play("':kill n1, c-east' Enter +4")
    #expect(live.session.shown.line(0).contains(/\d+%.* fail/), "\(live.text)")
  }

  @Test(arguments: Product.all.map(\.id) + ["default", "raft-dc-outage", "failover-async"])
  func zoom_hasItsPanelsName_inItsTitleAndInTheTopRow(_ name: String) throws {
    let scenario = try NamedCluster.find(name, folder: nil).applying(overrides: Self.light)
    var live = try LiveDashboard(scenario, width: 120, height: 40)
    let dashboard = live.text
    for digit in 2...5 where dashboard.contains(try Regex("[─┬├] \(digit) [A-Z]")) {
      live.play("\(digit)")
      // With one leader, 5 opens the failover's zoom.
      let opened = try #require(PanelCatalog.digit(live.state.focus))
      #expect(opened == digit || digit == 5 && opened == 3)
      let title = " \(opened) \(location(live)[1])"
      #expect(dashboard.contains(title) && live.session.shown.line(1).contains(title), "\(title)")
    }
    #expect(live.state.isZoomed)
  }

  @Test func z_zoomsInOnALessonsPanel_whileDigitsAnswer() throws {
    var live = try LiveDashboard("default", Self.light)
    live.command("lesson any-three")
    let lesson = location(live)
    live.play("5 z z")
    #expect(live.state.lessonStep.typed.text == "5" && location(live) == lesson + ["Hash ring"])
    live.play("Esc Enter 2 1")
    #expect(location(live) == lesson)
  }

  @Test func enter_afterARequestByHand_showsItsMessages() throws {
    var live = try LiveDashboard("default", Self.light)
    live.play("4 ':read x' Enter +1 Enter")
    #expect(location(live) == ["Leaderless", "Quorum", "Messages"])
  }

  @Test func orders_ofAFinishedStep_showTheShortest_andCloseOneByOne() throws {
    var live = try LiveDashboard("default", Self.light)
    live.command("lesson quorum-is-not-enough")
    live.play("+1 w +1 r +1 Enter +1 Right r +1 Enter +1")
    let lesson = location(live)
    #expect(live.session.activeLesson?.runner.stage == .concluding && lesson[0] == "CAP theorem")
    live.play("o")
    live.settle()
    live.play("Enter")
    #expect(location(live) == lesson + ["Orders", "Shortest"], "\(live.text)")
    live.play("Esc Esc")
    #expect(location(live) == lesson)
  }

  @Test(arguments: [
    ("t Enter", ["CAP theorem", "Lesson 1 of"]), ("O 9 - 6 Enter", ["Figures", "DDIA 9-6"]),
    ("O g l o b a l - w Enter", ["Three data centers"]), ("O Enter o", ["Cassandra"]),
    ("O Enter b", ["Cassandra", "What would hurt most?"]),
  ])
  func topRow_beginsWithWhatWasChosen(keys: String, parts: [String]) throws {
    var live = try LiveDashboard("default", Self.light)
    live.play(keys)
    #expect(location(live).count == parts.count)
    #expect(live.session.shown.line(0).contains(parts.joined(separator: " › ")), "\(live.text)")
  }

  @Test(arguments: ["t", "O"], ["", "Space +3 s", "K Z", "4 Esc"])
  func figure_returnsToItsMenu(menu: String, keys: String) throws {
    var live = try LiveDashboard("default", Self.light)
    live.play("\(menu) \(typed("ddia-9-6"))")
    let opener = location(live)
    live.play("Enter \(keys) Esc")
    #expect(location(live) == opener && live.state.top?.filter.text == "ddia-9-6")
  }

  @Test func reset_restartsTheFigure() throws {
    var live = try LiveDashboard("ddia-9-6")
    let start = live.text
    live.play("Space +3 s 1 Z")
    #expect(live.text == start)
  }

  @Test func panelBehindTheMessageView_getsNoKeys() throws {
    var live = try LiveDashboard("default", Self.light)
    live.play("+1 4 . +")
    #expect(live.state.speed == 2 && live.simulation.actionLog.isEmpty)
    live.play("Esc 9 . A")
    #expect(live.simulation.actionLog.map(\.action.verb) == [.join])
    #expect(location(live) == ["Leaderless", "System", "Messages"])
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
    live.play("4")
    #expect(live.session.shown.line(0).contains("Leaderless, 64 tokens › Quorum"), "\(live.text)")
    live.play("K P Enter +1 Space")
    let line = live.session.shown.line(0)
    #expect(line.contains("…") && line.contains("7 of 8 up") && line.contains("west"), "\(line)")
    live.play("b O r a f t Enter")
    #expect(location(live) == ["Raft"] && live.session.workspace.name == "default")
  }

  @Test(arguments: ["around", "nine", "one", "quite"])
  func estimate_takesEveryLetter(_ word: String) throws {
    var live = try LiveDashboard("default", Self.light)
    live.command("lesson a-million-people")
    live.play(typed(word))
    #expect(
      live.state.lessonStep.typed.text == word
        && live.session.activeLesson?.runner.stage == .asking)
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

  @Test func lessonMenu_foldsAllButThreePaths_andCountsOnlyLessons() throws {
    var live = try LiveDashboard("default", Self.light)
    live.play("t")
    let entries = live.text.split(separator: "\n").compactMap {
      $0.firstMatch(of: /^ +(\w.*?)  .*│/)?.1
    }
    #expect(entries == ["CAP theorem", "The four instruments", "Interview next week", "More"])
    live.play("Tab Tab Tab")
    #expect(live.text.contains("Textbook figures") && live.text.contains("My own cluster"))
    live.play("Enter")
    let count = try #require(live.text.firstMatch(of: /On call: 0 of (\d+) lessons/)).1
    #expect(live.text.firstMatch(of: /On call +0\/(\d+)/)?.1 == count, "\(live.text)")
    live.play("Esc End Enter")
    #expect(location(live).suffix(2) == ["Learn", "More"])
  }

  private func start(_ name: String) throws -> DashboardSession {
    let (named, opening) = (
      try Catalog.find(name, folder: nil), try Catalog.find("default", folder: nil)
    )
    let start = try DashboardStart(.scenario(named, operand: name), seed: nil) { opening }
    return DashboardSession(
      start, theme: try ThemeStore.find("dark"), terminal: ScriptedTerminal(), keepsProgress: false)
  }

  @Test func figure_inAZoom_startsPaused_andEnterPlaysIt() throws {
    let session = try start("chord-figure2")
    #expect(session.state.isPaused)
    session.handleKeys(.enter)
    #expect(!session.state.isPaused && session.state.top == nil)
  }

  @Test(arguments: [("prove-cap", "CAP theorem"), ("ddia-9-6", "Figures")])
  func lessonOrFigure_asAnOperand_startsOverTheOpeningCluster(name: String, heading: String) throws
  {
    let session = try start(name)
    #expect(session.state.home.heading == heading)
    session.handleKeys(.escape)
    #expect(session.workspace.name == "default")
  }

  @Test(arguments: [
    ("t", "url", "url-shortener"), ("t", "shortener", "url-shortener"),
    ("O", "Three d", "global-write"), ("O", "stampede", "stampede"),
    ("t", "quorum xyzzy", "default"), ("O", "ourly", "default"),
  ])
  func search_startsWhatIsTyped_orNothing(menu: String, text: String, name: String) throws {
    var live = try LiveDashboard("default", Self.light)
    live.play(menu)
    for scalar in text.unicodeScalars { live.press(.character(scalar)) }
    live.play("Enter")
    #expect(live.session.activeLesson?.id ?? live.session.workspace.name == name, "\(live.text)")
  }

  @Test func everyRowOfThePageOfFailures_isFoundByItsTitle() throws {
    var live = try LiveDashboard("default", Self.light)
    live.play("+1 x")
    while live.state.shownFailures == nil, live.session.doBackgroundWork() {}
    for row in try #require(live.state.shownFailures).rows {
      var search = live
      search.press(.paste(row.title))
      search.play("Enter")
      let verb =
        search.state.top?.kind == .partition
        ? .partition : search.simulation.actionLog.last?.action.verb
      #expect(verb == row.worst.action.verb, "\(row.title)")
    }
  }

  @Test func everyRowOfTheMenu_isFoundByWhatItShows() throws {
    let course = Course(LessonStore.entries(LessonProgress()))
    var menu = Overlay(.lessons)
    for row in course.sections.flatMap(\.rows).enumerated().filter({ $0.offset % 7 == 0 }).map(
      \.element)
    {
      menu.filter = InputLine(row.title)
      let found = menu.contents(course.lessons, []).found
      #expect(found?.rows.contains(row) == true, "\(row.title)")
    }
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

extension LiveDashboard {
  /// Plays one word of a trip.
  fileprivate mutating func step(_ word: Substring) {
    guard word.count > 1, word.hasPrefix(":") else { return play(String(word)) }
    // In a dialog, a colon would be typed into the filter.
    if state.top == nil, state.line == nil {
      command(word.dropFirst().replacing("_", with: " ").description)
    }
  }
}
