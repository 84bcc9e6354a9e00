import ClusterSim
import FileFormats

/// Reads the `lesson` section of a scenario file.
struct LessonReader {
  let reader: FieldReader
  /// The host and location names of the cluster that the lesson begins with.
  let names: ActionNames
  /// Builds the cluster for a lesson step that has its own cluster settings. It starts from the
  /// scenario's cluster and applies the step's YAML sections as overrides.
  let cluster: (YAMLNode) throws(ScenarioError) -> ClusterConfiguration

  /// The system design topics that a lesson may list in its `review` field.
  static let review = [
    "System Design Framework", "Vertical vs Horizontal Scaling", "Latency vs Throughput",
    "Load Balancer", "Databases", "SQL", "ACID", "NoSQL", "Partitioning", "Federation", "Sharding",
    "Consistent Hashing", "Denormalizing", "SQL Tuning", "Replication", "Master Slave Replication",
    "Master-Master Replication", "Consistency", "Availability", "CAP Theorem", "Cache", "CDN",
    "DNS", "Reverse Proxy", "Application Layer", "Data Centers", "Message Queue", "Web Tier",
    "Networking HTTP Web Sockets", "Logging Metrics and Automation",
  ]

  static let type = FieldType.anyOf([.record(lessonFields), .record(legacyFields)])
  public static let actions = FieldType.list(.record(ActionListReader.stepFields))

  private static let showField = Field(
    "show", .choice(Instrument.allCases.map(\.rawValue)), "the panel that stays on screen")

  private static let lessonFields = FieldTable(
    "`lesson`",
    [
      Field("title", .text, "the lesson's name in the menu", isRequired: true),
      Field("topic", .text, "the lesson's section heading in the menu", isRequired: true),
      Field("review", .list(.choice(review)), "the review topics that the lesson covers"),
      Field(
        "source", .anyOf([.text, .list(.text)]),
        "citations for the closing card and the menu's search, one line each"),
      showField,
      Field(
        "explain", .map(.text),
        "explanations of why each change helps, keyed by `resize` or the kind of machine added"),
      Field(
        "numbers", .list(.map(.text)),
        "the values of $NAME in the steps; each play has the next set"),
      Field("ending", .integer(0...32), "the step whose picture the last page shows; 0 for none"),
      Field("steps", .list(.record(stepFields)), "the lesson's steps", isRequired: true),
    ])

