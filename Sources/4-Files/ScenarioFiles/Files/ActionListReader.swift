import ClusterSim

/// Reads lists of timed actions, such as `{at: 20s, kill: n3}` or `{at: 5s, do: "kill n3"}`. An
/// entry from a recorded session also has a field such as `after: 8123`, which is the number of
/// simulation events that preceded the action.
struct ActionListReader {
  /// If true, times are relative to the start of a lesson's step, and an action without a time
  /// happens immediately.
  var isRelativeToStep = false
  var checksNames = true
  /// The hosts at the start, which the grammar needs even where names are not checked.
  var hosts: [String] = []
  /// The cluster in which the planned actions begin, if they are to be checked against it.
  var cluster: ClusterConfiguration?

  static let actionLimit = 4000

  static let plannedFields = table(
    at: "when the action runs, such as `at: 20s`", isPlanned: true)
  /// The YAML fields of an action that is timed from the start of a lesson step.
  static let stepFields = table(
    at: "when the action runs, relative to the start of the step", isPlanned: false)

  private static func table(at help: String, isPlanned: Bool) -> FieldTable {
    let verbs = FaultCatalog.all.map { record in
      var types: [FieldType] = [.text, .nothing]
      if record.takesList { types.append(.list(.text)) }
      if record.target == .partition { types.append(.list(.anyOf([.text, .list(.text)]))) }
      if record.verb == .set { types.append(.record(settingFields)) }
      return Field(record.verb.rawValue, .anyOf(types), "\(record.summary): \(record.syntax)")
    }
    let length = Field("for", .duration, "how long the fault lasts, such as `for: 2s`")
    return FieldTable(
      "an action",
      [
        Field("at", .duration, help, isRequired: isPlanned),
        Field("do", .anyOf([.text, .list(.text)]), "an action as typed at the `:` prompt"),
        Field(
          "after", .integer(0...Recording.maxEvents),
          "in a recording, the number of simulation events before this action"),
      ] + (isPlanned ? [length] : []) + verbs
    ) { word in
      switch word {
      case "for", "duration", "until":
        isPlanned
          ? "write how long the fault lasts, such as `for: 2s`"
          : "in a step, a fault lasts until another action ends it, such as `{at: 3s, restart: n1}`"
      case "time", "when", "t": "write `at`"
      case "action", "type", "node", "target":
        "use the action's name as the YAML key, such as `kill: n1`"
      case _ where word.last?.isNumber == true:
        "write several nodes as a list, such as `kill: [n1, n2]`"
      default:
        ActionGrammar.verbGuesses[word].map {
          "write `\($0.replacing(" ", with: ": ", maxReplacements: 1))`"
        }
      }
    }
  }

  private static let settingFields = FieldTable("`set`", SettingFields.paths)

  /// Reads the planned and the recorded actions. Planned actions are sorted by time, with ties in
  /// file order. Actions recorded from a session stay in file order, so the file must list them in
  /// the order in which they happened.
  public func actions(
    _ node: YAMLNode, _ start: ActionNames
  ) throws(ScenarioError) -> (planned: [TimedAction], recorded: [Recording.Entry]) {
    var items: [(at: Instant, node: YAMLNode)] = []
    var recorded: [Recording.Entry] = []
    for item in try node.list("actions", limit: Self.actionLimit) {
      let at = try time(item)
      guard let after = try fields(item).integer("after") else {
        items.append((at, item))
        continue
      }
      if let length = try fields(item)["for"] {
        throw length.fail(
          "a recorded action, which has `after`, can't have `for`; remove one of them")
      }
      if let last = recorded.last, last.after > after || last.done.at > at {
        throw try fields(item).require("after").fail(
          "recorded actions must be listed in the order they happened")
      }
      // Don't check the target of a recorded action here, because the target is checked during the
      // replay.
      recorded += try self.actions(in: item, nil).map {
        .init(after: after, done: TimedAction(at: at, action: $0))
      }
    }
    // Check the actions' host names in time order, because an action may refer to a node only after
    // that node has joined.
    var names = start
    var actions: [TimedAction] = []
    var check = cluster.map(PlanCheck.init)
    for (at, item) in items.sorted(by: { $0.at < $1.at }) {
      let new = try self.actions(in: item, checksNames ? names : nil)
      for action in new {
        guard let problem = check?.problem(with: action) else { continue }
        let entry = item.entries?.first { $0.key != "at" && $0.key != "for" }
        throw (entry?.value ?? item).fail(problem)
      }
      let known = actions.count
      for action in new { actions += try plan(action, at: at, length: fields(item)["for"]) }
      names = Self.names(names, after: actions[known...])
    }
    actions.sort { $0.at < $1.at }
    guard actions.count + recorded.count <= Self.actionLimit else {
      throw node.fail("`actions` has more than \(Self.actionLimit) entries")
    }
    return (actions, recorded)
  }

  /// The plan's entries for one action, which are two if it is a fault with a `for`.
  private func plan(
    _ action: Action, at: Instant, length node: YAMLNode?
  ) throws(ScenarioError) -> [TimedAction] {
    guard let node else { return [TimedAction(at: at, action: action)] }
    let length = try node.span(in: .milliseconds(1)...Scenario.maxDuration)
    guard let (begun, ending) = action.lasting(length) else {
      throw node.fail(action.whyItCannotLast + "; plan a second action instead")
    }
    guard let ending else { return [TimedAction(at: at, action: begun)] }
    return [
      TimedAction(at: at, action: begun, timing: .lasts(length)),
      TimedAction(at: at + length, action: ending, timing: .ends),
    ]
  }

