import ClusterSim
import ScenarioFiles

/// The actions of one typed text, such as `kill n1, n2` or `freeze n2 for 3s`.
public struct TypedActions {
  /// An action, with the time after which it is to be ended, if it is.
  public typealias Step = (action: Action, length: SimDuration?)

  public let steps: [Step]

  public init(_ text: String, names: ActionNames) throws(SettingError) {
    func parse(_ text: String) throws(SettingError) -> [Action] {
      do { return try ActionGrammar.parseList(text, names: names) } catch {
        throw SettingError(error.message)
      }
    }
    guard let match = text.wholeMatch(of: /(.+) for (\S+)/), (try? parse(text)) == nil else {
      steps = try parse(text).map { ($0, nil) }
      return
    }
    guard let length = try? SimDuration.parse(String(match.2)).get(), length > .zero,
      length <= Scenario.maxDuration
    else {
      throw SettingError(
        "invalid time '\(match.2)'; expected up to \(Scenario.maxDuration), such as 3s or 500ms")
    }
    steps = try parse(String(match.1)).map { action throws(SettingError) -> Step in
      guard let (begun, ending) = action.lasting(length) else {
        throw SettingError(action.whyItCannotLast)
      }
      return (begun, ending == nil ? nil : length)
    }
  }
}
