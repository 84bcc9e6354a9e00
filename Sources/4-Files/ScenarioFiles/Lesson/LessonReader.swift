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

  static let showField = Field(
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
      if step.asksAboutReplay, followsRun != true {
        throw reader.fail(
          item.position, "a step with `replay` needs a `goal`, or must follow a step that has one")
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

  func instrument(_ fields: FieldReader.Fields) throws(ScenarioError) -> Instrument? {
    try reader.choice(fields, "show").flatMap(Instrument.init)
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
