import Testing

/// Tests the dashboard in a real terminal, as a user sees it.
struct DashboardTests {
  @Test func start_atTheThreeUsualSizes_showsEveryPanelThatFits() {
    let panels = ["1 Clients", "2 Hash ring", "3 Gossip", "4 Quorum", "5 Cache hit ratio"]
    let sizes = [
      (80, 24, panels), (120, 40, panels), (200, 50, panels + ["6 Break something"]),
    ]
    for (width, height, titles) in sizes {
      let screen = TmuxScreen(width, height)
      screen.start("--seed 1")
      screen.wait("8 of 8 nodes up")
      for title in titles { screen.wait(title) }
      let footer = screen.lines.last { !$0.isEmpty } ?? ""
      #expect(footer.hasPrefix(" ? help"), "\(width)x\(height): \(footer)")
      screen.type("q")
      screen.wait("READY.")
    }
  }

  /// Returns a node's row in panel 3, without the neighboring panel.
  private static func row(_ node: String, _ lines: [String]) -> String {
    for line in lines {
      for start in ["│ \(node) ", "│▸\(node) "] {
        guard let name = line.firstRange(of: start) else { continue }
        return String(line[name.upperBound...].prefix { $0 != "│" })
      }
    }
    return ""
  }

  @Test func killAndRestart_aNode_isSeenByTheOthersAndHintsPileUpAndDrain() {
    // The map has no room for the hints.
    let screen = TmuxScreen(200, 36)
    screen.start("--seed 1 --speed 2")
    screen.wait("8 of 8 nodes up")
    screen.type("jj")
    screen.wait("n3 is selected") { $0.contains { $0.contains("▸n3") } }
    screen.type("K")
    screen.wait("n3 suspected") { Self.row("n3", $0).contains("suspected") }
    screen.wait("n3 dead") { Self.row("n3", $0).contains("dead") }
    screen.wait("the sentence says so") { $0.contains { $0.contains("n3 is down") } }
    screen.wait("7 of 8 nodes up")
    screen.wait("hints for n3") { Self.hintCount("n3", $0) ?? 0 > 20 }
    screen.type("K")
    screen.wait("8 of 8 nodes up")
    screen.wait("n3 alive") { Self.row("n3", $0).contains("alive") }
    screen.wait("no hints for n3") { Self.hintCount("n3", $0) == 0 }
    // The cost panel still lists the kill.
    screen.wait("kill n3")
  }

  /// Returns the number of hints held for a node, which is the last value in its row.
  private static func hintCount(_ node: String, _ lines: [String]) -> Int? {
    row(node, lines).split(separator: " ").last.flatMap { Int($0) }
  }

