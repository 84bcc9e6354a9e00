import ClusterSim

/// What the header of a figure says: a question before the decisive moment, and then what happened.
public struct Story: Equatable, Sendable {
  /// One run of the figure, and what the file claims about it.
  public struct Run: Equatable, Sendable {
    /// The cluster, with its planned actions.
    public let cluster: ClusterConfiguration
    /// When the decisive moment is over.
    public let end: Instant
    public let expectation: Condition?
    public let conclusion: LessonText

    /// Whether the simulation began as this run does, whatever its seed.
    public func isStart(of simulation: Simulation) -> Bool {
      var other = simulation.configuration
      other.seed = cluster.seed
      return other == cluster
    }

    /// Whether the conclusion is true of a simulation: it has been this run up to the end, with
    /// nobody interfering, and the expectation holds now.
    public func describes(_ simulation: Simulation) -> Bool {
      isStart(of: simulation) && simulation.now >= end
        && simulation.actionLog.allSatisfy { $0.at >= end }
        && expectation?.status(in: simulation).holdsNow != false
    }
  }

  /// The same requests with a cure, or with another telling change.
  public struct Variant: Equatable, Sendable {
    /// The change, worded to follow "with".
    public let name: String
    public let run: Run
  }

  public let title: String
  /// Another name of the source, by which the search finds the figure too.
  public let alias: String?
  /// The ID of the lesson that goes with the figure. Each of the two offers the other.
  public let lesson: String?
  public let settings: LessonText?
  public let question: LessonText
  public let suggestion: LessonText?
  public let run: Run
  public let variant: Variant?

  private static let runFields = [
    Field("until", .duration, "the time of the run at which the result is there", isRequired: true),
    Field("expect", .text, "what the conclusion asserts; it is shown only while this is true"),
    Field("conclude", .text, "what happened", isRequired: true),
  ]

  fileprivate static let variantFields = FieldTable(
    "`variant`",
    [
      Field("with", .text, "the change in a few words, such as `4 slots`", isRequired: true),
      Field("setup", .record(ScenarioReader.setupFields), "the settings that differ"),
      Field("actions", .list(.record(ActionListReader.plannedFields)), "additional actions"),
    ] + runFields)

  static let fields = FieldTable(
    "`story`",
    [
      Field("title", .text, "what the figure shows", isRequired: true),
      Field("alias", .text, "another name of the source, such as its number in a later edition"),
      Field("lesson", .text, "the lesson that the figure offers once it has played"),
      Field("settings", .text, "the settings that matter, such as `R={settings.storage.r}`"),
      Field("ask", .text, "the question before the decisive moment", isRequired: true),
    ] + runFields + [
      Field("try", .text, "what to try afterward"),
      Field("variant", .record(variantFields), "the same requests with one change"),
    ])
}

/// Reads the `story` section of a scenario file.
struct StoryReader {
  /// Builds the scenario's cluster with a variant's `setup`, and with its `actions` added.
  let cluster:
    (_ setup: YAMLNode?, _ actions: YAMLNode?) throws(ScenarioError) -> ClusterConfiguration

  /// The header has two lines for a text.
  private static let maxLength = 150

  func story(_ node: YAMLNode, of own: ClusterConfiguration) throws(ScenarioError) -> Story {
    let fields = try node.fields(Story.fields)
    func text(_ name: String) throws(ScenarioError) -> LessonText? {
      try fields[name].map { node throws(ScenarioError) in try self.text(node, own) }
    }
    return Story(
      title: try fields.require("title").line(limit: 40),
      alias: try fields["alias"]?.line(limit: 64), lesson: try fields["lesson"]?.line(limit: 120),
      settings: try text("settings"),
      question: try self.text(fields.require("ask"), own),
      suggestion: try text("try"), run: try run(fields, on: own),
      variant: try fields["variant"].map(variant))
  }

  private func variant(_ node: YAMLNode) throws(ScenarioError) -> Story.Variant {
    let fields = try node.fields(Story.variantFields)
    let (setup, actions) = (fields["setup"], fields["actions"])
    guard setup != nil || actions != nil else {
      throw node.fail("a `variant` needs a `setup` or `actions` that change the run")
    }
    return Story.Variant(
      name: try fields.require("with").line(limit: 30),
      run: try run(fields, on: try cluster(setup, actions)))
  }

  private func run(_ fields: YAMLFields, on cluster: ClusterConfiguration)
    throws(ScenarioError) -> Story.Run
  {
    let until = try fields.require("until").span(in: .zero ... .seconds(60))
    let expectation = try fields["expect"].map { node throws(ScenarioError) in
      let condition = try node.condition(names(cluster))
      guard condition.holdDuration == .zero else {
        throw node.fail("`expect` can't contain `for`; use a later `until`")
      }
      return condition
    }
    return Story.Run(
      cluster: cluster, end: .zero + until, expectation: expectation,
      conclusion: try text(fields.require("conclude"), cluster))
  }

  /// Reads a text, which is written as a lesson's is.
  private func text(
    _ node: YAMLNode, _ cluster: ClusterConfiguration
  ) throws(ScenarioError) -> LessonText {
    let text = try node.lessonText(names: names(cluster))
    guard text.words.count <= Self.maxLength else {
      throw node.fail(
        "\(node.label) has \(text.words.count) characters; the header has room for \(Self.maxLength)"
      )
    }
    return text
  }

  private func names(_ cluster: ClusterConfiguration) -> ActionNames {
    ActionListReader.names(ActionNames(of: cluster), after: cluster.actions)
  }
}
