import CellUI
import ClusterSim
import Testing

@testable import Dashboard
@testable import Sessions

/// On every screen, the footer and the help agree with what the keys do.
@Suite struct KeyTableTests {
  private static let panels = (1...9).flatMap { ["\($0)", "\($0) d"] } + ["9 z"]

  /// The ways to each screen, by cluster or lesson.
  private static let screens: [(start: String, paths: [String])] = [
    (
      "default",
      panels + [
        "", "5 Right", ".", ". Tab", "w", "w Tab", "x", "x Down", "P", "?", ",", ", t t l",
        "p", "c", "O", ":", "/", "F", "I", "O Enter", "O Enter Enter", "O Enter Enter r", "t",
        "t Left", "t q u o r u m",
      ]
    ),
    (
      "default K +1 P Enter +3",
      ["", "2", "3", "3 d", "4", "6", "9", "w", "w Enter", "V"]
    ),
    ("failover-async", ["", "2", "3", "3 d", "4", "5", "9", ".", "M"]),
    ("raft-dc-outage", ["", "2", "3", "4", ".", ". Tab"]),
    ("web-shop", ["", "Right", "Left", "Right Right Right", "5", "Enter"]),
    ("lesson prove-cap", ["", "P Enter +1", "Esc"]),
    ("lesson pacelc", ["", "Enter", "z", "Enter 4", "n", "n Enter n Enter n Enter n Enter"]),
    ("lesson the-slow-captain", ["", "3", "d", "x"]),
    ("lesson village-bank", ["", "Enter"]), ("lesson broken-promise", [""]),
    ("lesson url-shortener", ["", "n", "n Enter", "n Enter 1", "n Enter 1 Enter"]),
    ("lesson grow", ["", "Enter +1", "Enter +12"]),
  ]

  private func start(_ text: String) throws -> LiveDashboard {
    let words = text.split(separator: " ").map(String.init)
    var live = try LiveDashboard(words[0] == "lesson" ? "default" : words[0], ["workload.rate=40"])
    if words[0] == "lesson" {
      live.command(text)
    } else {
      live.play("+1 " + words.dropFirst().joined(separator: " "))
    }
    return live
  }

  private func table(_ live: LiveDashboard) -> (Dashboard.KeyTable, Scene) {
    let session = live.session
    let scene = Scene(
      live.simulation, live.state, status: session.status, lesson: session.activeLesson?.runner)
    let table = KeyTable(scene, size: session.terminal.size) {
      session.menu.entries(session.progress)
    }
    return (table, scene)
  }

  /// Whether the key does more than leave a note. A command that writes a file is not executed.
  private func acts(_ key: Key, in live: LiveDashboard) -> Bool {
    let session = DashboardSession(branching: live.session)
    session.state.message = nil
    let (workspace, state) = (session.workspace, session.state)
    var after = state
    var context = ReducerContext(
      size: session.terminal.size, lesson: session.activeLesson?.runner,
      lessons: session.menu.entries(session.progress))
    context.status = session.status
    let commands = AppReducer.reduce(&after, key, live.simulation, context)
    after.message = nil
    guard !commands.isEmpty else { return after != state.fitting(live.simulation) }
    if [.copyScreen, .saveRecording, .saveMyCluster, .suspend].contains(commands[0]) {
      return true
    }
    session.handleKeys(key)
    return session.workspace !== workspace || session.state.message?.kind != .error
  }

  @Test(arguments: screens.indices)
  func everyKeyOfAFooter_acts(_ index: Int) throws {
    let first = try start(Self.screens[index].start)
    for path in Self.screens[index].paths {
      var live = first
      live.play(path)
      let (table, scene) = table(live)
      let place = "\(Self.screens[index].start) [\(path)]"
      let footer = table.footer(width: 400, in: scene)
      #expect(footer.count >= 1, "\(place)")
      // A permanent key that has nothing to do says so.
      for row in footer where row.priority != .permanent || table.refusal(of: row, in: scene) == nil
      {
        let keys =
          row.keys.isEmpty
          ? [.character("a"), .character("1")]
          : row.unnamedKey.map { [$0] } ?? Key.keys(named: row.name)
        #expect(keys.contains { acts($0, in: live) }, "\(place): \(row.name) \(row.label)")
      }
    }
  }

