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
    (.panel(1), "Go to the panel with that number."),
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
      keywords: synonyms(record.intent), id: record.word ?? "")
    if case .panel(let panel) = record.context, panel != focus {
      (row.group, row.isHiddenUntilSearch) = ("In panel \(PanelCatalog.digit(panel) ?? 0)", true)
    }
    switch record.intent {
    // A single help row covers all the digit keys.
    case .panel(1): (row.key, row.text) = ("1-9", "Go to the panel with that number.")
    case .panel: row.isHiddenUntilSearch = true
    case .saveRecording: row.otherTitles = ["save"]
    default: break
    }
    return row
  }

  /// Other words that people search for when they want this.
  private static func synonyms(_ intent: Intent) -> String {
    switch intent {
    case .seek(let seconds): seconds < 0 ? "rewind earlier past time travel" : "fast-forward skip"
    case .live: "now present"
    case .pause: "stop freeze play continue"
    case .faster, .slower, .normalSpeed: "speed fast slow"
    case .quit: "exit close"
    case .back: "cancel escape return"
    case .fault(.kill): "crash break stop fail"
    case .fault(.partition): "split brain cut disconnect netsplit cap"
    case .fault(.join), .addMachine: "grow scale out join server"
    case .fault(.decommission), .removeMachine: "shrink scale in delete server"
    case .resize: "grow scale up down resize bigger size"
    case .traffic: "grow load rate users requests"
    case .panel(9): "grow scale architecture build tiers"
    case .show(.improve): "grow scale advice optimize bottleneck cost"
    case .show(.faults): "break chaos inject failure outage risks"
    case .show(.settings): "config options preferences"
    case .show(.definitions): "glossary explain meaning"
    case .show(.why): "explain cause errors trace"
    case .healAll, .recover: "fix repair recover restore"
    case .undo: "revert"
    case .reset: "restart start over"
    case .cap, .increase, .decrease: "quorum consistency cap cp ap"
    case .lessons: "learn tutorial course grow"
    case .open: "scenario load example import my own"
    case .nextTheme: "colors colours dark light"
    case .copyScreen: "screenshot export picture"
    case .zoom: "maximize enlarge fullscreen"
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
    case .panel, .nextPanel, .previousPanel, .move, .details, .zoom, .back, .search, .filter,
      .nextMatch,
      .previousMatch:
      return .panels
    default: return .general
    }
  }
}
