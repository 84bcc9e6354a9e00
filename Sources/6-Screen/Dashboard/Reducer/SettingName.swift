import ClusterSim
import Dials
import Formatting
import Products

/// A name under which the prompt and the help change a setting: a plain one such as `traffic`, a
/// product's own such as `acks`, or a path.
struct SettingName {
  /// What it is called, and then what else people call it.
  let names: [String]
  /// The name inside a sentence.
  let noun: String
  var unit = ""
  /// The groups of settings that may take a value. The first group that accepts it gets it.
  var paths: [[String]]
  var choices: [Product.Word.Choice] = []
  var scale = Scale.same
  private var word: Product.Word?

  /// How a value becomes that of the settings.
  enum Scale {
    case same
    /// The value is a share, and the setting is the rest.
    case complement
    /// The timer moves several settings. A bare number counts `unit`.
    case timer(ClusterTimer, unit: SimDuration?)
    /// The time until a silent node is declared dead. Its two stages keep their proportion.
    case detection
    /// Every node stores all keys, so the number is reached by adding or removing nodes.
    case members
    /// The number is a total, which may have to be divided among the data centers.
    case replicas(ReplicaCounts)
  }

  /// A value for a name, with the actions that bring it about.
  struct Change {
    let sentence: String
    let actions: [String]
  }

  init(_ names: String, _ paths: String..., noun: String? = nil, unit: String = "") {
    self.names = names.split(separator: ", ").map(String.init)
    (self.noun, self.unit) = (noun ?? self.names[0], unit)
    self.paths = paths.map { $0.split(separator: " ").map(String.init) }
  }

  init(_ setting: SettingDefinition) { self.init(setting.path, setting.path) }

  /// The product's words, and then the plain names.
  static func all(_ simulation: Simulation, product: Product?) -> [SettingName] {
    let timer = ClusterTimer(simulation.settings)
    let own = (product?.words ?? []).map { word in
      var name = SettingName(word.name)
      name.word = word
      (name.paths, name.choices) = (word.paths.isEmpty ? [] : [word.paths], word.choices)
      if let timer, let unit = word.timerUnit { name.scale = .timer(timer, unit: unit) }
      return name
    }
    var replicas = SettingName(
      "replicas, replication factor, rf, copies", "storage.n", noun: "the replication factor")
    var factor = SettingName("N", "storage.n")
    factor.scale = .replicas(ReplicaCounts(simulation))
    replicas.scale = simulation.joinsAsSpare ? .members : factor.scale
    var writes = SettingName(
      "writes, write ratio, write share", "workload.read_share", noun: "the share of writes")
    writes.scale = .complement
    var failover = SettingName(
      "failover, failover time, failover timer, failover timeout, election timeout",
      "replication.failover", noun: timer.map { "the failover timer (\($0.name))" })
    if let timer {
      failover.paths.insert([timer.settings(at: timer.value)[0].path], at: 0)
      failover.scale = .timer(timer, unit: nil)
    }
    var sync = SettingName(
      "sync, synchronous, sync replication, synchronous replication, replication mode",
      "replication.mode", noun: "synchronous replication")
    sync.choices = [
      ("off", [("replication.mode", "async")]), ("on", [("replication.mode", "sync")]),
    ]
    if let product, product.engine == .primaryReplica {
      let levels = product.writeLevels.map { ($0.name, $0.settings) as Product.Word.Choice }
      let parts = Dictionary(grouping: levels) { $0.settings[0].value == "async" ? "off" : "on" }
      sync.paths = []
      sync.choices = ["off", "on"].compactMap { key in parts[key].map { (key, $0[0].settings) } }
      sync.choices += levels
    }
    let link = simulation.locationNames.count > 1 ? "network.between" : "network.local"
    var timeout = SettingName(
      "timeout, failure timeout, detection timeout",
      "membership.suspect_after membership.dead_after",
      noun: "the failure detector's timeout")
    timeout.scale = .detection
    let detects = simulation.settings.actsOnGossip && timeout.hasEffect(in: simulation.settings)
    return own + (detects ? [timeout] : []) + [
      replicas, factor, SettingName("R, read quorum", "storage.r"),
      SettingName("W, write quorum", "storage.w"),
      SettingName(
        "quorum, consistency, consistency level, R and W", "storage.r storage.w", "storage.quorum",
        noun: "R and W"
      ),
      SettingName(
        "cache, cache size, size", "cache.capacity", "cache.enabled", "cache.policy", "cache.mode",
        noun: "the cache size", unit: " keys"),
      SettingName(
        "traffic, load, request rate", "workload.rate", noun: "the traffic", unit: " req/s"),
      writes, SettingName("reads, read ratio", "workload.read_share", noun: "the share of reads"),
      SettingName(
        "latency, network latency, link latency, slow network, add latency", link,
        noun: "the one-way latency"),
      SettingName(
        "loss, packet loss, drop packets, lose packets", "network.loss", noun: "the packet loss"),
      sync, failover,
      SettingName(
        "tokens, tokens per node, virtual nodes", "ring.vnodes", noun: "the tokens per node"),
      SettingName("placement", "ring.scheme"), SettingName("invalidation", "cache.invalidate"),
      SettingName("coalescing", "cache.coalesce"), SettingName("period", "membership.swim_period"),
      SettingName("suspicion", "membership.suspicion_mult"),
      SettingName("threshold", "membership.phi_threshold"),
    ]
  }

