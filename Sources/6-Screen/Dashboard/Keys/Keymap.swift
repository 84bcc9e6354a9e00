import CellUI
import ClusterSim

/// All key bindings. Those of faults and changes to the cluster come from `FaultCatalog`.
public enum Keymap {
  /// All bindings, under the headings of the manual and in the order in which the help lists them.
  public static let groups: [(title: String, bindings: [KeyBinding])] = [
    ("Basics", basics), ("Time", time), ("Faults", faults), ("Changing the cluster", cluster),
    ("Panels and selection", navigation), ("In a lesson", lessons),
    ("Dialogs and the program", program),
    ("In a panel", panels),
  ]
  public static let records = groups.flatMap(\.bindings)

  /// What the digits do, for the one row that stands for them all.
  public static let digitsHelp = "Look inside the panel with that number. 1 goes back."

  /// The shortcuts' words at the prompt, and `toggle-quorum`, which has no key.
  static let commands: [(word: String, intent: Intent)] =
    records.compactMap { record in record.word.map { ($0, record.intent) } }
    + [("toggle-quorum", .toggleQuorum)]

  static func intent(named word: String) -> Intent? { commands.first { $0.word == word }?.intent }

  /// The open panel's binding for a key if it has one, or else the global binding.
  public static func record(for key: Key, focus: PanelID) -> KeyBinding? {
    record(for: key, in: [.panel(focus), .everywhere])
  }

  /// The key's binding in the first of `contexts` that has one.
  static func record(for key: Key, in contexts: [KeyContext]) -> KeyBinding? {
    contexts.lazy.compactMap { byKey[$0]?[key] }.first
  }

  /// The arrow that each of h, j, k and l stands for.
  static let arrows: [Key: Key] = [Move.up, .down, .left, .right].reduce(into: [:]) {
    arrows, move in
    let keys = record(doing: .move(move))!.keys
    arrows[keys[1]] = keys[0]
  }

  /// The direction in which the key moves a selection.
  static func move(for key: Key) -> Move? {
    if key == .end { return .last }
    guard case .move(let move)? = byKey[.everywhere]?[key]?.intent else { return nil }
    return move
  }

  public static func record(doing intent: Intent) -> KeyBinding? { byIntent[intent] }

  private static let byIntent = Dictionary(records.map { ($0.intent, $0) }) { first, _ in first }

  private static let byKey: [KeyContext: [Key: KeyBinding]] = records.reduce(into: [:]) {
    table, record in
    for key in record.keys { table[record.context, default: [:]][key] = record }
  }

  private static let basics: [KeyBinding] = [
    KeyBinding(
      "? F1", .show(.help), word: "help",
      "Find a key, a definition, a setting, a database or a lesson, or type a command."),
    KeyBinding("q F10 ^C", .quit, word: "quit", "Quit the program."),
  ]

  private static let program: [KeyBinding] = [
    KeyBinding(
      "w", .show(.why), word: "why", "Show why requests failed. Tab shows which guarantees hold."),
    KeyBinding(
      command: "predictions", .show(.predictions),
      "Compare what formulas predict with what was measured."),
    KeyBinding(
      command: "queries", .show(.queries()),
      "Show what SQL queries cost. Try an index or a materialized view."),
    KeyBinding(
      command: "shards", .show(.details(.shards)),
      "Show shard load and moves, key families and multi-key queries."),
    KeyBinding(
      command: "topology", .show(.details(.topology)),
      "Show the data centers and the links between them."),
    KeyBinding(
      ": ^P", .command, "Type a command, such as kill n3 or set storage.r 1. Tab completes it."),
    KeyBinding(
      "/", .search, word: "search", "Select a node by name, or follow a database key."),
    KeyBinding("F", .follow, word: "follow", "Follow a database key: the ring shows its replicas."),
    KeyBinding(
      ", F2", .show(.settings), word: "settings",
      "Show all settings with their values and meanings. Enter edits the selected setting."),
    KeyBinding(
      "O", .open,
      "Open another cluster, go to one that is still open, or change the database engine."),
    KeyBinding(
      "Z", .reset, word: "reset",
      "Reset the cluster or restart the figure, undoing all faults and changes."),
    KeyBinding(
      "b", .returnToCluster, "Return to the previous cluster. This one stays open, and O lists it."),
    KeyBinding("T", .nextTheme, word: "theme", "Switch to the next theme."),
    KeyBinding(
      "m", .mouse, word: "mouse",
      "Turn the mouse on or off. Turn it off to select text in the terminal."),
    KeyBinding("y", .copyScreen, word: "copy", "Save the screen as SVG and as text."),
    KeyBinding(
      "R", .saveRecording, word: "record",
      "Save the session as a recording for `clustertop replay`."),
    KeyBinding("^L", .redraw, word: "redraw", "Redraw the screen."),
    KeyBinding("^Z", .suspend, word: "suspend", "Suspend the program; fg resumes it."),
  ]

