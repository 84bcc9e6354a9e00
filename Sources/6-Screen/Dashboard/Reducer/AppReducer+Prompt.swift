import CellUI
import ClusterSim
import Formatting
import ScenarioFiles

/// An autocomplete suggestion for the command prompt.
typealias PromptChoice = (text: String, meaning: String, line: String)

extension KeyTable {
  init(prompt line: LineEntry, _ simulation: Simulation, lessons: () -> [LessonEntry]) {
    var rows = [ScreenKey("Enter", line.words.enter, .high) { $1.submit(line) }]
    if line.purpose == .command {
      let hasChoices = !AppReducer.choices(line.input.text, simulation, lessons()).isEmpty
      rows += [
        ScreenKey("Tab", "complete", also: [.backTab], refusal: hasChoices ? nil : "") {
          $1.walk($0, line)
        },
        ScreenKey("↑ ↓", "choose", .helpOnly) { $1.walk($0, line) },
      ]
    }
    rows += [
      ScreenKey("Esc", "back", .essential) { $1.state.line = nil },
      .typing("a…z", "type") { $1.type($0, into: line) },
    ]
    self.init(rows: rows)
  }
}

// This extension handles the input line at the bottom of the screen.
extension AppReducer {
  /// The prompt's built-in commands that take an argument. Every other command is either an action
  /// on the cluster or a name for a keyboard shortcut.
  static let words: [(word: String, meaning: String)] = [
    ("speed", "simulation speed, 0.1 to 100 times real time"),
    ("follow", "show a key's replicas on the ring"),
    ("step", "while paused, run the next simulation event and describe it"),
    ("select", "select a node"), ("observe", "show a node's view of the cluster"),
    ("dial", "measure what each value of a setting would gain and cost"),
    ("lesson", "start a lesson by its id"),
    ("open", "open a cluster by name or file, or list all clusters"),
  ]

  /// Every word with which a command can begin.
  static let knownWords = FaultCatalog.words + words.map(\.word) + Keymap.commands.map(\.word)

  /// Returns the autocomplete suggestions for the text at the prompt. Actions on the cluster are
  /// listed first.
  static func choices(
    _ text: String, _ simulation: Simulation, _ lessons: [LessonEntry]
  ) -> [PromptChoice] {
    let names = ActionNames(of: simulation)
    var result = ActionGrammar.listCompletions(for: text, names: names)
    let parts = text.split(separator: " ", omittingEmptySubsequences: false).map(String.init)
    func add(_ candidates: [(String, String)], after head: String, _ begun: String) {
      result += candidates.filter { $0.0.hasPrefix(begun) }.map { ($0, $1, head + $0) }
    }
    if parts.count <= 1 {
      add(words, after: "", text)
      add(Keymap.records.compactMap { r in r.word.map { ($0, r.help) } }, after: "", text)
    } else if parts.count == 2 {
      let head = parts[0] + " "
      switch parts[0] {
      case "select", "observe", "observer":
        add(names.nodes.map { ($0, "node") }, after: head, parts[1])
      case "open":
        add(ClusterEntry.builtIn.map { ($0.entry.name, $0.entry.about) }, after: head, parts[1])
      case "lesson": add(lessons.map { ($0.id, $0.title) }, after: head, parts[1])
      case "dial":
        let settings = DialSelection.settings(in: simulation)
        add(settings.map { ($0.path, $0.meaning) }, after: head, parts[1])
      case "messages": add(MessageText.subjects, after: head, parts[1])
      case "set":
        let names = SettingName.all(simulation, product: nil)
        add(names.map { ($0.names[0], $0.setting.path) }, after: head, parts[1])
      case "speed": add(Self.speeds.map { (short($0), "") }, after: head, parts[1])
      default: break
      }
    }
    return result
  }

  static func short(_ speed: Double) -> String {
    speed == speed.rounded() ? "\(Int(speed))" : "\(speed)"
  }

  /// Opens the prompt for a new value.
  mutating func edit(_ name: SettingName) {
    var line = LineEntry(.command, "set \(name.names[0]) ")
    line.replaced = .init(after: line.input.text, value: name.text(in: simulation.settings))
    state.line = line
  }

  /// Opens the dial of a setting, or the prompt if it has none.
  mutating func open(_ name: SettingName) {
    let paths = [name.setting, name.setting.level].compactMap { $0?.path }
    guard paths.contains(where: { openDial(changing: $0) == nil }) else { return edit(name) }
    state.overlays = []
  }

  fileprivate mutating func type(_ key: Key, into line: LineEntry) {
    var line = line
    guard line.input.handle(key) else { return }
    (line.choice, line.error, line.offer) = (nil, line.lengthError, nil)
    state.line = line
  }

