import CellUI
import ClusterSim
import Studies

extension Harm.Kind {
  /// Whether the harmed ones among these requests failed, waited, or both.
  static func describing(_ outcomes: Outcomes) -> Self {
    outcomes.waited == 0 ? .failed : outcomes.failed == 0 ? .waited : .failedOrWaited
  }

  /// The `verb` after a bare share, as in `32% stale`.
  var briefVerb: String { self == .stale ? "stale" : verb }
  var briefestVerb: String {
    self == .failedOrWaited ? "fail/wait" : self == .waitedToFail ? "fail" : briefVerb
  }

  var style: Style {
    switch self {
    case .failed, .waitedToFail, .failedOrWaited: Style(.failed, .bold)
    case .stale: Style(.stale, .bold)
    case .waited, .slow: .strong
    }
  }
}

extension Outcomes {
  /// The harms to one kind of request that are worth reporting.
  func harms(to requests: RequestKind) -> [Harm] {
    [Harm.Kind.describing(self[requests]), .stale].map { Harm($0, of: requests, in: self) }
      .filter { $0.share >= $0.kind.threshold }
  }
}

extension Scene {
  /// Whether most of the waits that ended in the diagnosed seconds were failures. Those requests were
  /// sent too long ago to be among the diagnosed ones.
  var waitsEndInFailure: Bool {
    let ended = simulation.metrics.outcomes.finished(in: diagnosis.window)
    return ended.failedLate > ended.late
  }

  /// A harm to these requests, which says how waits end if they end badly.
  func withEnd(_ harm: Harm, in outcomes: Outcomes) -> Harm {
    harm.kind == .waited && waitsEndInFailure
      ? Harm(.waitedToFail, of: harm.requests, in: outcomes) : harm
  }
}

extension [Harm] {
  /// What is left of several harms where only one figure would fit: `fail, stale`. The numbers go first,
  /// so that the larger harm never hides the other.
  var withoutNumbers: Phrase {
    map(\.kind).uniqued.map { Phrase($0.briefestVerb, $0.style) }.joined(", ")
  }
}
