import ClusterSim
import CommandSupport
import FileFormats
import Formatting
import Lessons
import Reports
import ScenarioFiles
import Sessions
import Studies
import TextSearch

extension Command {
  static let review = Command(
    "review", operands: "[TOPIC]", count: 0...1,
    "Prints the pros and cons of a system design topic, backed by measurements",
    options: [.textOrJSON],
    notes: "Without a TOPIC, all topics are reviewed.",
    run: { arguments throws(Failure) in
      var topics = Catalog.review + LessonStore.userReviewTopics()
      if let name = arguments.operands.first { topics = [try topic(name, among: topics)] }
      var last = ""
      try MeasuredStatement.each(topics.flatMap(\.statements)) { measured throws(Failure) in
        let topic = topics.first { $0.statements.contains(measured.statement) }!
        if arguments.wantsJSON { return try Descriptor.print(measured.json(topic.name) + "\n") }
        if topic.name != last {
          try Descriptor.print("\(last.isEmpty ? "" : "\n")\(topic.name): \(topic.about)\n")
          last = topic.name
        }
        try Descriptor.print(measured.text)
      }
      return ExitCode.success
    })

  private static func topic(
    _ name: String, among topics: [ReviewTopic]
  ) throws(Failure) -> ReviewTopic {
    guard let topic = ReviewSearch(name).best(topics, { [$0.names] }).first else {
      throw Failure(Nearest.message("topic", Sanitized.line(name), among: topics.map(\.name)))
    }
    return topic
  }
}

/// A claim about system design from `clustertop review`, with the values that were measured to test
/// it. The values come from simulating two clusters with one fixed seed.
struct MeasuredStatement: Sendable {
  let statement: Statement
  let values: [Double?]
  /// The values of a second metric, one for each simulated cluster. This metric shows the downside
  /// of the trade-off.
  let tradeoffs: [Double?]
  /// Whether the measured values support the claim. Nil if the claim has no experiment.
  let holds: Bool?

  /// Runs each statement's experiment in parallel on all cores, and passes the results to `body` in
  /// order.
  static func each(
    _ statements: [Statement], _ body: (MeasuredStatement) throws(Failure) -> Void
  ) throws(Failure) {
    try Work.run("statements", count: statements.count) {
      MeasuredStatement(statements[$0], $1)
    } each: { measured, bar in
      bar.clear()
      try body(measured)
    }
  }

  init(_ statement: Statement, _ work: Work) {
    self.statement = statement
    guard let trial = statement.trial else {
      (values, tradeoffs, holds) = ([], [], nil)
      return
    }
    let results = [0, trial.sides.count - 1].map { side in
      try? StatementRun(trial, side: side, seed: LessonProof.seeds[0], work)
    }
    values = results.map { $0?.value }
    tradeoffs = results.map { $0?.secondary }
    holds = trial.holds(values[0], values[1])
  }

  var text: String {
    guard let trial = statement.trial else {
      return "  \(statement.sentence)\n" + Self.indented(statement.why)
    }
    var table = TextTable([""] + [0, trial.sides.count - 1].map { trial.sides[$0].name })
    table.append([trial.label] + values.map(trial.metric.unit.words))
    if let tradeoff = trial.secondary {
      table.append([tradeoff.label] + tradeoffs.map(tradeoff.metric.unit.words))
    }
    let notes =
      statement.caveats.map { "\($0.label): \($0.text)" }
      + (holds == false ? ["The measurements do not support this statement."] : [])
    return "  \(statement.sentence)\n"
      + (table.lines.map { "    \($0)\n" } + notes.map(Self.indented)).joined()
  }

  static func indented(_ text: String) -> String {
    text.wrapped(width: 72).map { "      \($0)\n" }.joined()
  }

  /// Returns the result as one line of JSON.
  func json(_ topic: String) -> String {
    let trial = statement.trial
    let sides = trial.map { [$0.sides[0], $0.sides[$0.sides.count - 1]] } ?? []
    let changes = sides.map { $0.changes.joined(separator: ", ") }
    return JSONValue.object([
      ("topic", .string(topic)), ("id", .string(statement.id)),
      ("statement", .string(statement.sentence)),
      ("settings", trial == nil ? .null : .strings(changes)),
      ("figure", .string(trial?.metric.text)),
      ("values", trial == nil ? .null : .array(values.map { .number($0) })),
      ("holds", holds.map { .bool($0) } ?? .null), ("why", .string(statement.why)),
      ("names", .strings(sides.map(\.name))),
      ("differences", .strings(trial?.differences.map(\.name) ?? [])),
      ("tradeoff", .string(trial?.secondary?.metric.text)),
      ("tradeoff_values", trial?.secondary == nil ? .null : .array(tradeoffs.map { .number($0) })),
      ("assumed", .string(statement.assumed)),
    ]).text
  }
}
