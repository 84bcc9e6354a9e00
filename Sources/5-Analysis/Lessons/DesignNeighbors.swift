import ClusterSim
import Formatting
import ScenarioFiles

/// Finds the designs that differ from the learner's in one part, and miss a goal. Each call to
/// `advance` does a small part of the work.
public struct DesignNeighbors {
  /// A design that loses, and the measurement that sinks it.
  public struct Loser: Equatable, Sendable {
    /// How it differs from the learner's design, as in `nodes: 3`.
    public let change: String
    public let goal: String
    public let measured: String
    /// False if the design was over budget, and so never ran.
    public let hasRun: Bool
  }

  /// The values of one part that are still to be tried, nearest first. The first loser ends it.
  private struct Walk {
    let part: Int
    var values: ArraySlice<String>
  }

  /// How far a walk goes from the learner's value.
  private static let reach = 4

  /// The learner's design, with one value for each part.
  public let values: [String]
  /// The losers that were measured come first.
  public private(set) var losers: [Loser] = []
  private let step: Lesson.Step
  private let design: Design
  private let base: ClusterConfiguration
  private var walks: [Walk] = []
  private var run: (start: Simulation, now: Simulation)?

  public var isFinished: Bool { walks.isEmpty }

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

  /// Returns false if there was nothing left to do.
  public mutating func advance() -> Bool {
    guard let walk = walks.first, let value = walk.values.first else { return false }
    let change = "\(design.parts[walk.part].name): \(value)"
    guard run != nil else {
      begin(change, value, of: walk.part)
      return true
    }
    guard run!.now.run(until: .zero + design.length, maxEvents: Fork.slice) else { return true }
    let (start, end) = run!
    run = nil
    let missed = step.goals.lazy.compactMap { goal -> Loser? in
      let status = goal.condition.status(in: end, since: start)
      guard !status.holdsNow, let clause = status.clauses.first(where: { !$0.holds }) else {
        return nil
      }
      // Rounding can make a miss look like the limit itself.
      let measured =
        clause.text.hasSuffix("= " + clause.measured)
        ? "a narrow miss" : Int(clause.measured).map(NumberFormat.count) ?? clause.measured
      return Loser(change: change, goal: goal.text.plain, measured: measured, hasRun: true)
    }
    finishValue(with: missed.first)
    return true
  }

  private mutating func begin(_ change: String, _ value: String, of part: Int) {
    var values = values
    values[part] = value
    let (locations, words) = (base.locations.count, MetricUnit.count.words)
    guard design.isAffordable(values, locations: locations) else {
      return finishValue(
        with: Loser(
          change: change, goal: "a budget of \(words(design.budget))",
          measured: words(design.cost(values, locations: locations).rounded(.up)), hasRun: false))
    }
    guard let cluster = try? design.cluster(values, from: base),
      let simulation = try? Simulation(cluster)
    else { return finishValue(with: nil) }
    run = (simulation, simulation)
  }

  private mutating func finishValue(with loser: Loser?) {
    walks[0].values.removeFirst()
    if loser != nil || walks[0].values.isEmpty { walks.removeFirst() }
    guard let loser else { return }
    losers.insert(loser, at: loser.hasRun ? losers.count(where: \.hasRun) : losers.count)
  }
}
