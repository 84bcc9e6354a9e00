import CellUI
import ClusterSim
import Studies

/// Words a `ClientExperience`. Every wording has a figure for each harm that it names.
struct HarmText {
  enum Length {
    /// `28% of requests are failing, and 17% of reads are stale`
    case sentence
    /// `28% of requests fail, 17% of reads stale`
    case clause
    /// `28% get no answer, 17% stale`
    case bare
    /// `28% no answer, 17% stale`
    case brief
    /// `100% writes no answer`
    case terse
    /// `100% no answer`, where a label says which requests are meant.
    case labeled
  }

  private let experience: ClientExperience
  private let countsQueries: Bool

  init(_ experience: ClientExperience, _ scene: Scene) {
    (self.experience, countsQueries) = (experience, scene.sendsOnlyQueries)
  }

  /// All harms at each of these lengths, and then the same without the smallest, down to one.
  func wordings(_ lengths: Length...) -> [Phrase] {
    experience.shortenings.flatMap { harms in lengths.map { phrase(harms, $0) } }
  }

  func phrase(_ harms: [Harm], _ length: Length) -> Phrase {
    let clauses = harms.map(\.kind).uniqued.map { kind in
      let own = harms.filter { $0.kind == kind }
      let subjects = own.map { subject($0, length) }.joined(
        separator: length == .terse ? ", " : " and ")
      return Phrase(subjects + " " + Self.verb(own[0], length), kind.style)
    }
    guard length == .sentence, clauses.count > 1 else { return clauses.joined(", ") }
    return clauses.dropLast().joined(", ") + ", and " + clauses.last!
  }

  private func subject(_ harm: Harm, _ length: Length) -> String {
    let kind = harm.kind == .stale ? nil : harm.requests
    switch length {
    case .sentence where countsQueries, .clause where countsQueries:
      return harm.countedSubject(named: "queries")
    case .sentence, .clause:
      return kind == nil && harm.kind == .noAnswer ? harm.figure : harm.countedSubject
    case .bare, .brief: return kind == nil ? harm.figure : harm.countedSubject
    case .terse: return harm.figure + (kind.map { " " + $0.plural } ?? "")
    case .labeled: return harm.figure
    }
  }

  private static func verb(_ harm: Harm, _ length: Length) -> String {
    switch (length, harm.kind) {
    case (.sentence, .failed): "are failing"
    case (.sentence, .noAnswer): "get no answer within \(Outcomes.stallAfter)"
    case (.sentence, let kind): kind.verb
    case (.brief, let kind) where harm.requests != nil: kind.briefVerb
    case (.clause, let kind), (.bare, let kind): kind.briefVerb
    case (_, let kind): kind.briefestVerb
    }
  }
}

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