  private static let time: [KeyBinding] = [
    KeyBinding(
      "Space", .pause, word: "pause",
      "Pause or resume the simulation. Shortcuts and panels work while paused."),
    KeyBinding(
      ".", .messages, word: "messages",
      "Show the messages of a key, of gossip or of an election. Press again for the next one."),
    KeyBinding("[", .seek(-1), word: "back", "Go back one second."),
    KeyBinding("]", .seek(1), word: "forward", "Go forward one second."),
    KeyBinding("{", .seek(-10), "Go back ten seconds."),
    KeyBinding("}", .seek(10), "Go forward ten seconds."),
    KeyBinding("End", .live, word: "live", "Jump to the latest simulated time."),
    KeyBinding(
      "v", .switchFork, word: "other-fork",
      "Switch to the other run. To start a what-if run, rewind and change something."),
    KeyBinding(
      "V", .compareForks, word: "forks", "Compare this run with its what-if run, side by side."),
    KeyBinding("+ =", .faster, word: "faster", "Double the speed, up to 100x."),
    KeyBinding("-", .slower, word: "slower", "Halve the speed, down to 0.1x."),
    KeyBinding("0", .normalSpeed, word: "realtime", "Reset the speed to real time."),
  ]

  private static let navigation: [KeyBinding] =
    [
      "clients", "hash ring or shards", "gossip", "quorum", "cache or leaders",
      "what each action cost", "who reaches whom", "latency", "the system diagram",
    ].enumerated().map { index, name in
      KeyBinding("\(index + 1)", .panel(index + 1), "Open panel \(index + 1): \(name).")
    } + [
      KeyBinding("Up k", .move(.up), "Move the selection up."),
      KeyBinding("Down j", .move(.down), "Move the selection down."),
      KeyBinding("Left h", .move(.left), "Move the selection left."),
      KeyBinding("Right l", .move(.right), "Move the selection right."),
      KeyBinding("g Home", .move(.first), "Go to the first entry."),
      KeyBinding("G", .move(.last), "Go to the last entry."),
      KeyBinding("PgUp", .move(.pageUp), "Move up ten entries."),
      KeyBinding("PgDn", .move(.pageDown), "Move down ten entries."),
      KeyBinding(
        "d Enter", .details,
        "Show the details of the selected node. In a zoom, d shows the panel's."),
      KeyBinding(
        "z", .zoom, word: "zoom", "Zoom in on a lesson's panel, or on the system diagram."),
      KeyBinding(
        "Esc", .back, "Go back one step along the top row: out of a page, a zoom or a lesson."),
      KeyBinding(
        "o", .observer, word: "observer",
        "Show the cluster as the selected node sees it, in that node's frame. Press again for the default view."
      ),
    ]

  private static let cluster: [KeyBinding] = [
    KeyBinding(
      "a", .cap, word: "cap",
      "Switch between the database's strict and available settings, such as QUORUM and ONE. "
        + "A choice about writes replays the partition. "
        + "To switch as if it were no product, type :toggle-quorum."),
    KeyBinding(
      "x", .show(.faults), word: "faults", "List what each fault would cost, and apply one."),
    KeyBinding(
      "I", .show(.improve), word: "improve",
      "Measure which change would help most, and at what price."),
    KeyBinding("u", .undo, word: "undo", "Undo the last fault or change."),
    KeyBinding("U", .healAll, word: "heal-all", "Heal all hosts and links."),
    KeyBinding("r", .recover, "Heal the selected host, or reinitialize one that has diverged."),
    KeyBinding(")", .traffic(up: true), "Increase traffic."),
    KeyBinding("(", .traffic(up: false), "Decrease traffic."),
  ]

  private static let faults: [KeyBinding] = FaultCatalog.all.compactMap { record in
    guard let key = record.key else { return nil }
    let what = "\(record.name.capitalizedFirst): \(record.summary)."
    return KeyBinding(
      "\(key)", .fault(record.verb), record.verb == .kill ? what + " K again restarts it." : what)
  }

  private static let lessons: [KeyBinding] = [
    KeyBinding("t F9", .lessons, word: "lessons", "Show the lessons."),
    // List the hint binding before the Enter binding. The help dialog opens with its first row
    // selected. If that row were "Submit your prediction", pressing Enter could submit a prediction
    // by accident.
    KeyBinding("i", .lessonHint, word: "hint", in: .lesson, "Show or hide the hint."),
    KeyBinding(
      "Enter", .lessonContinue, in: .lesson,
      "Submit your prediction, or continue when a step is done."),
    KeyBinding(
      "R", .lessonRetry, word: "retry", in: .lesson,
      "Retry the step from its initial cluster state."),
    KeyBinding(
      "^R", .lessonPrevious, word: "previous", in: .lesson,
      "Go back to the previous step, and start it again. First answers still count."),
    KeyBinding(
      "n", .lessonSkip, word: "skip", in: .lesson,
      "Skip the step: the lesson performs it and shows the result."),
    KeyBinding(
      "X", .lessonLeave, word: "leave", in: .lesson,
      "Leave the lesson and return to your cluster. The menu resumes it."),
  ]

  private static let panels: [KeyBinding] = [
    KeyBinding("A", .addMachine, in: .panel(.path), "Add a machine to the selected tier."),
    KeyBinding("D", .removeMachine, in: .panel(.path), "Remove the selected machine."),
    KeyBinding(
      ">", .resize(up: true), in: .panel(.path), "Restart the selected tier on larger machines."),
    KeyBinding(
      "<", .resize(up: false), in: .panel(.path), "Restart the selected tier on smaller machines."),
  ]
}
