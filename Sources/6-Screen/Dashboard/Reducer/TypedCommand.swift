import ClusterSim
import Products
import ScenarioFiles

/// What a text that is typed after `:` or `?` asks for. A command that is valid as it stands is left
/// alone. Any other is read word by word, and never as a sentence.
indirect enum TypedCommand {
  /// A command in the prompt's own syntax, which may still be wrong.
  case text(String)
  case changes([SettingName.Change])
  /// A setting's name without a value.
  case name(SettingName)

  /// The words that say nothing about what is meant.
  static let fillers: Set = ["the", "go", "to", "a", "an", "is", "show"]

  /// The commands whose argument may be any word, and so is never rewritten.
  static let takingAnyWord: Set = ["follow", "search", "open", "theme", "lesson"]

  private static let verbs = ActionGrammar.verbGuesses.merging([
    "rewind": "back", "where": "follow", "find": "search", "loss": "lossy", "shut": "kill",
    "heal": "recover", "split": "partition",
  ]) { $1 }
  private static let leadingValues = [
    "double": "x2", "triple": "x3", "halve": "x0.5", "half": "x0.5", "enable": "on",
    "disable": "off", "on": "on", "off": "off", "no": "off",
  ]
  private static let units: Set = ["req/s", "rps", "qps", "keys"]

  init(_ typed: String, _ simulation: Simulation, _ names: ActionNames, product: Product?)
    throws(SettingError)
  {
    func isAction(_ text: String) -> Bool {
      !text.hasPrefix("set ") && (try? TypedActions(text, names: names)) != nil
    }
    self = .text(typed)
    let all = typed.split(separator: " ").map(String.init)
    // A key's name has no blank, so any word before the last only says that it is a key.
    if let match = typed.wholeMatch(
      of: /(?i)(?:follow|search|find|where(?: is)?) (?:the )?key (\S+)/)
    {
      self = .text("follow " + match.1)
      return
    }
    if let match = typed.wholeMatch(of: /(?i)(dark|light) (?:mode|theme)/) {
      self = .text("theme " + match.1.lowercased())
      return
    }
    if all.first == "cut", all.count(where: names.hosts.contains) > 1 {
      let nodes = all.filter(names.hosts.contains).joined(separator: " ")
      throw SettingError(
        "one link alone can't be cut; `partition \(nodes)` separates them from the rest")
    }
    guard let first = all.first, !isAction(typed), !Self.takingAnyWord.contains(first),
      first != "messages",
      all.count > 1 || !AppReducer.knownWords.contains(first)
    else { return }
    var words = all.filter {
      !Self.fillers.contains($0.lowercased()) || names.locations.contains($0)
        || names.hosts.contains($0)
    }
    guard !words.isEmpty else { return }
    words[0] = Self.takingAnyWord.contains(words[0]) ? words[0] : words[0].lowercased()
    let forms = Self.actions(words, names)
    if let action = forms.first(where: isAction) {
      self = .text(action)
    } else if let setting = try Self.settings(words, simulation, product) {
      self = setting
    } else if words.count == 1, names.hosts.contains(typed) || typed.dropFirst().contains(":") {
      self = .text("search " + typed)
    } else if first != "set" {
      let verb = AppReducer.knownWords.contains(words[0]) ? nil : Self.verbs[words[0]]
      let isPlain = FaultCatalog.find(words[0]) == nil && (verb == nil || words.count == 1)
      let head = isPlain ? words[0] : (verb ?? words[0]).replacing(" NODE", with: "")
      self = .text(([head] + words.dropFirst()).joined(separator: " "))
    }
  }

  /// The actions that the words may stand for, the likeliest first.
  private static func actions(_ words: [String], _ names: ActionNames) -> [String] {
    let particles = ["off", "down", "node", "nodes", "and", "in", "dc", "data", "center"]
    let rest = words.dropFirst().joined(separator: " ").replacing(/\bnode (\d+)/) { "n\($0.1)" }
      .split(separator: " ").map { $0 == "master" ? "primary" : String($0) }
    let targets = rest.filter { !particles.contains($0) }
    let verb = FaultCatalog.find(words[0]) == nil ? verbs[words[0]] ?? words[0] : words[0]
    guard !targets.isEmpty else { return [] }
    if words[0] == "add" {
      let kinds = rest.compactMap { word in
        let singular = word.last == "s" ? String(word.dropLast()) : word
        return ["node", "standby"].contains(singular) ? .replica : MachineKind(rawValue: singular)
      }
      let others = targets.compactMap { word in
        UInt8(word).map { "x\($0)" } ?? (names.locations.contains(word) ? "in " + word : nil)
      }
      guard kinds.count == 1, rest.count(where: { $0 != "in" }) == others.count + 1 else {
        return []
      }
      return [(["add", kinds[0].rawValue] + others).joined(separator: " ")]
    }
    let heads =
      switch verb {
      case "kill": ["kill", "outage"]
      case "switchover", "failover", "promote": ["promote"]
      case "partition isolate NODE": ["partition isolate", "partition"]
      // These take any word for a key or a name.
      case "read", "write", "append", "join": [String]()
      case "split": ["partition"]
      default: [verb, verbs[words[0]]].compactMap { $0 }
      }
    let isList = verb != "partition" && targets.allSatisfy(names.hosts.contains)
    return heads.map { $0 + " " + targets.joined(separator: isList ? ", " : " ") }
  }

  /// Reads `traffic x4`, `5 replicas`, `R=3 W=1` or `cache.ttl 5s`. Nil unless it begins with a name.
  private static func settings(_ typed: [String], _ simulation: Simulation, _ product: Product?)
    throws(SettingError) -> TypedCommand?
  {
    let settings = simulation.settings
    let isSet = ["set", "change", "turn"].contains(typed[0])
    var words = typed.dropFirst(isSet ? 1 : 0).joined(separator: " ")
      .replacing(/^w:/, with: "w ").split(whereSeparator: " =".contains).map(String.init)[...]
    if let first = words.first, words.count > 1,
      first.contains(/^[-+x]?\d/) || leadingValues[first] != nil
    {
      words = words.dropFirst() + [leadingValues[first] ?? first]
    }
    // `add 100ms latency` is `latency +100ms`, and `drop 10% of packets` is `drop packets 10%`.
    if case let all = Array(words), all.count > 2, ["add", "drop", "lose"].contains(all[0]),
      all[1].first?.isNumber == true
    {
      let noun = all.dropFirst(2).filter { $0 != "of" }
      words = (all[0] == "add" ? noun + ["+" + all[1]] : [all[0]] + noun + [all[1]])[...]
    }
    let known = SettingName.all(simulation, product: product)
    /// The longest name with which the words begin.
    func name(at words: ArraySlice<String>) -> (name: SettingName, length: Int)? {
      for length in (0..<min(4, words.count)).reversed().map({ $0 + 1 }) {
        let text = words.prefix(length).joined(separator: " ").lowercased()
        guard length > 1 || isSet || FaultCatalog.find(text) == nil else { continue }
        let plain = known.first { $0.names.contains { $0.lowercased() == text } }
        let ends = byEnding[text, default: []].filter { $0.ignored(in: settings) == nil }
        let setting = SettingCatalog.find(text) ?? (ends.count == 1 ? ends[0] : nil)
        if let name = plain ?? setting.map(SettingName.init) { return (name, length) }
      }
      return nil
    }
    var changes: [SettingName.Change] = []
    while let (found, length) = name(at: words) {
      words = words.dropFirst(length)
      guard !words.isEmpty else {
        if !isSet, changes.isEmpty { return .name(found) }
        throw SettingError("\(found.names[0]) needs a value; it is \(found.text(in: settings))")
      }
      let next = words.indices.dropFirst().dropLast().first { name(at: words[$0...]) != nil }
      let value = words[..<(next ?? words.endIndex)].filter { !units.contains($0) && $0 != "and" }
        .joined(separator: " ").replacing(/,$/, with: "")
      changes.append(try found.change(to: value, in: settings))
      words = words[(next ?? words.endIndex)...]
    }
    return changes.isEmpty ? nil : .changes(changes)
  }

  /// The settings by the ends of their paths, such as `read repair` and `cache ttl`.
  private static let byEnding = SettingCatalog.all.reduce(into: [String: [SettingDefinition]]()) {
    let parts = $1.path.split(separator: ".")
    for ending in parts.indices.map({ parts[$0...].joined(separator: " ") }) {
      for text in Set([ending, ending.replacing("_", with: " ")]) {
        $0[text, default: []].append($1)
      }
    }
  }
}

extension PlainText {
  /// Reads a line as the prompt does, and returns it in the syntax of actions, which may still be wrong.
  public static func actionTexts(
    _ typed: String, in simulation: Simulation, product: Product?
  ) throws(SettingError) -> [String] {
    switch try TypedCommand(typed, simulation, ActionNames(of: simulation), product: product) {
    case .text(let text): return [text]
    case .changes(let changes): return changes.flatMap(\.actions)
    case .name(let name):
      throw SettingError(
        "\(typed) is \(name.text(in: simulation.settings)); add a value to change it")
    }
  }
}
