import CellUI
import ClusterSim
import Testing

@testable import Dashboard
@testable import Dials
@testable import Sessions

@Suite struct HelpCommandTests {
  private static func dashboard(_ name: String = "default") throws -> LiveDashboard {
    var live = try LiveDashboard(name, ["workload.rate=20"])
    live.play("+3")
    return live
  }

  /// Types into the help, and returns the text of the selected row.
  private static func ask(_ text: String, _ live: inout LiveDashboard) -> String {
    live.play("?")
    live.press(.paste(text))
    return live.text.firstMatch(of: /│ ▶ \S* +(.*?) *│/).map { String($0.1) } ?? live.text
  }

  @Test(arguments: [
    ("N=5", "set storage.n {east: 3, west: 2}", "Set N to 5 (now 3)."),
    ("r 1", "set storage.r 1", "Set R to 1 (now 2)."),
    ("set W = 3", "set storage.w 3", "Set W to 3 (now 2)."),
    ("cache size 500", "set cache.capacity 500", "Set the cache size to 500 keys (now 1,000)."),
    ("traffic 1200", "set workload.rate 1200", "Set the traffic to 1,200 req/s (now 20)."),
    ("storage.hints false", "set storage.hints false", "Set storage.hints to false (now true)."),
    ("invalidation none", "set cache.invalidate none", "Set invalidation to none (now all)."),
    (
      "timeout 1s", "suspect_after 500ms dead_after 500ms",
      "Set the failure detector's timeout to 1s (now 3s)."
    ),
    ("kill n7", "kill n7", "Kill n7: the process dies, the disk stays."),
    ("observer n6", "observe n6", "Show the cluster as n6 sees it."),
  ])
  func typedCommand_doesWhatItsRowSays(typed: String, spelledOut: String, row: String) throws {
    var (help, prompt, reference) = (
      try Self.dashboard(), try Self.dashboard(), try Self.dashboard()
    )
    #expect(Self.ask(typed, &help) == row)
    help.play("Enter")
    prompt.command(typed)
    reference.command(spelledOut)
    #expect(!reference.simulation.pastActions.isEmpty || !reference.state.observers.isEmpty)
    for live in [help, prompt] {
      #expect(live.state.top == nil && live.state.line == nil)
      #expect(
        live.simulation.pastActions.map(\.action) == reference.simulation.pastActions.map(\.action))
      #expect(live.state.observers == reference.state.observers)
    }
  }

  @Test(arguments: ["N=0", "traffic 1e99", "kill n99", "pause 3"])
  func wrongValue_getsThePromptsMessage(_ typed: String) throws {
    var (help, prompt) = (try Self.dashboard(), try Self.dashboard())
    prompt.command(typed)
    let error = try #require(prompt.state.line?.error)
    #expect(error.hasPrefix(Self.ask(typed, &help)), "\(help.text)")
    help.play("Enter")
    #expect(help.state.line?.error == error && help.simulation.pastActions.isEmpty)
  }

  @Test(arguments: [
    ("why are reads stale", "why"), ("restart all nodes", "restart"),
    ("write heavy workload", "write"), ("cut off one data center", "artition"),
    ("how many writes did we lose", "write"), ("traffic lots", "traffic"),
  ])
  func phraseThatIsNoCommand_isSearched(typed: String, found: String) throws {
    var (help, prompt) = (try Self.dashboard(), try Self.dashboard())
    prompt.command(typed)
    let error = try #require(prompt.state.line?.error)
    let row = Self.ask(typed, &help)
    let listed = help.text.split(separator: "\n").drop { !$0.contains("▶") || $0.contains("00:") }
      .prefix(4).joined()
    #expect(listed.contains(found) && !error.hasPrefix(row), "\(help.text)")
    help.play("Enter")
    #expect(help.simulation.actionLog.isEmpty)
  }

  @Test func search_doesNotWaitForTheLessons() throws {
    let simulation = try Self.dashboard().simulation
    var (state, status) = (AppState(), SessionStatus())
    (state.overlays, status.isPreloading) = ([Overlay(.help, filter: "heal")], true)
    var canvas = Canvas(width: 80, height: 24)
    func lessons() -> [LessonEntry] {
      Issue.record("the lessons were read")
      return []
    }
    Screen.draw(Scene(simulation, state, status: status), lessons: lessons(), &canvas)
    #expect(canvas.picture(of: canvas.bounds).text.contains("Heal all"))
  }

  @Test(arguments: [
    ("raft.heartbeat 10ms", "No effect"), ("W=5", "Set W to 5"),
    ("storage.engine raft", "This restarts"), ("split brain", "Partition"),
    ("add a node", "Add a node"), ("cache size", "cache: max objects"),
    ("save", "Save the session"), ("tokens 64", "Set the tokens per node to 64"),
    ("reset", "Reset the cluster"), ("ramp", "ramp: "),
  ])
  func firstRow_saysWhatEnterWillDo(typed: String, expected: String) throws {
    var live = try Self.dashboard()
    let row = Self.ask(typed, &live)
    #expect(row.contains(expected), "\(live.text)")
  }

  @Test(arguments: ["? Enter", "? k Backspace Enter", "? End Enter Enter"])
  func enter_beforeAnythingIsChosen_doesNothing(_ keys: String) throws {
    var live = try Self.dashboard()
    live.play(keys)
    #expect(live.state.top?.kind == .help && live.simulation.actionLog.isEmpty)
    #expect(!live.text.contains("│ ▶"), "\(live.text)")
  }

  @Test(arguments: [
    ("stale", "stale: "), ("what is stale", "stale: "), ("What does p99 mean?", "p50, p99: "),
    ("failed", "failed: "), ("writes lost", "lost write"), ("writes behind", "writes behind"),
    ("ops/s", "ops/s: "), ("no quorum", "no quorum"), ("alive", "observer, alive"),
    ("no answer", "no answer: "), ("what is a quorum", "Quorum: "), ("what is ttl", "TTL"),
  ])
  func wordOfTheScreen_isDefined(typed: String, start: String) throws {
    var live = try Self.dashboard()
    #expect(Self.ask(typed, &live).hasPrefix(start), "\(live.text)")
  }

  @Test(arguments: ["what is kill", "what is kill n1", "what is a partition", "what's undo"])
  func question_changesNothing(_ typed: String) throws {
    var live = try Self.dashboard()
    _ = Self.ask(typed, &live)
    live.play("Enter")
    #expect(live.simulation.actionLog.isEmpty && live.state.top?.kind != .partition)
  }

  @Test(arguments: [
    [], ["membership.detector=phi"], ["membership.detector=swim"], ["storage.engine=raft"],
    ["storage.engine=primary-replica"],
  ])
  func nameOfEveryDial_findsIt(_ overrides: [String]) throws {
    let start = try LiveDashboard("default", ["workload.rate=20"] + overrides)
    for dial in PanelCatalog.all.flatMap({ $0.dials(start.simulation) }) {
      var live = start
      _ = Self.ask(dial.title, &live)
      #expect(live.text.contains("\(dial.title): open its dial."), "\(live.text)")
    }
  }

  @Test func tab_completesAsThePromptDoes() throws {
    var live = try Self.dashboard()
    _ = Self.ask("cache.capa", &live)
    live.play("Tab 7 Enter")
    #expect(live.simulation.settings.cache.capacity == 7)
  }

  @Test func backAndForward_takeATime() throws {
    var live = try Self.dashboard()
    let start = live.simulation.now
    live.command("back 2")
    live.settle()
    #expect(start - live.simulation.now == .seconds(2))
    live.command("forward 500ms")
    live.settle()
    #expect(start - live.simulation.now == .milliseconds(1500))
  }

  @Test func knownWord_isNeverUnknown() throws {
    let simulation = try Self.dashboard().simulation
    for word in AppReducer.knownWords {
      var state = AppState()
      state.line = LineEntry(.command, word + " 10")
      _ = AppReducer.reduce(
        &state, .enter, simulation, ReducerContext(size: Size(width: 80, height: 24)))
      #expect(state.line?.error?.contains("unknown command") != true, "\(word)")
    }
  }

  @Test func leader_isANameInThePartitionDialog() throws {
    var live = try Self.dashboard("failover-async")
    let leader = live.simulation.host(try #require(live.simulation.leaders.first)).name
    live.play("P l e a d e r Enter")
    #expect(live.simulation.pastActions.last?.action == .partition(.nodes([leader])))
  }

  @Test(arguments: [Key.character("N"), .control("s")])
  func keyThatIsOftenGuessed_saysWhatToPress(_ key: Key) throws {
    var live = try Self.dashboard()
    let selected = live.state.selectedHost
    live.press(key)
    #expect(live.state.selectedHost == selected && live.state.message?.kind == .note)
  }
}
