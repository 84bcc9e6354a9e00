import ClusterSim
import FileFormats
import Formatting

/// A design exercise: the learner sizes a cluster within a budget, and the cluster must then meet
/// the step's goals.
public struct Design: Equatable, Sendable {
  /// One decision in a design exercise, such as a number of servers. A decision may control several
  /// settings, and the learner's chosen value is applied to all of them.
  public struct Part: Equatable, Sendable {
    public enum Target: Equatable, Sendable {
      /// The learner chooses the number of servers in each location.
      case servers
      case setting(String)
      /// The learner chooses all settings at once, by a name.
      case setups([String: Settings])
      /// The inputs of the back-of-the-envelope load estimate: the number of users, the requests
      /// per user and the peak factor. Together they determine the request rate.
      case users, requestsPerUser, peak
    }
    public let name: String
    public let targets: [Target]
    public let values: [String]
    /// The unit price. The cost is this price times the chosen value. If the value is a number of
    /// servers per location, the cost is also multiplied by the number of locations.
    public let price: Double
    /// The index of the value that is selected at first, if the lesson chooses one.
    var start: Int?
  }

  /// An example solution to a design exercise, with one value for each design decision, in order.
  /// Some examples are expected to meet the goals, and others are expected to miss them.
  public struct Trial: Equatable, Sendable {
    public let name: String
    public let values: [String]
    public let wins: Bool
  }

  /// The maximum total cost; nil if there is no limit.
  public let budget: Double?
  public let parts: [Part]
  /// How long the cluster runs before its goals are checked.
  public let length: SimDuration
  public let trials: [Trial]
  /// What has gone wrong if a goal is missed, by the goal's index.
  var misses: [Int: String] = [:]
  /// Whether the step begins by running the learner's figures from earlier steps.
  public var runsAtOnce = false
  /// The estimates of earlier steps. Their answers give the cluster its load.
  var estimates: [Estimate] = []

  /// If the design is one choice among named setups, the question under which that is graded.
  public var question: String? {
    guard parts.count == 1, case .setups? = parts[0].targets.first else { return nil }
    return "Which design suits \(parts[0].name)?"
  }

  /// Says in a sentence that a run has missed the goal with this index and text.
  public func verdict(missing goal: Int, as text: String) -> String {
    misses[goal] ?? "The design misses the goal \"\(text)\"."
  }

  /// For each design decision, the index of the value that is selected at first. A decision that
  /// sets a server count or has a price starts at the first value in its list. All other decisions
  /// start at the middle value.
  public var initialChoice: [Int] {
    parts.map {
      $0.start ?? ($0.price > 0 || $0.targets.contains(.servers) ? 0 : $0.values.count / 2)
    }
  }

  /// The initial choice, except that a part starts at the learner's figure of the same name, or at
  /// the nearest value that it offers.
  public func choice(following figures: [String: String]) -> [Int] {
    zip(parts, initialChoice).map { part, initial in
      guard let figure = figures[part.name] else { return initial }
      if let index = part.values.firstIndex(of: figure) { return index }
      let numbers = part.values.compactMap { Double($0) }
      guard let wanted = Double(figure), numbers.count == part.values.count else { return initial }
      return numbers.indices.min { abs(numbers[$0] - wanted) < abs(numbers[$1] - wanted) }
        ?? initial
    }
  }

  public func values(_ choice: [Int]) -> [String] {
    let choice = choice.isEmpty ? initialChoice : choice
    return parts.indices.map { index in
      let values = parts[index].values
      return values[
        min(values.count - 1, max(0, choice.indices.contains(index) ? choice[index] : 0))]
    }
  }

  public func cost(_ values: [String], locations: Int) -> Double {
    zip(parts, values).reduce(0) { sum, pair in
      let count = pair.0.targets.contains(.servers) ? locations : 1
      return sum + pair.0.price * (Double(pair.1) ?? 0) * Double(count)
    }
  }

  public func isAffordable(_ values: [String], locations: Int) -> Bool {
    budget.map { cost(values, locations: locations) <= $0 + 0.001 } ?? true
  }

  /// Returns the most expensive variant of the learner's choices (`values`). Every server count and
  /// every other choice that costs money is set to its maximum. Returns nil if that variant is the
  /// same as `values` or is over budget.
  public func maxedOut(like values: [String], locations: Int) -> [String]? {
    var maxed = values
    for (index, part) in parts.enumerated() where part.price > 0 || part.targets.contains(.servers)
    {
      if let last = part.values.last { maxed[index] = last }
    }
    return maxed != values && isAffordable(maxed, locations: locations) ? maxed : nil
  }