  /// The setting whose value the name shows, and whose dial it opens.
  var setting: SettingDefinition {
    SettingCatalog.find(paths.first?[0] ?? choices[0].settings[0].path)!
  }

  /// Whether a value would matter here. R and W do under a named level too, which they replace.
  func hasEffect(in settings: Settings) -> Bool {
    (setting.level ?? setting).ignored(in: settings) == nil
  }

  /// The present value, as people read it.
  func text(in settings: Settings) -> String {
    let chosen = choices.first { Dial.Value("", setting: $0.settings).holds(in: settings) }
    if let level = setting.level?.text(in: settings), level != "count" { return level }
    if chosen == nil, paths.isEmpty { return "\(setting.path)=\(setting.text(in: settings))" }
    return chosen?.value ?? Self.shown(value(in: settings), setting.kind)
  }

  private func value(in settings: Settings) -> SettingValue {
    switch (scale, setting.get(settings)) {
    case (.timer(let timer, _), _): .span(timer.value)
    case (.detection, _): .span(settings.membership.suspectAfter + settings.membership.deadAfter)
    case (.complement, .number(let share)): .number(1 - share)
    case (.replicas, _): .integer(settings.storage.n)
    case (_, let value): value
    }
  }

  private static func shown(_ value: SettingValue, _ kind: SettingKind) -> String {
    if case .number(let share) = value, kind == .share {
      return NumberFormat.trimmed(100 * share, 4) + "%"
    }
    return Double(value.text).flatMap(Int.init(exactly:)).map(NumberFormat.count) ?? value.text
  }

