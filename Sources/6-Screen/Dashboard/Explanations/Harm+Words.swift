import CellUI
import ClusterSim
import Studies

extension Harm.Kind {
  /// The `verb` after a bare share, as in `32% stale`.
  var briefVerb: String { self == .stale ? "stale" : verb }
  var briefestVerb: String { self == .noAnswer ? "no answer" : briefVerb }

  var style: Style {
    switch self {
    case .failed, .noAnswer, .failedOrWaited: Style(.failed, .bold)
    case .stale: Style(.stale, .bold)
    case .waited, .slow: .strong
    }
  }
}

extension Outcomes {
  /// The harms to one kind of request that are worth reporting.
  func harms(to requests: RequestKind) -> [Harm] {
    (Harm.Kind.unserved + [.stale]).map { Harm($0, of: requests, in: self) }
      .filter { $0.share >= $0.kind.threshold }
  }
}

extension [Harm] {
  /// What is left of several harms where only one figure would fit: `fail, stale`. The numbers go first,
  /// so that the larger harm never hides the other.
  var withoutNumbers: Phrase {
    map(\.kind).uniqued.map { Phrase($0.briefestVerb, $0.style) }.joined(", ")
  }
}