  private static let stepFields = FieldTable(
    "a step",
    [
      Field("say", .text, "the instructions; {METRIC} inserts a metric's value", isRequired: true),
      Field(
        "setup", .record(ScenarioReader.setupFields),
        "starts this step on a new cluster, built from the scenario with these overrides",
        aliases: ["fresh"]),
      Field(
        "actions", .list(.record(ActionListReader.plannedFields)),
        "with `setup`: actions on the new cluster, which runs for 6s before the step begins"),
      Field("predict", .record(predictionFields), "a question asked before the learner acts"),
      Field("control", .anyOf([.text, .map(.text)]), "a setting that the + and - keys adjust"),
      Field("offer", .map(.text), "up to 9 actions for the digit keys, as `LABEL: ACTION` pairs"),
      Field("goal", .map(.text), "the goals, as `DESCRIPTION: CONDITION` pairs"),
      Field("for", .duration, "how long the goals must hold", aliases: ["duration"]),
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
        "named changes; the conclusion shows the items that the learner's actions leave with each"),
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
        "unguided", .flag, "if true, the learner must diagnose the fault, and undo is disabled",
        aliases: ["alone"]),
    ])

  private static let predictionFields = FieldTable(
    "`predict`",
    [
      Field("ask", .text, "the question", isRequired: true),
      Field("choices", .map(.text), "answers, each with the condition under which it is correct"),
      Field(
        "bottleneck", .list(.choice(bottlenecks.map(\.id))),
        "the bottlenecks offered as choices; the simulation determines which one is correct"),
      Field("number", .record(numberFields), "a numeric answer, chosen on a slider"),
    ])

  static let numberFields = FieldTable(
    "`number`",
    [
      Field(
        "metric", .text, "the metric whose value is the correct answer", aliases: ["figure"],
        isRequired: true),
      Field(
        "tolerance", .text, "the largest prediction error that still counts as correct",
        aliases: ["near"], isRequired: true),
      Field("max", .text, "the slider's maximum value", aliases: ["most"]),
      Field("start", .text, "the slider's initial value", aliases: ["first"]),
    ])

  func lesson(_ node: YAMLNode) throws(ScenarioError) -> Lesson {
    if case .mapping(let entries) = node.content, entries.contains(where: { $0.key == "proof" }) {
      return try legacyLesson(node)
    }
    let fields = try reader.fields(node, Self.lessonFields)
    let title = try reader.line(try reader.require(fields, "title"), "title", limit: 60)
    let topic = try reader.line(try reader.require(fields, "topic"), "topic", limit: 60)
    var review: [String] = []
    if let node = fields.node("review") {
      for item in try reader.list(node, "review", limit: 8) {
        let heading = try reader.line(item, "a heading", limit: 60)
        guard Self.review.contains(heading) else {
          throw reader.fail(
            item.position,
            Nearest.message("a heading of the system-design review", heading, among: Self.review))
        }
        review.append(heading)
      }
    }
    let stepsNode = try reader.require(fields, "steps")
    let sets = try fields.node("numbers").map(numbers)
    let draws = try (sets ?? [[:]]).map { numbers throws(ScenarioError) in
      try steps(stepsNode, numbers)
    }
    let ending = try reader.integer(fields, "ending")
    if let ending, ending > draws[0].count, let node = fields.node("ending") {
      throw reader.fail(node.position, "ending: the last step is number \(draws[0].count)")
    }
    return Lesson(
      title: title, topic: topic, review: review, steps: draws[0],
      sources: try fields.node("source").map(sources) ?? [],
      instrument: try instrument(fields),
      explanations: try fields.node("explain").map(explanations) ?? [],
      draws: sets == nil ? [] : draws, ending: ending)
  }

  private func steps(
    _ node: YAMLNode, _ numbers: LessonNumbers
  ) throws(ScenarioError) -> [Lesson.Step] {
    var (names, numbers, steps) = (self.names, numbers, [Lesson.Step]())
    for item in try reader.list(node, "steps", limit: 32) {
      var step = try step(try inserting(numbers, into: item), &names, isFirst: steps.isEmpty)
      let followsRun = steps.last.map { !$0.endsWithAnswer && $0.design == nil && $0.growth == nil }
      if step.comparesTwin, followsRun != true {
        throw reader.fail(item.position, "a step with `twin` must follow one with a stale read")
      }
      if let estimate = step.estimate { numbers[estimate.name] = estimate.figure(estimate.answer) }
      step.design?.estimates = steps.compactMap(\.estimate)
      steps.append(step)
    }
    if steps.isEmpty { throw reader.fail(node.position, "a lesson needs at least one step") }
    return steps
  }

  private func sources(_ node: YAMLNode) throws(ScenarioError) -> [String] {
    var items = [node]
    if case .sequence = node.content { items = try reader.list(node, "source", limit: 8) }
    return try items.map { item throws(ScenarioError) in
      // YAML reads an unquoted `Jepsen: Redis` as a mapping.
      if case .mapping = item.content {
        throw reader.fail(item.position, "a source with a colon needs quotes around it")
      }
      return try reader.line(item, "a source", limit: 200)
    }
  }

  private func instrument(_ fields: FieldReader.Fields) throws(ScenarioError) -> Instrument? {
    try reader.choice(fields, "show").flatMap(Instrument.init)
  }

  /// Reads a step. `names` holds the names valid at the start of the step, and is updated to those
  /// valid at its end.
  private func step(
    _ node: YAMLNode, _ names: inout ActionNames, isFirst: Bool
  ) throws(ScenarioError) -> Lesson.Step {
    let fields = try reader.fields(node, Self.stepFields)
    if let kind = ["estimate", "scope", "twin"].first(where: { fields.node($0) != nil }) {
      return try answeredStep(fields, kind, names)
    }
    var cluster: ClusterConfiguration?
    if let node = fields.node("setup") {
      guard !isFirst else {
        throw reader.fail(
          node.position,
          "the first step can't have `setup`; it uses the cluster defined at the top level")
      }
      let fresh = try self.cluster(node)
      names = ActionNames(of: fresh)
      cluster = fresh
    }
    if let node = fields.node("actions") {
      guard cluster != nil else {
        throw reader.fail(
          node.position, "a step's `actions` prepare its `setup`; write the solution under `act`")
      }
      let planned = try ActionListReader(reader: reader).actions(node, names).planned
      cluster?.actions = planned
      names = ActionListReader.names(names, after: planned)
    }
    let list = ActionListReader(reader: reader, isRelativeToStep: true)
    var design: Design?
    if let node = fields.node("design") { design = try DesignReader(reader: reader).design(node) }
    var growth: GrowthStage?
    if let node = fields.node("stage") {
      guard design == nil else {
        throw reader.fail(node.position, "a step can't have both a `design` and a `stage`")
      }
      growth = try stage(node, names)
    }
    let act =
      design == nil ? try list.actions(try reader.require(fields, "act"), names).planned : []
    let before = names
    names = ActionListReader.names(names, after: act)
    var known = names
    var bypasses: [Lesson.Bypass] = []
    if let node = fields.node("instead") {
      for entry in try reader.entries(node, "`instead`", example: "add a server") {
        let actions = try list.actions(entry.value, before).planned
        known = ActionListReader.names(known, after: actions)
        bypasses.append(.init(name: Sanitized.line(entry.key), actions: actions))
      }
    }
    var predict: Lesson.Prediction?
    if let node = fields.node("predict") { predict = try prediction(node, known) }
    var control: Lesson.Control?
    if let node = fields.node("control") { control = try self.control(node) }
    var holdDuration = SimDuration.zero
    if let node = fields.node("for") {
      holdDuration = try reader.span(node, "for", SimDuration.milliseconds(100)...(.seconds(600)))
    }
    var puzzle: Puzzle?
    if let node = fields.node("puzzle") { puzzle = try self.puzzle(node, solvedBy: act) }
    var expectation: Condition?
    if let node = fields.node("expect") {
      guard design == nil, growth == nil else {
        throw reader.fail(
          node.position, "a step with a `design` or a `stage` can't have `expect`; use a goal")
      }
      expectation = try condition(node, "`expect`", known)
    }
    var isUnguided = false
    if let node = fields.node("unguided") { isUnguided = try reader.flag(node, "unguided") }
    var published: PublishedResult?
    if let node = fields.node("published") { published = try self.published(node, known) }
    return Lesson.Step(
      say: try text(try reader.require(fields, "say"), "say", known), cluster: cluster,
      predict: predict,
      control: control, goals: try goals(try reader.require(fields, "goal"), known),
      holdDuration: holdDuration,
      hint: try reader.text(try reader.require(fields, "hint"), "hint", limit: 200),
      conclude: try text(try reader.require(fields, "conclude"), "conclude", known), act: act,
      bypasses: bypasses, design: design, isUnguided: isUnguided,
      instrument: try instrument(fields), expectation: expectation,
      diagram: try reader.choice(fields, "diagram").flatMap(DiagramEnding.init), puzzle: puzzle,
      growth: growth, replays: try replays(fields.node("replay")), published: published,
      offers: try offers(fields.node("offer"), before))
  }

  private func offers(
    _ node: YAMLNode?, _ names: ActionNames
  ) throws(ScenarioError) -> [Lesson.Offer] {
    guard let node else { return [] }
    let entries = try reader.entries(node, "`offer`", example: "write key 65")
    guard entries.count <= 9 else {
      throw reader.fail(node.position, "`offer` has room for at most 9 actions")
    }
    return try entries.map { entry throws(ScenarioError) in
      let text = try reader.line(entry.value, "an action", limit: 200)
      do throws(LineError) {
        return Lesson.Offer(
          label: Sanitized.line(entry.key), action: try ActionGrammar.parse(text, names: names))
      } catch { throw reader.fail(reader.inside(entry.value, error.column), error.message) }
    }
  }

  /// Reads a step that ends with the learner's answer. `kind` is the field that makes it one.
  private func answeredStep(
    _ fields: FieldReader.Fields, _ kind: String, _ names: ActionNames
  ) throws(ScenarioError) -> Lesson.Step {
    if let node = fields.node("twin"), try !reader.flag(node, "twin") {
      throw reader.fail(node.position, "write `twin: true`, or leave it out")
    }
    if let other = fields.entries.first(where: {
      ![kind, "say", "hint", "conclude"].contains($0.key)
    }) {
      throw reader.fail(
        other.keyPosition,
        "a step with `\(kind)` has only `say`, `hint` and `conclude`; move `\(other.key)` to another"
      )
    }
    return Lesson.Step(
      say: try text(try reader.require(fields, "say"), "say", names), cluster: nil, predict: nil,
      control: nil, goals: [], holdDuration: .zero,
      hint: try reader.text(try reader.require(fields, "hint"), "hint", limit: 200),
      conclude: try text(try reader.require(fields, "conclude"), "conclude", names), act: [],
      bypasses: [], estimate: try fields.node("estimate").map(estimate),
      scope: try fields.node("scope").map(scope) ?? [], comparesTwin: kind == "twin")
  }

  /// Reads a condition that is judged at one moment.
  private func condition(
    _ node: YAMLNode, _ what: String, _ names: ActionNames
  ) throws(ScenarioError) -> Condition {
    let condition = try reader.condition(node, names)
    guard condition.holdDuration == .zero else {
      throw reader.fail(node.position, "\(what) can't contain `for`; use the step's `for` field")
    }
    return condition
  }

  /// Reads a lesson step's goals. Each key is a sentence for the learner, and its value is the
  /// condition that checks it.
  private func goals(
    _ node: YAMLNode, _ names: ActionNames
  ) throws(ScenarioError) -> [Lesson.Goal] {
    let entries = try reader.entries(node, "`goal`", example: "two servers are dead")
    guard (1...6).contains(entries.count) else {
      throw reader.fail(
        node.position, "`goal` needs 1 to 6 entries of the form `DESCRIPTION: CONDITION`")
    }
    var goals: [Lesson.Goal] = []
    for entry in entries {
      let sentence = YAMLNode(position: entry.keyPosition, content: .scalar(entry.key, .plain))
      let condition = try condition(entry.value, "a goal", names)
      goals.append(.init(text: try text(sentence, "a goal", names), condition: condition))
    }
    return goals
  }

  /// Reads a setting and the values that the learner can choose from, as in `cache.ttl 100ms 10s
  /// 60s`. To give the setting a label, write a mapping, as in `{price TTL: cache.ttl …}`.
  private func control(_ node: YAMLNode) throws(ScenarioError) -> Lesson.Control {
    if case .mapping(let entries) = node.content, entries.count == 1 {
      var control = try control(entries[0].value)
      control.name = entries[0].key
      return control
    }
    let words = try reader.line(node, "control", limit: 200).split(separator: " ").map(String.init)
    guard let path = words.first, let setting = SettingCatalog.find(path) else {
      throw reader.fail(
        node.position,
        SettingCatalog.message(forUnknown: words.first ?? ""))
    }
    guard words.count > 2 else {
      throw reader.fail(
        node.position,
        "`control` needs two or more values after the setting: `\(path) VALUE VALUE`")
    }
    for value in words.dropFirst() {
      do { _ = try setting.kind.parse(value) } catch {
        throw reader.fail(node.position, "\(path): \(error.message)")
      }
    }
    return .init(path: path, values: Array(words.dropFirst()))
  }

  private func prediction(
    _ node: YAMLNode, _ names: ActionNames
  ) throws(ScenarioError) -> Lesson.Prediction {
    let fields = try reader.fields(node, Self.predictionFields)
    let ask = try text(try reader.require(fields, "ask"), "ask", names)
    switch (fields.node("choices"), fields.node("number"), fields.node("bottleneck")) {
    case (let choices?, nil, nil):
      return .init(ask: ask, kind: .choices(try self.choices(choices, names)))
    case (nil, let number?, nil):
      return try self.number(number, ask, names)
    case (nil, nil, let bottlenecks?):
      return .init(ask: ask, kind: .choices(try bottleneckChoices(bottlenecks)))
    default:
      throw reader.fail(
        node.position, "a prediction needs exactly one of `choices`, `number` and `bottleneck`")
    }
  }

  private func choices(
    _ node: YAMLNode, _ names: ActionNames
  ) throws(ScenarioError) -> [Lesson.Prediction.Choice] {
    var choices: [Lesson.Prediction.Choice] = []
    for entry in try reader.entries(node, "`choices`", example: "everybody") {
      guard entry.key.count <= 100 else {
        throw reader.fail(entry.keyPosition, "a choice must be at most 100 characters")
      }
      choices.append(
        .init(text: Sanitized.line(entry.key), when: try reader.condition(entry.value, names)))
    }
    guard (2...9).contains(choices.count) else {
      throw reader.fail(node.position, "a prediction must have 2 to 9 choices")
    }
    return choices
  }

  /// - Parameter derivesMaximum: whether a missing `max` field defaults to 20 times the tolerance,
  ///   as in the legacy format.
  public func number(
    _ node: YAMLNode, _ ask: LessonText, _ names: ActionNames, derivesMaximum: Bool = false
  ) throws(ScenarioError) -> Lesson.Prediction {
    let fields = try reader.fields(node, Self.numberFields)
    let metricNode = try reader.require(fields, "metric")
    let metric = try self.parseMetric(
      try reader.scalar(metricNode, "a metric"), names, { reader.inside(metricNode, $0) })
    guard case .measured = metric, metric.unit != .yesOrNo else {
      throw reader.fail(
        metricNode.position, "`metric` must name a numeric metric, not a setting or flag")
    }
    func amount(_ name: String) throws(ScenarioError) -> Double {
      let node = try reader.require(fields, name)
      guard let value = metric.unit.parse(try reader.scalar(node, name)), value >= 0 else {
        throw reader.fail(node.position, "\(name): \(metric.unit.expected) is expected")
      }
      return value
    }
    let tolerance = try amount("tolerance")
    var maximum = 1.0
    if fields.node("max") != nil {
      maximum = try amount("max")
    } else if metric.unit != .share {
      maximum = derivesMaximum ? tolerance * 20 : try amount("max")
    }
    return .init(
      ask: ask, kind: .number(metric, tolerance: tolerance, maximum: maximum),
      initialValue: fields.node("start") == nil ? nil : min(maximum, try amount("start")))
  }

  func parseMetric(
    _ text: String, _ names: ActionNames, _ positionOfColumn: (Int) -> TextPosition
  ) throws(ScenarioError) -> Metric {
    do {
      return try Metric.parse(text, names: names)
    } catch { throw reader.fail(positionOfColumn(error.column), error.message) }
  }

  /// Reads a lesson text, which may embed metrics in braces (`{…}`).
  public func text(
    _ node: YAMLNode, _ what: String, _ names: ActionNames
  ) throws(ScenarioError) -> LessonText {
    let text = try reader.text(node, what, limit: 600)
    var parts: [LessonText.Part] = []
    var rest = text[...]
    while let open = rest.firstIndex(of: "{") {
      guard let close = rest[open...].firstIndex(of: "}") else {
        let column = text.distance(from: text.startIndex, to: open) + 1
        throw reader.fail(
          reader.inside(node, column), "'{' starts a {METRIC} placeholder, but the '}' is missing")
      }
      if open > rest.startIndex { parts.append(.text(String(rest[..<open]))) }
      let inner = rest.index(after: open)
      let column = text.distance(from: text.startIndex, to: inner)
      let metric = try parseMetric(String(rest[inner..<close]), names) {
        reader.inside(node, column + $0)
      }
      parts.append(.metric(metric))
      rest = rest[rest.index(after: close)...]
    }
    if !rest.isEmpty { parts.append(.text(String(rest))) }
    return .init(parts: parts)
  }
}
