import ClusterSim

/// The recent actions of a run, which can be repeated in a fork without some of the faults.
struct RecentActions {
  /// The time of the first action that a fork may omit or undo.
  let start: Instant
  /// The run's actions, oldest first. Those before `start` are not repeated.
  private let actions: [TimedAction]
  /// Maps each suspect to the numbers of the faults or restarts that it caused. A suspect is an
  /// action that a fork may omit, and is identified by its index in `actions`.
  private let faultsBySuspect: [Int: [Int]]
  private let timelines: [FaultTimeline]

  /// The actions cover between one and two of these periods. `start` moves only once per period, so
  /// that forks rarely need to be recreated.
  private static let period = SimDuration.seconds(60)
  /// Each suspect can cost one fork, so only the latest ones are considered.
  private static let maxSuspects = 6

  /// Returns nil if no fault has been active shortly before `end`.
  init?(_ simulation: Simulation, until end: Instant) {
    let period = Self.period.nanoseconds
    let horizon = Instant(nanoseconds: max(0, end.nanoseconds / period - 1) * period)
    let actions = simulation.pastActions.filter { $0.at < end }.map {
      TimedAction(at: $0.at, action: $0.action)
    }
    timelines = simulation.faultsAndRestarts
    var faults: [Int: [Int]] = [:]
    for fault in timelines where fault.endedAt ?? end >= horizon {
      guard let index = actions.lastIndex(where: { $0.begins(fault, in: simulation) }) else {
        continue
      }
      // A fault from before the horizon can still be healed in a fork, but a resize can't be undone.
      if case .resize = fault.action, actions[index].at < horizon { continue }
      faults[index, default: []].append(fault.number)
    }
    let latest = faults.keys.sorted().suffix(Self.maxSuspects)
    guard let first = latest.first else { return nil }
    self.actions = actions
    faultsBySuspect = faults.filter { latest.contains($0.key) }
    start = max(horizon, actions[first].at)
  }

  /// The suspects, oldest first.
  var suspects: [Int] { faultsBySuspect.keys.sorted() }

  func faults(_ suspect: Int) -> [Int] { faultsBySuspect[suspect]! }

  func suspect(behind fault: Int) -> Int? {
    faultsBySuspect.first { $0.value.contains(fault) }?.key
  }

  /// Whether the forks made from `other` would also be made from these actions.
  func isSame(as other: RecentActions) -> Bool { start == other.start && actions == other.actions }

  /// Returns a fork that repeats every action except the omitted suspects. If an omitted fault began
  /// before `start`, the fork heals it at `start`.
  ///
  /// - Parameter base: The run just before `start`.
  func fork(_ base: Simulation, omitting omitted: Set<Int>) -> Fork {
    var fork = Fork(base)
    let omittedFaults = omitted.flatMap(faults)
    func heal(at time: Instant, where matches: (FaultTimeline) -> Bool) {
      for fault in timelines where matches(fault) && !omittedFaults.contains(fault.number) {
        fork.scheduleHeal(of: fault.action, at: time)
      }
    }
    for (index, past) in actions.enumerated() {
      if past.at < start {
        if omitted.contains(index) { fork.scheduleHeal(of: past.action, at: start) }
      } else if omitted.contains(index) {
        // A burst or a hot key replaces the previous one, which must end here in the fork too.
        heal(at: past.at) { $0.endedAt == past.at && $0.action.replaces(past.action) }
      } else if case .heal(let number?) = past.action {
        // The fork numbers its faults differently.
        heal(at: past.at) { $0.number == number }
      } else {
        fork.schedule(past)
      }
    }
    return fork
  }
}

extension TimedAction {
  /// Whether this action can have begun the fault. A resize may cover a whole tier, and restart its
  /// machines long afterward.
  fileprivate func begins(_ fault: FaultTimeline, in simulation: Simulation) -> Bool {
    guard case .resize(let host, let size) = fault.action, case .resize(let target, size) = action
    else { return at == fault.at && action == fault.action }
    return at <= fault.at && (target == host || simulation.hostID(named: target) == nil)
  }
}

extension Action {
  fileprivate func replaces(_ other: Action) -> Bool {
    switch (self, other) {
    case (.burst, .burst), (.hotKey, .hotKey): true
    default: false
    }
  }
}
