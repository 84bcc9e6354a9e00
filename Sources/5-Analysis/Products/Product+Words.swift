import ClusterSim

extension Product {
  /// One of the product's own settings, such as `ttl` or `acks`, and what it is in the simulation.
  public struct Word: Sendable {
    public typealias Changes = [(path: String, value: String)]
    /// A value that stands for particular settings, such as the `all` of `acks`.
    public typealias Choice = (value: String, settings: Changes)

    public let name: String
    /// The settings that take any other value as it is.
    public var paths: [String] = []
    public var choices: [Choice] = []
    /// What a bare number counts, if this is the failover timer.
    public var timerUnit: SimDuration?

    /// Adds to the changes of this word what follows from them, as it does when the word is pasted.
    public func completing(_ changes: Changes, in settings: Settings) -> Changes {
      let silence = UserCluster.maxReplicaSilence
      switch name {
      case "loop_wait":
        let half = (try? SimDuration.parse(changes[0].value).get()) ?? .zero
        let timeouts = ClusterTimer(settings)?.settings(loopWait: Int(2 * half.seconds)) ?? []
        return timeouts.isEmpty ? changes : timeouts
      case "appendonly" where !settings.storage.pageCache:
        let always = changes.filter { $0.path == "storage.fsync" }
        return always + [("storage.page_cache", "true"), ("storage.sync_interval", "1s")]
      case "min-replicas-to-write"
      where changes[0].value != "0"
        && settings.replication.inSyncTimeout == Settings().replication.inSyncTimeout:
        return changes + [(silence.path, silence.value)]
      default: return changes
      }
    }
  }

  /// The words of `timeout` and `terms`, and those of `settings` whose note is nothing but a name.
  public var words: [Word] {
    var words: [Word] = []
    func add(_ name: String, _ change: (inout Word) -> Void) {
      if !words.contains(where: { $0.name == name }) { words.append(Word(name: name)) }
      change(&words[words.firstIndex { $0.name == name }!])
    }
    if let timeout, let (name, unit) = timeout.setting {
      add(name) { ($0.paths, $0.timerUnit) = ([timeout.path], unit) }
    }
    for (key, term) in terms.sorted(by: { $0.key < $1.key }) where !key.hasPrefix("members.") {
      // In `pr and pw quorum` and `empty synchronous_standby_names`, the rest is the value.
      var parts = term.prefix { $0 != "," }.replacing(/\ and \S+/, with: "")
        .split(whereSeparator: " =:".contains).map(String.init)
      let name = parts.remove(at: parts.firstIndex { $0.contains("_") } ?? 0)
      let value = parts.isEmpty ? "on" : parts.joined(separator: " ")
      if let level = writes.first(where: { key == "write." + $0.id }) {
        add(name) { $0.choices.append((value, settings(switchingTo: level))) }
      } else if key.contains("=") {
        add(name) { $0.choices.append((value, ConsistencyChoice(name, key).settings)) }
      } else {
        add(name) { $0.paths.append(key) }
      }
    }
    let known = words.map(\.name)
    for setting in settings where !setting.meaning.contains(" ") {
      guard !(known + ["assumed"]).contains(setting.meaning) else { continue }
      add(setting.meaning) { $0.paths.append(setting.path) }
    }
    return words
  }

  /// What a word of this product stands for in the simulation, or nil if it has no such word.
  public func explanation(of text: String) -> String? {
    if let tag = terms.first(where: { $0.value.hasSuffix(" tag " + text) }) {
      let property = tag.key.dropFirst("members.".count).prefix { $0 != "=" }
      return "\(text), a tag of \(fullName): a node with `\(property): false` in a scenario"
    }
    guard let word = words.first(where: { $0.name.lowercased() == text.lowercased() }) else {
      return nil
    }
    let timer = word.timerUnit.map { _ in "the failover timer, \(timeout!.defaultValue) by default"
    }
    let lines =
      [timer].compactMap { $0 }
      + word.paths.map { "sets \($0): \(SettingCatalog.find($0)!.meaning)" }
      + word.choices.map { value, settings in
        "\(value): " + settings.map { "\($0.path)=\($0.value)" }.joined(separator: " ")
      }
    return "\(word.name), a setting of \(fullName):" + lines.map { "\n  " + $0 }.joined()
  }
}
