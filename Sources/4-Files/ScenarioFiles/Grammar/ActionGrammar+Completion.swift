import ClusterSim

/// An autocomplete suggestion for an action that the user is typing.
public struct Completion: Equatable, Sendable {
  /// The word that replaces the partial one.
  public let text: String
  public let meaning: String
  /// The whole input line after this completion is applied.
  public let line: String
}

extension ActionGrammar {
  /// The possible completions of the last word of `partial`, in catalog order: verbs, then targets,
  /// setting paths and choices. Empty if nothing matches.
  public static func completions(for partial: String, names: ActionNames) -> [Completion] {
    guard partial.utf8.count <= textLimit else { return [] }
    var words = partial.split(whereSeparator: " \t".contains).map(String.init)
    let partialWord = partial.last.map(" \t".contains) == false ? words.removeLast() : ""
    let head = String(partial.dropLast(partialWord.count))
    return candidates(after: words, names: names)
      .filter { $0.text.hasPrefix(partialWord) }
      .map { Completion(text: $0.text, meaning: $0.meaning, line: head + $0.text) }
  }

  private typealias Candidate = (text: String, meaning: String)

  private static func candidates(after words: [String], names: ActionNames) -> [Candidate] {
    guard let first = words.first else {
      return FaultCatalog.all.map { ($0.verb.rawValue, $0.summary) }
    }
    guard let record = FaultCatalog.find(first) else { return [] }
    let verb = record.verb
    switch (verb, words.count) {
    case (.partition, 2...):
      guard let form = PartitionShape.form(named: words[1]),
        form.takesSeveral || words.count == 2
      else { return [] }
      return targets(form.target, names).filter { !words.contains($0.text) }
    case (.burst, 1): return [("x5", "default"), ("x2", ""), ("x20", "")]
    case (.drop, 1): return [("1", "the number of a held message")]
    case (.ramp, 1): return [("1000", "requests per second")]
    case (.hotKey, 1): return [("50%", "default"), ("20%", ""), ("90%", "")]
    case (.burst, 2), (.hotKey, 2), (.ramp, 2): return [("10s", "default"), ("30s", "")]
    case (.coldCache, 1): return names.locations.map { ($0, "only this location's cache") }
    case (.add, 1): return MachineKind.allCases.map { ($0.rawValue, $0.noun) }
    case (.add, 2): return [("x2", "add two machines"), ("in", "choose a location")]
    case (.add, 3) where words[2] != "in": return [("in", "choose a location")]
    case (.add, 3...4) where words.last == "in": return targets(.location, names)
    case (.remove, 1):
      return MachineKind.allCases.map { ($0.rawValue, "the newest \($0.noun)") }
        + targets(.host, names)
    case (.resize, 1):
      return SystemTier.allCases.map { ($0.rawValue, "rolling resize of this tier") }
        + targets(.host, names)
    case (.resize, 2): return MachineSize.allCases.map { ($0.rawValue, "\($0.workers) workers") }
    case (.join, 2):
      return [
        ("in", "choose a location or zone"), ("weight", "the node's share of the ring"),
        ("at", "the position of its one token"),
      ]
    case (.join, 3) where words[2] == "in":
      return names.locations.map { ($0, "location") } + names.zones.map { ($0, "zone") }
    case (.join, 4) where words[2] == "in": return [("weight", "the node's share of the ring")]
    case (.join, 3), (.join, 5):
      return words.last == "weight"
        ? [("1", "the default"), ("2", "twice the usual share of the ring")] : []
    case (.transfer, 2), (.promote, 2): return [("group", "choose a replica group")]
    case (.transfer, 3), (.promote, 3): return [("1", "the first replica group")]
    case (.set, 1):
      return SettingCatalog.all.filter(\.live).map { ($0.path, $0.meaning) }
    case (.set, 2): return SettingCatalog.find(words[1]).map(values) ?? []
    case (.split, 2): return [("8", "default number of subkeys"), ("1", "undo the split")]
    case (.append, 2): return [("milk", "the item to add: any one word")]
    case (.read, 2...), (.write, 2...), (.append, 3...):
      return requestWords(after: words.dropFirst(verb == .append ? 3 : 2), of: verb, names)
    case (_, 1): return targets(record.target, names)
    case (_, let count) where count < 2 + record.amounts.count:
      let defaultValue = record.amounts[count - 2].text
      return [(defaultValue, "default")]
        + record.choices.filter { count == 2 && $0 != defaultValue }.map { ($0, "") }
    default: return []
    }
  }

  /// What may follow the words that come after a request's key or item.
  private static func requestWords(
    after words: ArraySlice<String>, of verb: Verb, _ names: ActionNames
  ) -> [Candidate] {
    var keywords: ArraySlice<Candidate> = [
      ("as", "name the client"), ("via", "choose a node or client location"),
      ("from", "choose the replicas to ask"), ("holding", "hold its messages to some hosts"),
    ]
    if verb != .read { keywords.remove(at: 2) }
    var (keyword, arguments) = ("", [String]())
    for word in words {
      guard keyword.isEmpty || !arguments.isEmpty,
        let index = keywords.firstIndex(where: { $0.text == word })
      else {
        arguments.append(word)
        continue
      }
      (keyword, arguments, keywords) = (word, [], keywords[(index + 1)...])
    }
    let choices: [Candidate] =
      switch keyword {
      case "as" where arguments.isEmpty: [("alice", "any one word")]
      case "via" where arguments.isEmpty:
        names.locations.map { ($0, "a client in this location") }
          + names.nodes.map { ($0, "send to this node, bypassing the cache") }
      case "from": targets(.node, names)
      case "holding":
        targets(.host, names) + [
          (RequestScript.HeldReplicas.others.rawValue, "all others, with repairs and hints"),
          (RequestScript.HeldReplicas.all.rawValue, "those, and the coordinator's own"),
        ]
      default: []
      }
    return choices.filter { !arguments.contains($0.text) }
      + (keyword.isEmpty || !arguments.isEmpty ? keywords : [])
  }

  private static func targets(_ target: FaultTarget, _ names: ActionNames) -> [Candidate] {
    switch target {
    case .node: return names.nodes.map { ($0, "node") }
    case .host:
      let nodes = Set(names.nodes)
      return names.hosts.map { ($0, nodes.contains($0) ? "node" : "server") }
    case .location: return names.locations.map { ($0, "location") }
    case .partition: return PartitionShape.forms().map { ($0.word, $0.summary) }
    case .newNode: return [(newNode(names), "the next unused name")]
    case .key, .noTarget: return []
    }
  }

  private static func values(of setting: SettingDefinition) -> [Candidate] {
    switch setting.kind {
    case .choice(let names): names.map { ($0, setting.meaning) }
    case .flag: [("true", setting.meaning), ("false", setting.meaning)]
    default: [(setting.text(in: Settings()), "default; \(setting.kind.range)")]
    }
  }

  /// The first unused name of the form `n1`, `n2`, …
  private static func newNode(_ names: ActionNames) -> String {
    let taken = Set(names.hosts)
    return (1...).lazy.map { "n\($0)" }.first { !taken.contains($0) }!
  }
}