  /// Reads a typed value.
  func change(to typed: String, in settings: Settings) throws(SettingError) -> Change {
    func sets(_ changes: [(path: String, value: String)]) -> [String] {
      (word?.completing(changes, in: settings) ?? changes).map { "set \($0.path) \($0.value)" }
    }
    func change(_ shown: String, _ actions: [String], note: String = "") -> Change {
      let sentence = "Set \(noun) to \(shown) (now \(text(in: settings)))." + note
      return Change(sentence: sentence, actions: actions)
    }
    func meaning(_ text: String) -> String {
      (try? SettingKind.flag.parse(text))?.text ?? text.lowercased()
    }
    if let choice = choices.first(where: { meaning($0.value) == meaning(typed) }) {
      return change(choice.value, sets(choice.settings))
    }
    var kind = setting.kind
    var amount = typed
    if case .timer(_, let unit) = scale {
      kind = .span(ClusterTimer.range)
      if let unit, let count = UInt32(typed) { amount = (unit * Int(count)).description }
    }
    // Without its sign, a share of one or more can only be a percentage.
    if kind == .share, !names[0].contains("."), Double(typed) ?? 0 >= 1, typed.first != "+" {
      amount += "%"
    }
    amount = value(in: settings).changed(by: amount, kind)?.text ?? amount
    let parsed = paths.isEmpty ? nil : try? kind.parse(amount)
    let shown = parsed.map { Self.shown($0, kind) + unit } ?? typed
    switch (scale, parsed) {
    case (.timer(let timer, _), .span(let time)?):
      let note = timer.objection(to: time).map { " " + $0 }
      return change(shown, sets(timer.settings(at: time)), note: note ?? "")
    case (.detection, .span(let time)?):
      let (first, second) = (settings.membership.suspectAfter, settings.membership.deadAfter)
      let suspect = SimDuration.seconds(time.seconds * first.seconds / (first + second).seconds)
      return change(shown, sets(zip(paths[0], [suspect, time - suspect]).map { ($0, "\($1)") }))
    case (.complement, .number(let share)?):
      return change(shown, sets([(setting.path, NumberFormat.trimmed(1 - share, 9))]))
    case (.replicas(let counts), .integer(let total)?):
      return change(shown, sets([(setting.path, counts.value(for: total))]))
    case (.members, .integer(let count)?):
      let more = count - settings.storage.n
      let removals = Array(repeating: "remove replica", count: max(0, -more))
      return change(shown, more > 0 ? ["add replica x\(more)"] : removals)
    case (_, let value?):
      let levels = paths[0].compactMap { SettingCatalog.find($0)?.level }.filter {
        $0.text(in: settings) != "count" && !names[0].contains(".")
      }
      return change(
        shown, sets(paths[0].map { ($0, value.text) } + levels.map { ($0.path, "count") }))
    case (_, nil): break
    }
    for group in paths {
      let others = group.compactMap { SettingCatalog.find($0, for: typed) }
      guard others[0].path != setting.path, let value = try? others[0].kind.parse(typed) else {
        continue
      }
      let sentence = "Set \(others.map(\.path).listed(with: "and")) to \(value.text)"
      return Change(
        sentence: sentence + " (now \(others[0].text(in: settings))).",
        actions: sets(others.map { ($0.path, value.text) }))
    }
    var problem = SettingError(
      "'\(typed)' is not valid; expected " + choices.map(\.value).uniqued.listed(with: "or"))
    do { if !paths.isEmpty { _ = try kind.parse(amount) } } catch { problem = error }
    throw SettingError(setting.message(for: problem, path: names[0]))
  }
}

extension SettingValue {
  /// This value after a change such as `x4`, `+100ms`, `-10%` or `50%`, or a number such as `1,800` or
  /// `2k`. Nil if the text is none of those.
  fileprivate func changed(by typed: String, _ kind: SettingKind) -> SettingValue? {
    let present: Double
    switch self {
    case .integer(let count): present = Double(count)
    case .number(let number): present = number
    case .span(let time): present = time.seconds
    case .byLocation(let entries):
      let changed = entries.compactMap { entry in
        entry.value.changed(by: typed, kind.single).map { LocationValue(entry.location, $0) }
      }
      return changed.count == entries.count ? .byLocation(changed) : nil
    default: return nil
    }
    let isSpan = if case .span = self { true } else { false }
    let text = typed.lowercased().filter { $0 != " " }
    let sign: Double? = text.first == "+" ? 1 : text.first == "-" ? -1 : nil
    let size = sign == nil ? text : String(text.dropFirst())
    let result: Double
    if let match = text.wholeMatch(of: /[x×*]([\d.]+)|([\d.]+)[x×]/),
      let factor = Double(match.1 ?? match.2!)
    {
      result = present * factor
    } else if size.last == "%", let percent = Double(size.dropLast()), kind != .share || sign != nil
    {
      let part = percent / 100 * (kind == .share ? 1 : present)
      result = sign.map { present + $0 * part } ?? part
    } else if let sign,
      let step = isSpan ? try? SimDuration.parse(size).get().seconds : Self.number(size)
    {
      result = present + sign * step
    } else if !isSpan, Double(text) == nil, kind.single == kind, let number = Self.number(text) {
      result = number
    } else {
      return nil
    }
    guard abs(result) < 1e9 else { return nil }
    if case .integer = self { return .integer(Int(result.rounded())) }
    return isSpan ? .span(.seconds(result)) : .number((result * 1e9).rounded() / 1e9)
  }

  private static func number(_ text: String) -> Double? {
    guard let match = text.wholeMatch(of: /([1-9]\d{0,2}(?:,\d{3})+|[\d.]+)(k?)/) else {
      return nil
    }
    return Double(match.1.filter { $0 != "," }).map { match.2.isEmpty ? $0 : 1000 * $0 }
  }
}
