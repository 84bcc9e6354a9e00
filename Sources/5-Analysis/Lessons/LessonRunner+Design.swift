import ClusterSim
import ScenarioFiles

// Builds the cluster that the learner has designed, and tests it.
extension LessonRunner {
  struct DesignTest {
    var firstMissAt: Instant?
    var failure: String?
  }

  /// Whether the cluster that the learner designed missed its goals. If so, the step restarts when
  /// the learner continues.
  public var hasFailed: Bool { attempt.design.failure != nil }
  /// Describes the missed goals and when they were first missed.
  public var failureSummary: String { attempt.design.failure ?? "" }

  /// For each part of the step's design, the index of the value with which the learner starts.
  public var designChoice: [Int] { step?.design?.choice(following: figures) ?? [] }

  /// Builds the cluster that the learner designed, and returns a new simulation of it. Returns nil
  /// if this step is not a design exercise.
  ///
  /// Throws `ActionError` if the cluster cannot be built.
  public mutating func build(_ values: [String]) throws(ActionError) -> Simulation? {
    guard stage == .asking, let design = step?.design else { return nil }
    let cluster: ClusterConfiguration
    do { cluster = try design.cluster(values, from: start.configuration) } catch {
      throw ActionError(error.message)
    }
    let simulation = try Simulation(cluster)
    for (part, value) in zip(design.parts, values) { figures[part.name] = value }
    attempt.answers = values
    start = simulation
    since = simulation
    stage = .acting
    return simulation
  }

  /// At the end of the run, checks whether the learner's design has met its goals. If it hasn't,
  /// `failureSummary` includes the time at which a goal was first missed.
  mutating func checkDesign(_ design: Design, _ simulation: Simulation) {
    let missed = goals.filter { !$0.holds }
    // Ignore missed goals in the first five seconds of the run, when there is too little data to
    // judge them.
    let first = Instant.zero + .seconds(5)
    if !missed.isEmpty, attempt.design.firstMissAt == nil, simulation.now > first {
      attempt.design.firstMissAt = simulation.now
    }
    guard simulation.now >= Instant.zero + design.length, let step else { return }
    gradeChoice(design, hasPassed: missed.isEmpty)
    guard !missed.isEmpty else {
      return conclude(
        StepResult(at: simulation.now, conclusion: text(step.conclude, in: simulation), score: nil))
    }
    stage = .concluding
    let began = attempt.design.firstMissAt ?? simulation.now
    let moment =
      began < first + .seconds(1)
      ? " That was so from the start."
      : " It first missed one after \(Int(began.seconds))s."
    // Without traffic, a goal is open until its one request is sent.
    let isQuiet = !simulation.settings.workload.hasTraffic && step.instrument == .messages
    let sentences = goals.enumerated().filter { !$1.holds }.map {
      design.verdict(missing: $0, as: $1.text)
    }
    attempt.design.failure = sentences.joined(separator: " ") + (isQuiet ? "" : moment)
  }

  /// The learner's first choice among named setups counts like a prediction.
  private mutating func gradeChoice(_ design: Design, hasPassed: Bool) {
    guard let question = design.question, !attempt.isSolution, record.firstScores[stepIndex] == nil,
      let chosen = attempt.answers.first, let index = design.parts[0].values.firstIndex(of: chosen)
    else { return }
    let winners = design.trials.filter(\.wins).map { $0.values[0] }
    record.firstScores[stepIndex] = PredictionScore(
      question: question, answer: .choice(index), guessed: chosen,
      measured: hasPassed
        ? chosen : winners.isEmpty ? "another" : winners.joined(separator: " or "),
      value: nil, grade: hasPassed ? .right : .wrong)
  }
}
