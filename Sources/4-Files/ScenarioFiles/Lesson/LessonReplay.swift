import ClusterSim
import FileFormats

extension Lesson {
  /// A variant of the lesson's cluster, on which the learner's actions are repeated.
  public struct Replay: Equatable, Sendable {
    /// The change, worded to follow "with".
    public let name: String
    public let cluster: ClusterConfiguration
  }
}

extension LessonReader {
  func replays(_ node: YAMLNode?) throws(ScenarioError) -> [Lesson.Replay] {
    guard let node else { return [] }
    let entries = try node.mapping(example: "a quorum")
    guard entries.count <= 4 else {
      throw node.fail("`replay` has room for at most 4 variants")
    }
    return try entries.map { entry throws(ScenarioError) in
      .init(name: Sanitized.line(entry.key), cluster: try cluster(entry.value))
    }
  }
}
