import ClusterSim

// What `for` means after an action, in a file and at the prompt.
extension Action {
  /// The action with which a fault of this length begins, and the one that ends it unless it ends by itself. Nil if
  /// nothing undoes this action.
  public func lasting(_ length: SimDuration) -> (action: Action, ending: Action?)? {
    switch self {
    case .burst(let factor, _): (.burst(factor: factor, length: length), nil)
    case .hotKey(let share, _): (.hotKey(share: share, length: length), nil)
    default: ending.map { (self, $0) }
    }
  }

  public var whyItCannotLast: String {
    "`for` ends a fault, such as `kill` or `partition`, but can't undo `\(verb)`"
  }
}