  /// Steps through the autocomplete suggestions, or through the command history if nothing has been
  /// typed yet.
  fileprivate mutating func walk(_ key: Key, _ line: LineEntry) {
    var line = line
    defer { state.line = line }
    if (key == .up || key == .down) && (line.input.text.isEmpty || line.historyIndex > 0) {
      let index = line.historyIndex + (key == .up ? 1 : -1)
      guard (0...state.profile.history.count).contains(index) else { return }
      line.historyIndex = index
      line.input = LineEntry.input(state.profile.history.suffix(index).first ?? "")
      return
    }
    let choices = Self.choices(line.input.text, simulation, context.lessons)
    guard !choices.isEmpty else { return }
    switch key {
    case .tab:
      let chosen = choices[min(line.choice ?? 0, choices.count - 1)]
      line.input = LineEntry.input(chosen.line + " ")
      line.choice = nil
      line.error = nil
    case .down: line.choice = min((line.choice ?? -1) + 1, choices.count - 1)
    case .up, .backTab: line.choice = max((line.choice ?? choices.count) - 1, 0)
    default: break
    }
  }

  fileprivate mutating func submit(_ line: LineEntry) {
    var line = line
    if line.purpose == .command, let choice = line.choice {
      let choices = Self.choices(line.input.text, simulation, context.lessons)
      if choices.indices.contains(choice) {
        line.input = LineEntry.input(choices[choice].line + " ")
      }
      line.choice = nil
      // Keep the prompt open if the command is still incomplete after autocompletion.
      if !isCompleteCommand(line.input.text.trimmed) {
        state.line = line
        return
      }
    }
    if let error = line.lengthError {
      state.line?.error = error
      return
    }
    let text = line.input.text.trimmed
    state.line = nil
    guard !text.isEmpty else { return }
    switch line.purpose {
    case .command:
      logging(under: state.top?.kind == .settings ? "," : ":") { $0.command(text, line) }
    case .search: search(text)
    case .key: follow(text)
    }
  }

  private func isCompleteCommand(_ text: String) -> Bool {
    if Keymap.intent(named: text) != nil { return true }
    if case .changes? = try? read(text) { return true }
    return (try? TypedActions(text, names: names)) != nil
  }

  func read(_ typed: String) throws(SettingError) -> TypedCommand {
    try TypedCommand(typed, simulation, names, product: product)
  }

  /// Runs a command. If it is wrong, or must be confirmed, the prompt stays open as `line`.
  mutating func command(_ typed: String, _ line: LineEntry) {
    if state.profile.history.last != typed { state.profile.history.append(typed) }
    if state.profile.history.count > Profile.historyLimit { state.profile.history.removeFirst() }
    let problem: String?
    do { problem = run(try read(typed), line) } catch { problem = error.message }
    if let problem {
      // Keep the input line open, so that the user can correct the command.
      state.line = line
      state.line?.error = problem
    }
  }

  /// Returns an error message if the command is wrong.
  mutating func run(_ command: TypedCommand, _ line: LineEntry) -> String? {
    switch command {
    case .name(let name): open(name)
    case .text(let text): return runText(text)
    case .changes(let changes):
      let texts = changes.flatMap(\.actions)
      guard let sets = reopening(texts) else { return inject(texts) }
      if line.offer == nil {
        let reasons = sets.compactMap { ignored(.set(path: $0.path, value: $0.value)) }
        state.line = line
        state.line?.offer =
          reasons.count == sets.count
          ? "No effect: \(reasons[0]). Enter restarts the cluster anyway."
          : "This change restarts the cluster. Press Enter to apply it (undo with u)."
      } else {
        commands.append(.openWith(sets.map { "\($0.path)=\($0.value)" }))
      }
    }
    return nil
  }

  private mutating func runText(_ text: String) -> String? {
    let parts = text.split(separator: " ", maxSplits: 1).map(String.init)
    let rest = parts.count > 1 ? parts[1].trimmed : ""
    if let intent = Keymap.intent(named: text) {
      perform(intent)
    } else if parts[0] == "messages" {
      do {
        openMessages(
          about: try MessageText.subject(rest, followedKey: state.followedKey, in: simulation))
      } catch { return error.message }
    } else if parts[0] == "theme" {
      commands.append(.theme(rest))
    } else if Self.words.contains(where: { $0.word == parts[0] }) {
      return runBuiltIn(parts[0], rest)
    } else if FaultCatalog.find(parts[0]) != nil {
      return inject([text])
    } else if let intent = Keymap.intent(named: parts[0]) {
      return perform(intent, parts[0], with: rest)
    } else {
      return Nearest.message("command", parts[0], among: Self.knownWords)
    }
    return nil
  }

