import ClusterSim
import ScenarioFiles

extension ActionGrammar {
  /// Reads a typed action, or a list such as `kill n1, n2`, whose verb applies to each item. As in a
  /// file, the items of a partition are one side.
  ///
  /// Only a comma with a space separates, because a key may contain a comma. Text that is valid as one
  /// action is one action.
  public static func parseList(_ text: String, names: ActionNames) throws(LineError) -> [Action] {
    do { return [try parse(text, names: names)] } catch {
      let verb = String(text.prefix { !$0.isWhitespace })
      let items = text.dropFirst(verb.count).split(separator: ", ")
      guard items.count > 1, let target = FaultCatalog.find(verb)?.target, target != .noTarget
      else { throw error }
      return try (target == .partition ? [items.joined(separator: " ")[...]] : items).map {
        item throws(LineError) in try parse(verb + " " + item, names: names)
      }
    }
  }

  /// The completions of the last item of a list, or of a single action.
  static func listCompletions(for text: String, names: ActionNames) -> [PromptChoice] {
    let item = text.ranges(of: ", ").last.map { text[$0.upperBound...] }
    let single = item.map { "\(text.prefix { !$0.isWhitespace }) \($0)" } ?? text
    let head = text.dropLast(text.reversed().prefix { !$0.isWhitespace }.count)
    return completions(for: single, names: names).map { ($0.text, $0.meaning, head + $0.text) }
  }
}
