import ClusterSim
import Formatting
import ScenarioFiles

/// What the prompt would do with a text that is typed into the help. It finds out by running the text
/// on a copy of the state, so the two can't disagree.
struct CommandPreview {
  /// What Enter would do, or why it wouldn't.
  private(set) var sentence = ""
  private(set) var isValid = false
  /// Whether it is valid only because it takes any word, so that a search may know better.
  private(set) var isGuess = false

  /// Returns nil unless the text is a command with an argument. A single name is left to the search.
  init?(_ typed: String, _ scene: Scene, _ lessons: () -> [LessonEntry]) {
    var trial = scene.trialReducer(lessons: typed.hasPrefix("lesson ") ? lessons() : [])
    let command: TypedCommand
    do { command = try trial.read(typed) } catch {
      sentence = error.message
      return
    }
    var actions: [Action] = []
    switch command {
    case .name: return nil
    case .changes(let changes): sentence = changes.map(\.sentence).joined(separator: " ")
    case .text(let text):
      let parts = text.split(separator: " ", maxSplits: 1).map(\.trimmed)
      guard parts.count == 2, AppReducer.knownWords.contains(parts[0]) else { return nil }
      actions = (try? TypedActions(text, names: trial.names))?.steps.map(\.action) ?? []
      let isPlain = text.allSatisfy { $0.isLetter || $0 == " " }
      // `write ratio` and `split brain` are valid actions, but hardly meant as such.
      if isPlain, [.key, .newNode].contains(actions.first?.record.target),
        !parts[1].contains(" via "), parts[1].count > 1, parts[1] != scene.state.followedKey
      {
        return nil
      }
      isGuess =
        isPlain && ["follow", "search", "open"].contains(parts[0])
        || typed == "add replica" && trial.product != nil
      sentence =
        actions.first.map { text + ": " + $0.record.summary } ?? Self.effect(of: parts[0], parts[1])
    }
    if let problem = trial.run(command, LineEntry(.command, typed)) {
      sentence = problem
      return
    }
    isValid = true
    for case .inject(let action) in trial.commands.prefix(1) { actions = [action] }
    let obstacle =
      if trial.state.line?.offer != nil {
        "This restarts the cluster."
      } else if trial.commands.isEmpty {
        trial.state.message.flatMap { $0.kind == .done ? nil : "Not now: " + $0.text }
      } else {
        scene.rejection(of: trial.commands).map { "Not now: " + $0 }
          ?? actions.first.flatMap(trial.ignored).map { "No effect: " + $0 }
      }
    sentence = [sentence, obstacle].compactMap { $0?.asSentence }.joined(separator: " ")
  }

  private static func effect(of word: String, _ argument: String) -> String {
    switch word {
    case "back", "forward": "Go \(word) \(AppReducer.seekTime(argument) ?? .zero)"
    case "observer", "observe": "Show the cluster as \(argument) sees it"
    default:
      "\(word) \(argument)"
        + (AppReducer.words.first { $0.word == word }.map { ": " + $0.meaning } ?? "")
    }
  }
}
