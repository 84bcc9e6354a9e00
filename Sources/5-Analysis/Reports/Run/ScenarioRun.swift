import ClusterSim
import Consistency
import Formatting
import ScenarioFiles
import Studies

/// A run of a scenario without the dashboard. It checks the scenario's objectives. It also samples
/// the share of keys that each location could serve in each phase of the run, such as before,
/// during and after a fault.
public struct ScenarioRun: Sendable {
  public let scenario: Scenario
  public var simulation: Simulation
  public let end: Instant
  /// The review of the finished run, if one was made.
  public var review: RunReview?
  /// Which of the run's events are generic for its product, or go differently on the real one.
  public var caveats: [String] = []
  /// What the caches give in the long run, if that was measured.
  public var longRun: CacheForecast.Figures?
  private var watches: [ConditionWatch]
  private var metDuringRun: [Bool]
  /// Whether each of those was met while the counts of losses were complete.
  private var isMetForSure: [Bool]
  public private(set) var answerable = AnswerableShares()
  /// How many entries of the recording have been replayed.
  private var position = 0
  /// Recorded actions that the cluster refused in this run.
  public private(set) var refused: [String] = []
  /// When a recording is replayed, the run stops after this many simulation events. Nil if the run
  /// has a fixed duration instead.
  private let lastEvent: Int?
  private let lateActionsWarning: String?

  /// The time between two checks of the objectives. Checking does not change the simulation.
  static let period = SimDuration.milliseconds(500)

  /// - Parameter length: how long to run, or nil for `scenario.duration`.
  ///
  /// Throws `ActionError` if the cluster cannot be built.
  public init(_ scenario: Scenario, for length: SimDuration? = nil) throws(ActionError) {
    self.scenario = scenario
    simulation = try Simulation(scenario.configuration)
    end = .zero + (length ?? scenario.duration)
    lastEvent = length == nil ? scenario.recording?.events : nil
    lateActionsWarning = scenario.lateActionsWarning(for: length)
    watches = scenario.objectives.map(ConditionWatch.init)
    metDuringRun = watches.map { _ in false }
    isMetForSure = metDuringRun
  }

  public private(set) var isFinished = false

  /// Whether the run ended in the same state as the recording. Nil if the recording has no state
  /// hash or the run has not ended.
  public var matchesRecording: Bool? {
    guard isFinished, let hash = scenario.recording?.stateHash else { return nil }
    return refused.isEmpty && simulation.stateHash == hash
  }

  /// Runs the next half second of virtual time and checks the objectives. The short step lets the
  /// caller show progress or stop.
  public mutating func advance() {
    guard !isFinished else { return }
    let target = min(end, simulation.now + Self.period)
    replayRecorded(until: target)
    // End a replay after the recorded number of events. The end time alone is not precise enough,
    // because the session may have ended between two simultaneous events.
    isFinished = target == end
    if isFinished, let lastEvent {
      Recording.Moment.end(end, after: lastEvent).reach(in: &simulation)
    } else {
      simulation.run(until: target)
    }
    if simulation.overload != nil { isFinished = true }
    answerable.sample(simulation)
    for index in watches.indices where watches[index].condition.holdDuration > .zero {
      guard watches[index].update(simulation), !metDuringRun[index] else { continue }
      metDuringRun[index] = true
      isMetForSure[index] = watches[index].condition.doubt(in: simulation) == nil
    }
  }

  private mutating func replayRecorded(until target: Instant) {
    guard let entries = scenario.recording?.entries else { return }
    while position < entries.count, entries[position].done.at <= target {
      let entry = entries[position]
      entry.moment.reach(in: &simulation)
      position += 1
      do { try simulation.inject(entry.done.action) } catch {
        refused.append("\(entry.done.at) \(entry.done.action.text): \(error.message)")
      }
    }
  }

  public mutating func finish() {
    while !isFinished { advance() }
  }

  /// The result of an objective.
  public struct ObjectiveOutcome: Sendable {
    public let condition: Condition
    /// Whether the objective was met, or nil if that is unknown. By default, an objective must hold
    /// at the end of the run. An objective with `for DURATION` must instead hold for that long
    /// without a break, at some time during the run.
    public let isMet: Bool?
    public let status: ConditionStatus
    /// Explains that the run ended too early to check the objective, or that only an incomplete count
    /// meets it. Nil if the objective was checked.
    public let notCheckedReason: String?
  }

