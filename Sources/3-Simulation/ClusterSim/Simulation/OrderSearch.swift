import Formatting

/// Tries every way to interleave the starts and the messages of a plan's requests, in forks. If there
/// are too many, it falls back to the orders of the plan's narrow form.
public struct OrderSearch: Sendable {
  /// Why a search has not covered every order.
  public enum Gap: Sendable {
    case limit, drawnReplicas, timing, siblings, ownRun

    public var text: String {
      switch self {
      case .limit: "there are too many orders to try"
      case .drawnReplicas: "the seed chose the replicas to ask"
      case .timing: "some orders depend on a timeout, a queue or what the cache keeps"
      case .siblings: "a history with siblings can't be judged"
      case .ownRun: "the run itself is not linearizable, and its order was not tried"
      }
    }
  }

  /// A failing order as a run of its own, with each step as a planned action.
  public struct Example: Sendable {
    public let configuration: ClusterConfiguration
    public let end: Instant
  }

  /// The effort after which a walk stops. A step on a small cluster is an effort of 1.
  public static let maxEffort = 250_000

  public let plan: OrderPlan
  private let makeWalk: @Sendable (OrderPlan) -> OrderWalk
  /// The walk that is under way, or the one whose result is reported.
  private var walk: OrderWalk
  /// The walk of all orders, once it has stopped at the limit.
  private var abandoned: OrderWalk?

  /// - Parameter mergesStates: If false, every order runs to its end, which only small plans allow.
  public init(_ plan: OrderPlan, effortLimit: Int = maxEffort, mergesStates: Bool = true)
    throws(ActionError)
  {
    let start = try OrderPrefix(plan, gossips: false)
    try OrderWalk.check(plan, from: start)
    self.plan = plan
    makeWalk = { OrderWalk($0, from: start, effortLimit: effortLimit, mergesStates: mergesStates) }
    walk = makeWalk(plan)
  }

  /// Spends about this much effort. Returns false once the search has finished.
  @discardableResult
  public mutating func advance(effort: Int) -> Bool {
    guard !isFinished else { return false }
    walk.advance(effort: effort)
    guard walk.isFinished else { return true }
    if walk.gap == .limit, abandoned == nil {
      abandoned = walk
      walk = makeWalk(plan.narrowed)
    } else if let abandoned, abandoned.total.violations > 0, violations == 0 {
      walk = abandoned
    }
    return !isFinished
  }

  public mutating func finish() { while advance(effort: .max) {} }

  public var isFinished: Bool { walk.isFinished }
  /// Whether the search has finished, and has judged every order.
  public var isComplete: Bool { isFinished && caveats.isEmpty }
  /// Whether the result covers only the orders of `OrderPlan.narrowed`.
  public var isNarrow: Bool { walk.plan.isNarrow }
  /// The requests as they were tried.
  public var requests: [Action] { walk.plan.requests }
  /// The number of distinct states reached.
  public var states: Int { walk.states }
  /// The number of orders covered, once the search has finished.
  public var tried: Int { walk.total.orders }
  /// How many of those are not linearizable.
  public var violations: Int { walk.total.violations }
  /// Whether some order has failed so far.
  public var hasFoundViolation: Bool {
    walk.hasFoundViolation || abandoned?.hasFoundViolation == true
  }
  /// The shortest failing order, once the search has finished.
  public var example: Example? { walk.example }
  /// An estimate of the share of the work that is done. It begins again when the search narrows.
  public var progress: Double { walk.progress }

  public var gap: Gap? {
    isFinished && violations == 0 && plan.hasFailingRun ? .ownRun : walk.gap
  }

  /// What is covered, as in `Every order of these 3 requests`, and what is assumed.
  public var heading: String {
    "\(caveats.isEmpty ? "Every order" : "Some orders") of \(walk.plan.coverage)"
  }

  /// The result, as in `90 of 1,880 are not linearizable` or `all 136,107 are linearizable`.
  public var summary: String {
    let all = NumberFormat.count(tried)
    guard violations == 0 else {
      let count = NumberFormat.count(violations)
      return (walk.gap == .limit ? "at least \(count)" : "\(count) of \(all)")
        + " \(plural(violations, "is", "are")) not linearizable"
    }
    guard isComplete else { return "no failing order was found" }
    return tried == 1 ? "the only one is linearizable" : "all \(all) are linearizable"
  }

  /// The sentences that belong beside an incomplete result.
  public var caveats: [String] {
    let assumptions =
      "There are too many orders, so this assumes that requests start in the run's order, and that "
      + "a coordinator's own replica is never late."
    return (isNarrow ? [assumptions] : []) + (gap.map { ["Incomplete: \($0.text)."] } ?? [])
  }
}
