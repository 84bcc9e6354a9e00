import ClusterSim
import PastedText

/// A place in a paste that gives a value to a `RealSetting`. The value may be a secret, so a note has
/// it only once it is known to be valid for the setting.
struct SettingMention: Equatable, Sendable {
  enum Value: Equatable, Sendable {
    case flag(Bool)
    case number(Double)
    case duration(SimDuration)
    case word(String)

    init(_ text: some StringProtocol) {
      let word = text.lowercased()
      if ["true", "on", "yes", "false", "off", "no"].contains(word) {
        self = .flag(["true", "on", "yes"].contains(word))
      } else if let number = Double(word) {
        self = abs(number) < 1e19 ? .number(number) : .word(word)
      } else {
        self = (try? SimDuration.parse(word).get()).map(Self.duration) ?? .word(word)
      }
    }

    var isWord: Bool { if case .word = self { true } else { false } }
    var isOn: Bool? { [true, false].first { self == .flag($0) || self == .number($0 ? 1 : 0) } }

    func count(in range: ClosedRange<Int>) -> Int? {
      guard case .number(let number) = self else { return nil }
      return Int(exactly: number).flatMap { range.contains($0) ? $0 : nil }
    }

    /// A number stands for so many of `unit`.
    func duration(unit: SimDuration = .milliseconds(1)) -> SimDuration? {
      if case .duration(let given) = self {
        given
      } else {
        count(in: 0...999_999_999).map { unit * $0 }
      }
    }

    var description: String {
      switch self {
      case .flag(let isOn): isOn ? "on" : "off"
      case .number(let number): Int(exactly: number)?.description ?? number.description
      case .duration(let duration): duration.description
      case .word(let word): word
      }
    }

    func matches(_ other: Value) -> Bool { self == other || isOn != nil && isOn == other.isOn }
  }

  /// The first of the setting's names.
  let name: String
  /// The indices of the lines with the name and with the value, and the first one's number in the paste.
  let indices: ClosedRange<Int>
  let lineNumber: Int
  let value: Value
  /// Whether `:` or `=` follows the name. Otherwise the name may be a word in a sentence.
  let isAssignment: Bool
  /// Whether it is in Patroni's `bootstrap.dcs`, which applies only when a cluster is created.
  let isInitial: Bool
  var isApplied = false

  var note: String {
    "line \(lineNumber) of the paste sets \(name) to \(value.description)"
      + (isInitial ? " for a new cluster, which is assumed to hold still" : "")
  }
}

extension [SettingMention] {
  /// The last mention of a setting, unless another has a different value. A word in a sentence is no value
  /// if another mention has a number or a Boolean.
  func agreed(on name: String) -> SettingMention? {
    let all = filter { $0.name == name }
    let firm = all.filter { $0.isAssignment || !$0.value.isWord }
    let own = firm.isEmpty ? all : firm
    return own.allSatisfy { $0.value.matches(own[0].value) } ? own.last : nil
  }
}

// Finds the values of settings, however files, commands and their replies spell them:
//
//     ttl: 20     "ttl": 20     -s ttl=20     ETCD_PRE_VOTE=true 1) "appendonly"
//     sentinel down-after-milliseconds mymaster 5000             2) "no"
extension PastedLines {
  /// - Parameter names: for each spelling of a setting, its first name.
  func mentions(of names: [(spelling: String, name: String)], product: Product) -> [SettingMention]
  {
    let known = SettingNames(names, variablePrefixes: [product.id.prefix(4).uppercased()])
    let replaced = replacedLines
    var (found, isInitial) = ([SettingMention](), false)
    for index in lines.indices where !replaced.contains(index) {
      let isPrompt = prompts.contains(index)
      guard
        isPrompt || lines[index].has(anyOf: ["bootstrap", "dcs", "sentinel monitor"])
          || !known.find(in: lines[index]).isEmpty
      else { continue }
      let line = Self.statement(in: lines[index])
      let parts = line.tokens(keeping: "-_.")
      isInitial =
        isInitial && (!isPrompt || parts.isEmpty) || parts == ["bootstrap"] || parts == ["dcs"]
      let isQuery =
        isPrompt && parts.contains { ["grep", "get", "show", "select"].contains($0.lowercased()) }
      for (word, setting) in known.find(in: line) where word != "-w" {
        let rest = line[word.endIndex...].drop { "\"' ".contains($0) }
        var (text, last) = (rest, index)
        if rest.allSatisfy({ ";\"'".contains($0) }), isQuery || parts.count <= 2 {
          guard let reply = reply(after: index), !isQuery || reply.text.words.count == 1,
            !reply.text.contains(word)
          else { continue }
          (text, last) = reply
        } else if isQuery {
          continue
        }
        found.append(
          SettingMention(
            name: setting, indices: index...last, lineNumber: numbers[index],
            value: Self.value(in: text), isAssignment: ":=".contains(rest.first ?? " "),
            isInitial: isInitial))
      }
    }
    let live = Set(found.filter { !$0.isInitial }.map(\.name))
    return found.filter { !$0.isInitial || !live.contains($0.name) }
  }

