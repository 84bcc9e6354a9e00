/// The rows of the help dialog. The most important keyboard shortcuts come near the top, and the
/// others follow in groups.
enum HelpRows {
  /// The headings in the help dialog, in display order.
  enum Group: String, CaseIterable {
    case lesson = "In this lesson"
    case essentials = "Start here"
    case panel = "In this panel"
    case faults = "More faults and changes"
    case time = "Time"
    case details = "Inspect"
    case panels = "Move around"
    case general = "Program"
  }

  /// The keys that a newcomer needs, each in words that fit on one line.
  static let firstKeys: [(intent: Intent, text: String)] = [
    (.fault(.kill), "Kill the selected node, or restart it."),
    (.fault(.partition), "Partition the network."),
    (.cap, "Switch between consistency and availability."), (.healAll, "Heal everything."),
    (.seek(-1), "Rewind. An action then starts a second run, which V compares."),
    (.undo, "Undo the last change."), (.show(.why), "Show why requests fail."),
    (.messages, "Show the messages between the nodes."),
    (.show(.faults), "Rank every fault by its cost."), (.lessons, "Show the lessons."),
    (.open, "Open another cluster, or describe your own."),
    (.panel(1), Keymap.digitsHelp),
    (.command, "Type a command at the prompt."), (.show(.settings), "Show all settings."),
    (.pause, "Pause or resume."), (.quit, "Quit."),
  ]
  private static let essentials = firstKeys.map(\.intent)

  static func records(inLesson: Bool) -> [KeyBinding] {
    inLesson ? ordered : ordered.filter { $0.context != .lesson }
  }

  private static let ordered = Group.allCases.flatMap { group in
    group == .essentials
      ? essentials.compactMap(Keymap.record(doing:))
      : Keymap.records.filter { Self.group(of: $0) == group }
  }

  /// Returns a binding's row. The keys of other panels than `focus` are found only by searching.
  static func row(_ record: KeyBinding, focus: PanelID) -> ListRow {
    var row = ListRow(
      group: group(of: record).rawValue, key: record.shown, name: "", text: record.help,
      id: record.word ?? "")
    if record.keys.isEmpty { (row.key, row.text) = (":", "\(row.id): \(row.text)") }
    if case .panel(let panel) = record.context, panel != focus {
      (row.group, row.isHiddenUntilSearch) = ("In panel \(PanelCatalog.digit(panel) ?? 0)", true)
    }
    switch record.intent {
    // A single help row covers all the digit keys.
    case .panel(1): (row.key, row.text) = ("1-9", Keymap.digitsHelp)
    case .panel: row.isHiddenUntilSearch = true
    default: break
    }
    return row
  }

  /// What people type when they want a key.
  struct Words {
    /// What they call it.
    var names: [String] = []
    /// The words that they put beside a name.
    var others = ""
  }

  static func words(_ intent: Intent) -> Words {
    let parts = synonyms(intent).split(
      separator: ";" as Character, omittingEmptySubsequences: false)
    return Words(
      names: parts[0].split(separator: ", ").map(String.init), others: parts.dropFirst().joined())
  }

  /// The names, and after a semicolon the other words.
  private static func synonyms(_ intent: Intent) -> String {
    switch intent {
    case .seek(let seconds):
      seconds < 0 ? "rewind; earlier past time travel" : "fast-forward; skip ahead time"
    case .live: "now, present"
    case .pause: "stop, play, resume, continue, unpause; freeze time simulation"
    case .faster: "speed up, fast; simulation"
    case .slower: "slow down, slow motion; speed simulation"
    case .normalSpeed: "normal speed"
    case .quit: "exit"
    case .back: "cancel, escape, return, close"
    case .fault(.kill): "crash, stop node; node server host"
    case .fault(.partition):
      "split brain, isolate, netsplit; cut off disconnect split network node one data center"
    case .fault(.join): "add replica, join, scale out, add server; node new"
    case .fault(.decommission): "decommission, scale in, delete, shrink; node server"
    case .fault(.coldCache): "flush, clear, cold cache, empty; cache"
    case .fault(.burst): "spike; traffic load"
    case .fault(.freeze): "gc pause"
    case .fault(.slow): "; node server"
    case .fault(.promote), .fault(.transfer): "switchover, change leader, change primary"
    case .addMachine: "grow; server"
    case .removeMachine: "shrink; server"
    case .resize(let up): (up ? "scale up, bigger" : "scale down, smaller") + ", resize; size"
    case .traffic(let up):
      (up ? "more, raise" : "less, lower, reduce") + "; load rate users requests"
    case .panel(2): "ring, hash ring, replication, replication lag, lag, tokens"
    case .panel(3): "gossip, nodes, heartbeats, membership, failure detector"
    case .panel(4): "quorum, votes"
    case .panel(5): "leader, primary, master, hit ratio, hit rate; cache who"
    case .panel(6): "log, history"
    case .panel(7): "reachability, network"
    case .panel(8): "p99, percentiles; latency"
    case .panel(9): "diagram, architecture, tiers, scale, grow; build"
    case .show(.improve): "advice, optimize, bottleneck; grow scale cost"
    case .show(.faults): "break, chaos, fail, failures, risks; something inject"
    case .show(.settings): "config, options, preferences; open"
    case .details: "details, describe, inspect; node"
    case .show(.why): "lost writes, data loss, stale reads, errors; explain cause trace"
    case .healAll: "heal, fix, repair, restore, reconnect; everything all network partition cluster"
    case .recover: "fix, repair; node"
    case .undo: "revert"
    case .reset: "restart cluster, start over"
    case .cap: "toggle"
    case .observer: "beliefs; view"
    case .lessons: "learn, tutorial, course, cap theorem; open start"
    case .open: "databases, scenarios, switch database, import; load example my own cluster change"
    case .nextTheme: "colors, colours; change"
    case .copyScreen: "screenshot, export, picture; take save screen"
    case .saveRecording: "save"
    default: ""
    }
  }

  private static func group(of record: KeyBinding) -> Group {
    if case .panel = record.context { return .panel }
    if record.context == .lesson { return .lesson }
    if essentials.contains(record.intent) { return .essentials }
    switch record.intent {
    case .fault, .recover, .traffic: return .faults
    case .step, .seek, .live, .switchFork, .compareForks, .faster, .slower, .normalSpeed:
      return .time
    case .show(.help): return .general
    case .show, .observer, .follow: return .details
    case .panel, .move, .details, .zoom, .back, .search:
      return .panels
    default: return .general
    }
  }
}