  /// Returns `base` with the learner's chosen values applied. Throws `SettingError` if a value is
  /// invalid for its setting.
  public func cluster(
    _ values: [String], from base: ClusterConfiguration
  ) throws(SettingError) -> ClusterConfiguration {
    var cluster = base
    for estimate in estimates {
      if let path = estimate.setting { try cluster.settings.set(path, to: estimate.settingValue) }
    }
    for (part, value) in zip(parts, values) {
      for target in part.targets {
        switch target {
        case .servers:
          let locations = base.locations.flatMap { repeatElement($0.name, count: Int(value) ?? 1) }
          cluster.nodes = locations.enumerated().map { .init(name: "n\($0 + 1)", location: $1) }
        case .setting(let path): try cluster.settings.set(path, to: value)
        case .setups(let setups): cluster.settings = setups[value] ?? cluster.settings
        case .users, .requestsPerUser, .peak: break
        }
      }
    }
    if let rate = rate(values) { cluster.settings.workload.rate = rate.rounded() }
    return cluster
  }

  private func number(_ target: Part.Target, _ values: [String]) -> Double? {
    parts.firstIndex { $0.targets.contains(target) }.flatMap { Double(values[$0]) }
  }

  /// Requests per second in the busiest hour; nil if the design has no estimate.
  func rate(_ values: [String]) -> Double? {
    guard let users = number(.users, values),
      let requestsPerUser = number(.requestsPerUser, values),
      let peak = number(.peak, values)
    else { return nil }
    return users * requestsPerUser * peak / 86_400
  }

  /// The back-of-the-envelope calculation, one line per step. Empty if the design has no estimate.
  public func worksheet(_ values: [String], _ settings: Settings) -> [String] {
    guard let rate = rate(values) else { return [] }
    let reads = settings.workload.readShare
    let read = settings.host.readService.mean / 1e6
    let write = settings.host.writeService.mean / 1e6
    let replicas = Double(settings.storage.n)
    let workPerRequest = reads * read + (1 - reads) * replicas * write
    let busy = rate * workPerRequest / 1000
    let workers = Double(settings.host.workers)
    let needed = (busy / (workers * 0.75)).rounded(.up)
    let writes = rate * (1 - reads) / (number(.peak, values) ?? 1) * 86_400 * 365 * 5
    let disk = writes * replicas / 1e9
    return [
      "\(NumberFormat.rate(rate.rounded())) at peak",
      "\(NumberFormat.fixed(workPerRequest, 1))ms/request: \(NumberFormat.fixed(busy, 1)) workers busy",
      "\(NumberFormat.fixed(workers, 0)) workers/server, target 75% busy",
      "servers needed: \(NumberFormat.fixed(needed, 0)), plus a spare",
      "\(NumberFormat.fixed(disk, 1)) TB of writes in 5 years",
    ]
  }
}

/// Reads the `design` field of a lesson step.
struct DesignReader {
  /// The settings of the step's cluster with these overrides.
  let settings: (YAMLNode) throws(ScenarioError) -> Settings

  public static let fields = FieldTable(
    "`design`",
    [
      Field("budget", .anyOf([.number(0...1e9), .text]), "the maximum cost of the cluster"),
      Field("at_once", .flag, "begins by running the learner's earlier figures and design"),
      Field("parts", .list(.record(partFields)), "the learner's design choices", isRequired: true),
      Field(
        "for", .duration, "how long the cluster runs before its goals are checked", isRequired: true
      ),
      Field(
        "passes", .map(.text), "named example designs that must meet the goals"),
      Field(
        "fails", .map(.text), "named example designs that must not meet the goals"),
      Field("misses", .map(.text), "for a goal's text, the sentence that says what went wrong"),
    ])

  private static let partFields = FieldTable(
    "a part",
    [
      Field("name", .text, "the label of this design choice", isRequired: true),
      Field("set", .text, "setting paths, or `servers` for the server count"),
      Field("values", .text, "the values to choose from, such as `1 2 4` or `1..8`"),
      Field(
        "setups", .map(.record(ScenarioReader.setupFields)),
        "instead of `set` and `values`: settings to choose from, each with a one-word name"),
      Field("price", .number(0...1e6), "the price per unit, such as per server"),
      Field("start", .text, "the value that is selected at first"),
    ])