  /// Injects all of the actions, or returns what is wrong with one.
  private mutating func inject(_ texts: [String]) -> String? {
    var steps: [TypedActions.Step] = []
    for text in texts {
      do { steps += try TypedActions(text, names: names).steps } catch { return error.message }
    }
    guard steps.contains(where: { $0.length != nil }) else {
      inject(steps.map(\.action))
      return nil
    }
    for (action, length) in steps {
      inject(action)
      if let length, commands.last == .inject(action) {
        commands.append(.end(action.verb, after: length))
      }
    }
    return nil
  }

  /// Runs a shortcut's command with an argument. Returns an error message if that is invalid.
  private mutating func perform(_ intent: Intent, _ word: String, with rest: String) -> String? {
    switch intent {
    case .seek(let direction):
      guard let time = Self.seekTime(rest) else {
        return "invalid time '\(rest)'; expected up to 1h, such as 10 or 500ms"
      }
      seek(by: time * direction)
    case .observer:
      if let problem = runBuiltIn("select", rest) { return problem }
      state.observers.removeAll { [selected = state.selectedHost] in $0 == selected }
      perform(.observer)
    case .search: search(rest)
    default: return "'\(word)' takes no argument"
    }
    return nil
  }

  /// The time by which `back` and `forward` move. A bare number is in seconds.
  static func seekTime(_ text: String) -> SimDuration? {
    let time = try? SimDuration.parse(text.last?.isNumber == true ? text + "s" : text).get()
    return time.flatMap { $0 > .zero && $0 <= .seconds(3600) ? $0 : nil }
  }

  /// Runs a command that takes an argument. Returns an error message if the argument is invalid.
  private mutating func runBuiltIn(_ word: String, _ rest: String) -> String? {
    switch word {
    case "speed":
      let text = rest.trimmingPrefix("x").replacing(/x$/, with: "")
      guard let speed = Double(text), (0.1...100).contains(speed) else {
        return "invalid speed '\(rest)'; expected a number from 0.1 to 100"
      }
      if !isRefused(.faster) { state.speed = speed }
    case "follow":
      if rest.isEmpty { return "'follow' needs a database key, such as \(state.followedKey)" }
      follow(rest)
    case "step":
      guard rest.isEmpty else { return "'step' takes no argument" }
      perform(.step)
    case "select", "observe":
      guard let id = simulation.hostID(named: rest), simulation.storageNodes.contains(id) else {
        return Nearest.message("node", rest, among: names.nodes)
      }
      if word == "select" { state.select(id, in: simulation) } else { observe(id) }
    case "dial": return isPreviewOfLargeCluster ? nil : openDial(changing: rest)
    case "open":
      if !isRefused(.open) { commands.append(rest.isEmpty ? .listClusters : .open(rest)) }
    default:
      guard context.lessons.contains(where: { $0.id == rest || $0.paths.contains(rest) }) else {
        return Nearest.message("lesson", rest, among: context.lessons.map(\.id))
      }
      startLesson(rest)
    }
    return nil
  }

  /// A command that is only tried out for the help must not copy or build a large cluster.
  private var isPreviewOfLargeCluster: Bool { knownScene?.isCheapToCopy == false }

  /// Returns the setting and the value of each `set`, if they can only be made by restarting the cluster.
  private func reopening(_ texts: [String]) -> [(path: String, value: String)]? {
    let words = texts.map { $0.split(separator: " ", maxSplits: 2).map(String.init) }
    guard !hasLesson, !words.isEmpty, words.allSatisfy({ $0[0] == "set" }) else { return nil }
    let sets = words.map { (path: $0[1], value: $0[2]) }
    if isPreviewOfLargeCluster {
      return sets.contains { SettingCatalog.find($0.path)?.live == false } ? sets : nil
    }
    var trial = simulation
    guard sets.contains(where: { (try? trial.inject(.set(path: $0, value: $1))) == nil })
    else { return nil }
    var configuration = simulation.presentConfiguration()
    guard sets.allSatisfy({ (try? configuration.settings.set($0, to: $1)) != nil }),
      (try? Simulation(configuration)) != nil
    else { return nil }
    return sets
  }

  /// Selects the server of that name, or the first node whose name contains the text. If there is none,
  /// follows the text as a database key.
  private mutating func search(_ text: String) {
    let host =
      simulation.everyServer.first { simulation.host($0).name == text }
      ?? scene.nodes.first { $0.state != .left && $0.name.contains(text) }?.id
    guard let host else { return follow(text) }
    state.select(host, in: simulation)
  }

  private mutating func follow(_ key: String) {
    state.followedKey = key
    guard state.messageView == nil else { return openMessages(about: .key(key)) }
    let replicas = simulation.replicas(ofKey: key).map { simulation.host($0).name }
    say(.done, "\(key) is on \(replicas.joined(separator: ", "))")
  }
}