  /// The part of a line that may set something. A comment doesn't, nor a log's line, nor the `ttl` that `ping` prints, nor
  /// the old value in a diff, nor the defaults that Kafka lists as synonyms.
  private static func statement(in line: Substring) -> Substring {
    let words = line.words
    if words.count == 6, words.starts(with: ["sentinel", "monitor"]) {
      return "quorum " + words[5]
    }
    if words[0].first == "#" && !line.isPrompt || line.has("icmp_seq") || line.isGreeting {
      return ""
    }
    if ["//", "--", ";"].contains(words[0]) || line.isLogged && !line.isPrompt { return "" }
    if words[0].first == "-", words[0].last == ":" { return "" }
    return line[..<(line.range(of: "synonyms=")?.lowerBound ?? line.endIndex)]
  }

  /// The value below a name, as `redis-cli` and `psql` print it.
  private func reply(after index: Int) -> (text: Substring, index: Int)? {
    let next = lines[(index + 1)...].firstIndex { !$0.allSatisfy("-+ ".contains) }
    guard let next, !prompts.contains(next) else { return nil }
    let words = lines[next].words
    return (words.drop { $0.last == ")" || $0 == "(1" }.joined(separator: " ")[...], next)
  }

  /// A number may follow another word, as in `mymaster 5000` or `Long('10000')`.
  private static func value(in text: Substring) -> SettingMention.Value {
    let words = text.drop { " :=|>".contains($0) }.prefix { !",;&|}".contains($0) }
      .split { " \"'()".contains($0) }.map { $0.last == "." ? $0.dropLast() : $0 }
      .drop { ["level", "set", "to", "is"].contains($0.lowercased()) }
      .prefix(2)
    // PostgreSQL allows a space before a unit, as in `'30 min'`.
    if text.has("'"), words.count == 2,
      case .duration(let time) = SettingMention.Value(words.joined(separator: " "))
    {
      return .duration(time)
    }
    let values = words.map(SettingMention.Value.init)
    return values.first { !$0.isWord } ?? values.first ?? .word("")
  }
}

extension PastedCluster {
  /// Finds the settings of the product that the paste gives, and applies its failover timer.
  ///
  /// - Parameters:
  ///   - spellings: further ones, each with the setting's first name.
  ///   - isIgnored: whether a mention, with the index of its line, says nothing about this cluster.
  mutating func findSettings(
    in lines: PastedLines, spellings: [(String, String)] = [],
    ignoring isIgnored: (SettingMention, Int) -> Bool = { _, _ in false }
  ) {
    let product = Product.find(product)!
    let names = RealSetting.all(of: product).flatMap { setting in
      setting.names.map { ($0, setting.names[0]) }
    }
    mentions = lines.mentions(of: names + spellings, product: product).filter {
      !isIgnored($0, $0.indices.lowerBound)
    }
    guard let timer = product.timeout, let (name, unit) = timer.setting else { return }
    timeout = configured(name) { value in
      guard let time = value.duration(unit: unit), FailoverTimer.range.contains(time) else {
        return nil
      }
      var settings = Settings()
      let fits = timer.settings(of: product, for: time).allSatisfy {
        (try? settings.set($0.path, to: $0.value)) != nil
      }
      return fits ? time : nil
    }
  }

  /// The one value that the paste gives a setting, which the caller applies. Two values remain a doubt.
  mutating func configured<Parsed>(_ name: String, as parse: (SettingMention.Value) -> Parsed?)
    -> Parsed?
  {
    guard let mention = mentions.agreed(on: name), let parsed = parse(mention.value) else {
      return nil
    }
    for index in mentions.indices where mentions[index].name == name {
      mentions[index].isApplied = true
    }
    notes.append(mention.note)
    return parsed
  }
}

extension Substring {
  /// Whether the line begins with a time or a level, or is a log's record in JSON.
  fileprivate var isLogged: Bool {
    guard first != "{" else { return has("\"msg\"") }
    let levels = ["DEBUG", "INFO", "WARN", "WARNING", "ERROR", "LOG"]
    return levels.contains(String(tokens(keeping: "_-.").first ?? ""))
      || words.prefix(5).contains { word in
        let parts = word.split(separator: ":")
        return parts.count >= 3 && parts[1].count == 2
          && Int(parts[0].suffix(2) + parts[1] + parts[2].prefix(2)) != nil
      }
  }
}