  /// - Parameter goals: The texts of the step's goals.
  func design(_ node: YAMLNode, goals: [String]) throws(ScenarioError) -> Design {
    let fields = try node.fields(Self.fields)
    let budget = try fields["budget"]?.number(in: 0...1e9)
    let runsAtOnce = try fields["at_once"]?.flag() ?? false
    let list = try fields.require("parts").list(limit: 9)
    if let node = list.dropFirst().lazy.compactMap({ $0["setups"] }).first {
      throw node.fail("`setups` replace all settings, so only the first part may have them")
    }
    let parts = try list.map(part)
    var trials: [Design.Trial] = []
    for (name, wins) in [("passes", true), ("fails", false)] {
      for entry in try fields[name]?.mapping(example: "4 servers") ?? [] {
        let values = try words(entry.value)
        guard values.count == parts.count else {
          throw entry.value.fail("expected \(parts.count) values, one per design part")
        }
        trials.append(.init(name: Sanitized.line(entry.key), values: values, wins: wins))
      }
    }
    var misses: [Int: String] = [:]
    for entry in try fields["misses"]?.mapping(example: "no item is lost") ?? [] {
      guard let goal = goals.firstIndex(of: entry.key) else {
        throw entry.fail(Nearest.message("goal", Sanitized.line(entry.key), among: goals))
      }
      misses[goal] = try entry.value.line(limit: 200)
    }
    return Design(
      budget: budget, parts: parts,
      length: try fields.require("for").span(in: .seconds(1)...(.seconds(600))), trials: trials,
      misses: misses,
      runsAtOnce: runsAtOnce)
  }

  private func words(_ node: YAMLNode) throws(ScenarioError) -> [String] {
    try node.line("values", limit: 200).split(separator: " ").flatMap { word in
      let ends = word.split(separator: "..").map { Int($0) }
      guard ends.count == 2, let first = ends[0], let last = ends[1], first >= 0, first <= last,
        last - first < 1000
      else { return [String(word)] }
      return (first...last).map(String.init)
    }
  }

  private func part(_ node: YAMLNode) throws(ScenarioError) -> Design.Part {
    let fields = try node.fields(Self.partFields)
    let (targets, values) =
      if fields["setups"] == nil { try settingChoices(fields) } else { try setupChoices(fields) }
    var start: Int?
    if let node = fields["start"] {
      start = values.firstIndex(of: try node.line(limit: 200))
      if start == nil { throw node.fail("`start` must be one of the part's `values`") }
    }
    return Design.Part(
      name: try fields.require("name").line(limit: 40), targets: targets, values: values,
      price: try fields.number("price") ?? 0, start: start)
  }

  private typealias Choices = (targets: [Design.Part.Target], values: [String])

  private func setupChoices(_ fields: YAMLFields) throws(ScenarioError) -> Choices {
    let node = try fields.require("setups")
    let entries = try node.mapping(example: "Raft")
    guard fields["set"] == nil, fields["values"] == nil, (2...9).contains(entries.count) else {
      throw node.fail("`setups` needs 2 to 9 entries, and takes the place of `set` and `values`")
    }
    var setups: [String: Settings] = [:]
    for entry in entries {
      guard !entry.key.isEmpty, entry.key.allSatisfy({ $0.isLetter || $0.isNumber || $0 == "-" })
      else { throw entry.fail("a setup's name must be one word, such as `read-replicas`") }
      setups[entry.key] = try settings(entry.value)
    }
    return ([.setups(setups)], entries.map(\.key))
  }

  private func settingChoices(_ fields: YAMLFields) throws(ScenarioError) -> Choices {
    let set = try fields.require("set").withCurrentNames()
    let values = try fields.require("values")
    var targets: [Design.Part.Target] = []
    for word in try words(set) {
      switch word {
      case "servers": targets.append(.servers)
      case "users": targets.append(.users)
      case "requests_per_user": targets.append(.requestsPerUser)
      case "peak": targets.append(.peak)
      default:
        guard SettingCatalog.find(word) != nil else {
          throw set.unknown("setting", word, among: ["servers"] + SettingCatalog.all.map(\.path))
        }
        targets.append(.setting(word))
      }
    }
    if targets.contains(.servers),
      let word = try words(values).first(where: { !(0...10_000).contains(Int($0) ?? 1) })
    {
      throw values.fail("'\(word)' is not a valid server count; expected 0 to 10,000")
    }
    return (targets, try words(values))
  }
}
