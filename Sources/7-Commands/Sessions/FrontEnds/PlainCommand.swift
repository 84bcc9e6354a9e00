/// The commands of the line-based interface (`--plain`). Actions on the cluster, such as `kill n3`,
/// are in `FaultCatalog` instead.
enum PlainCommand: String, CaseIterable {
  case run, back, step, messages, status, nodes, faults, settings, dial, lessons, lesson, hint
  case solution, answer, skip, undo, retry, previous, help, quit

  private var form: String {
    switch self {
    case .run, .back: "\(rawValue) [TIME]"
    case .settings: "settings [PART]"
    case .dial: "dial SETTING"
    case .answer: "answer VALUE"
    case .messages: "messages key KEY|gossip NODE|election [GROUP]"
    default: rawValue
    }
  }

  private var meaning: String {
    switch self {
    case .run: "advance the simulation by TIME, such as 10s; an empty line advances it by 1s"
    case .back: "rewind by TIME; making a change after rewinding starts a what-if run"
    case .step: "process the next simulation event"
    case .messages: "list the recent messages about a key, about a node, or of an election"
    case .status: "show the state of the cluster"
    case .nodes: "show each node's actual state and its state as seen by the observer node"
    case .faults: "show a numbered list of faults and changes to choose from"
    case .settings: "list the settings whose names contain PART, with their values"
    case .dial: "measure what each value of a setting, such as cache.ttl, would gain and cost"
    case .lessons: "show a numbered list of lessons to choose from"
    case .lesson: "show the instructions for the current lesson step"
    case .hint: "show the lesson's hint"
    case .solution: "show the shortest solution known of the current puzzle"
    case .answer: "submit your prediction, if the lesson asks for a number, or your design"
    case .skip: "continue without a prediction"
    case .undo: "take back your last action in the current lesson step"
    case .retry: "start the current lesson step again"
    case .previous: "go back to the previous lesson step, and start it again"
    case .help: "show this list"
    case .quit: "exit the program; Ctrl-D (end of input) also exits"
    }
  }

  static var sentences: [String] {
    allCases.map { "\($0.form): \($0.meaning)." } + [
      "Any other input is run as an action, for example: kill n3, set storage.r 1, "
        + "read user:1 via west."
    ]
  }
}

/// The most recently printed list. The user can choose an entry by its number.
enum PlainMenu {
  /// A list of actions for the user to pick from. If the picked action is incomplete, such as
  /// `kill` without a node, the user then picks the missing arguments.
  case actions([String])
  /// A list of lessons, given by their IDs.
  case lessons([String])

}
