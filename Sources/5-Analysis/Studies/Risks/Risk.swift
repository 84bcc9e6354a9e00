import ClusterSim
import ScenarioFiles

/// One failure, and what it would cost.
public struct Risk: Equatable, Sendable {
  /// The target of the fault; empty if the fault has none.
  public let target: String
  public let action: Action
  /// Other failures that are injected at the same moment as `action`, unless they have `waits`.
  public internal(set) var simultaneous: [Action] = []
  /// The time that passes before an action, by its index in `actions`.
  public internal(set) var waits: [Int: SimDuration] = [:]
  @Indirect public internal(set) var cost: Cost?
  /// Whether the cluster rejects the action in its current state.
  public internal(set) var isRefused = false

  public static func == (one: Risk, two: Risk) -> Bool {
    one.action == two.action && one.target == two.target && one.cost == two.cost
      && one.isRefused == two.isRefused
  }

  /// The failure as the user would type it, such as `kill n3`.
  public var text: String {
    actions.enumerated().map { (waits[$0].map { "wait \($0), " } ?? "") + $1.text }
      .joined(separator: ", ")
  }
  /// Each action with its time, if the failure begins at `start`.
  public func schedule(from start: Instant) -> [TimedAction] {
    var time = start
    return actions.enumerated().map { index, action in
      time = time + (waits[index] ?? .zero)
      return TimedAction(at: time, action: action)
    }
  }
  /// Whether a host is restarted in the instant in which it is killed.
  public var restartsAtOnce: Bool {
    let plan = schedule(from: .zero)
    return plan.indices.contains { index in
      guard case .kill(let host) = plan[index].action else { return false }
      return plan[index...].contains {
        $0.at == plan[index].at && $0.action == .restart(host: host)
      }
    }
  }
  public var actions: [Action] { [action] + simultaneous }
  /// Whether the failure kills a host or a whole location, rather than slowing or partitioning it.
  public var isLoss: Bool {
    switch action {
    case .kill, .outage: true
    default: false
    }
  }

  /// Whether the actions end faults, rather than begin any.
  var isRepair: Bool {
    actions.allSatisfy {
      switch $0 {
      case .restart, .thaw, .recover, .heal: true
      default: false
      }
    }
  }

  /// The same failure, with the lost writes of another trial.
  public func losingWrites(like other: Risk) -> Risk {
    guard var cost, let lossier = other.cost, lossier.loss.writes > cost.loss.writes else {
      return self
    }
    (cost.loss.writes, cost.loss.conflicts) = (lossier.loss.writes, lossier.loss.conflicts)
    (cost.lostWrites, cost.overwrittenWrites) = (lossier.lostWrites, lossier.overwrittenWrites)
    cost.areLostWritesExact = lossier.areLostWritesExact
    cost.keepsLosingWrites = lossier.keepsLosingWrites
    var risk = self
    risk.cost = cost
    return risk
  }

  /// The same failure with a cost that counts requests, and ignores the queries that they are part of.
  public var byRequest: Risk {
    guard var cost, cost.worstHarm?.worst.isOfQueries == true else { return self }
    (cost.worstHarm, cost.requestHarm) = (cost.requestHarm, nil)
    var risk = self
    risk.cost = cost
    return risk
  }

