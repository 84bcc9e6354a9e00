import ClusterSim
import FileFormats

/// Reads the `review` section of a scenario file. The section defines a course topic and the
/// topic's statements (claims about system design).
struct ReviewReader {
  /// The scenario's name, which keeps its statements' IDs apart from those of other files.
  let name: String
  /// What the file is about, in a sentence.
  let about: String
  /// Builds the configuration of the file's cluster. The YAML nodes in the argument override the
  /// file's own sections.
  let cluster: ([YAMLNode]) throws(ScenarioError) -> ClusterConfiguration

  static let topicFields = FieldTable(
    "`review`",
    [
      Field("topic", .text, "the topic's name in the menu", isRequired: true),
      Field(
        "keywords", .list(.text), "additional search terms for the menu"),
      Field("path", .text, "the learning path's ID; start it with `clustertop lesson ID`"),
      Field("lessons", .map(.record(cardFields)), "the topic's lessons, by name"),
      Field(
        "tour", .anyOf([.list(.text), .map(.text)]),
        "the lessons in order, as a list or as `lesson: sentence that introduces the next lesson`"),
      Field("added", .list(.text), "the lessons of the tour without which it counts as finished"),
      Field("summary", .list(.text), "the paragraphs shown at the end of the learning path"),
      Field("statements", .list(.record(statementFields)), "claims to test by experiment"),
      Field(
        "terms", .map(.anyOf([.text, .record(termFields)])), "terms with their definitions"),
      Field("questions", .list(.anyOf([.text, .record(questionFields)])), "interview questions"),
    ])

  private static let cardFields = FieldTable(
    "a lesson's entry",
    [
      Field("term", .text, "the term that the lesson teaches", isRequired: true),
      Field("teaser", .text, "menu text to show instead of `about`"),
      Field(
        "keywords", .list(.text), "additional search terms for the menu"),
      Field("takeaway", .text, "the lesson's main point"),
      Field("advice", .text, "how to apply the lesson at work"),
      Field("try", .text, "an experiment to try after the lesson, beginning with its key"),
      Field(
        "select", .text,
        "the host that this key acts on: a name, or `killed` or `slow` for the latest such host"),
      Field("next", .text, "a sentence that introduces the next lesson"),
      Field("database", .text, "the database on whose dashboard the menu offers this lesson first"),
      Field(
        "zoom", .choice(["ring", "gossip", "quorum", "cache"]),
        "the instrument in whose zoom the menu offers this lesson first"),
      Field("optional", .flag, "whoever has finished all other lessons has finished the path"),
    ])

  private static let termFields = FieldTable(
    "a term",
    [
      Field("means", .text, "the definition, in one sentence", isRequired: true),
      Field(
        "synonyms", .list(.text), "other names for the same thing, which get this definition"),
      Field("related", .list(.text), "words whose search lists this term, but only as related"),
      Field("see", .text, "the most closely related lesson, scenario or command"),
      Field("simulated", .flag, "false if the simulator doesn't model this concept"),
    ])

  private static let questionFields = FieldTable(
    "a question",
    [
      Field("ask", .text, "the question", isRequired: true),
      Field("answer", .text, "a model answer, shown on request"),
      Field("lesson", .text, "the lesson that demonstrates the answer"),
    ])

  private static let statementFields = FieldTable(
    "a statement",
    Statement.Kind.allCases.map { Field($0.rawValue, .text, "the sentence, as a \($0.rawValue)") }
      + [
        Field("id", .text, "a name that keeps the learner's mark when the sentence is reworded"),
        Field("why", .text, "the explanation", isRequired: true),
        Field(
          "setup", .record(ScenarioReader.setupFields),
          "changes to the scenario's cluster and settings, applied to every cluster in `compare`"),
        Field("do", LessonReader.actions, "actions to run in each cluster in `compare`"),
        Field("measure", .map(.text), "the metric to compare, as `label: metric`"),
        Field("compare", .map(.record(sideFields)), "2 to 5 named clusters to compare"),
        Field(
          "varies", .list(.text),
          "the differences between the first and last clusters; required if there are several"),
        Field("larger", .text, "the cluster for which `measure` should be larger, or `neither`"),
        Field(
          "tradeoff", .map(.text), "a second metric that shows the trade-off, as `label: metric`"),
        Field(
          "warm_up", .duration, "how long to run before measuring (default 3s)"),
        Field("for", .duration, "the measurement period (default 10s)"),
        Field("assumed", .text, "an assumption on which the result depends"),
        Field("not_simulated", .text, "what the simulation leaves out"),
        Field("try", .text, "what to try after opening the cluster in the dashboard"),
      ])

  private static let sideFields = FieldTable(
    "a side",
    [
      Field("cluster", .record(ClusterReader.fields), "locations and nodes for this cluster only"),
      Field("do", LessonReader.actions, "actions to run when the measurement begins"),
    ] + SettingFields.paths)

