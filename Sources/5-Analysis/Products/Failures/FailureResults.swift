import ClusterSim
import Formatting
import ScenarioFiles
import Studies

/// What a `FailureStudy` has found so far.
public struct FailureResults: Equatable, Sendable {
  /// The cluster that was tested, as a scenario from which it can start again.
  @Indirect public private(set) var scenario: Scenario
  @Indirect public private(set) var product: Product?
  /// Whether failures are tried on a sample of the nodes, because there are too many.
  public let isSampled: Bool
  /// Whether a node is down before any failure.
  var hasDeadNode = false
  /// Every failure that is tried.
  public internal(set) var risks: [Risk] = []
  public internal(set) var notTried: [Verb] = []
  var failures: [KnownFailure] = []
  public private(set) var rows: [FailureRow] = []
  public private(set) var verdict: FailureVerdict?
  /// Whether every single failure has been measured.
  public internal(set) var isMeasured = false
  /// The share of requests that fail without a failure.
  public internal(set) var healthyFailedShare = 0.0
  /// The share that is served then, but only after a wait.
  var healthyLateShare = 0.0
  /// How the cluster is down even without a failure.
  @Indirect public internal(set) var outage: Outage?
  /// The failures whose outcome depends on an assumption.
  public var reversals: [AssumptionStudy.Reversal] = [] { didSet { summarize() } }
  /// For the text of a failure, what the search for a fix found.
  public var fixes: [String: FixSearch.Result] = [:]
  /// What the search for sequences of faults has found so far.
  public var sequences = SequenceFinding.Harm.allCases.map(SequenceFinding.init) {
    didSet { summarize() }
  }
  public var hasSearchedSequences = false { didSet { summarize() } }

  init(_ scenario: Scenario, isSampled: Bool) {
    (self.scenario, product, self.isSampled) = (scenario, Product(scenario), isSampled)
  }

  /// Derives the rows and the verdict again.
  mutating func summarize() {
    rows = FailureRow.rows(of: failures)
    verdict = FailureVerdict(self)
  }

  /// How many failures have been measured, and how many there are.
  public var progress: (done: Int, total: Int) {
    (failures.count { $0.risk.cost != nil }, failures.count { !$0.risk.isRefused })
  }

  /// The index of the row that has the failure with this text.
  public func rowIndex(of failure: String?) -> Int? {
    rows.firstIndex { $0.failures.contains { $0.risk.text == failure } }
  }

  /// The row to fix first: the loss that decides the verdict, or else the worst failure.
  public var leadingRowIndex: Int { rowIndex(of: verdict?.culprit) ?? 0 }

  public func evidence(for risk: Risk) -> Evidence? {
    failures.first { $0.risk.actions == risk.actions }?.evidence
  }

  /// All that could reverse the verdict of a row: its conditions, and how the real product differs.
  public func caveats(of row: FailureRow) -> [String] {
    conditions(of: row).map { "this holds " + $0 }
      + row.allEvidence.compactMap(\.difference).uniqued
  }

  /// Whether a row's verdict is generic, or has a caveat.
  public func isQualified(_ row: FailureRow) -> Bool {
    row.evidence?.basis == .generic || row.worst.cost?.isNoisy == true || !caveats(of: row).isEmpty
  }

  /// The fix for a row, or why it has none. Nil until that is known.
  public func fix(for row: FailureRow) -> FixSearch.Result? {
    guard let cost = row.worst.cost else { return nil }
    if outage != nil { return .nothing("End the outage first.") }
    guard cost.isHarmful else {
      return .nothing(
        row.evidence?.basis == .generic
          ? "In the generic model, there is no outage or loss to fix."
          : "There is no outage or loss to fix.")
    }
    let standIn = scenario.currentAssumptions.first {
      $0.isGeneric && $0.setting == "replication.mode"
        && $0.doubt?.concerns(row.worst.actions) == true
    }
    // How writes are acknowledged decides what the loss of a follower costs.
    if let standIn, row.failures[0].kind.subject == .follower {
      return .nothing("No fix is tried for what may be the simulation's harm. " + standIn.note)
    }
    return fixes[row.worst.text]
  }

  /// The clauses on which the outcome of a failure depends, such as `assuming dedicated voters (on
  /// the data nodes: 100% fail from then on)`.
  public func conditions(of risk: Risk) -> [String] {
    reversals.filter { $0.failure == risk.text }.map(\.text)
      + [evidence(for: risk)?.placementCaveat(for: risk), risk.instantRestart].compactMap { $0 }
  }

  public func conditions(of row: FailureRow) -> [String] {
    let assumed = row.failures.flatMap { failure in
      reversals.filter { $0.failure == failure.risk.text }
    }
    return assumed.uniqued(by: \.assuming).map(\.text)
      + row.failures.compactMap { $0.evidence?.placementCaveat(for: $0.risk) }.uniqued
      + row.risks.compactMap(\.instantRestart)
  }
}

extension Risk {
  fileprivate var instantRestart: String? {
    restartsAtOnce ? "assuming no time before the restart (put `wait 2s` between the two)" : nil
  }
}

extension FailureResults {
  /// The evidence for the verdicts, the strongest first. Each names its failures, because the crash of one
  /// host can be measured while that of another is only documented.
  public var bases: [String] {
    let shown = rows.flatMap(\.failures)
    let sentences = Basis.allCases.reversed().flatMap { basis in
      shown.compactMap(\.evidence).filter { $0.basis == basis }.map(\.sentence)
    }
    return sentences.uniqued.map { sentence in
      let covered = shown.filter { $0.evidence?.sentence == sentence }.map(\.risk.text)
      return "\(sentence) Applies to \(covered.listed(first: 3))."
    }
  }
}
