import ClusterSim
import Formatting
import ScenarioFiles

/// What the prompt would do with a text that is typed into the help. It finds out by running the text
/// on a copy of the state, so the two can't disagree.
struct CommandPreview {
  /// What Enter would do, or why it wouldn't.
  let sentence: String
  let isValid: Bool

  /// Returns nil unless the text is a known word with an argument. A single word is left to the search.
  init?(_ typed: String, _ scene: Scene, _ lessons: () -> [LessonEntry]) {
    let text = SettingName.expanding(typed)
    let parts = text.split(separator: " ", maxSplits: 1).map(\.trimmed)
    guard typed.contains(where: " =".contains), AppReducer.knownWords.contains(parts[0]) else {
      return nil
    }
    var trial = scene.trialReducer(lessons: parts[0] == "lesson" ? lessons() : [])
    trial.command(typed, LineEntry(.command, typed))
    isValid = trial.state.line?.error == nil
    if let error = trial.state.line?.error {
      sentence = error
    } else if trial.state.line?.offer != nil {
      sentence = "Restart the cluster with \(parts[1])."
    } else {
      let actions = (try? ActionGrammar.parseList(text, names: trial.names)) ?? []
      let effect =
        actions.first.map { Self.effect(of: $0, text, scene.settings) }
        ?? Self.effect(of: parts[0], parts[1])
      let obstacle =
        if trial.commands.isEmpty {
          trial.state.message.flatMap { $0.kind == .done ? nil : "Not now: " + $0.text }
        } else {
          scene.rejection(of: trial.commands).map { "Not now: " + $0 }
            ?? actions.first.flatMap(trial.ignored).map { "No effect: " + $0 }
        }
      sentence = [effect, obstacle].compactMap { $0?.asSentence }.joined(separator: " ")
    }
  }

  private static func effect(of action: Action, _ text: String, _ settings: Settings) -> String {
    guard case .set(let path, let value) = action, let setting = SettingCatalog.find(path) else {
      return text + ": " + action.record.summary
    }
    func shown(_ value: String) -> String {
      Double(value).flatMap(Int.init(exactly:)).map(NumberFormat.count) ?? value
    }
    let name = SettingName.of(path)
    return "Set \(name?.noun ?? setting.standardPath) to \(shown(value))\(name?.unit ?? "")"
      + " (now \(shown(setting.text(in: settings))))"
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