  func topic(_ node: YAMLNode) throws(ScenarioError) -> ReviewTopic {
    let fields = try node.fields(Self.topicFields)
    var topic = ReviewTopic(
      name: try fields.require("topic").line(limit: 30), about: about,
      keywords: try lines(fields, "keywords"))
    topic.path = try fields["path"]?.name("a path")
    topic.tour = try fields["tour"].map(tour) ?? []
    topic.lessons = try fields["lessons"]?.mapping(example: "my-lesson").map(card) ?? []
    topic.additions = try lines(fields, "added")
    topic.summary = try lines(fields, "summary", limit: 600)
    for node in try fields["statements"]?.list(limit: 64) ?? [] {
      topic.statements.append(try statement(node, after: topic.statements))
    }
    topic.terms = try fields["terms"]?.mapping(example: "TTL").map(term) ?? []
    topic.questions = try fields["questions"]?.list(limit: 64).map(question) ?? []
    return topic
  }

  private func lines(
    _ fields: YAMLFields, _ name: String, limit: Int = 120
  ) throws(ScenarioError) -> [String] {
    try (fields[name]?.list(limit: 64) ?? []).map { item throws(ScenarioError) in
      try (name == "varies" ? item.withCurrentNames() : item).line(
        "an entry of `\(name)`", limit: limit)
    }
  }

  /// Reads the lesson IDs of a tour. They are written either as a list, or as a mapping from each
  /// ID to a sentence that introduces the next lesson.
  private func tour(_ node: YAMLNode) throws(ScenarioError) -> [ReviewTopic.Stop] {
    if case .sequence = node.content {
      return try node.list("tour", limit: 64).map { item throws(ScenarioError) in
        .init(lesson: try item.line("a lesson", limit: 120), next: nil)
      }
    }
    return try node.mapping(example: "my-lesson").map { entry throws(ScenarioError) in
      .init(
        lesson: Sanitized.line(entry.key),
        next: try entry.value.line("the introduction to the next lesson", limit: 100)
      )
    }
  }

  private func card(_ entry: YAMLNode.Entry) throws(ScenarioError) -> LessonCard {
    let fields = try entry.value.fields(Self.cardFields)
    return LessonCard(
      id: Sanitized.line(entry.key),
      term: try fields.require("term").line(limit: 30),
      teaser: try fields["teaser"]?.line(limit: 60), keywords: try lines(fields, "keywords"),
      takeaway: try fields["takeaway"]?.line(limit: 200),
      advice: try fields["advice"]?.line(limit: 200),
      tryNow: try fields["try"]?.line(limit: 200),
      target: try (fields["select"]?.line(limit: 200)).map(LessonCard.Target.init),
      next: try fields["next"]?.line(limit: 200),
      database: try fields["database"].map(DatabaseSetup.init)?.id,
      zoom: try fields.choice("zoom").flatMap(Instrument.init),
      isOptional: try fields["optional"]?.flag() ?? false)
  }

  /// Reads a glossary term. Its YAML value is either the definition or a mapping with more details.
  private func term(_ entry: YAMLNode.Entry) throws(ScenarioError) -> Term {
    let name = Sanitized.line(entry.key)
    guard case .mapping = entry.value.content else {
      return Term(name, try entry.value.line("a definition", limit: 300))
    }
    let fields = try entry.value.fields(Self.termFields)
    let isSimulated = try fields["simulated"]?.flag() ?? true
    return Term(
      name, try fields.require("means").line(limit: 300),
      synonyms: try lines(fields, "synonyms"), related: try lines(fields, "related"),
      see: try fields["see"]?.line(limit: 200),
      isSimulated: isSimulated)
  }

  /// Reads a question, which is either plain text or a mapping that includes a model answer.
  private func question(_ node: YAMLNode) throws(ScenarioError) -> InterviewQuestion {
    guard case .mapping = node.content else {
      return InterviewQuestion(try node.line("a question", limit: 120))
    }
    let fields = try node.fields(Self.questionFields)
    return InterviewQuestion(
      try fields.require("ask").line(limit: 120),
      answer: try fields["answer"]?.line(limit: 800), lesson: try fields["lesson"]?.line(limit: 200)
    )
  }

  private func statement(_ node: YAMLNode, after earlier: [Statement]) throws(ScenarioError)
    -> Statement
  {
    let kinds = Statement.Kind.allCases
    let fields = try node.fields(Self.statementFields)
    let said = kinds.filter { fields[$0.rawValue] != nil }
    guard said.count == 1, let kind = said.first, let sentenceNode = fields[kind.rawValue]
    else {
      throw node.fail("a review statement needs exactly one of `pro`, `con` or `note`")
    }
    let sentence = try sentenceNode.line(limit: 70)
    var id = sentence
    if let node = fields["id"] {
      // A statement that has moved keeps its whole ID, as in `availability/short-timeout-suspects`.
      id = try node.scalar("a statement's ID")
      let parts = id.split(separator: "/", omittingEmptySubsequences: false)
      if parts.count != 2 || !parts.allSatisfy({ Name.isName(String($0)) }) {
        id = "\(name)/\(try node.name("a statement's ID"))"
      }
      guard !earlier.contains(where: { $0.id == id }) else {
        throw node.fail("another statement has this `id`; each needs its own")
      }
    }
    let why = try fields.require("why").line(limit: 300)
    let trial = fields["measure"] == nil ? nil : try trial(fields)
    let labels = trial.map { [$0.label] + $0.sides.map(\.name) } ?? []
    return Statement(
      kind: kind, id: id, sentence: sentence,
      why: why, trial: trial, assumed: try fields["assumed"]?.line(limit: 200),
      notSimulated: try fields["not_simulated"]?.line(limit: 200),
      tryLive: try fields["try"]?.line(limit: 200),
      fields: [.text(sentence, 80), .text(labels.joined(separator: " "), 30), .text(why, 20)])
  }

