import ClusterSim
import FileFormats

// Reads one step of a lesson.
extension LessonReader {
  static let stepFields = FieldTable(
    "a step",
    [
      Field("say", .text, "the instructions; {METRIC} inserts a metric's value", isRequired: true),
      Field(
        "setup", .anyOf([.text, .record(ScenarioReader.setupFields)]),
        "starts this step on a new cluster: a named database, or the scenario with these overrides"),
      Field(
        "actions", .list(.record(ActionListReader.plannedFields)),
        "with `setup`: actions on the new cluster, which runs for 6s before the step begins"),
      Field("predict", .record(predictionFields), "a question asked before the learner acts"),
      Field("control", .anyOf([.text, .map(.text)]), "a setting that the + and - keys adjust"),
      Field("offer", .map(.text), "up to 9 actions for the digit keys, as `LABEL: ACTION` pairs"),
      Field("goal", .map(.text), "the goals, as `DESCRIPTION: CONDITION` pairs"),
      Field("for", .duration, "how long the goals must hold"),
      Field("expect", .text, "what the conclusion asserts; the step ends only when it is true"),
      Field("hint", .text, "the keys to press, shown on request", isRequired: true),
      Field("conclude", .text, "the conclusion shown after the step", isRequired: true),
      Field(
        "diagram", .choice(DiagramEnding.allCases.map(\.rawValue)),
        "an example from the learner's run, drawn as messages below the conclusion"),
      Field(
        "puzzle", .record(puzzleFields), "limits the learner to a few actions, and tests a remedy"),
      Field(
        "replay", .map(.record(ScenarioReader.setupFields)),
        "named changes, with which the conclusion repeats the learner's run"),
      Field("row", .record(rowFields), "a design that the conclusion adds to the lesson's table"),
      Field("orders", .flag, "the conclusion also tries every order of the learner's requests"),
      Field("act", actions, "the actions that reach the goal; `at` delays one"),
      Field("instead", .map(actions), "named action lists that must not reach the goal"),
      Field("estimate", .record(estimateFields), "a figure that the learner works out and types"),
      Field("scope", .map(.record(scopeFields)), "questions that the learner may ask first"),
      Field("twin", .flag, "replays the last step's stale read without the writes that it missed"),
      Field("published", .record(publishedFields), "the famous result that this step replays"),
      Field("design", .record(DesignReader.fields), "a cluster for the learner to size"),
      Field("stage", .record(stageFields), "a load increase to handle within a cost budget"),
      showField,
      Field(
        "unguided", .flag, "if true, the learner must diagnose the fault, and undo is disabled"),
    ])

  /// Reads a step. `names` holds the names valid at the start of the step, and is updated to those
  /// valid at its end.
  func step(
    _ node: YAMLNode, _ names: inout ActionNames, isFirst: Bool
  ) throws(ScenarioError) -> Lesson.Step {
    let fields = try node.fields(Self.stepFields)
    if let kind = ["estimate", "scope", "twin"].first(where: { fields[$0] != nil }) {
      return try answeredStep(fields, kind, names)
    }
    if let kind = ["replay", "row"].first(where: { fields[$0] != nil }), fields["goal"] == nil {
      return try answeredStep(fields, kind, names)
    }
    var cluster: ClusterConfiguration?
    if let node = fields["setup"] {
      guard !isFirst || database != nil else {
        throw node.fail(
          "the first step's `setup` can only name a database; write other settings at the top level"
        )
      }
      let fresh = try build(database, database == nil ? [node] : [])
      names = ActionNames(of: fresh)
      cluster = fresh
    }
    if let node = fields["actions"] {
      guard cluster != nil else {
        throw node.fail("a step's `actions` prepare its `setup`; write the solution under `act`")
      }
      let planned = try ActionListReader().actions(node, names).planned
      cluster?.actions = planned
      names = ActionListReader.names(names, after: planned)
    }
    let designs = DesignReader { changes throws(ScenarioError) in
      let own = database == nil ? fields["setup"].map { [$0] } ?? [] : []
      return try build(database, own + [changes]).settings
    }
    var kind = Lesson.Step.Kind.task
    if let node = fields["design"] {
      let goals = try fields["goal"]?.mapping(example: "no item is lost").map(\.key) ?? []
      kind = .design(try designs.design(node, goals: goals))
    }
    let isDesign = kind != .task
    if let node = fields["stage"] {
      guard !isDesign else { throw node.fail("a step can't have both a `design` and a `stage`") }
      kind = .growth(try stage(node, names))
    }
    let act = isDesign ? [] : try fields.require("act").stepActions(names)
    let before = names
    names = ActionListReader.names(names, after: act)
    var known = names
    var bypasses: [Lesson.Bypass] = []
    for entry in try fields["instead"]?.mapping(example: "add a server") ?? [] {
      let actions = try entry.value.stepActions(before)
      known = ActionListReader.names(known, after: actions)
      bypasses.append(.init(name: Sanitized.line(entry.key), actions: actions))
    }
    var predict: Lesson.Prediction?
    if let node = fields["predict"] { predict = try prediction(node, known) }
    let control = try fields["control"].map(control)
    let holdDuration = try fields["for"]?.span(in: .zero ... .seconds(3600)) ?? .zero
    var puzzle: Puzzle?
    if let node = fields["puzzle"] { puzzle = try self.puzzle(node, solvedBy: act) }
    var expectation: Condition?
    if let node = fields["expect"] {
      guard kind == .task else {
        throw node.fail("a step with a `design` or a `stage` can't have `expect`; use a goal")
      }
      expectation = try condition(node, "`expect`", known)
    }
    var published: PublishedResult?
    if let node = fields["published"] { published = try self.published(node, known) }
    return Lesson.Step(
      kind: kind, say: try fields.require("say").lessonText(names: known), cluster: cluster,
      predict: predict,
      control: control, goals: try goals(fields.require("goal"), known),
      holdDuration: holdDuration,
      hint: try fields.require("hint").text(limit: 200),
      conclude: try fields.require("conclude").lessonText(names: known), act: act,
      bypasses: bypasses, isUnguided: try fields["unguided"]?.flag() ?? false,
      instrument: try instrument(fields), expectation: expectation,
      diagram: try fields.choice("diagram").flatMap(DiagramEnding.init), puzzle: puzzle,
      replays: try replays(fields["replay"]),
      triesOrders: try fields["orders"]?.flag() ?? false, published: published,
      offers: try offers(fields["offer"], before))
  }

