import FileFormats

/// A question that the learner may put to the interviewer. The learner may ask only as many as are
/// needed.
public struct ScopeQuestion: Equatable, Sendable {
  public let text: String
  public let answer: String
  /// Whether the design depends on the answer.
  public let isNeeded: Bool
}

extension LessonReader {
  static let scopeFields = FieldTable(
    "a question for the interviewer",
    [
      Field("answer", .text, "what the interviewer says", isRequired: true),
      Field("needed", .flag, "true if the design depends on the answer"),
    ])

  func scope(_ node: YAMLNode) throws(ScenarioError) -> [ScopeQuestion] {
    let questions = try node.mapping(example: "How many users?").map {
      entry throws(ScenarioError) in
      let fields = try entry.value.fields(Self.scopeFields)
      let isNeeded = try fields["needed"]?.flag() ?? false
      return ScopeQuestion(
        text: Sanitized.line(entry.key), answer: try fields.require("answer").line(limit: 120),
        isNeeded: isNeeded)
    }
    guard (2...9).contains(questions.count), questions.contains(where: \.isNeeded) else {
      throw node.fail("`scope` needs 2 to 9 questions, and at least one with `needed: true`")
    }
    return questions
  }
}
