import ClusterSim

/// What a lesson is played on: a bare simulation in its proof, or a session's timeline.
public protocol LessonRun {
  var simulation: Simulation { get }
  mutating func perform(_ action: Action) throws(ActionError)
  mutating func run(to instant: Instant)
}

extension Simulation: LessonRun {
  public var simulation: Simulation { self }
  public mutating func perform(_ action: Action) throws(ActionError) { try inject(action) }
  public mutating func run(to instant: Instant) { run(until: instant) }
}

/// Plays actions in a lesson's step as a learner would. Its frames have a fixed length, so the result
/// doesn't depend on how fast it is played.
public struct Playback {
  /// The actions and changes of load that the cluster has refused.
  public private(set) var refusals: [(action: Action, error: ActionError)] = []
  private var pending: ArraySlice<TimedAction>
  private let deadline: Instant
  private var hasBegun = false

  /// - Parameter start: The moment from which the actions' times count.
  public init(_ actions: [TimedAction], from start: Instant, until deadline: Instant) {
    pending = actions.map { TimedAction(at: start + ($0.at - .zero), action: $0.action) }[...]
    self.deadline = deadline
  }

  /// Returns false once the step has ended, is stuck, or has run out of time.
  public mutating func playFrame(_ runner: inout LessonRunner, _ run: inout some LessonRun) -> Bool
  {
    guard runner.isRunning else { return false }
    if hasBegun {
      let now = run.simulation.now
      let due = runner.stage == .acting ? pending.first?.at : nil
      run.run(to: max(now, min(now + LessonProof.frame, due ?? now + LessonProof.frame)))
    }
    hasBegun = true
    guard run.simulation.now < deadline else { return false }
    while runner.stage == .acting, let next = pending.first, next.at <= run.simulation.now {
      pending.removeFirst()
      runner.willAct(in: run.simulation)
      do { try run.perform(next.action) } catch { refusals.append((next.action, error)) }
    }
    refusals += runner.loadAndUpdate(&run)
    return runner.isRunning
      && !(runner.stage == .acting && pending.isEmpty && runner.isBlocked(run.simulation))
  }
}

extension LessonRunner {
  /// Applies the load that is due, and then checks the goals. Returns the changes of load that the cluster
  /// has refused, as it does a setting that the learner's system doesn't use.
  @discardableResult
  public mutating func loadAndUpdate(_ run: inout some LessonRun)
    -> [(action: Action, error: ActionError)]
  {
    var refusals: [(action: Action, error: ActionError)] = []
    for action in takeDueLoad(at: run.simulation.now) {
      do { try run.perform(action) } catch { refusals.append((action, error)) }
    }
    update(run.simulation)
    return refusals
  }
}
