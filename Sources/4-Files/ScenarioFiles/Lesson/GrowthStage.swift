import ClusterSim

/// A lesson step in which the load rises, and the learner changes machines within a budget until
/// the system copes. Any architecture that meets the step's goals is accepted.
public struct GrowthStage: Equatable, Sendable {
  /// How long the old system may still show in metrics after a change, because the metrics are
  /// averaged over the last few seconds.
  public static let settlingTime = SimDuration.seconds(4)

  public let name: String
  /// The actions that raise the load, timed from the start of the step.
  public let load: [TimedAction]
  /// The interval at which `load` repeats; nil if it is applied once.
  public let period: SimDuration?
  /// How long the unchanged system runs under the new load. The learner's prediction is scored at the
  /// end of this time, and an earlier change skips ahead to it.
  public let watchDuration: SimDuration
  /// The most that the whole system may cost, in dollars per month.
  public let budget: Int
  /// The price to beat: the lesson's own solution costs no more.
  public var par: Int?
  /// How long after the step's start the machine that clients depend on most is killed, if it is.
  public var weakestDiesAt: SimDuration?

  /// Returns the load actions that are due after `earlier` and no later than `elapsed`. Both times
  /// are measured from the start of the lesson step. If `earlier` is nil, actions at the very start
  /// are included.
  public func load(after earlier: SimDuration?, through elapsed: SimDuration) -> [Action] {
    let (from, through) = (earlier?.nanoseconds ?? -1, elapsed.nanoseconds)
    let period = period?.nanoseconds ?? .max
    guard from < through else { return [] }
    return (max(0, from) / period...max(0, through) / period).flatMap { round in
      load.filter { (from + 1...through).contains(round * period + $0.at.nanoseconds) }
        .map(\.action)
    }
  }
}

/// Explains why one kind of change helps. The text is shown after a stage in which the learner made
/// that kind of change.
public struct ChangeExplanation: Equatable, Sendable {
  public enum Change: Equatable, Sendable {
    case resize
    case add(MachineKind)
  }
  public let change: Change
  public let text: LessonText
}

extension Lesson {
  /// Whether this lesson has steps in which the load rises and the learner must scale the system.
  public var isGrowth: Bool { steps.contains { $0.growth != nil } }
}

// Reads the YAML fields for growth stages: lesson steps in which the load rises and the learner
// must scale the system.
extension LessonReader {
  static let stageFields = FieldTable(
    "`stage`",
    [
      Field("name", .text, "the stage's heading", isRequired: true),
      Field("load", actions, "the actions that increase the load", isRequired: true),
      Field(
        "kill_weakest", .duration, "when the machine that clients depend on most dies for good"),
      Field(
        "par", .integer(1...1_000_000_000), "the monthly cost that the solution doesn't exceed"),
      Field("every", .duration, "the interval at which the `load` actions repeat"),
      Field(
        "watch", .duration, "how long the load runs before the prediction is graded",
        isRequired: true),
      Field(
        "budget", .integer(1...1_000_000_000), "the maximum monthly cost of the system",
        isRequired: true),
    ])

  func stage(_ node: YAMLNode, _ names: ActionNames) throws(ScenarioError) -> GrowthStage {
    let fields = try node.fields(Self.stageFields)
    let load = try fields.require("load").stepActions(names)
    let spans = SimDuration.seconds(1)...(.seconds(600))
    let period = try fields["every"]?.span(in: spans)
    if let period, load.contains(where: { $0.at - .zero >= period }) {
      throw try fields.require("every").fail("`every` must exceed the last `at` time in `load`")
    }
    return GrowthStage(
      name: try fields.require("name").line(limit: 30), load: load,
      period: period,
      watchDuration: try fields.require("watch").span(in: spans),
      budget: try fields.integer("budget") ?? 0, par: try fields.integer("par"),
      weakestDiesAt: try fields["kill_weakest"]?.span(in: spans))
  }

  /// Reads a YAML mapping from changes to their explanations. Each key is either `resize` or a kind
  /// of machine.
  func explanations(_ node: YAMLNode) throws(ScenarioError) -> [ChangeExplanation] {
    try node.mapping(example: "cache").map { entry throws(ScenarioError) in
      let kind = MachineKind(rawValue: entry.key)
      guard kind != nil || entry.key == "resize" else {
        let known = ["resize"] + MachineKind.allCases.map(\.rawValue)
        throw entry.keyNode.unknown("change", entry.key, among: known)
      }
      return ChangeExplanation(
        change: kind.map { .add($0) } ?? .resize,
        text: try entry.value.lessonText("an explanation", names: names))
    }
  }

  /// The bottlenecks that a multiple-choice question can offer as answers, each with its ID in
  /// lesson files.
  static let bottlenecks: [(id: String, bottleneck: Bottleneck?)] =
    (SystemTier.allCases.map(Bottleneck.tier) + [.distance]).map { ($0.id, $0) } + [("none", nil)]

  func bottleneckChoices(_ node: YAMLNode) throws(ScenarioError) -> [Lesson.Prediction.Choice] {
    let items = try node.list(limit: 9)
    guard items.count >= 2 else {
      throw node.fail("a prediction must have 2 to 9 choices")
    }
    return try items.map { item throws(ScenarioError) in
      let id = try item.line("a bottleneck", limit: 30)
      guard let known = Self.bottlenecks.first(where: { $0.id == id }) else {
        throw item.unknown("bottleneck", id, among: Self.bottlenecks.map(\.id))
      }
      return .init(known.bottleneck)
    }
  }
}