  private func offers(
    _ node: YAMLNode?, _ names: ActionNames
  ) throws(ScenarioError) -> [Lesson.Offer] {
    guard let node else { return [] }
    let entries = try node.mapping(example: "write key 65")
    guard entries.count <= 9 else {
      throw node.fail("`offer` has room for at most 9 actions")
    }
    return try entries.map { entry throws(ScenarioError) in
      let value = entry.value.withCurrentNames()
      let text = try value.line("an action", limit: 200)
      do throws(LineError) {
        return Lesson.Offer(
          label: Sanitized.line(entry.key), action: try ActionGrammar.parse(text, names: names))
      } catch { throw value.fail(error) }
    }
  }

  /// Reads a step that ends with the learner's answer. `kind` is the field that makes it one.
  private func answeredStep(
    _ fields: YAMLFields, _ kind: String, _ names: ActionNames
  ) throws(ScenarioError) -> Lesson.Step {
    if let node = fields["twin"], try !node.flag() {
      throw node.fail("write `twin: true`, or leave it out")
    }
    let isReplay = kind == "replay" || kind == "row"
    let allowed = ["say", "hint", "conclude"] + (isReplay ? ["predict", "expect", "orders"] : [])
    if let other = fields.entries.first(where: { $0.key != kind && !allowed.contains($0.key) }) {
      let list = allowed.dropLast().map { "`\($0)`" }.joined(separator: ", ")
      throw other.fail(
        "a step with `\(kind)`\(isReplay ? " and no `goal`" : "") has only \(list) and "
          + "`\(allowed[allowed.count - 1])`; move `\(other.key)` to another")
    }
    var step = Lesson.Step(
      say: try fields.require("say").lessonText(names: names),
      hint: try fields.require("hint").text(limit: 200),
      conclude: try fields.require("conclude").lessonText(names: names),
      replays: try replays(fields["replay"]),
      triesOrders: try fields["orders"]?.flag() ?? false)
    step.kind =
      if let node = fields["estimate"] {
        .estimate(try estimate(node))
      } else if let node = fields["scope"] {
        .scope(try scope(node))
      } else {
        isReplay ? .replay : .twin
      }
    guard isReplay else { return step }
    if step.replays.isEmpty, let node = fields["replay"] {
      throw node.fail("`replay` needs a change, as in `R=2: {storage: {r: 2}}`")
    }
    step.predict = try prediction(fields.require("predict"), names)
    if let node = fields["expect"] { step.expectation = try condition(node, "`expect`", names) }
    return step
  }

  /// Reads a condition that is judged at one moment.
  func condition(
    _ node: YAMLNode, _ what: String, _ names: ActionNames
  ) throws(ScenarioError) -> Condition {
    let condition = try node.condition(names)
    guard condition.holdDuration == .zero else {
      throw node.fail("\(what) can't contain `for`; use the step's `for` field")
    }
    return condition
  }

  /// Reads a lesson step's goals. Each key is a sentence for the learner, and its value is the
  /// condition that checks it.
  private func goals(
    _ node: YAMLNode, _ names: ActionNames
  ) throws(ScenarioError) -> [Lesson.Goal] {
    let entries = try node.mapping(example: "two servers are dead")
    guard (1...Lesson.Step.maxGoals).contains(entries.count) else {
      throw node.fail(
        "`goal` needs 1 to \(Lesson.Step.maxGoals) entries of the form `DESCRIPTION: CONDITION`")
    }
    return try entries.map { entry throws(ScenarioError) in
      let condition = try condition(entry.value, "a goal", names)
      return .init(text: try entry.keyNode.lessonText("a goal", names: names), condition: condition)
    }
  }

  /// Reads a setting and the values that the learner can choose from, as in `cache.ttl 100ms 10s
  /// 60s`. To give the setting a label, write a mapping, as in `{price TTL: cache.ttl …}`.
  private func control(_ node: YAMLNode) throws(ScenarioError) -> Lesson.Control {
    if case .mapping(let entries) = node.content, entries.count == 1 {
      var control = try control(entries[0].value)
      control.name = entries[0].key
      return control
    }
    let words = try node.withCurrentNames().line("control", limit: 200).split(separator: " ").map(
      String.init)
    guard let path = words.first, let setting = SettingCatalog.find(path) else {
      throw node.fail(SettingCatalog.message(forUnknown: words.first ?? ""))
    }
    guard words.count > 2 else {
      throw node.fail("`control` needs two or more values after the setting: `\(path) VALUE VALUE`")
    }
    for value in words.dropFirst() {
      do { _ = try setting.kind.parse(value) } catch {
        throw node.fail("\(path): \(error.message)")
      }
    }
    return .init(path: path, values: Array(words.dropFirst()))
  }
}
