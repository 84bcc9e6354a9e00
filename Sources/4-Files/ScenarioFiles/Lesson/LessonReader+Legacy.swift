import ClusterSim
import Formatting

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
    let fields = try node.fields(Self.legacyFields)
    let proof = try self.proof(fields.require("proof"))
    var known = ActionListReader.names(names, after: proof.actions)
    for bypass in proof.bypasses { known = ActionListReader.names(known, after: bypass.actions) }
    let items = try fields.require("steps").list(limit: 32)
    guard !items.isEmpty else {
      throw node.fail("a lesson needs at least one step")
    }
    // The legacy format doesn't say which actions belong to which step. Group the actions by time.
    // If there are as many groups as steps, assume that the first group belongs to the first step,
    // and so on.
    let times = proof.actions.map(\.at).uniqued
    var steps: [Lesson.Step] = []
    for (index, item) in items.enumerated() {
      let act = proof.actions.filter { times.count == items.count && $0.at == times[index] }
      steps.append(
        try legacyStep(item, known, act.map { TimedAction(at: .zero, action: $0.action) }))
    }
    return Lesson(
      title: try fields.require("title").line(limit: 60),
      topic: try fields.require("topic").line(limit: 60), review: [],
      steps: steps, proof: proof)
  }

  private func legacyStep(
    _ node: YAMLNode, _ names: ActionNames, _ act: [TimedAction]
  ) throws(ScenarioError) -> Lesson.Step {
    let fields = try node.fields(Self.legacyStepFields)
    let goal = try fields.require("goal").condition(names)
    let predict = try fields["predict"].map { node throws(ScenarioError) in
      try legacyPrediction(node, names)
    }
    return Lesson.Step(
      say: try plain(fields.require("say")), predict: predict, goals: Self.goals(goal),
      holdDuration: goal.holdDuration, hint: try fields.require("hint").text(limit: 200),
      conclude: try fields.require("conclude").lessonText(names: names), act: act)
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
  private func plain(_ node: YAMLNode) throws(ScenarioError) -> LessonText {
    LessonText(parts: [.text(try node.text(limit: 400))])
  }

  private func legacyPrediction(
    _ node: YAMLNode, _ names: ActionNames
  ) throws(ScenarioError) -> Lesson.Prediction {
    let fields = try node.fields(Self.legacyPredictionFields)
    let ask = try plain(fields.require("ask"))
    if let list = fields["choices"] {
      var choices: [Lesson.Prediction.Choice] = []
      for item in try list.list(limit: 9) {
        let fields = try item.fields(Self.choiceFields)
        choices.append(
          .init(
            text: try fields.require("text").line(limit: 100),
            when: try fields.require("when").condition(names)))
      }
      return .init(ask: ask, kind: .choices(choices))
    }
    let number = try fields.require("number")
    return try self.number(number, ask, names, derivesMaximum: true)
  }

  private func proof(_ node: YAMLNode) throws(ScenarioError) -> Lesson.Proof {
    let fields = try node.fields(Self.proofFields)
    let list = ActionListReader()
    var bypasses: [Lesson.Bypass] = []
    for item in try fields.require("bypasses").list(limit: 16) {
      let fields = try item.fields(Self.bypassFields)
      bypasses.append(
        .init(
          name: try fields.require("name").line(limit: 60),
          actions: try list.actions(fields.require("actions"), names).planned))
    }
    return .init(
      length: try fields.require("for").span(in: .seconds(1)...(.seconds(3600))),
      actions: try list.actions(fields.require("actions"), names).planned,
      bypasses: bypasses)
  }
}