  /// The result of each objective. If the run ended too early to judge an unmet objective, that
  /// objective is reported as unchecked rather than missed. Too early means before the scenario's
  /// duration or the objective's `for` duration, whichever is longer.
  public var objectives: [ObjectiveOutcome] {
    watches.indices.map { index in
      let condition = watches[index].condition
      let status = condition.status(in: simulation)
      let hasHoldDuration = condition.holdDuration > .zero
      let needed = Instant.zero + max(scenario.duration, condition.holdDuration)
      if end < needed, !metDuringRun[index] {
        return ObjectiveOutcome(
          condition: condition, isMet: nil, status: status,
          notCheckedReason: "needs a run of \(needed), but this run ended at \(end)")
      }
      let isMet = hasHoldDuration ? metDuringRun[index] : status.holdsNow
      let doubt = isMet && !isMetForSure[index] ? condition.doubt(in: simulation) : nil
      return ObjectiveOutcome(
        condition: condition, isMet: doubt == nil ? isMet : nil, status: status,
        notCheckedReason: doubt)
    }
  }

  /// The planned or recorded actions that never ran, because the run ended before they were due.
  public var notReached: [TimedAction] {
    let planned = scenario.configuration.actions.filter {
      $0.at > simulation.now && $0.timing != .ends
    }
    let recorded = (scenario.recording?.entries ?? []).dropFirst(position).map(\.done)
    return (planned + recorded).sorted { $0.at < $1.at }
  }

  /// Warnings about planned actions that did not happen, because the cluster refused them or the
  /// run ended first, and about risky actions that did happen.
  public var warnings: [String] {
    let refusal = simulation.refusedActions.first.map { first in
      "the cluster refused \(counted(simulation.refusedActions.count, "planned action")) "
        + "(\(first.action) at \(first.at): \(first.reason))"
    }
    return [refusal, lateActionsWarning].compactMap { $0 } + simulation.actionWarnings
      + simulation.overflowWarnings
  }

  /// The verdict on the history so far, which equals what `clustertop check` reports for the
  /// exported history.
  public var verdict: Verdict {
    guard simulation.settings.observe.verdict else { return .unknown }
    return simulation.checker.concluded().verdict { simulation.keyName($0) }
  }

  /// Whether all objectives were met. Nil if none was missed but some could not be checked.
  public var holds: Bool? {
    let outcomes = objectives.map(\.isMet)
    if outcomes.contains(false) { return false }
    return outcomes.contains(nil) ? nil : true
  }
}

/// The share of keys that each location could serve, averaged over each phase of the run.
public struct AnswerableShares: Sendable, Equatable {
  private struct Sum: Sendable, Equatable {
    var reads = 0.0
    var writes = 0.0
    var count = 0
  }
  /// Running sums of the sampled availability, indexed by phase of the run and then by location. A
  /// new phase starts when a setting changes, when a fault hits a fault-free cluster, or when the
  /// last fault ends.
  private var sums: [[Sum]] = []
  /// The share of keys that each location could read and write at the last sample. It is recomputed
  /// only when the inputs in `standing` change.
  private var latest: [Share] = []
  private var standing: Simulation.AvailabilityInputs?

  private struct Share: Sendable, Equatable {
    let reads: Double
    let writes: Double
  }

  mutating func sample(_ simulation: Simulation) {
    let metrics = simulation.metrics
    let phase = metrics.droppedPhases + metrics.phases.count - 1
    let locations = simulation.locationNames.count
    while sums.count <= phase { sums.append([]) }
    for index in sums.indices where sums[index].count < locations {
      sums[index] += Array(repeating: Sum(), count: locations - sums[index].count)
    }
    let now = simulation.availabilityInputs
    if now != standing || latest.count != locations {
      standing = now
      latest = (0..<locations).map {
        let share = simulation.availableShare(location: $0)
        return Share(reads: share.reads, writes: share.writes)
      }
    }
    for (location, share) in latest.enumerated() {
      sums[phase][location].reads += share.reads
      sums[phase][location].writes += share.writes
      sums[phase][location].count += 1
    }
  }

  /// Returns the mean share of keys that a location could read, and the mean share that it could
  /// write, during a phase of the run. Returns nil if the phase was too short to be sampled.
  public func share(phase: Int, location: Int) -> (reads: Double, writes: Double)? {
    guard sums.indices.contains(phase), sums[phase].indices.contains(location) else { return nil }
    let sum = sums[phase][location]
    guard sum.count > 0 else { return nil }
    // Round to nine decimals, because further digits are only floating-point error.
    func mean(_ total: Double) -> Double { (total / Double(sum.count) * 1e9).rounded() / 1e9 }
    return (mean(sum.reads), mean(sum.writes))
  }
}