  private static let everyKey: [Key] =
    (32..<127).map { .character(Unicode.Scalar(UInt8($0))) } + [
      .enter, .escape, .tab, .backTab, .up, .down, .left, .right, .home, .end, .pageUp, .pageDown,
      .function(1), .function(2), .function(9), .control("p"),
    ]

  @Test(arguments: screens.indices)
  func everyKeyThatActs_isInTheHelp(_ index: Int) throws {
    let first = try start(Self.screens[index].start)
    for path in Self.screens[index].paths {
      var live = first
      live.play(path)
      guard live.state.line == nil else { continue }
      let (table, scene) = table(live)
      let rows = HelpDialog.entries(table, scene).map(\.row)
        .filter { $0.group != HelpDialog.outside && !$0.isHiddenUntilSearch }
      let names = rows.map {
        $0.key + " " + ($0.text.split(separator: " Also ").dropFirst().first ?? "")
      }
      let listed = Set(names.flatMap { Key.keys(named: $0.replacing(/\.$/, with: "")) })
        .union(rows.flatMap { Key.keys(named: $0.key) })
      let isTyped = rows.contains { $0.key == "a…z" }
      let hasDigits = rows.contains { $0.key.wholeMatch(of: /\d-\d/) != nil }
      for key in Self.everyKey where !listed.contains(key) {
        if isTyped && InputLine.accepts(key) || hasDigits && key.isDigit { continue }
        #expect(!acts(key, in: live), "\(Self.screens[index].start) [\(path)]: \(key)")
      }
    }
  }

  @Test func guarantees_leadBackToWhy() throws {
    for key in ["Esc", "Tab"] {
      var live = try start("default")
      live.play("w Tab " + key)
      #expect(live.state.overlays.map(\.kind) == [.why])
    }
  }

  @Test func statement_returnsFromItsLessonAndItsCluster() throws {
    var live = try start("default")
    live.play("t q u o r u m Tab")
    let page = try #require(live.state.top?.kind.statement)
    for key in ["t", "o"] {
      live.play(key)
      #expect(live.state.top == nil && live.session.workspace.number > 0)
      live.play("Esc")
      #expect(live.state.top?.kind.statement == page, "\(key)")
    }
  }

  @Test func lessonInTheMessageView_returnsToItsPageWithOneEsc() throws {
    var live = try start("default w Tab")
    live.session.perform([.lesson(.start(id: "prove-cap"))])
    live.play("+0.2")
    #expect(live.state.messageView != nil)
    live.play("Esc")
    #expect(live.session.activeLesson == nil && live.state.top?.kind == .consistency)
  }

  @Test func learnMenu_arrowsMoveBetweenThePanes() throws {
    var live = try start("default")
    live.play("t Down")
    let row = try #require(live.state.top).row
    live.play("Left Right")
    #expect(live.state.top?.row == row && live.state.top?.isInLeftPane == false)
    live.play("Left Down Right Enter")
    #expect(live.session.activeLesson != nil && live.state.learn.path != "cap")
  }

  @Test(arguments: ["raft-dc-outage", "failover-async", "default"])
  func zoom_keepsTheSelection(_ name: String) throws {
    let killed = try start(name + " +1 Down K +2")
    for digit in 2...8 {
      var live = killed
      live.play("\(digit) K")
      #expect(
        live.simulation.actionLog.map(\.action) == [.kill(host: "n2"), .restart(host: "n2")],
        "\(digit)")
    }
  }

  @Test(arguments: [":", "/", "F"])
  func prompt_saysWhatToType(_ key: String) throws {
    var live = try start("default")
    live.play(key)
    #expect(live.session.shown.line(22).contains(" type "), "\(live.text)")
    #expect(live.session.shown[79, 22].style.background == .chip)
  }

  @Test func help_findsAFeatureByItsName_andOpensIt() throws {
    var live = try start("default")
    live.play("? d i a l Enter")
    #expect(table(live).1.dial != nil)
    live.play("? g u a r a n t e e s Enter")
    #expect(live.state.top?.kind == .consistency)
  }

  @Test func settings_leadToADial() throws {
    var live = try start("default")
    live.play(", c a c h e . t t l Tab")
    let dial = try #require(table(live).1.dial).dial
    let setting = try #require(SettingCatalog.find("cache.ttl"))
    #expect(live.state.top == nil && dial.changes(setting))
  }
}