  public struct Cost: Equatable, Sendable {
    /// The client outcomes during the observation period that follows the failure.
    public let clients: Outcomes
    /// The additional harm to clients until the end of the observation period, compared with a run
    /// without the failure. Which writes are lost is decided once the cluster has stabilized.
    public internal(set) var loss: Loss
    /// The additional writes that a concurrent one overwrote, which `loss.writes` leaves out.
    public internal(set) var overwrittenWrites = 0
    /// The causes of `loss.writes`, each with the number of writes that it lost.
    public internal(set) var lostWrites: [LostWrite.Cause: Int] = [:]
    /// False if `loss.writes` is only a lower bound, because a bounded record was full.
    public internal(set) var areLostWritesExact = true
    /// Whether writes were still being doomed at the end of `span`, after which none are counted.
    public internal(set) var keepsLosingWrites = false
    /// The number of stale reads (`loss.stale`) whose value had been overwritten more than 100ms
    /// before the read.
    public let staleBeyondGrace: Int
    /// The length of the observation period. A failure may go on losing writes after it.
    public let span: SimDuration
    /// How long it takes to detect the failure, or nil if the cluster settles without detecting it.
    public internal(set) var detectionTime: SimDuration?
    /// Whether anything in the cluster is meant to detect such a failure.
    public let isWatched: Bool
    /// Whether this or an earlier fault drops packets at random, so that the end of the harm differs
    /// between runs.
    let dropsPackets: Bool
    public internal(set) var settlement = Settlement()
    /// The names of the locations, in the same order as the per-location recovery times in
    /// `settlement`.
    public let locations: [String]
    /// The outcomes of client requests over time, up to the end of the observation period.
    public let record: OutcomeRecord
    /// Nil if clients don't notice the failure. It is the harm to multi-key queries, if they have any.
    public internal(set) var worstHarm: WorstHarm?
    /// If `worstHarm` is that of queries, the harm to requests, where each key of a query is one.
    var requestHarm: WorstHarm?
    /// The stale reads if `worstHarm` is another harm, and otherwise any failures or waits.
    public internal(set) var secondHarm: WorstHarm?
    /// The outcomes of the requests that began in each second of the trial.
    public internal(set) var seconds: [Outcomes] = []
    /// Whether requests fail or wait without the failure too.
    var isHarmedAnyway = false
    /// Whether a replica was promoted during the trial.
    public internal(set) var hasFailover = false
    /// Whether `Promises` allows this failure to lose writes, whether or not this run lost any.
    var canLoseWrites = false
    /// Whether the baseline overwrites writes too, so that a few more are not counted.
    public internal(set) var overwritesAnyway = false
    /// When the failure began.
    public let start: Instant
    /// The objectives that don't hold at the end of the observation period after the failure.
    public let missedObjectives: [Condition]
    /// Whether writes are still acknowledged, but can no longer be read.
    public internal(set) var hidesNewWrites = false
    /// Whether the cluster serves at the end, but clients still send requests to a node that doesn't answer.
    public internal(set) var usesSilentNode = false
    /// Whether this is a repair, such as a restart, of a cluster that is failing without it.
    var repairsOutage = false
    /// What keeps a group from replacing its primary, if that is why requests keep failing.
    var obstacle: FailoverObstacle?
    /// A node that was promoted although its lag is longer than the run had lasted.
    var laggingSuccessor: ClusterConfiguration.Node?
    /// Whether a wipe took every write that was acknowledged before the failure. A real cluster has
    /// far more of those than this short run.
    public internal(set) var losesAllData = false

    /// How long service takes to return to normal if the failure is never repaired. Zero if clients
    /// never notice the failure, and nil if requests keep failing.
    public var recoveryTime: SimDuration? { settlement.recoveryTime }

    /// The share of requests that this failure harms. A request is harmed if it fails, reads stale
    /// data or has its write lost.
    public var harm: Double {
      Double(max(0, loss.failed) + max(0, loss.stale) + max(0, loss.writes))
        / Double(max(1, clients.total))
    }

    /// The share of `worstHarm` at its worst. It is of all requests even if the text names only the
    /// writes, so that two failures can be compared by it.
    public var worstShare: Double { worstHarm?.peak.share ?? 0 }

    /// A sort key that compares lasting outages first, then lost writes, then the recovery time, then
    /// `harm`, and finally the share of the worst harm, which may be mere slowness.
    public var severity: (Double, Int, SimDuration, Double, Double) {
      (
        settlement.staysDown ? settlement.lastingShare : 0, max(0, loss.writes),
        recoveryTime ?? .seconds(1), harm, worstShare
      )
    }
  }
}
