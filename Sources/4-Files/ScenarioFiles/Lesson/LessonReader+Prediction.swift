import ClusterSim
import FileFormats

// Reads a step's `predict`.
extension LessonReader {
  static let predictionFields = FieldTable(
    "`predict`",
    [
      Field("ask", .text, "the question", isRequired: true),
      Field("choices", .map(.text), "answers, each with the condition under which it is correct"),
      Field(
        "bottleneck", .list(.choice(bottlenecks.map(\.id))),
        "the bottlenecks offered as choices; the simulation determines which one is correct"),
      Field("number", .record(numberFields), "a numeric answer, chosen on a slider"),
    ])

  private static let numberFields = FieldTable(
    "`number`",
    [
      Field(
        "metric", .text, "the metric whose value is the correct answer",
        isRequired: true),
      Field(
        "tolerance", .text, "the largest prediction error that still counts as correct",
        isRequired: true),
      Field("max", .text, "the slider's maximum value"),
      Field("start", .text, "the slider's initial value"),
    ])

  func prediction(
    _ node: YAMLNode, _ names: ActionNames
  ) throws(ScenarioError) -> Lesson.Prediction {
    let fields = try node.fields(Self.predictionFields)
    let ask = try fields.require("ask").lessonText(names: names)
    switch (fields["choices"], fields["number"], fields["bottleneck"]) {
    case (let choices?, nil, nil):
      return .init(ask: ask, kind: .choices(try self.choices(choices, names)))
    case (nil, let number?, nil):
      return try self.number(number, ask, names)
    case (nil, nil, let bottlenecks?):
      return .init(ask: ask, kind: .choices(try bottleneckChoices(bottlenecks)))
    default:
      throw node.fail("a prediction needs exactly one of `choices`, `number` and `bottleneck`")
    }
  }

  private func choices(
    _ node: YAMLNode, _ names: ActionNames
  ) throws(ScenarioError) -> [Lesson.Prediction.Choice] {
    var choices: [Lesson.Prediction.Choice] = []
    for entry in try node.mapping(example: "everybody") {
      guard entry.key.count <= 100 else {
        throw entry.fail("a choice must be at most 100 characters")
      }
      choices.append(
        .init(text: Sanitized.line(entry.key), when: try entry.value.condition(names)))
    }
    guard (1...9).contains(choices.count) else {
      throw node.fail("a prediction must have 1 to 9 choices")
    }
    return choices
  }

  private func number(
    _ node: YAMLNode, _ ask: LessonText, _ names: ActionNames
  ) throws(ScenarioError) -> Lesson.Prediction {
    let fields = try node.fields(Self.numberFields)
    let metricNode = try fields.require("metric")
    let metric = try metricNode.metric(names)
    guard case .measured = metric, metric.unit != .yesOrNo else {
      throw metricNode.fail("`metric` must name a numeric metric, not a setting or flag")
    }
    func amount(_ name: String) throws(ScenarioError) -> Double {
      let node = try fields.require(name)
      guard let value = metric.unit.parse(try node.scalar()), value >= 0 else {
        throw node.fail("\(name): \(metric.unit.expected) is expected")
      }
      return value
    }
    let tolerance = try amount("tolerance")
    let maximum = fields["max"] == nil && metric.unit == .share ? 1 : try amount("max")
    return .init(
      ask: ask, kind: .number(metric, tolerance: tolerance, maximum: maximum),
      initialValue: fields["start"] == nil ? nil : min(maximum, try amount("start")))
  }
}
