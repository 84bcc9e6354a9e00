import ClusterSim

/// The actions of a session and its final state. Together with the scenario, this reproduces the
/// run exactly, event for event.
public struct Recording: Equatable, Sendable {
  /// A recorded action, with the exact number of simulation events that preceded it. The timestamp
  /// alone would not order the action among events that have the same timestamp.
  public struct Entry: Equatable, Sendable {
    public var after: Int
    public var done: TimedAction

    public init(after: Int, done: TimedAction) {
      self.after = after
      self.done = done
    }

    public var moment: Moment { Moment(done.at, after: after) }
  }

  /// The maximum number of events that a recording file may declare.
  static let maxEvents = 1_000_000_000_000

  /// The recorded actions, in the order they happened.
  public var entries: [Entry]
  /// The total number of events in the recorded run, or nil if the file doesn't record it.
  public var events: Int?
  /// The state hash at the end, 16 hexadecimal digits; nil if the file does not say.
  public var stateHash: String?
  /// The build of the program that made the recording.
  public var build: String?

  public init(
    entries: [Entry] = [], events: Int? = nil, stateHash: String? = nil, build: String? = nil
  ) {
    self.entries = entries
    self.events = events
    self.stateHash = stateHash
    self.build = build
  }
}

extension Scenario {
  /// A copy of the scenario in which the recorded actions become ordinary scheduled actions at the
  /// same times. Use it to run with other settings or seeds. An exact replay won't work for such
  /// runs, because it times each action by counting simulation events, and other settings or seeds
  /// change those counts.
  public var withRecordingAsPlan: Scenario {
    guard let recording else { return self }
    var scenario = self
    scenario.recording = nil
    let planned = configuration.actions + recording.entries.map(\.done)
    scenario.configuration.actions = planned.sorted { $0.at < $1.at }
    return scenario
  }
}

extension Recording {
  /// A point in the run between two simulation events. Moments are ordered by simulated time, with
  /// ties broken by the number of events processed. Time takes priority because another build of
  /// the program may need a different number of events to reach the same time.
  public struct Moment {
    public let time: Instant
    private let events: Int
    /// How far short of `time` the clock may be when the simulation reaches this moment. Within
    /// that margin, the number of processed events decides whether the moment has been reached.
    private let precision: SimDuration

    public init(
      _ time: Instant, after events: Int, precision: SimDuration = SimDuration(nanoseconds: 1)
    ) {
      self.time = time
      self.events = events
      self.precision = precision
    }

    /// Returns the moment at which a recording ends. The real end may be up to 1ms before `time`,
    /// because a zero-length session is saved as 1ms long. The margin includes that instant, whose
    /// events may not have run.
    public static func end(_ time: Instant, after events: Int) -> Moment {
      Moment(time, after: events, precision: .milliseconds(1) + SimDuration(nanoseconds: 1))
    }

    public func hasPassed(_ simulation: Simulation) -> Bool {
      simulation.now > time
        || (simulation.now > time - precision && simulation.eventsProcessed > events)
    }

    /// A time slightly before `time`. A replay can safely run up to `settled` by the clock alone.
    /// After that, it must count events in order to stop at exactly the recorded moment.
    public var settled: Instant { time - precision }

    /// Returns how many more events `simulation` must process to reach this point in the recording.
    public func eventsRemaining(in simulation: Simulation) -> Int {
      max(0, events - simulation.eventsProcessed)
    }

    /// Runs the simulation until it reaches this point in the recording.
    public func reach(in simulation: inout Simulation) {
      simulation.run(until: settled)
      _ = simulation.run(until: time, maxEvents: eventsRemaining(in: simulation))
    }
  }
}
