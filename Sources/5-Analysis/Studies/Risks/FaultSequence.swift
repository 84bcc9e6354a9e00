import ClusterSim

/// A series of faults and repairs, with the time between them.
struct FaultSequence: Equatable, Sendable {
  struct Step: Equatable, Sendable {
    /// Identifies the step while others are removed.
    let id: Int
    /// The time since the previous step.
    var gap: SimDuration
    let action: Action
  }

  private(set) var steps: [Step] = []

  /// Appends actions that happen together, `gap` after the previous ones.
  func then(after gap: SimDuration = .zero, _ actions: [Action]) -> FaultSequence {
    var longer = self
    for (index, action) in actions.enumerated() {
      let gap = index == 0 && !steps.isEmpty ? gap : .zero
      longer.steps.append(Step(id: longer.steps.count, gap: gap, action: action))
    }
    return longer
  }

  func actions(from start: Instant) -> [TimedAction] {
    var time = start
    return steps.map { step in
      time = time + step.gap
      return TimedAction(at: time, action: step.action)
    }
  }

  /// The sequence without one step, and without the repairs that are left with nothing to repair.
  /// The other steps keep their distances. Nil if the step is already gone.
  func removing(_ id: Int) -> FaultSequence? {
    guard steps.contains(where: { $0.id == id }) else { return nil }
    var (shorter, state, gap) = (FaultSequence(), State(), SimDuration.zero)
    for step in steps {
      gap += step.gap
      guard step.id != id, state.apply(step.action) else { continue }
      shorter.steps.append(
        Step(id: step.id, gap: shorter.steps.isEmpty ? .zero : gap, action: step.action))
      gap = .zero
    }
    return shorter
  }

  /// The sequence with a shorter gap before one step. Nil if that gap is no longer than `gap`.
  func shortening(_ id: Int, to gap: SimDuration) -> FaultSequence? {
    guard let index = steps.firstIndex(where: { $0.id == id }), steps[index].gap > gap else {
      return nil
    }
    var shorter = self
    shorter.steps[index].gap = gap
    return shorter
  }

  /// What the steps so far have broken and not repaired.
  struct State {
    private(set) var down: [String] = []
    /// Whether there is a partition or an outage, which `heal` ends.
    private(set) var needsHealing = false

    /// Returns false if the action would repair nothing, or kill a host that is already down.
    mutating func apply(_ action: Action) -> Bool {
      switch action {
      case .kill(let host):
        guard !down.contains(host) else { return false }
        down.append(host)
      case .wipe(let host):
        if !down.contains(host) { down.append(host) }
      case .restart(let host):
        guard down.contains(host) else { return false }
        down.removeAll { $0 == host }
      case .heal:
        guard needsHealing else { return false }
        needsHealing = false
      case .promote(let host, _): return !down.contains(host)
      default: needsHealing = true
      }
      return true
    }
  }
}