  /// Returns `names` plus the names of the hosts and locations that `actions` create.
  static func names(_ names: ActionNames, after actions: some Sequence<TimedAction>) -> ActionNames
  {
    var names = names
    for case .join(let node, _, _, _) in actions.map(\.action) where !names.hosts.contains(node) {
      names.hosts.insert(node, at: names.nodes.count)
      names.nodes.append(node)
    }
    for case .add(let kind, _, let location) in actions.map(\.action) {
      names.expect(kind, in: location)
    }
    return names
  }

  private func fields(_ item: YAMLNode) throws(ScenarioError) -> YAMLFields {
    try item.fields(isRelativeToStep ? Self.stepFields : Self.plannedFields)
  }

  private func time(_ item: YAMLNode) throws(ScenarioError) -> Instant {
    try .zero + (fields(item)["at"]?.span(in: .zero...Scenario.maxDuration) ?? .zero)
  }

  /// Reads one entry of the action list. An entry such as `kill: [n1, n2]` gives several actions.
  private func actions(in item: YAMLNode, _ names: ActionNames?) throws(ScenarioError) -> [Action] {
    let parts = try fields(item).entries.filter { !["at", "after", "for"].contains($0.key) }
    guard let part = parts.first else {
      throw item.fail("this entry has no action; add one, such as `kill: n3`")
    }
    if parts.count > 1 {
      throw parts[1].fail(
        "an entry can have only one action, and this one already has '\(part.key)'")
    }
    let record = FaultCatalog.find(part.key)
    if record?.verb == .set, let settings = part.value.entries {
      return try settings.map { entry throws(ScenarioError) in
        let text = "set \(entry.key) \(try entry.value.scalar(entry.key))"
        return try parse(text, names) {
          ($0.column > "set \(entry.key) ".count ? entry.value : entry.keyNode).fail($0.message)
        }
      }
    }
    guard let items = part.value.items, !items.isEmpty else {
      return [try action(part, part.value, names)]
    }
    if record?.target == .partition { return [try partition(part.value, names)] }
    let values = record?.takesList == false ? [part.value] : items
    return try values.map { value throws(ScenarioError) in try action(part, value, names) }
  }

  /// Builds an action from the YAML field `part`. `value` is the field's value, or one item of it
  /// if the field holds a list.
  private func action(
    _ part: YAMLNode.Entry, _ value: YAMLNode, _ names: ActionNames?
  ) throws(ScenarioError) -> Action {
    let (record, value) = (FaultCatalog.find(part.key), value.withCurrentNames())
    if value.entries != nil, let record {
      throw value.fail(
        "`\(part.key)` takes plain arguments, not a mapping; write "
          + record.syntax.replacing(" ", with: ": ", maxReplacements: 1))
    }
    var text = value.isEmpty ? "" : try value.scalar("`\(part.key)`")
    // A YAML field needs a value, so people write `heal: true` for an action that takes no
    // argument.
    if record?.target == .noTarget, text.lowercased() == "true" { text = "" }
    let words = text.split { $0 == " " || $0 == "," }.map(String.init)
    if record?.takesList == true, words.count > 1, let names, words.allSatisfy(names.hosts.contains)
    {
      throw value.fail(
        "write the hosts as a list: `\(part.key): [\(words.joined(separator: ", "))]`")
    }
    // Rebuild the action's text from the YAML field. For example, `kill: n1` becomes `kill n1`.
    let verb = record == nil ? "" : part.key + " "
    return try parse(verb + text, names) {
      $0.column > verb.count ? value.fail($0, offset: -verb.count) : part.fail($0.message)
    }
  }

  /// Reads one side of a partition, as in `[n1, n2]`, or both sides, as in `[[n1, n2], [n3]]`.
  private func partition(_ list: YAMLNode, _ names: ActionNames?) throws(ScenarioError) -> Action {
    let items = list.items ?? []
    let sides = try (items[0].items == nil ? [list] : items).map { side throws(ScenarioError) in
      try side.list("a side", limit: ClusterReader.nodeLimit).map { item throws(ScenarioError) in
        try item.scalar("a node")
      }
    }
    if sides.count > 1, let names {
      let members = sides.joined().map { names.node(calledBy: $0) ?? $0 }.sorted()
      guard sides.count == 2, members == names.nodes.sorted() || members == names.locations.sorted()
      else {
        throw list.fail(
          "a partition must have two sides, with every node on exactly one side; "
            + "to partition some nodes from the others, list only those nodes")
      }
    }
    return try parse((["partition"] + sides[0]).joined(separator: " "), names) {
      list.fail($0.message)
    }
  }

  /// Parses an action. `locate` gives a mistake in `text` its position in the file.
  private func parse(
    _ text: String, _ names: ActionNames?, locate: (LineError) -> ScenarioError
  ) throws(ScenarioError) -> Action {
    do { return try ActionGrammar.parse(text, names: names, hosts: hosts, isInFile: true) } catch {
      throw locate(error)
    }
  }
}

extension YAMLNode {
  /// Reads a list of actions that are timed from the start of a lesson's step or of a measurement.
  func stepActions(_ names: ActionNames) throws(ScenarioError) -> [TimedAction] {
    try ActionListReader(isRelativeToStep: true).actions(self, names).planned
  }
}

extension FaultDefinition {
  /// Whether a scenario file may give this action a list of targets, as in `kill: [n1, n2]`.
  fileprivate var takesList: Bool { [.host, .node, .newNode, .location].contains(target) }
}
