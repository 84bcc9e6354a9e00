import ClusterSim
import Formatting
import ScenarioFiles
import Studies

/// Runs the designs that differ from the learner's in one part.
public struct DesignNeighbors: Sendable {
  /// A design that loses, and the measurement that sinks it.
  public struct Loser: Equatable, Sendable {
    /// How it differs from the learner's design, as in `nodes: 3`.
    public let change: String
    public let goal: String
    public let measured: String
    /// False if the design was over budget, and so never ran.
    public let hasRun: Bool
    /// What went wrong, in sentences.
    public var verdict = ""
  }

  /// What one of the named setups of a choice did.
  public struct Outcome: Equatable, Sendable {
    public let name: String
    /// What went wrong, or nil if it met every goal.
    public let verdict: String?
  }

  /// The values of one part to try, nearest first. The first loser ends it.
  private struct Walk {
    let part: Int
    let values: ArraySlice<String>
  }

  /// How far a walk goes from the learner's value.
  private static let reach = 4

  /// The learner's design, with one value for each part.
  public let values: [String]
  private let step: Lesson.Step
  private let design: Design
  private let base: ClusterConfiguration
  private var walks: [Walk] = []

  /// Returns nil unless the lesson's present step has a design.
  public init?(_ lesson: LessonRunner) {
    guard let step = lesson.step, let design = step.design else { return nil }
    (self.step, self.design, base) = (step, design, lesson.start.configuration)
    values = design.values(lesson.designChoice)
    for (index, (part, own)) in zip(design.parts, lesson.designChoice).enumerated() {
      let (below, above) = (Array(part.values[..<own].reversed()), Array(part.values[(own + 1)...]))
      // Words have no order, so each of them is a nearest value.
      let lists =
        part.values.allSatisfy { $0.first?.isNumber == true }
        ? [below, above] : (below + above).map { [$0] }
      walks += lists.filter { !$0.isEmpty }.map { Walk(part: index, values: $0.prefix(Self.reach)) }
    }
  }

  /// The losers that were measured come first.
  ///
  /// - Parameter show: Gets those that are known so far.
  public func losers(_ work: Work, show: ([Loser]) -> Void = { _ in }) throws -> [Loser] {
    var losers: [Loser] = []
    try work.forEach(walks) { walk, work -> Loser? in
      for value in walk.values {
        if let loser = try loser(with: value, of: walk.part, work) { return loser }
      }
      return nil
    } each: { _, loser in
      guard let loser else { return }
      losers.insert(loser, at: loser.hasRun ? losers.count(where: \.hasRun) : losers.count)
      show(losers)
    }
    return losers
  }

  /// Every setup of a design that is one choice among them, including the learner's.
  public func outcomes(_ work: Work) throws -> [Outcome] {
    try work.map(design.parts[0].values) {
      Outcome(name: $0, verdict: try loser(with: $0, of: 0, $1)?.verdict)
    }
  }

  private func loser(with value: String, of part: Int, _ work: Work) throws -> Loser? {
    var values = values
    values[part] = value
    let change = "\(design.parts[part].name): \(value)"
    let (locations, words) = (base.locations.count, MetricUnit.count.words)
    guard design.isAffordable(values, locations: locations) else {
      return Loser(
        change: change, goal: "a budget of \(words(design.budget))",
        measured: words(design.cost(values, locations: locations).rounded(.up)), hasRun: false)
    }
    guard let start = try? Simulation(design.cluster(values, from: base)) else { return nil }
    var end = start
    try work.run(&end, until: .zero + design.length)
    let statuses = step.goals.map { $0.condition.status(in: end, since: start) }
    let missed = statuses.indices.filter { !statuses[$0].holdsNow }
    guard let first = missed.first, let clause = statuses[first].clauses.first(where: { !$0.holds })
    else { return nil }
    let verdicts = missed.map { design.verdict(missing: $0, as: step.goals[$0].text.plain) }
    // Rounding can make a miss look like the limit itself.
    let measured =
      clause.text.hasSuffix("= " + clause.measured)
      ? "a narrow miss" : Int(clause.measured).map(NumberFormat.count) ?? clause.measured
    return Loser(
      change: change, goal: step.goals[first].text.plain, measured: measured, hasRun: true,
      verdict: verdicts.joined(separator: " "))
  }
}
