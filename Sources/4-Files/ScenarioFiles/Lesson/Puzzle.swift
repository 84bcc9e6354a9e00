import ClusterSim

/// What makes a step a puzzle: the learner gets a goal and a few actions, but no instructions.
public struct Puzzle: Equatable, Sendable {
  /// The verbs of the actions that the learner may use.
  public let allowed: [Verb]
  /// The longest wait between two actions with which the solution must still work.
  public var longestWait = SimDuration.seconds(30)
  /// The change that should defeat the puzzle.
  public let remedy: Lesson.Replay
  /// The shortest solution known.
  let solution: [Action]

  public var par: Int { solution.count }
  public var solutionText: String {
    "The shortest solution known: " + solution.map(\.text).joined(separator: ", ")
  }

  /// The rules, as the learner reads them.
  public var rules: String {
    "Fewest actions known: \(par). Allowed: \(allowed.map(\.rawValue).joined(separator: ", "))."
  }

  public func allows(_ action: Action) -> Bool {
    allowed.contains(action.verb) || action.endsFault && allowed.contains(.heal)
  }
}

extension LessonReader {
  static let puzzleFields = FieldTable(
    "`puzzle`",
    [
      Field(
        "allow", .list(.text), "the actions that the learner may use, such as `write`; never `set`",
        isRequired: true),
      Field("within", .duration, "for a race: the longest wait between the solution's actions"),
      Field("remedy", .text, "the change that defeats the puzzle, in words", isRequired: true),
      Field(
        "setup", .record(ScenarioReader.setupFields),
        "that change; the learner's actions are replayed with it", isRequired: true),
    ])

  func puzzle(_ node: YAMLNode, solvedBy act: [TimedAction]) throws(ScenarioError) -> Puzzle {
    let fields = try node.fields(Self.puzzleFields)
    let allowNode = try fields.require("allow")
    let allowed = try allowNode.list(limit: 16).map { item throws(ScenarioError) in
      let word = try item.line("an action", limit: 40)
      guard let verb = Verb(rawValue: word) else {
        throw item.unknown("action", word, among: FaultCatalog.words)
      }
      guard verb != .set else {
        throw item.fail("a puzzle can't allow `set`; put settings in its cluster")
      }
      return verb
    }
    var puzzle = Puzzle(
      allowed: allowed,
      remedy: Lesson.Replay(
        name: try fields.require("remedy").line(limit: 80),
        cluster: try cluster(fields.require("setup"))),
      solution: act.map(\.action))
    if let other = act.first(where: { !puzzle.allows($0.action) }) {
      throw allowNode.fail("`act` uses `\(other.action.verb)`; add it to `allow`")
    }
    if let node = fields["within"] {
      puzzle.longestWait = try node.span(in: SimDuration.seconds(1)...(.seconds(30)))
    }
    return puzzle
  }
}
