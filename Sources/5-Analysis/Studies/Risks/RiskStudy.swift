import ClusterSim
import ScenarioFiles

/// Answers the question "What would hurt most?". For each possible failure, it runs a fork with
/// that failure and compares it with a baseline that has no failure. Neither run performs the
/// scenario's scheduled actions.
public struct RiskStudy: Sendable {
  /// The failures, in the order of the fault catalog. Kills and outages are measured first, then one
  /// target for each other kind of fault, then a second target for each, and so on.
  public private(set) var risks: [Risk]
  /// The kinds of fault that apply to the cluster, but were left out.
  public private(set) var notTried: [Verb] = []
  /// Nil until it has been measured.
  @Indirect public private(set) var baseline: RiskBaseline?

  /// The length of the observation period after each failure, as used by the dashboard and the
  /// commands.
  public static let span = SimDuration.seconds(20)
  /// The maximum cluster size at which reports try each fault on every node. In larger clusters,
  /// each fault is tried on only a few nodes.
  public static let maxNodesTried = 20
  /// If this share of requests fails with no fault injected, the report warns that the cluster is
  /// unhealthy.
  public static let notableFailedShare = 0.001

  /// Returns how many nodes in each location the risk report tests with each fault. In a small
  /// cluster, every node is tested.
  public static func sampleSize(for simulation: Simulation) -> Int {
    simulation.storageNodes.count > maxNodesTried ? 2 : .max
  }

  private let origin: Simulation
  private let span: SimDuration
  private let objectives: [Condition]
  /// The indices of the failures, in the order in which they are measured.
  private let order: [Int]

  /// - Parameters:
  ///   - kinds: The kinds of fault to try; nil for all that apply to the cluster.
  ///   - nodesPerLocation: The number of storage nodes per location on which each fault is tried.
  public init(
    _ simulation: Simulation, only kinds: Set<Verb>? = nil,
    for span: SimDuration = Self.span, objectives: [Condition] = [], nodesPerLocation: Int = .max
  ) {
    func isTried(_ verb: Verb) -> Bool { kinds?.contains(verb) ?? true }
    let targets = RiskTargets(simulation, nodesPerLocation: nodesPerLocation)
    let records = Self.failures(simulation)
    let ofPrimaries = [targets.deposedPrimaries, targets.emptyPrimaries].map {
      $0.filter { isTried($0.action.verb) }
    }
    self.init(
      simulation, groups: records.filter { isTried($0.verb) }.map(targets.risks) + ofPrimaries,
      for: span,
      objectives: objectives)
    notTried = records.map(\.verb).filter { !isTried($0) }
  }

  /// Creates a study that tests only these actions, in the given order.
  public init(_ simulation: Simulation, actions: [Action], for span: SimDuration = Self.span) {
    let risks = actions.map { Risk(target: $0.host ?? "", action: $0) }
    self.init(simulation, groups: [risks], for: span, objectives: [])
  }

  /// Creates a study that measures the failures of another study again.
  public init(_ simulation: Simulation, repeating risks: [Risk], for span: SimDuration = Self.span)
  {
    let blank = risks.map {
      Risk(target: $0.target, action: $0.action, simultaneous: $0.simultaneous, waits: $0.waits)
    }
    self.init(simulation, groups: [blank], for: span, objectives: [])
  }

  /// Creates a study of a single failure in which all of `actions` happen at the same moment, but
  /// for the `waits` before some of them.
  public init(
    _ simulation: Simulation, simultaneous actions: [Action], waits: [Int: SimDuration] = [:],
    for span: SimDuration,
    objectives: [Condition] = []
  ) {
    let risks = actions.prefix(1).map {
      Risk(target: "", action: $0, simultaneous: Array(actions.dropFirst()), waits: waits)
    }
    self.init(simulation, groups: [risks], for: span, objectives: objectives)
  }

  private init(
    _ simulation: Simulation, groups: [[Risk]], for span: SimDuration, objectives: [Condition]
  ) {
    (origin, self.span, self.objectives) = (simulation, span, objectives)
    risks = groups.flatMap { $0 }
    // The verdict on a cluster depends on all of its losses, so they are measured first.
    let ranks = groups.flatMap { $0.enumerated().map { $1.isLoss ? -1 : $0 } }
    order = ranks.indices.sorted { (ranks[$0], $0) < (ranks[$1], $1) }
  }

  /// Returns the kinds of fault that apply to this cluster. Repairs and other changes are excluded.
  public static func failures(_ simulation: Simulation) -> [FaultDefinition] {
    FaultCatalog.all.filter {
      [.nodes, .network, .load].contains($0.group) && $0.isApplicable(simulation.settings)
    } + TierCatalog.faults(simulation)
  }

  /// Measures the baseline, and then every failure.
  ///
  /// - Parameter show: Gets the study after each of them.
  public mutating func measure(_ work: Work, show: (RiskStudy) -> Void = { _ in }) throws {
    // A trial has its start, its fork and a healed one.
    work.makeRoom(forForks: 3, of: origin)
    let baseline = try RiskBaseline(origin, for: span, objectives: objectives, work)!
    self.baseline = baseline
    try work.forEach(order) { [risks] index, work in
      try baseline.measure(risks[index], work)
    } each: { index, risk in
      risks[index] = risk
      show(self)
    }
  }

  /// Finds the hosts that would end the baseline's outage, if it has one.
  public mutating func findCures(_ work: Work) throws { try baseline?.findCures(work) }
}

extension Simulation {
  /// When the cluster will have reacted to its latest fault, such as by a failover. Nil if it has.
  /// The cost of a failure that begins earlier would include that of the reaction.
  public var reactionEnd: Instant? {
    let latest = activeFaultTimelines.last { $0.action.record.group != .load }
    return latest.map { ($0.at + settings.reactionTime).nextSecond }.flatMap { $0 > now ? $0 : nil }
  }

  /// Whether the action kills a host that is dead. Such a failure costs nothing, which is an answer
  /// for a user who asks about a node that was down in a pasted output.
  public func isAlreadyDone(_ action: Action) -> Bool {
    guard case .kill(let name) = action, let id = hostID(named: name) else { return false }
    return host(id).state == .killed
  }
}
