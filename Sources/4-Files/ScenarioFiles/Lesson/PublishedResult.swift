import ClusterSim

/// The famous result that a step replays. The lesson's last page puts the learner's beside it.
public struct PublishedResult: Equatable, Sendable {
  public let source: String
  public let figure: String
  /// The learner's result in words.
  public let yours: LessonText
  /// A count that is shown before those words, as a share of the acknowledged writes.
  public let shareOfWrites: Metric?
}

extension LessonReader {
  static let publishedFields = FieldTable(
    "`published`",
    [
      Field("by", .text, "who published the result", isRequired: true),
      Field("figure", .text, "the published result", isRequired: true),
      Field("yours", .text, "the learner's result; {METRIC} inserts a value", isRequired: true),
      Field("share", .text, "a metric to show before `yours`, as a share of acknowledged writes"),
    ])

  func published(_ node: YAMLNode, _ names: ActionNames) throws(ScenarioError) -> PublishedResult {
    let fields = try node.fields(Self.publishedFields)
    let share = try fields["share"]?.metric(names)
    return PublishedResult(
      source: try fields.require("by").line(limit: 20),
      figure: try fields.require("figure").line(limit: 80),
      yours: try fields.require("yours").lessonText(names: names), shareOfWrites: share)
  }
}