  @Test func scrub_backAndForth_showsTheSameMomentAgain() {
    // The map's write and read are of a what-if run, which starts anew after a rewind.
    let screen = TmuxScreen(120, 36)
    screen.start("--seed 1 --paused")
    screen.wait("▮▮ paused")
    screen.type("}")
    screen.wait("00:10.0")
    screen.type("K]]")
    screen.wait("00:12.0")
    screen.wait("7 of 8 nodes up")
    let there = Self.body(screen.settledLines())
    #expect(
      there.contains { $0.contains(/^ now .*% fail/) }
        && there.contains { $0.contains("without kill n1") }, "\(there)")
    screen.type("[[[[")
    screen.wait("00:08.0")
    screen.wait("8 of 8 nodes up")
    screen.key("End")
    screen.wait("00:12.0")
    screen.wait("as it was") { Self.body($0) == there }
  }

  /// Returns the lines between the status line and the footer.
  private static func body(_ lines: [String]) -> [String] {
    Array(lines.dropFirst().dropLast(2))
  }

  @Test func noColor_isSet_sendsOnlyAttributes() {
    let screen = TmuxScreen(120, 40, variables: "NO_COLOR=1", recording: true)
    screen.start("--seed 1")
    screen.wait("8 of 8 nodes up")
    screen.type("K")
    screen.wait("dead")
    screen.type("q")
    screen.wait("READY.")
    let codes = Self.sgrCodes(screen.bytes)
    #expect(!codes.isEmpty)
    // SGR codes 0 to 9 and 22 to 29 are weights and underlines, and codes from 30 up are colors.
    #expect(codes.allSatisfy { $0 < 30 }, "\(codes.filter { $0 >= 30 }.prefix(9))")
  }

  /// The last cell of the last row needs a special trick in many terminals.
  @Test func everyCell_isPainted() {
    for variables in ["COLORTERM=truecolor", "COLORTERM="] {
      let screen = TmuxScreen(120, 40, variables: variables)
      screen.start("--seed 1 --paused")
      screen.wait("▮▮ paused")
      let lines = screen.paintedLines
      #expect(lines.count == 40 && lines.allSatisfy { $0.count == 120 }, "\(lines.map(\.count))")
    }
  }

  @Test func color_byDefault_isSent() {
    let screen = TmuxScreen(120, 40, recording: true)
    screen.start("--seed 1")
    screen.wait("8 of 8 nodes up")
    #expect(Self.sgrCodes(screen.bytes).contains { $0 >= 30 })
  }

  /// Returns the parameters of all SGR sequences in `bytes`.
  private static func sgrCodes(_ bytes: String) -> [Int] {
    var codes: [Int] = []
    for part in bytes.split(separator: "\u{1b}").filter({ $0.hasPrefix("[") }) {
      let body = part.dropFirst().prefix { $0.isNumber || $0 == ";" || $0 == ":" }
      guard part.dropFirst(body.count + 1).hasPrefix("m") else { continue }
      codes += body.split(whereSeparator: { $0 == ";" || $0 == ":" }).compactMap { Int($0) }
    }
    return codes
  }

  @Test func plainLocaleOrTerminal_isASCIIOnly() {
    for variables in ["LC_ALL=C", "TERM=vt100", "TERM=vt100 NO_COLOR=1 LC_ALL=C"] {
      let screen = TmuxScreen(120, 40, variables: variables, recording: true)
      screen.start("--seed 1")
      screen.wait("8 of 8 nodes up")
      screen.type("K")
      screen.wait("x dead")
      screen.type("?")
      screen.wait("Start here")
      #expect(screen.bytes.unicodeScalars.allSatisfy { $0.isASCII }, "\(variables)")
    }
  }

  @Test func suspend_andForeground_takesTheScreenAgain() {
    let screen = TmuxScreen(120, 40)
    screen.start("--seed 1 --paused")
    screen.wait("▮▮ paused")
    let full = screen.settledLines()
    screen.key("C-z")
    screen.wait("the shell is back") { _ in screen.query("#{alternate_on}") == "0" }
    screen.type("fg\n")
    screen.wait("the screen of before") { $0 == full }
  }

  @Test func copyScreen_writesWhatIsShown() {
    // The text file uses textures where the screen uses colors. With NO_COLOR, both use textures.
    let screen = TmuxScreen(120, 40, variables: "NO_COLOR=1")
    screen.start("--seed 1 --paused")
    screen.wait("▮▮ paused")
    screen.type("]]]P\n]]]")
    screen.wait("00:06.0")
    screen.wait("reads fail")
    let shown = screen.settledLines()
    screen.type("y")
    screen.wait("screenshot saved as")
    let saved = Program.shell("cat '\(screen.folder.path)'/.local/state/clustertop/*.txt").output
    let lines = saved.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    #expect(shown.count >= 40 && Array(lines.prefix(40)) == Array(shown.prefix(40)))
  }

  @Test func theme_chosenWithTheKey_isRememberedAndTheConfigurationUntouched() {
    let screen = TmuxScreen(200, 50)
    screen.start("--seed 1 --paused")
    screen.wait("▮▮ paused")
    screen.type("T")
    screen.wait("theme light")
    #expect(screen.folder.read(".local/state/clustertop/theme") == "light\n")
    screen.type("q")
    screen.wait("READY.")
    screen.start("--seed 1 --paused")
    screen.wait("▮▮ paused")
    #expect(Program.shell("ls \(screen.folder.path)/.config").code != 0)
  }

  @Test func open_measuresTheDatabases_andAnEngineCanBeChosen() {
    let screen = TmuxScreen(120, 40)
    screen.start("--seed 1")
    screen.wait("8 of 8 nodes up")
    screen.type("O")
    // Each wait covers only a run or two, so that the machine's speed doesn't matter.
    for name in [
      "PostgreSQL", "MySQL", "Kafka", "Redis", "etcd", "Consul", "CockroachDB", "Cassandra",
    ] {
      screen.wait("\(name)'s strips") { lines in
        lines.contains { $0.contains("│   \(name)  ") && $0.contains(/[▁-▇╱]{15}  [▁-▇╱]{15}/) }
      }
    }
    screen.type("elect")
    screen.key("Enter")
    screen.wait("nodes must agree")
    screen.type("b")
    screen.wait("W=2 acknowledge")
  }

  @Test func lesson_fromTheMenu_startsWithItsTask() {
    let screen = TmuxScreen(120, 40)
    screen.start("lesson --seed 1")
    screen.wait("Up next")
    screen.key("Enter")
    screen.wait("Prove CAP by hand  1 of 3")
  }

  @Test func prompt_misspelledAction_suggestsACorrection() {
    let screen = TmuxScreen(120, 40)
    screen.start("--seed 1 --paused")
    screen.wait("▮▮ paused")
    screen.type(":kil n3\n")
    screen.wait("did you mean 'kill'")
    screen.key("Escape")
    screen.type(":set storage.r 3\n")
    screen.wait("N=3 R=3 W=2")
  }

  @Test func altWithK_killsNothing() {
    let screen = TmuxScreen(80, 24)
    screen.start("--seed 1 --paused")
    screen.wait("▮▮ paused")
    screen.key("M-K")
    screen.wait("Alt+K does nothing")
    screen.wait("8 of 8 nodes up")
  }
}
