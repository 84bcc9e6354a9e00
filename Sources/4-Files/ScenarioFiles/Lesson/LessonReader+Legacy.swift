import ClusterSim

// Reads the legacy lesson format. In that format, a goal is a bare condition with no description,
// and a single `proof` field lists the actions for all steps. Once read, these lessons work like
// any other.
extension LessonReader {
  static let legacyFields = FieldTable(
    "`lesson`",
    [
      Field("title", .text, "the lesson's name in the menu", isRequired: true),
      Field("topic", .text, "the lesson's section heading in the menu", isRequired: true),
      Field("steps", .list(.record(legacyStepFields)), "the lesson's steps", isRequired: true),
      Field(
        "proof", .record(proofFields), "the actions that `verify-lessons` runs (legacy format)",
        isRequired: true),
    ])

  private static let legacyStepFields = FieldTable(
    "a step",
    [
      Field("say", .text, "instructions for the learner", isRequired: true),
      Field(
        "predict", .record(legacyPredictionFields), "a question asked before the learner acts"),
      Field("goal", .text, "the condition that ends the step", isRequired: true),
      Field("hint", .text, "the keys to press, shown on request", isRequired: true),
      Field("conclude", .text, "the conclusion shown after the step", isRequired: true),
    ])

  private static let legacyPredictionFields = FieldTable(
    "`predict`",
    [
      Field("ask", .text, "the question", isRequired: true),
      Field("choices", .list(.record(choiceFields)), "the possible answers"),
      Field("number", .record(numberFields), "a numeric answer, chosen on a slider"),
    ])

  private static let choiceFields = FieldTable(
    "a choice",
    [
      Field("text", .text, "the answer", isRequired: true),
      Field("when", .text, "the condition under which this answer is correct", isRequired: true),
    ])

  private static let plan = FieldType.list(.record(ActionListReader.plannedFields))

  private static let proofFields = FieldTable(
    "`proof`",
    [
      Field("for", .duration, "how long `verify-lessons` runs the lesson", isRequired: true),
      Field("actions", plan, "the actions that finish the lesson", isRequired: true),
      Field(
        "bypasses", .list(.record(bypassFields)),
        "action sequences that must not finish the lesson", isRequired: true),
    ])

  private static let bypassFields = FieldTable(
    "a bypass",
    [
      Field("name", .text, "the name shown in reports", isRequired: true),
      Field("actions", plan, "the actions that must not finish the lesson", isRequired: true),
    ])

  func legacyLesson(_ node: YAMLNode) throws(ScenarioError) -> Lesson {
    let fields = try reader.fields(node, Self.legacyFields)
    let proof = try self.proof(try reader.require(fields, "proof"))
    var known = ActionListReader.names(names, after: proof.actions)
    for bypass in proof.bypasses { known = ActionListReader.names(known, after: bypass.actions) }
    let items = try reader.list(try reader.require(fields, "steps"), "steps", limit: 32)
    guard !items.isEmpty else {
      throw reader.fail(node.position, "a lesson needs at least one step")
    }
    // The legacy format doesn't say which actions belong to which step. Group the actions by time.
    // If there are as many groups as steps, assume that the first group belongs to the first step,
    // and so on.
    var times: [Instant] = []
    for action in proof.actions where times.last != action.at { times.append(action.at) }
    var steps: [Lesson.Step] = []
    for (index, item) in items.enumerated() {
      let act = proof.actions.filter { times.count == items.count && $0.at == times[index] }
      steps.append(
        try legacyStep(item, known, act.map { TimedAction(at: .zero, action: $0.action) }))
    }
    return Lesson(
      title: try reader.line(try reader.require(fields, "title"), "title", limit: 60),
      topic: try reader.line(try reader.require(fields, "topic"), "topic", limit: 60), review: [],
      steps: steps, proof: proof)
  }

  private func legacyStep(
    _ node: YAMLNode, _ names: ActionNames, _ act: [TimedAction]
  ) throws(ScenarioError) -> Lesson.Step {
    let fields = try reader.fields(node, Self.legacyStepFields)
    let goal = try reader.condition(try reader.require(fields, "goal"), names)
    var predict: Lesson.Prediction?
    if let node = fields.node("predict") { predict = try legacyPrediction(node, names) }
    return Lesson.Step(
      say: try plain(try reader.require(fields, "say"), "say"), cluster: nil, predict: predict,
      control: nil,
      goals: Self.goals(goal), holdDuration: goal.holdDuration,
      hint: try reader.text(try reader.require(fields, "hint"), "hint", limit: 200),
      conclude: try text(try reader.require(fields, "conclude"), "conclude", names), act: act,
      bypasses: []
    )
  }

  /// Makes each clause a separate goal. A condition that contains `or` stays a single goal.
  private static func goals(_ condition: Condition) -> [Lesson.Goal] {
    let parts =
      condition.alternatives.count == 1
      ? condition.alternatives[0].map { ($0.text, [[$0]]) }
      : [(condition.text, condition.alternatives)]
    return parts.map { text, alternatives in
      Lesson.Goal(
        text: LessonText(parts: [.text(text)]),
        condition: Condition(text: text, alternatives: alternatives, holdDuration: .zero))
    }
  }

  /// Reads text without expanding placeholders. The legacy format treats `{…}` in a step's `say` or
  /// `ask` field as literal text, not as a metric.
  private func plain(_ node: YAMLNode, _ what: String) throws(ScenarioError) -> LessonText {
    LessonText(parts: [.text(try reader.text(node, what, limit: 400))])
  }

  private func legacyPrediction(
    _ node: YAMLNode, _ names: ActionNames
  ) throws(ScenarioError) -> Lesson.Prediction {
    let fields = try reader.fields(node, Self.legacyPredictionFields)
    let ask = try plain(try reader.require(fields, "ask"), "ask")
    if let list = fields.node("choices") {
      var choices: [Lesson.Prediction.Choice] = []
      for item in try reader.list(list, "choices", limit: 9) {
        let fields = try reader.fields(item, Self.choiceFields)
        choices.append(
          .init(
            text: try reader.line(try reader.require(fields, "text"), "text", limit: 100),
            when: try reader.condition(try reader.require(fields, "when"), names)))
      }
      return .init(ask: ask, kind: .choices(choices))
    }
    let number = try reader.require(fields, "number")
    return try self.number(number, ask, names, derivesMaximum: true)
  }

  private func proof(_ node: YAMLNode) throws(ScenarioError) -> Lesson.Proof {
    let fields = try reader.fields(node, Self.proofFields)
    let list = ActionListReader(reader: reader)
    var bypasses: [Lesson.Bypass] = []
    for item in try reader.list(try reader.require(fields, "bypasses"), "bypasses", limit: 16) {
      let fields = try reader.fields(item, Self.bypassFields)
      bypasses.append(
        .init(
          name: try reader.line(try reader.require(fields, "name"), "name", limit: 60),
          actions: try list.actions(try reader.require(fields, "actions"), names).planned))
    }
    return .init(
      length: try reader.span(
        try reader.require(fields, "for"), "for", .seconds(1)...(.seconds(3600))),
      actions: try list.actions(try reader.require(fields, "actions"), names).planned,
      bypasses: bypasses)
  }
}
