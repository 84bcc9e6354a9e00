import ClusterSim

/// What the diagnosed requests got in what-if runs that lack some of the actions. It is the result of a
/// `BlameStudy`.
public struct Blame: Equatable, Sendable {
  public struct MainCause: Equatable, Sendable {
    public let kind: Cause.Kind
    public let measure: Measure
    public let title: String
    /// The name of the one host that the requests ran into, if there is one.
    public let host: String?
    public let fillsQueues: Bool
    /// Whether the run has a key that an action has made hot.
    public let hasInjectedHotKey: Bool
    let isHotKey: Bool

    fileprivate init(_ finding: Diagnosis.Finding, _ simulation: Simulation) {
      kind = finding.kind
      measure = finding.measure
      title = finding.title(simulation)
      isHotKey = finding.isHotKey
      fillsQueues = finding.fillsQueues
      hasInjectedHotKey = simulation.faults.contains(where: \.action.isHotKey)
      // The other causes record one of several hosts, or one that the sender wrongly took for the leader.
      let isOfOneHost =
        finding.hosts.count == 1 && [.unresponsive, .packetLoss, .slow, .overloaded].contains(kind)
      // A request records the far end of a bad link, which can be the healthy one.
      let link = finding.faults.first { $0.action.record?.group == .network }?.action.host
      let isLink = [.packetLoss, .slow].contains(kind) && finding.faults.count == 1
      host = isOfOneHost ? (isLink ? link : nil) ?? simulation.host(finding.hosts[0]).name : nil
    }
  }

  /// The diagnosed requests in one run.
  public struct Run: Equatable, Sendable {
    public let outcomes: Outcomes
    /// The requests of a longer period that ends with theirs.
    public let longer: Outcomes
    /// The main causes of failures and of stale reads, if there are enough of them to explain.
    public let failure: MainCause?
    public let staleness: MainCause?
    /// How many requests failed, waited or were stale for each cause.
    fileprivate let counts: [Measure: Int]

    init(_ simulation: Simulation, _ diagnosis: Diagnosis, longer slices: Range<Int>) {
      outcomes = diagnosis.outcomes
      longer = simulation.metrics.outcomes.outcomes(in: slices)
      let main = (diagnosis.mainFailures + diagnosis.mainLateRequests).max {
        diagnosis.harmed(by: $0) < diagnosis.harmed(by: $1)
      }
      failure = main.map { MainCause($0, simulation) }
      staleness = diagnosis.mainStaleReads.first.map { MainCause($0, simulation) }
      let findings = diagnosis.failures + diagnosis.lateRequests + diagnosis.staleReads
      counts = Dictionary(findings.map { ($0.measure, $0.count) }, uniquingKeysWith: +)
    }
  }

  /// A run without one action, or without several that count as one.
  public struct Omission: Equatable, Sendable {
    public let actions: [Action]
    /// The `FaultTimeline.number`s of the faults that the actions began.
    public let faults: [Int]
    public let run: Run
    /// The actions matter if less than this share of a harm remains without them.
    var limit = 0.8
  }

  /// The requests whose share a verdict is about.
  public enum Measure: Hashable, Sendable {
    /// Of one kind, or of all if that is nil.
    case failedOrWaited(RequestKind?)
    case stale
    case slow
    /// Those of a `Diagnosis.Finding`.
    case cause(Cause.Kind, tier: String?)
  }

  /// The slices in which the requests began.
  public internal(set) var window = 0..<0
  /// The slices of each `Run.longer`.
  public internal(set) var longerWindow = 0..<0
  /// The real run. Nil if nothing has been tested.
  public internal(set) var actual: Run?
  /// Oldest action first.
  public internal(set) var omissions: [Omission] = []
  /// Omits all of the active faults that make no difference alone, if there are several.
  public internal(set) var joint: Omission?
  /// Nil if there are too many faults to omit them all.
  public internal(set) var withoutFaults: Run?

  public init() {}

  /// The part of the real run's harm that another run has too. It compares shares, not counts, or a
  /// burst would be blamed just for adding requests while another fault makes them fail.
  public func remainder(of measure: Measure, in run: Run) -> Double {
    guard let actual, actual.share(measure) > 0 else { return 1 }
    return run.share(measure) / actual.share(measure)
  }

  /// Whether a run's failures and waits compare with the real run's about as they do over a longer
  /// period. Under packet loss, either run can be in a lull.
  public func isSteady(_ run: Run) -> Bool {
    let harm = Harm.Kind.failedOrWaited.count
    guard let actual, actual.longer.share(harm) > 0 else { return true }
    let longer = run.longer.share(harm) / actual.longer.share(harm)
    return abs(remainder(of: .failedOrWaited(nil), in: run) - longer) < 0.35 * max(1, longer)
  }

  /// Whether the harm is clearly smaller without the actions, and by more than chance.
  public func isNeeded(_ omission: Omission, for measure: Measure) -> Bool {
    guard let actual else { return false }
    // Under packet loss, two runs differ widely by chance.
    let limit = actual.failure?.kind == .packetLoss ? omission.limit - 0.3 : omission.limit
    let remainder = remainder(of: measure, in: omission.run)
    // The more actions a run lacks, the less its stalls have in common with the real run's.
    let drop = actual.share(measure) * (1 - remainder)
    if actual.failure?.kind == .packetLoss, omission.faults == joint?.faults, drop < 0.1 {
      return false
    }
    let count = Double(actual.count(measure))
    return remainder < limit && count * (1 - remainder) > 3 * count.squareRoot()
  }

  /// Whether the actions add nothing to the harm.
  ///
  /// Two faults that each fail every request look harmless when they are omitted one at a time. So
  /// the harm must remain in the `joint` omission too, and the single omissions must account for most of
  /// what all faults add.
  public func isCleared(_ omission: Omission, of measure: Measure) -> Bool {
    func remains(_ run: Run) -> Double { remainder(of: measure, in: run) }
    guard actual?.count(measure) ?? 0 > 0, remains(omission.run) >= omission.limit else {
      return false
    }
    if let joint, omission.faults.contains(where: joint.faults.contains), remains(joint.run) < 0.6 {
      return false
    }
    let explained = omissions.reduce(0) { $0 + max(0, 1 - remains($1.run)) }
    return explained + (withoutFaults.map(remains) ?? 0) > 0.6
  }

  /// The single omissions that a joint one consists of.
  public func parts(of joint: Omission) -> [Omission] {
    omissions.filter { $0.actions.allSatisfy(joint.actions.contains) }
  }

  public func omission(of fault: FaultTimeline) -> Omission? {
    omissions.first { $0.faults.contains(fault.number) }
  }
}

extension Blame.Measure {
  /// The harm that is measured, or that a cause is a part of.
  public func harm(in outcomes: Outcomes) -> Harm {
    switch self {
    case .failedOrWaited(let requests): Harm(.failedOrWaited, of: requests, in: outcomes)
    case .stale: Harm(.stale, of: .read, in: outcomes)
    case .slow: Harm(.slow, of: nil, in: outcomes)
    case .cause(let kind, _): (kind.isStale ? Self.stale : .failedOrWaited(nil)).harm(in: outcomes)
    }
  }
}

extension Blame.Run {
  fileprivate func count(_ measure: Blame.Measure) -> Int {
    if case .cause = measure { counts[measure] ?? 0 } else { measure.harm(in: outcomes).count }
  }

  fileprivate func share(_ measure: Blame.Measure) -> Double {
    Double(count(measure)) / Double(max(1, measure.harm(in: outcomes).total))
  }
}
