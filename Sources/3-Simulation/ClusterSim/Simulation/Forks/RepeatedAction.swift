/// An action of one run, in a form that another run can repeat.
///
/// A `heal` names its fault by a number, which is another one in a run that has omitted or refused an
/// earlier fault. So the fault is identified by the action that began it.
public enum RepeatedAction: Sendable {
  case unchanged(Action)
  /// The fault is nil if the original has forgotten it.
  case heal(fault: Action?)

  public init(_ action: Action, of original: Simulation) {
    if case .heal(let number?) = action {
      self = .heal(fault: original.faults.first { $0.number == number }?.action)
    } else {
      self = .unchanged(action)
    }
  }

  /// Returns nil if the action heals a fault that this run doesn't have.
  public func action(in run: Simulation) -> Action? {
    switch self {
    case .unchanged(let action): action
    case .heal(let fault):
      run.activeFaultTimelines.last { $0.action == fault }.map { .heal(fault: $0.number) }
    }
  }
}