  private func trial(_ fields: YAMLFields) throws(ScenarioError) -> Statement.Trial {
    let setup = fields["setup"].map { [$0] } ?? []
    let common = try cluster(setup)
    let compare = try fields.require("compare")
    var paths: [String] = []
    var sides: [Statement.Side] = []
    for entry in try compare.mapping(example: "one replica") {
      sides.append(try side(entry, common, setup, always: fields["do"], paths: &paths))
    }
    guard (2...5).contains(sides.count), let first = sides.first, let last = sides.last else {
      throw compare.fail("a review statement must compare 2 to 5 clusters")
    }
    let larger = try fields.require("larger")
    let name = try larger.line(limit: 40)
    guard let index = [first.name, last.name, "neither"].firstIndex(of: name) else {
      throw larger.fail(
        "larger: '\(name)' is neither the first nor the last cluster in `compare`; expected "
          + "'\(first.name)', '\(last.name)' or 'neither'")
    }
    let known = ActionNames(of: first.cluster)
    let (label, metric) = try labeledMetric(fields.require("measure"), known)
    let secondary = try fields["tradeoff"].map { node throws(ScenarioError) in
      try labeledMetric(node, known)
    }
    let spans = SimDuration.zero ... .seconds(600)
    return .init(
      label: label, metric: metric, sides: sides,
      larger: index == 2 ? nil : index * (sides.count - 1),
      secondary: secondary.map(Statement.SecondaryMetric.init),
      warmUp: try fields["warm_up"]?.span(in: spans) ?? .seconds(3),
      length: try fields["for"]?.span(in: spans) ?? .seconds(10),
      differences: first.differences(from: last, paths: paths),
      declared: try lines(fields, "varies").map { SettingCatalog.find($0)?.path ?? $0 })
  }

  /// Reads a label and its metric, as in `{stale reads: stale_share}`.
  private func labeledMetric(
    _ node: YAMLNode, _ names: ActionNames
  ) throws(ScenarioError) -> (String, Metric) {
    let entries = try node.mapping(example: "stale reads")
    guard entries.count == 1 else {
      throw node.fail("`\(node.label)` must have exactly one entry, in the form `label: metric`")
    }
    let value = entries[0].value
    let metric = try value.metric(names)
    guard case .measured = metric else {
      throw value.fail("a review statement must measure a metric, not a setting")
    }
    return (Sanitized.line(entries[0].key), metric.sinceStart)
  }

  /// Reads one of the clusters that a claim compares. Its YAML may contain individual settings
  /// (such as `cache.enabled`), a `cluster` section as in a scenario, and actions under `do`.
  /// Appends the path of each individual setting to `paths`.
  private func side(
    _ entry: YAMLNode.Entry, _ common: ClusterConfiguration, _ setup: [YAMLNode],
    always: YAMLNode?, paths: inout [String]
  ) throws(ScenarioError) -> Statement.Side {
    var cluster = common
    var changes: [String] = []
    let fields = try entry.value.mapping("a cluster to compare", example: "cache.enabled")
    if let nodes = fields.first(where: { $0.key == "cluster" }) {
      cluster = try self.cluster(setup + [entry.value.with(.mapping([nodes]))])
      changes.append(cluster.layout)
    }
    for field in fields where field.key != "cluster" && field.key != "do" {
      let text = try field.value.scalar(Sanitized.line(field.key))
      do { try cluster.settings.set(field.key, to: text) } catch {
        let isKnown = SettingCatalog.find(field.key) != nil
        throw (isKnown ? field.value : field.keyNode).fail(error.message)
      }
      changes.append("\(field.key)=\(text)")
      paths.append(field.key)
    }
    let names = ActionNames(of: cluster)
    let shared = try always?.stepActions(names) ?? []
    let own = try entry.value["do"]?.stepActions(names) ?? []
    changes += own.map(\.action.text)
    let actions = (shared + own).sorted { $0.at < $1.at }
    return .init(
      name: Sanitized.line(entry.key), changes: changes, cluster: cluster, actions: actions)
  }
}

extension Metric {
  /// This metric, measured from the end of the experiment's warm-up instead of from the start of
  /// the run. If the metric can't be measured over a time interval, it is returned unchanged.
  fileprivate var sinceStart: Metric {
    guard case .measured(let name, .part(let part, .run)) = self,
      MetricCatalog.find(name)?.supportsInterval == true
    else { return self }
    return .measured(name: name, of: .part(part, .step))
  }
}
